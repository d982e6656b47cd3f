package forecast_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

const upgradeHook = ", annotations: {helm.sh/hook: pre-upgrade}"

func customDatabase(metadata string) string {
	return object("example.com/v1", "Database", "namespace: default, "+metadata, "spec: {}")
}

// ownedByDatabases returns metadata that follows a name.
func ownedByDatabases(names ...string) string {
	references := ""
	for _, name := range names {
		references += fmt.Sprintf("{apiVersion: example.com/v1, kind: Database, name: %s, uid: %[1]s},", name)
	}
	return ", ownerReferences: [" + references + "]"
}

// A claim is lost if the change deletes all its owners, whatever their kind is.
func TestClaimsOfDeletedOwners(t *testing.T) {
	const lost = "warning DataDeleted Database db"
	claimOf := func(owners ...string) string {
		return object("v1", "PersistentVolumeClaim", "name: data"+ownedByDatabases(owners...),
			"spec: {volumeName: disk}, status: {phase: Bound}")
	}
	db, other := customDatabase("name: db"), customDatabase("name: other")
	forced := customDatabase("name: db, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}")
	for name, c := range map[string]struct{ cluster, change, tool, refusal, want string }{
		"pruned":              {cluster: db + claimOf("db"), want: lost},
		"an unread owner":     {cluster: claimOf("db"), want: lost},
		"an owner in between": {cluster: customDatabase("name: a"+ownedByDatabases("db")) + claimOf("a"), want: lost},
		"two pruned owners":   {cluster: claimOf("other", "db"), want: lost},
		"an owner that stays": {cluster: claimOf("other", "db"), change: other},
		"an unknown owner":    {cluster: claimOf("db", "a")},
		"a cycle":             {cluster: customDatabase("name: a"+ownedByDatabases("db", "a")) + claimOf("a")},
		"no owner":            {cluster: claimOf()},
		"no volume":           {cluster: strings.Replace(claimOf("db"), "Bound", "Pending", 1)},
		"another group":       {cluster: strings.Replace(claimOf("db"), ".com", ".org", 1)},
		"another namespace":   {cluster: strings.Replace(claimOf("db"), "name: data", "name: data, namespace: a", 1)},
		"another version":     {cluster: claimOf("db"), change: strings.Replace(db, "/v1", "/v2", 1)},
		"kept":                {cluster: customDatabase("name: db, uid: db, annotations: {helm.sh/resource-policy: keep}") + claimOf("db")},
		"kubectl":             {cluster: claimOf("db"), tool: "kubectl"},
		"a hook":              {cluster: claimOf("db"), change: customDatabase("name: db" + upgradeHook), tool: "argocd", want: lost},
		"forced, valid":       {cluster: db + claimOf("db"), change: forced, tool: "flux"},
		"forced, invalid":     {cluster: db + claimOf("db"), change: forced, tool: "flux", refusal: "spec: field is immutable", want: lost},
		"a retained volume": {
			cluster: claimOf("db") + object("v1", "PersistentVolume", "name: disk", "spec: {persistentVolumeReclaimPolicy: Retain}"),
			want:    "warning DataLeftBehind Database db",
		},
	} {
		t.Run(name, func(t *testing.T) {
			cluster, err := snapshot.Read([]byte(c.cluster))
			if err != nil {
				t.Fatal(err)
			}
			change := forecast.Change{Manifests: manifestsOf(t, c.change), Previous: manifestsOf(t, db+other)}
			change.ApplyWith = cmp.Or(c.tool, "helm")
			if c.refusal != "" {
				change.Refused = map[plan.Ref]string{plan.RefTo(change.Manifests[0]): c.refusal}
			}
			report, err := forecast.Preview(cluster, change, forecast.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if findingsOf(report) != c.want {
				t.Errorf("want %q:\n%s", c.want, report)
			}
		})
	}
}

// A finalizer may release the claims, so the warning says what it assumes.
func TestOwnerWithFinalizer(t *testing.T) {
	db := customDatabase("name: db, finalizers: [example.com/cleanup]")
	claim := object("v1", "PersistentVolumeClaim", "name: data"+ownedByDatabases("db"), "status: {phase: Bound}")
	cluster, err := snapshot.Read([]byte(db + claim))
	if err != nil {
		t.Fatal(err)
	}
	report, err := forecast.Preview(cluster, forecast.Change{Previous: manifestsOf(t, db), ApplyWith: "helm"}, forecast.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(report.String(), "the finalizer of the Database does not keep the PVCs [DataDeleted]") {
		t.Error(report)
	}
}

// No finding and no fix says that a claim stays if the change deletes its namespace.
func TestClaimsOfDeletedNamespace(t *testing.T) {
	const pruned, setIsLost = "warning DataDeleted Namespace default", "warning DataDeleted StatefulSet web"
	namespace := func(metadata string) string { return object("v1", "Namespace", "name: "+metadata, "") }
	own, set, data := namespace("default"), setWith("replicas: 2,"), claim("data", "")
	mounting := func(subPath string) string {
		return deployment("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],",
			"volumeMounts: [{name: data, mountPath: /data, subPath: "+subPath+"}],")
	}
	onEmptyDir := strings.Replace(mounting("a"), "persistentVolumeClaim: {claimName: data}", "emptyDir: {}", 1)
	const hook = "default" + upgradeHook
	for name, c := range map[string]struct{ base, change, want string }{
		"a StatefulSet":         {base: own + set, want: pruned + ", " + setIsLost},
		"one without claims":    {base: own + app("StatefulSet", "", "", ""), want: pruned},
		"a claim":               {base: own + data, want: pruned + ", warning DataDeleted PersistentVolumeClaim data"},
		"an unmounted claim":    {base: own + data + mounting("a"), change: data + onEmptyDir, want: pruned},
		"another subPath":       {base: own + data + mounting("a"), change: data + mounting("b"), want: pruned},
		"a recreated namespace": {base: namespace(hook) + set, change: namespace(hook), want: setIsLost},
		"an immutable field": {
			base: own + set, change: setWith("replicas: 2, serviceName: new,"),
			want: "refusal FieldImmutable StatefulSet web, " + pruned,
		},
	} {
		t.Run(name, func(t *testing.T) {
			report := previewOf(t, c.base, c.change, "helm")
			// The simulated server refuses to create the deleted namespace again.
			report.Findings = slices.DeleteFunc(report.Findings, func(f forecast.Finding) bool { return f.Reason == "Refused" })
			if got := findingsOf(report); got != c.want {
				t.Errorf("got %q, want %q:\n%s", got, c.want, report)
			}
			for _, f := range report.Findings {
				if f.Object.Kind != "Namespace" && !strings.HasPrefix(f.Fix, "Keep the namespace default") {
					t.Errorf("this fix does not keep the claims: %s", f.Fix)
				}
			}
		})
	}
	t.Run("another namespace", func(t *testing.T) {
		text := previewOf(t, namespace("other")+set, "", "helm").String()
		if !strings.Contains(text, "The data stays") || strings.Contains(text, "Keep the namespace") {
			t.Error(text)
		}
	})
}

// The retention policy does not keep a claim that the same change deletes in another way.
func TestRetainedClaimThatIsPrunedToo(t *testing.T) {
	set, db := setWith("replicas: 1,"), customDatabase("name: db")
	owned := object("v1", "PersistentVolumeClaim", "name: data-web-0"+ownedByDatabases("db"), "status: {phase: Bound}")
	cluster, err := snapshot.Read([]byte(set + db + owned))
	if err != nil {
		t.Fatal(err)
	}
	for pruned, stays := range map[string]bool{set: true, set + db: false, set + owned: false} {
		report, err := forecast.Preview(cluster, forecast.Change{Previous: manifestsOf(t, pruned), ApplyWith: "helm"}, forecast.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(report.String(), "The data stays") != stays || strings.Contains(findingsOf(report), "DataDeleted") == stays {
			t.Errorf("the data stays: %t, and the report is:\n%s", stays, report)
		}
	}
}

// A deletion that is not simulated is named, and is no finding.
func TestUncheckedDeletions(t *testing.T) {
	db, hook := customDatabase("name: db"), customDatabase("name: db"+upgradeHook)
	volume := object("v1", "PersistentVolume", "name: disk",
		"spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}")
	for name, c := range map[string]struct{ base, change, want string }{
		"a custom resource": {base: db, want: "Database db"},
		"a volume":          {base: volume, want: "PersistentVolume disk"},
		"it becomes a hook": {base: db, change: hook, want: "Database db"},
		"the same hook":     {base: hook, change: hook},
		"a new hook":        {change: hook},
		"unchanged":         {base: db, change: db},
		"a simulated kind":  {base: secret("name: a", "")},
	} {
		t.Run(name, func(t *testing.T) {
			other := secret("name: other", "")
			report := previewOf(t, c.base+other, c.change+other, "helm")
			_, named, _ := strings.Cut(strings.Join(report.NotChecked, "\n"), "deleting objects that were not simulated: ")
			if named != c.want || len(report.Findings) > 0 {
				t.Errorf("want only %q:\n%s", c.want, report)
			}
		})
	}
}

func TestVerdictNamesDeletedWorkloads(t *testing.T) {
	other := secret("name: other", "")
	report := previewOf(t, deployment("", "")+other, other, "helm")
	if !strings.HasPrefix(report.String(), "OK: the change deletes 1 workload") {
		t.Error(report)
	}
}
