package main

import (
	"bufio"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

var (
	kills  = flag.Int("kills", 5, "how often TestKill kills a program that saves")
	saveTo = flag.String("save-to", "", "TestKill passes this `location` to the program that it kills")
)

// After kill -9, the database has the last acknowledged save or the next one, whole.
func TestKill(t *testing.T) {
	if *saveTo != "" {
		saveForever(t, *saveTo)
	}
	location, random := newLocation(t), rand.New(rand.NewPCG(1, 1))
	var want apiserver.Server
	unacknowledged := 0
	for range *kills {
		acknowledged := killAfter(t, location, time.Duration(random.Int64N(int64(50*time.Millisecond))))
		db := connect(t, location)
		got := start(t, db).Store
		check(t, db.Close()) // so the next load has to recover the file, too

		for roundOf(t, &want) < acknowledged {
			nextRound(t, &want)
		}
		if roundOf(t, &got) > acknowledged {
			nextRound(t, &want)
			unacknowledged++
		}
		if asJSON(t, got) != asJSON(t, want) {
			t.Fatalf("save %d was acknowledged, and the database has neither that save nor the next one", acknowledged)
		}
	}
	t.Logf("%d kills in %d saves: the database had the next save %d times", *kills, roundOf(t, &want), unacknowledged)
}

// killAfter kills a program some time after its first save. It returns the last acknowledged round.
func killAfter(t *testing.T, location string, delay time.Duration) (round int) {
	program := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestKill$", "-save-to", location, "-postgresql", *postgreSQL)
	program.Stderr = t.Output()
	output, err := program.StdoutPipe()
	check(t, err)
	check(t, program.Start())
	var timer *time.Timer
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if round, err = strconv.Atoi(lines.Text()); err != nil {
			t.Error(lines.Text())
		}
		if timer == nil {
			timer = time.AfterFunc(delay, func() { _ = program.Process.Kill() })
		}
	}
	if err := program.Wait(); timer == nil || timer.Stop() {
		t.Fatalf("the program has ended by itself: %v", err)
	}
	return round
}

func saveForever(t *testing.T, location string) {
	h := start(t, connect(t, location))
	for {
		nextRound(t, &h.Store)
		check(t, h.database.Save(t.Context()))
		fmt.Println(roundOf(t, &h.Store))
	}
}

// nextRound writes the number of the round into many objects. It also creates one, and deletes one.
func nextRound(t *testing.T, store *apiserver.Server) {
	round := roundOf(t, store) + 1
	const objects = 20
	for i := range objects {
		obj := configMap(fmt.Sprint("object-", round+i), fmt.Sprint(round))
		obj.Data["padding"] = strings.Repeat("x", 5000) // more than a page of SQLite
		if stored, err := store.Get(plan.RefTo(obj)); err == nil {
			obj.UID = stored.GetUID()
		}
		check(t, store.Load(obj))
	}
	if round > 1 {
		_, err := store.Delete(time.Now(), plan.Ref{Kind: "ConfigMap", Name: fmt.Sprint("object-", round-1)}, metav1.DeleteOptions{})
		check(t, err)
	}
}

func roundOf(t *testing.T, store *apiserver.Server) int {
	all := store.List("ConfigMap", "")
	if len(all) == 0 {
		return 0
	}
	round, err := strconv.Atoi(all[0].(*corev1.ConfigMap).Data["value"])
	check(t, err)
	return round
}
