package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestRun(t *testing.T) {
	const want = `A user applies a Deployment of web:2, with replicas 2, maxSurge 1 and maxUnavailable 0.
    create ReplicaSet default/NAME
    create Pod default/NAME
    wait: 0 of 2 new pods are available: pod NAME is not ready yet
    pods: 3 (at most 3), available: 2
Pod NAME becomes ready.
    update ReplicaSet default/NAME: spec.replicas 2 -> 1
    delete Pod default/NAME: 2 pods exist, 1 is desired
    update ReplicaSet default/NAME: spec.replicas 1 -> 2
    create Pod default/NAME
    wait: 1 of 2 new pods are available: pod NAME is not ready yet
    pods: 3 (at most 3), available: 2
Pod NAME becomes ready.
    update ReplicaSet default/NAME: spec.replicas 1 -> 0
    delete Pod default/NAME: 1 pod exists, 0 are desired
    pods: 2 (at most 3), available: 2
The rollout is done.
`
	var out strings.Builder
	if err := run(&out); err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`web(-\w+)+`) // they depend on the version of k8s.io/api
	if got := names.ReplaceAllString(out.String(), "NAME"); !strings.HasSuffix(got, want) {
		t.Errorf("the program prints\n%s", got)
	}
}
