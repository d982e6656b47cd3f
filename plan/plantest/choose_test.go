package plantest

import "testing"

// A host has many ways to fail. They must not crowd out the normal steps, or the edits.
func TestSwarmIsFairToSorts(t *testing.T) {
	events := []event{{sort: "turn"}, {sort: "scale", cost: Budget{Edits: 1}}, {sort: "pod fails", cost: Budget{Faults: 1}}}
	for range 50 {
		events = append(events, event{sort: "crash", cost: Budget{Faults: 1}})
	}
	const histories, steps = 200, 40
	all, withFewCrashes := map[string]int{}, 0
	for seed := range uint64(histories) {
		s, chosen := newSwarm(randomOf([]uint64{seed})), map[string]int{}
		for range steps {
			sort := events[s.choose(events)].sort
			chosen[sort]++
			all[sort]++
		}
		if chosen["pod fails"] >= 5 && chosen["crash"] == 0 {
			withFewCrashes++
		}
	}
	if all["turn"] < histories*steps/2 || all["crash"] > all["scale"] || all["crash"] > 2*all["pod fails"] || withFewCrashes < 10 {
		t.Errorf("the events are %v, and %d histories prefer failing pods to crashes", all, withFewCrashes)
	}
}
