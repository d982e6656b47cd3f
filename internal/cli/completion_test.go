package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/shelltest"
)

// TestCompletion asks as the shells and kubectl do, with the scripts that the program prints.
func TestCompletion(t *testing.T) {
	bin := t.TempDir()
	// -s links faster. Git refuses a checkout of another user, as in a container.
	build := exec.Command("go", "build", "-ldflags=-s", "-buildvcs=false", "-o", bin, "../../cmd/kubectl-kubeplan")
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	for name, script := range map[string]string{
		"kubeplan":                  "#!/bin/sh\nexec kubectl-kubeplan \"$@\"\n",
		"kubectl_complete-kubeplan": completions["kubectl"],
	} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte(script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Run("text stays text", func(t *testing.T) { checkBothNames(t, filepath.Join(bin, "kubectl-kubeplan")) })
	ask := map[string]func(t *testing.T, words string) *exec.Cmd{
		"bash": func(t *testing.T, words string) *exec.Cmd {
			return shelltest.Command(t, "bash", bin, `eval "$(kubeplan completion bash)"; compopt() { :; }
				COMP_WORDS=(kubeplan `+words+`); COMP_CWORD=$((${#COMP_WORDS[@]}-1)); _kubeplan; printf '%s\n' "${COMPREPLY[@]}"`)
		},
		"kubectl": func(t *testing.T, words string) *exec.Cmd {
			return shelltest.Command(t, "sh", bin, "kubectl_complete-kubeplan "+words) // kubectl runs this, and nothing else
		},
	}
	for program, command := range ask {
		t.Run(program, func(t *testing.T) {
			shelltest.Kubectl(t, `[ "$*" = 'get deploy -o name --namespace shop' ] && printf 'deployment.apps/%s\n' web db`)
			for words, want := range map[string]string{
				"pre":                               "preview",
				"why s":                             "sts/",
				"why -n shop deploy/":               "deploy/web deploy/db",
				"preview --namespace shop deploy/w": "deploy/web",
				"preview --min":                     "--min-available",
				"completion z":                      "zsh",
				"preview -f ''":                     "",
			} {
				output, err := command(t, words).Output()
				if err != nil {
					t.Fatalf("%s: %v", words, err)
				}
				offered, _, _ := strings.Cut(string(output), "\n:") // what follows is for the shell
				if got := strings.Join(strings.Fields(strings.TrimPrefix(offered, ":0")), " "); got != want {
					t.Errorf("%s: %q is offered instead of %q", words, got, want)
				}
			}
		})
	}
}
