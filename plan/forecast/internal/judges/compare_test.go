package judges

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/plan/forecast"
)

// outcome is what the real tool has done.
type outcome struct {
	err           error
	before, after map[string]*unstructured.Unstructured
}

const (
	missedFailure = "the tool fails, and preview does not refuse the change"
	falseRefusal  = "preview refuses the change, and the tool does not"
)

// differences compares a prediction with the outcome. A tool stops somewhere when it fails, so then
// only the verdict counts.
func (t *trial) differences(p prediction, real outcome) (found []string) {
	isStopped := false
	for _, f := range p.Findings {
		job := find(t.next, f.Object.Kind+" "+f.Object.Name)
		isHook := strings.HasPrefix(p.tool, "helm") && f.Object.Kind == "Job" &&
			(job == nil || job.GetAnnotations()["helm.sh/hook"] != "")
		isStopped = isStopped || f.Severity == forecast.Refusal || f.Severity == forecast.Failure && isHook
	}
	switch {
	case real.err != nil && !isStopped:
		return []string{missedFailure}
	case real.err == nil && isStopped:
		return []string{falseRefusal}
	case real.err != nil || p.asksForVersion(): // then its simulation is that of only one version
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(real.after)) {
		before, after := real.before[name], real.after[name]
		exists, isTouched := p.Exists[name]
		if !isTouched {
			exists = before != nil
		}
		switch {
		case name == "Coupon spring" && real.after["CustomResourceDefinition coupons."+t.namespace+".example.com"] == nil:
			// It goes with its definition, a moment later.
		case exists != (after != nil):
			found = append(found, fmt.Sprintf("%s exists afterward: %t, and preview expects %t", name, after != nil, exists))
		case p.Objects[name] == nil:
		case before != nil && (before.GetUID() != after.GetUID()) != slices.Contains(p.Recreated, name):
			found = append(found, fmt.Sprintf("%s is created again: %t, and preview expects otherwise",
				name, before.GetUID() != after.GetUID()))
		default:
			found = append(found, differentFields(name, p.Objects[name], after)...)
			found = append(found, t.judgeLosses(p, after)...)
		}
	}
	return found
}

// allocated matches the fields in which each API server chooses other values. The shapes name a
// node port only for the first port.
var allocated = regexp.MustCompile(`^spec\.(clusterIP|ipFamil|volumeName)|controller-uid$|^spec\.ports\.1\.nodePort`)

// defaults are the values that the simulated API server need not fill in, by their last keys.
var defaults = strings.Fields(`apiVersion=v1 backoffLimit=6 completionMode=NonIndexed completions=1 dnsPolicy=ClusterFirst
	externalTrafficPolicy=Cluster failureThreshold=3 imagePullPolicy=IfNotPresent internalTrafficPolicy=Cluster
	manualSelector=false maxSurge=25% maxUnavailable=1 maxUnavailable=25% parallelism=1 partition=0 path=/ periodSeconds=10
	podManagementPolicy=OrderedReady podReplacementPolicy=TerminatingOrFailed progressDeadlineSeconds=600 protocol=TCP
	replicas=1 restartPolicy=Always revisionHistoryLimit=10 schedulerName=default-scheduler scheme=HTTP sessionAffinity=None
	successThreshold=1 suspend=false targetPort=0 targetPort=53 targetPort=80 targetPort=81 terminationGracePeriodSeconds=30
	terminationMessagePath=/dev/termination-log terminationMessagePolicy=File timeoutSeconds=1 type=ClusterIP type=Opaque
	type=RollingUpdate volumeMode=Filesystem whenDeleted=Retain whenScaled=Retain`)

func differentFields(name string, expected, real *unstructured.Unstructured) (found []string) {
	want, got := contentOf(expected), contentOf(real)
	paths := slices.Concat(slices.Collect(maps.Keys(want)), slices.Collect(maps.Keys(got)))
	slices.Sort(paths)
	for _, path := range slices.Compact(paths) {
		if want[path] != got[path] {
			found = append(found, fmt.Sprintf("%s has %s = %q, and preview expects %q", name, path, got[path], want[path]))
		}
	}
	return found
}

// contentOf returns the values of an object by their paths, without its status, its defaults,
// and its bookkeeping.
func contentOf(obj *unstructured.Unstructured) map[string]string {
	values := map[string]string{"note": obj.GetAnnotations()["note"], "status": obj.GetAnnotations()["status"]}
	var add func(path string, value any)
	add = func(path string, value any) {
		switch value := value.(type) {
		case nil:
		case map[string]any:
			for key, field := range value {
				add(path+"."+key, field)
			}
		case []any:
			for i, item := range value {
				add(fmt.Sprint(path, ".", i), item)
			}
		default:
			setting := fmt.Sprint(path[strings.LastIndex(path, ".")+1:], "=", value)
			if value == "None" || !allocated.MatchString(path) {
				values[path] = fmt.Sprint(value)
			}
			if slices.Contains(defaults, setting) || strings.HasPrefix(path, "spec.clusterIPs") {
				delete(values, path)
			}
		}
	}
	for _, field := range []string{"spec", "data", "type", "immutable"} {
		add(field, obj.Object[field])
	}
	return values
}
