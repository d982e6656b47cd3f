package why_test

import (
	"testing"

	"github.com/kubeplan/kubeplan/internal/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m) }
