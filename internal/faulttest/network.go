// Package faulttest tests a controller on a real API server, with late watches, lost responses and
// a restart. The module plan/controllers and the examples share it, so it imports no client.
//
// Give the controller a [Network], and judge it by its [Pods]:
//
//	config := rest.CopyConfig(cluster.Config)
//	config.Wrap(faulttest.NewNetwork(t, "pods").Wrap)
//	pods := faulttest.WatchPods(t, clientset.CoreV1().Pods(namespace), "app=web", testenv.Eventually)
//
// With the flag -lag 2s, the tests take minutes.
package faulttest

import (
	"errors"
	"flag"
	"io"
	"net/http"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var lag = flag.Duration("lag", 300*time.Millisecond, "how late the watches of a controller are")

// All stands for the watches of all resources.
const All = "all"

// Network delays watches, and loses the responses of writes that the API server has carried out.
type Network struct {
	Lag  time.Duration
	Late string // the resource whose watches are late, such as "pods", or All
	// LoseEvery says of which writes the response is lost: 4 means every fourth, and 0 none.
	LoseEvery int64

	writes, lateWatches atomic.Int64
}

// NewNetwork returns a network with both faults. The test fails if one of them never happens.
func NewNetwork(t testing.TB, late string) *Network {
	n := &Network{Lag: *lag, Late: late, LoseEvery: 4}
	t.Cleanup(func() {
		if n.lateWatches.Load() == 0 || n.writes.Load() < n.LoseEvery {
			t.Errorf("a fault never happened: %d watches of %s, and %d writes", n.lateWatches.Load(), late, n.writes.Load())
		}
	})
	return n
}

// Wrap is the argument for the method Wrap of a rest.Config.
func (n *Network) Wrap(next http.RoundTripper) http.RoundTripper { return transport{n, next} }

type transport struct {
	*Network
	next http.RoundTripper
}

func (t transport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	isWatch := request.URL.Query().Get("watch") == "true"
	if isWatch && (t.Late == All || t.Late == path.Base(request.URL.Path)) {
		t.lateWatches.Add(1)
		response.Body = delayed(response.Body, t.Lag)
	}
	if t.LoseEvery > 0 && mayLose(request) {
		if count := t.writes.Add(1); count%t.LoseEvery == 0 {
			response.Body.Close()
			return nil, errors.New("the test has lost the response")
		}
	}
	return response, nil
}

// mayLose spares the checks at the start, the election and the events. They only make a test slow.
func mayLose(request *http.Request) bool {
	for _, spared := range []string{"accessreviews", "/leases", "/events"} {
		if strings.Contains(request.URL.Path, spared) {
			return false
		}
	}
	return request.Method != http.MethodGet
}

// delayed returns a stream in which each byte arrives later. The delays do not add up.
func delayed(body io.ReadCloser, lag time.Duration) io.ReadCloser {
	type chunk struct {
		due  time.Time
		data []byte
		err  error
	}
	chunks := make(chan chunk, 10_000) // more than a test sends within one delay
	go func() {
		defer close(chunks)
		for {
			data := make([]byte, 8192)
			size, err := body.Read(data)
			chunks <- chunk{due: time.Now().Add(lag), data: data[:size], err: err}
			if err != nil {
				return
			}
		}
	}()
	reader, writer := io.Pipe()
	go func() {
		for c := range chunks {
			time.Sleep(time.Until(c.due))
			if _, err := writer.Write(c.data); err != nil || c.err != nil {
				writer.CloseWithError(c.err)
				body.Close()
			}
		}
	}()
	return reader
}

// ForEachNetwork runs a subtest for each resource whose watches are late. One late watch can do
// more harm than all, since the others wake the controller. The subtests mostly wait, so all run at
// once.
func ForEachNetwork(t *testing.T, late []string, test func(*testing.T, *Network)) {
	var running sync.WaitGroup
	for _, resource := range late {
		running.Go(func() {
			t.Run(resource+" late", func(t *testing.T) { test(t, NewNetwork(t, resource)) })
		})
	}
	running.Wait()
}
