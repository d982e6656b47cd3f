package controllers

import (
	"strings"
	"testing"
)

func TestNewerServer(t *testing.T) {
	for _, c := range []struct{ server, module, want string }{
		{"v1.38.0", "v0.36.0", "with k8s.io/api 0.37, k8s.io/client-go 0.37,"},
		{"v1.37.2-eks-49c6de4", "v0.36.4", "with k8s.io/api 0.37, k8s.io/client-go 0.37,"},
		{"v1.39.0", "v0.37.3", "with k8s.io/api 0.39, k8s.io/client-go 0.39,"},
		{"v1.38.1", "v0.37.3", ""},
		{"v1.37.3", "v0.37.0", ""},
		{"v1.36.0", "v0.38.0", ""},
		{"v1.38.0", "v0.0.0-20260721132016-d427ff9ee9ad", ""},
		{"v1.38.0", "", ""},
	} {
		got := newerServer(c.server, c.module)
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("server %s, module %s: got %q", c.server, c.module, got)
		}
	}
}
