package text_test

import (
	"testing"

	"github.com/kubeplan/kubeplan/internal/text"
)

func TestWordsAgreeWithTheirNumber(t *testing.T) {
	for _, tt := range []struct{ got, want string }{
		{text.Count(0, "pod"), "0 pods"},
		{text.Count(int32(1), "pod"), "1 pod"},
		{text.Count(2, "NetworkPolicy"), "2 NetworkPolicies"},
		{text.Phrase(1, "pod exists", "pods exist"), "1 pod exists"},
		{text.Phrase(11, "pod exists", "pods exist"), "11 pods exist"},
	} {
		if tt.got != tt.want {
			t.Errorf("got %q, want %q", tt.got, tt.want)
		}
	}
}
