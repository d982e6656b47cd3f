package workloadtest_test

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// A Cluster can start at once, even if the previous test has ended during a renewal of the Lease.
func testSuccessor(t *testing.T, cfg *rest.Config, _ client.Client) {
	renewal := &slowRenewal{begun: make(chan struct{})}
	slow := rest.CopyConfig(cfg)
	slow.Wrap(renewal.wrap)
	t.Run("predecessor", func(t *testing.T) {
		workloadtest.Start(t, slow)
		select {
		case <-renewal.begun:
		case <-time.After(time.Minute):
			t.Fatal("the Cluster does not renew the Lease")
		}
	})
	workloadtest.Start(t, cfg)
}

// slowRenewal delays one renewal of the Lease. If the client gives up, the API server still stores
// that renewal, just before the next update. A busy API server can do the same.
type slowRenewal struct {
	begun     chan struct{}
	updates   int
	abandoned *http.Request
}

func (s *slowRenewal) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(request *http.Request) (*http.Response, error) {
		if request.Method != http.MethodPut || !strings.HasSuffix(request.URL.Path, "/leases/kube-controller-manager") {
			return next.RoundTrip(request)
		}
		s.updates++
		if s.updates == 2 { // the first update may acquire the Lease
			return s.delay(next, request)
		}
		if late := s.abandoned; late != nil {
			s.abandoned = nil
			response, err := next.RoundTrip(late)
			if err != nil {
				return nil, err
			}
			response.Body.Close()
		}
		return next.RoundTrip(request)
	})
}

func (s *slowRenewal) delay(next http.RoundTripper, request *http.Request) (*http.Response, error) {
	close(s.begun)
	select {
	case <-time.After(2 * time.Second):
		return next.RoundTrip(request)
	case <-request.Context().Done():
	}
	defer request.Body.Close()
	body, err := io.ReadAll(request.Body)
	if err != nil {
		return nil, err
	}
	s.abandoned = request.Clone(context.Background())
	s.abandoned.Body = io.NopCloser(bytes.NewReader(body))
	return nil, request.Context().Err()
}

type roundTripper func(*http.Request) (*http.Response, error)

func (r roundTripper) RoundTrip(request *http.Request) (*http.Response, error) { return r(request) }
