package manifest

import (
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// The options of a Reader change no item. Only a caller that asks for it gets shared objects.
func TestReader(t *testing.T) {
	const pod = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p%d"},"spec":{"containers":[{"image":"v%d"}]}}`
	var pods []string
	for i := range 2*batchSize + 1 {
		pods = append(pods, fmt.Sprintf(pod, i, i/10))
	}
	list := []byte("[" + strings.Join(pods, ",") + "]")
	var read, found atomic.Int64
	reader := Reader{IsReadOnly: true, Progress: func(moreRead, moreFound int) {
		read.Add(int64(moreRead))
		found.Add(int64(moreFound))
	}}
	own, shared := ReadItems("list", list), reader.ReadItems("list", list)
	if !reflect.DeepEqual(own, shared) || own[2*batchSize].Where != fmt.Sprintf("list: items[%d]", 2*batchSize) {
		t.Errorf("the items differ, or the last one is at %q", own[2*batchSize].Where)
	}
	container := func(i Item) *corev1.Container { return &i.Object.(*corev1.Pod).Spec.Containers[0] }
	if container(own[0]) == container(own[1]) || container(shared[0]) != container(shared[1]) {
		t.Error("only the pods of a read-only list share their containers")
	}
	if int(read.Load()) != len(pods) || int(found.Load()) != len(pods) {
		t.Errorf("%d of %d objects, want %d", read.Load(), found.Load(), len(pods))
	}
}
