package forecast_test

import (
	"strings"
	"testing"
)

func TestImageVersions(t *testing.T) {
	const older, major = "an older version", "another major version"
	stateless, stateful := app("StatefulSet", "replicas: 2,", "", ""), app("StatefulSet", ownClaims, "", "")
	for _, test := range []struct{ workload, from, to, says string }{
		{stateless, "web:v1.10.0", "web:1.9.3", older},
		{stateless, "example.com:5000/web:2.1@sha256:" + strings.Repeat("1", 64), "mirror/web:2.0-alpine", older},
		{stateless, "web:1.9", "web:2.0", ""},
		{stateless, "web:1.2.5", "web:1.2", ""},
		{stateless, "redis:7.4", "valkey:7.2", ""},
		{stateful, "db:15.4", "db:17.5", major},
		{stateful, "postgres:15", "postgres:17", major},
		{stateful, "db:15-alpine", "db:17.1-alpine", major},
		{app("StatefulSet", "replicas: 2,", mountData, ""), "db:1.0", "db:2.0", major},
		{stateful, "db:15.4", "db:15.10", ""},
		{stateful, "db:15.4", "db:latest", ""},
		// Dates, hashes and build numbers are no versions.
		{stateful, "db:2024.12.1", "db:2025.1.1", ""},
		{stateful, "db:24.04", "db:25.04", ""},
		{stateful, "db:31.12.2025", "db:10.10.2026", ""},
		{stateful, "postgres:9e1f3ab", "postgres:12c4d5e", ""},
		{stateful, "db:42", "db:41", ""},
		{stateful, "db:41-9e1f3ab", "db:42-12c4d5e", ""},
	} {
		want := expectation{
			name:   test.from + " to " + test.to,
			base:   strings.Replace(test.workload, "web:1", test.from, 1),
			change: strings.Replace(test.workload, "web:1", test.to, 1),
			says:   test.says,
		}
		if test.says != "" {
			want.findings = "note ImageVersionChanged StatefulSet web"
		}
		expect(t, "helm", []expectation{want})
	}
}
