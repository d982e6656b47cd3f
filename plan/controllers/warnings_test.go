package controllers

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan"
)

func TestProblems(t *testing.T) {
	overQuota := func(pod string) []refusal {
		return []refusal{{verb: "create", target: plan.Ref{Kind: "Pod", Name: pod}, err: fmt.Errorf("%s: quota", pod)}}
	}
	var p problems
	now := time.Now()
	for _, round := range []struct {
		name     string
		after    time.Duration
		isWait   bool
		refusals []refusal
		want     string
	}{
		{name: "a first refusal may pass", refusals: overQuota("web-a")},
		{name: "it lasts", after: minRefusalAge, refusals: overQuota("web-b"), want: "cannot create Pod web-b"},
		{name: "another name is the same event", refusals: overQuota("web-c"), want: "cannot create Pod web-b"},
		{name: "waiting for the cache ends nothing", isWait: true, want: "cannot create Pod web-b"},
		{name: "a plan succeeds"},
		{name: "the cache lags", after: time.Hour, isWait: true},
		{name: "the cache is stuck", after: 2 * maxCacheDelay, isWait: true, want: "the cache does not show"},
	} {
		now = now.Add(round.after)
		events := p.update(now, !round.isWait, nil, round.refusals)
		if (len(events) == 0) != (round.want == "") || !strings.Contains(fmt.Sprint(events), round.want) {
			t.Errorf("%s: got %v, want %q", round.name, events, round.want)
		}
	}
}
