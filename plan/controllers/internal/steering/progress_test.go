package steering_test

import (
	"errors"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
)

// The deadline is 2 * brokenAfter + 10m + minReadySeconds + the grace period: 30m30s by default.
func TestUpdateWithoutProgressAsksForAPerson(t *testing.T) {
	const asked = "ManualActionRequired"
	// In most of these stalls, the pod db-2 is missing. No planner asks for a person then.
	withProgram(t, "a pod never comes back", "ooo", "{}", func(p *program) {
		p.run(time.Hour)
		p.expect("SteeredDelete", "0s")
		p.expect(asked, "30m30s")
		p.expectPhrase("no progress for 30m30s. To see why, run: kubectl kubeplan why -n shop statefulset/db")
	})
	withProgram(t, "the settings extend the deadline", "oo-", "{brokenAfter: 20m}", func(p *program) {
		p.editSet(func(set *appsv1.StatefulSet) {
			set.Spec.MinReadySeconds, set.Spec.Template.Spec.TerminationGracePeriodSeconds = 60, new(int64(120))
		})
		p.run(time.Hour)
		p.expect(asked, "53m0s")
	})
	withProgram(t, "the longest brokenAfter", "oo-", "{brokenAfter: 2000000h}", func(p *program) {
		p.run(time.Hour)
		p.expect(asked)
	})
	withProgram(t, "the planner has asked already", "nno", "{}", func(p *program) {
		pod := p.pod(2)
		pod.Finalizers = []string{"example.com/never"}
		succeed(p.t, p.store.Update(p.t.Context(), pod))
		p.run(time.Hour)
		p.expect(asked, "10m0s")
	})
	withProgram(t, "no pod is outdated", "nn-", "{}", func(p *program) {
		p.run(time.Hour)
		p.expect(asked)
	})
	withProgram(t, "a pause", "oo-", "{}", func(p *program) {
		p.run(20 * time.Minute)
		p.annotate("{paused: true}")
		p.run(40 * time.Minute)
		p.annotate("{}")
		p.run(time.Hour)
		p.expect(asked, "1h30m30s")
	})
	withProgram(t, "a hold", "nno", "{hold: role=backup}", func(p *program) {
		p.setRole(2, "backup")
		p.run(time.Hour)
		p.expect("PodHeld", "0s")
		p.expect(asked)
	})
	withProgram(t, "a new template", "oo-", "{}", func(p *program) {
		p.run(20 * time.Minute)
		p.editSet(func(set *appsv1.StatefulSet) { set.Status.UpdateRevision = "newer" })
		p.run(time.Hour)
		p.expect(asked, "50m30s")
	})
	withProgram(t, "a deletion", "oo-", "{}", func(p *program) {
		p.run(20 * time.Minute)
		p.annotate("{maxUnavailable: 2}")
		p.run(time.Hour)
		p.expect("SteeredDelete", "20m0s")
		p.expect(asked, "50m30s")
	})
}

// No pod is outdated in these cases, so no planner asks for a person.
func TestFailureOfTheLastPodAsksForAPerson(t *testing.T) {
	const asked = "ManualActionRequired"
	replaceFirstPod := func(p *program) {
		p.run(time.Second)
		p.recreate(0)
	}
	for _, pods := range []string{"o", "onn"} {
		withProgram(t, "the new pod is not ready: "+pods, pods, "{}", func(p *program) {
			replaceFirstPod(p)
			p.setUnready(0)
			p.run(time.Hour)
			p.expect(asked, "30m30s")
		})
	}
	withProgram(t, "no new pod is created", "onn", "{}", func(p *program) {
		p.run(time.Hour)
		p.expect(asked, "30m30s")
	})
	withProgram(t, "the new pod is ready between its crashes", "o", "{}", func(p *program) {
		replaceFirstPod(p)
		for range 7 {
			p.setReady(0)
			p.run(5 * time.Second)
			p.setUnready(0)
			p.run(295 * time.Second)
		}
		p.expect(asked, "30m30s")
	})
	withProgram(t, "the new pod fails within minReadySeconds", "o", "{}", func(p *program) {
		p.editSet(func(set *appsv1.StatefulSet) { set.Spec.MinReadySeconds = 600 })
		replaceFirstPod(p)
		p.run(9 * time.Minute)
		p.setUnready(0)
		p.run(time.Hour)
		p.expect(asked, "40m30s")
	})
	withProgram(t, "a pod fails after the update has ended", "onn", "{}", func(p *program) {
		replaceFirstPod(p)
		p.run(2 * time.Minute)
		p.setUnready(0)
		p.run(time.Hour)
		p.expect(asked)
	})
	withProgram(t, "an old pod is adopted after the update has ended", "onn", "{}", func(p *program) {
		replaceFirstPod(p)
		p.run(time.Hour - time.Second)
		pod := p.pod(1)
		pod.Labels[appsv1.StatefulSetRevisionLabel] = "o"
		succeed(p.t, errors.Join(p.store.Update(p.t.Context(), pod), p.store.Delete(p.t.Context(), p.pod(2))))
		p.run(time.Hour)
		p.expect(asked, "1h30m30s")
	})
	withProgram(t, "a pod fails that the update has not replaced", "onn", "{}", func(p *program) {
		replaceFirstPod(p)
		p.setUnready(1)
		p.run(time.Hour)
		p.expect(asked)
	})
	withProgram(t, "a scale-down removes the replaced pod", "nno", "{}", func(p *program) {
		p.run(time.Second)
		p.editSet(func(set *appsv1.StatefulSet) { set.Spec.Replicas = new(int32(2)) })
		p.setUnready(1)
		p.run(time.Hour)
		p.expect(asked)
	})
}

func TestUpdateWithoutMinReadySecondsGetsOneWarning(t *testing.T) {
	withProgram(t, "without", "nnn", "{}", func(p *program) {
		p.run(time.Hour)
		for _, revision := range []string{"second", "third"} {
			p.editSet(func(set *appsv1.StatefulSet) { set.Status.UpdateRevision = revision })
			p.run(time.Hour)
		}
		p.expect("NoMinReadySeconds", "1h0m0s", "2h0m0s")
	})
	withProgram(t, "with", "ooo", "{}", func(p *program) {
		p.editSet(func(set *appsv1.StatefulSet) { set.Spec.MinReadySeconds = 1 })
		p.run(time.Minute)
		p.expect("NoMinReadySeconds")
	})
}
