package main

import (
	"database/sql"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// stopReplica copies the tables. failOver returns them to that copy, which ends the host.
func stopReplica(t *testing.T, h *host) (failOver func()) {
	db := h.database.db
	execute(t, db, `CREATE TABLE old_objects AS SELECT * FROM kubeplan_objects;
		CREATE TABLE old_store AS SELECT * FROM kubeplan_store`)
	return func() {
		execute(t, db, `DELETE FROM kubeplan_objects; INSERT INTO kubeplan_objects SELECT * FROM old_objects;
			DELETE FROM kubeplan_store; INSERT INTO kubeplan_store SELECT * FROM old_store`)
		if err := h.step(t.Context()); !errors.Is(err, ErrOutdated) || !strings.Contains(err.Error(), "Retain") {
			t.Fatalf("got %v, want ErrOutdated with its advice", err)
		}
	}
}

// failOverBehindAWipe wipes disk-2, and lets a new pod use it. Then it returns the tables to the
// save before that wipe, as a failover to a lagging replica does.
func failOverBehindAWipe(t *testing.T) *sql.DB {
	db := newDB(t)
	h := startBeforeWipe(t, db)
	saveAndCompare(t, h)
	failOver := stopReplica(t, h)
	apply(t, h, dbYAML(t, reclaimPolicy("Delete")...)...)
	check(t, h.stepUntilIdle(t.Context()))
	if !strings.HasPrefix(h.output(), wipesDisk2) || !strings.HasSuffix(h.output(), startsOnDisk2) {
		t.Fatalf("the disk has got no new data:\n%s", h.output())
	}
	failOver()
	return db
}

const (
	wipesDisk2    = "  disk-2 is wiped\n"
	startsOnDisk2 = "  db-2 starts with \"db:1\" on disk-2\n"
)

func TestPlainRestartRepeatsAWipe(t *testing.T) {
	h := start(t, failOverBehindAWipe(t))
	apply(t, h, dbYAML(t, reclaimPolicy("Delete")...)...)
	check(t, h.stepUntilIdle(t.Context()))
	if !strings.Contains(h.output(), wipesDisk2) {
		t.Errorf("the wipe is not repeated, so the advice is needless:\n%s", h.output())
	}
}

func TestAdviceOfErrOutdatedKeepsTheData(t *testing.T) {
	db := failOverBehindAWipe(t)
	manifests := dbYAML(t, reclaimPolicy("Retain")...) // each volume already names its claim
	h := start(t, db)
	apply(t, h, manifests...)
	check(t, h.stepUntilIdle(t.Context()))
	if !strings.Contains(h.output(), "remove spec.claimRef.uid from the volume with Store.Update") {
		t.Fatalf("the pod does not wait for a handover:\n%s", h.output())
	}

	stored, err := h.Store.Get(plan.Ref{Kind: "PersistentVolume", Name: "disk-2"})
	check(t, err)
	volume := stored.(*corev1.PersistentVolume).DeepCopy()
	volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "default", Name: "data-db-2"}
	_, err = h.Store.Update(volume)
	check(t, err)
	check(t, h.stepUntilIdle(t.Context()))

	apply(t, h, dbYAML(t, reclaimPolicy("Delete")...)...) // the pod runs, so Retain may end
	check(t, h.stepUntilIdle(t.Context()))
	if strings.Contains(h.output(), "is wiped") || !strings.HasSuffix(h.output(), startsOnDisk2) {
		t.Errorf("the pod has not got its data back:\n%s", h.output())
	}
}

// startAnew follows the steps of the package comment.
func startAnew(t *testing.T, db *sql.DB, manifests []plan.Object) *host {
	execute(t, db, advised(t, `DROP TABLE .*`))
	h := start(t, db)
	apply(t, h, manifests...)
	check(t, h.stepUntilIdle(t.Context()))
	return h
}

// The last step of ErrOutdated needs no handover.
func TestAdviceForAPodThatWaits(t *testing.T) {
	db := failOverBehindAWipe(t)
	manifests := dbYAML(t, reclaimPolicy("Retain")...)
	h := start(t, db)
	apply(t, h, manifests...)
	check(t, h.stepUntilIdle(t.Context()))
	if strings.Contains(h.output(), startsOnDisk2) {
		t.Fatalf("the pod does not wait:\n%s", h.output())
	}

	for _, table := range regexp.MustCompile(`kubeplan_\w+`).FindAllString(ErrOutdated.Error(), -1) {
		execute(t, db, "DROP TABLE "+table)
	}
	h = start(t, db)
	apply(t, h, manifests...)
	check(t, h.stepUntilIdle(t.Context()))
	if strings.Contains(h.output(), "is wiped") || !strings.HasSuffix(h.output(), startsOnDisk2) {
		t.Errorf("the pod has not got its data back:\n%s", h.output())
	}
}

func TestRetainedVolumesNeedRetainedClaims(t *testing.T) {
	for whenScaled, wantsStart := range map[string]bool{"Retain": true, "Delete": false} {
		t.Run(whenScaled, func(t *testing.T) {
			retention := "persistentVolumeClaimRetentionPolicy: {whenScaled: " + whenScaled + "}\n  selector:"
			edits := append(reclaimPolicy("Retain"), "selector:", retention)
			h := startWithPods(t, newDB(t), edits...)
			for _, replicas := range []string{"replicas: 2", "replicas: 3"} {
				apply(t, h, dbYAML(t, append(edits, "replicas: 3", replicas)...)...)
				check(t, h.stepUntilIdle(t.Context()))
			}
			if strings.Contains(h.output(), "is wiped") || strings.HasSuffix(h.output(), startsOnDisk2) != wantsStart {
				t.Errorf("want no wipe, and a start of db-2: %t. Got:\n%s", wantsStart, h.output())
			}
		})
	}
}

func TestAdviceForDisksThatHaveChangedTheirClaims(t *testing.T) {
	db := newDB(t)
	h := startWithPods(t, db, reclaimPolicy("Delete")...)
	failOver := stopReplica(t, h)
	apply(t, h, dbYAML(t, append(reclaimPolicy("Delete"), "replicas: 3", "replicas: 1")...)...)
	remove(t, h, "PersistentVolumeClaim", "data-db-1")
	remove(t, h, "PersistentVolumeClaim", "data-db-2")
	check(t, h.stepUntilIdle(t.Context()))
	swapped := dbYAML(t, append(reclaimPolicy("Retain"), "data-db-1", "data-db-2", "data-db-2", "data-db-1")...)
	apply(t, h, swapped...)
	check(t, h.stepUntilIdle(t.Context()))
	failOver()
	if start(t, db).Apply(time.Now(), swapped[1]) == nil {
		t.Error("the old store accepts the new claim of a disk, so the tables could stay")
	}

	h = startAnew(t, db, swapped)
	const want = `  db-0 starts with "db:1" on disk-0
  db-1 starts with "db:1" on disk-2
  db-2 starts with "db:1" on disk-1
`
	if h.output() != want {
		t.Errorf("got\n%swant\n%s", h.output(), want)
	}
}

func TestAdviceForAClaimThatHasChangedItsDisk(t *testing.T) {
	db := newDB(t)
	h := startWithPods(t, db)
	failOver := stopReplica(t, h)
	apply(t, h, dbYAML(t, "replicas: 3", "replicas: 2")...)
	remove(t, h, "PersistentVolumeClaim", "data-db-2")
	check(t, h.stepUntilIdle(t.Context()))
	replaced := dbYAML(t, "disk-2", "new-disk") // only this volume names the claim
	apply(t, h, replaced...)
	check(t, h.stepUntilIdle(t.Context()))
	before := h.output()
	failOver()

	h = startAnew(t, db, replaced)
	const want = `db-2 starts with "db:1" on new-disk`
	if !strings.Contains(before, want) || !strings.Contains(h.output(), want) {
		t.Errorf("want %q before and after the failover, got\n%sand\n%s", want, before, h.output())
	}
}

func TestStartAnewCorrectsAClaimTemplate(t *testing.T) {
	for _, policy := range []string{"Retain", "Delete"} {
		t.Run(policy, func(t *testing.T) {
			db := newDB(t)
			wrongSize := append(reclaimPolicy(policy), "requests: {storage: 1Gi}", "requests: {storage: 1Mi}")
			h := startWithPods(t, db, wrongSize...)
			corrected := dbYAML(t, reclaimPolicy(policy)...)
			if h.Apply(time.Now(), corrected[len(corrected)-1]) == nil {
				t.Fatal("the claim template is not immutable")
			}

			h = startAnew(t, db, corrected)
			const want = `  db-0 starts with "db:1" on disk-0
  db-1 starts with "db:1" on disk-1
  db-2 starts with "db:1" on disk-2
`
			if h.output() != want {
				t.Errorf("got\n%swant\n%s", h.output(), want)
			}
		})
	}
}
