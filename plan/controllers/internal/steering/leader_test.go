package steering_test

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
)

const (
	leaderLast = "{updateLast: role=leader}"
	paused     = "{updateLast: role=leader, paused: true}"
)

func TestUnclearLeader(t *testing.T) {
	// begin shows the program db-0 as the leader, and then lets the update begin.
	begin := func(p *program) {
		p.setRole(0, "leader")
		p.run(0)
		p.annotate(leaderLast)
	}
	withProgram(t, "one leader", "ooo", paused, func(p *program) {
		begin(p)
		p.run(time.Minute)
		p.expect("SteeredDelete", "0s")
	})
	withProgram(t, "the node of the leader dies, and Kubernetes notices it late", "oon", paused, func(p *program) {
		begin(p)
		p.setRole(1, "leader")
		p.run(50 * time.Second)
		p.setUnready(0)
		p.run(11 * time.Minute)
		p.expect("LeaderUnclear", "0s")
		p.expect("SteeredDelete", "10m50s") // db-0 may still lead, so it waits for brokenAfter
		p.expectPhrase("delete Pod db-0")   // and not the real leader
	})
	withProgram(t, "a switchover", "ooo", paused, func(p *program) {
		begin(p)
		p.setRole(0, "follower")
		p.run(5 * time.Second)
		p.setRole(2, "leader")
		p.run(2 * time.Minute)
		p.expect("SteeredDelete", "1m5s")
		p.expectPhrase("delete Pod db-1")
		p.expect("NoLeader")
	})
	withProgram(t, "the label moves between two steps", "ooo", paused, func(p *program) {
		begin(p)
		p.setRole(0, "follower")
		p.setRole(2, "leader")
		p.run(2 * time.Minute)
		p.expect("LeaderUnclear", "0s")
		p.expectPhrase(`"role=leader" now matches pod db-2`)
		p.expectPhrase("no ready pod is deleted before 2000-01-01T00:01:00Z")
		p.expect("SteeredDelete", "1m0s")
	})
	withProgram(t, "one of two labels moves", "oooo", paused, func(p *program) {
		p.setRole(0, "leader")
		p.setRole(2, "leader")
		p.run(time.Hour)
		p.annotate(leaderLast)
		p.setRole(2, "follower")
		p.setRole(3, "leader")
		p.run(2 * time.Minute)
		p.expectPhrase("now matches pods db-0, db-3")
		p.expect("SteeredDelete", "1h1m0s")
	})
	withProgram(t, "a good release does not wait, although it moves the leader", "ooo", paused, func(p *program) {
		begin(p)
		p.run(time.Second)
		for _, ordinal := range []int{2, 1, 0} {
			if ordinal == 0 {
				p.setRole(2, "leader")
			}
			p.recreate(ordinal)
			p.run(time.Second)
		}
		p.run(time.Hour)
		p.expect("SteeredDelete", "0s", "1s", "2s")
		p.expect("LeaderUnclear")
	})
	withProgram(t, "the leader is lost", "ooo", paused, func(p *program) {
		begin(p)
		p.setRole(0, "follower")
		p.run(2 * time.Minute)
		p.expect("SteeredDelete", "1m0s")
		p.expect("NoLeader", "1m0s")
		p.expectPhrase("check that the application has a leader")
	})
	withProgram(t, "no pod has ever matched", "ooo", leaderLast, func(p *program) {
		p.run(time.Minute)
		p.expect("SteeredDelete", "0s")
		p.expect("NoLeader", "0s")
		p.expectPhrase("check the selector")
	})
	withProgram(t, "a typo in a new selector", "ooo", paused, func(p *program) {
		begin(p)
		p.annotate("{updateLast: role=laeder}")
		p.run(time.Minute)
		p.expect("NoLeader", "0s")
	})
	withProgram(t, "several leaders at first sight", "ooo", leaderLast, func(p *program) {
		p.setRole(0, "leader")
		p.setRole(1, "leader")
		p.run(2 * time.Minute)
		p.expect("SteeredDelete", "1m0s")
	})
	withProgram(t, "a status that is out of date is no change", "ooo", paused, func(p *program) {
		begin(p)
		p.editSet(func(set *appsv1.StatefulSet) { set.Status.ObservedGeneration = 0 })
		p.run(time.Second)
		p.editSet(func(set *appsv1.StatefulSet) { set.Status.ObservedGeneration = set.Generation })
		p.run(time.Minute)
		p.expect("SteeredDelete", "1s")
	})
	withProgram(t, "a pod that is down is still repaired", "ooo", paused, func(p *program) {
		begin(p)
		p.setRole(1, "leader")
		p.setUnready(2)
		p.run(time.Second)
		p.expect("SteeredDelete", "0s")
	})
	withProgram(t, "labels that flap delay each deletion by two minutes", "ooo", paused, func(p *program) {
		begin(p)
		for i := range 15 {
			if i == 7 {
				p.recreate(2)
			}
			p.setRole(0, []string{"follower", "leader"}[i%2])
			p.run(20 * time.Second)
		}
		p.expect("SteeredDelete", "2m0s", "4m20s")
	})
	withProgram(t, "a wait that a rollback has ended does not shorten the next one", "ooo", paused, func(p *program) {
		begin(p)
		p.setRole(1, "leader")
		p.run(time.Second)
		p.editSet(func(set *appsv1.StatefulSet) { set.Status.UpdateRevision = "o" })
		p.run(time.Hour - time.Second)
		p.editSet(func(set *appsv1.StatefulSet) { set.Status.UpdateRevision = "n" })
		p.setRole(1, "follower")
		p.run(2 * time.Minute)
		p.expect("SteeredDelete", "1h1m0s")
	})
}
