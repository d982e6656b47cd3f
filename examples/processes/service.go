package main

import (
	"math/rand/v2"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"sync"
)

// service passes requests to the ready processes. It has its own lock, so it also answers while the
// host waits for a save.
type service struct {
	routing sync.Mutex
	ready   []*process
}

// route sets the address of a process. With an empty address, the process gets no more requests.
func (s *service) route(p *process, address string) {
	s.routing.Lock()
	defer s.routing.Unlock()
	if p.address == address {
		return
	}
	p.address = address
	s.ready = slices.DeleteFunc(s.ready, func(other *process) bool { return other == p })
	if address != "" {
		s.ready = append(s.ready, p)
	}
}

func (s *service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.routing.Lock()
	if len(s.ready) == 0 {
		s.routing.Unlock()
		http.Error(w, "no pod is ready", http.StatusServiceUnavailable)
		return
	}
	p := s.ready[rand.IntN(len(s.ready))]
	target := &url.URL{Scheme: "http", Host: p.address}
	p.requests.Add(1)
	defer p.requests.Done()
	s.routing.Unlock()
	httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
}
