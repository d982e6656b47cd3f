// Tutorial is the program of docs/tutorial.md. It needs no cluster.
//
// The command plan calls the StatefulSet planner twice. The command roll updates three pods. If you
// add a label selector, it updates the matching pods last.
//
//	go run ./examples/tutorial plan
//	go run ./examples/tutorial roll
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

func main() {
	if err := run(os.Stdout, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(out io.Writer, args []string) error {
	switch {
	case len(args) == 1 && args[0] == "plan":
		return planTwice(out)
	case len(args) == 1 && args[0] == "roll":
		return roll(out, "")
	case len(args) == 2 && args[0] == "roll":
		return roll(out, args[1])
	}
	return errors.New("usage: tutorial plan | tutorial roll [SELECTOR]")
}

// database returns the StatefulSet db with three replicas of an image.
func database(image string) *appsv1.StatefulSet {
	labels := map[string]string{"app": "db"}
	return &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"},
		Spec: appsv1.StatefulSetSpec{
			Replicas: new(int32(3)),
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "db", Image: image}}},
			},
		},
	}
}

// planTwice prints the first two steps toward three pods.
func planTwice(out io.Writer) error {
	db := database("db:1")
	db.UID = "5a1f" // objects name their owner by its UID
	observed := statefulset.Observed{Now: time.Now()}
	for step := 1; step <= 2; step++ {
		result, err := statefulset.Plan(db, observed, statefulset.Policy{})
		if err != nil {
			return err
		}
		for _, action := range result.Actions {
			fmt.Fprintf(out, "%d: %s\n", step, action)
			if create, ok := action.(plan.Create); ok {
				if revision, ok := create.Object.(*appsv1.ControllerRevision); ok {
					observed.Revisions = append(observed.Revisions, revision)
				}
			}
		}
	}
	return nil
}
