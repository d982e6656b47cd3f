package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestCompletion asks as the shells and kubectl do, with the scripts that the program prints.
func TestCompletion(t *testing.T) {
	bin := t.TempDir()
	if output, err := exec.Command("go", "build", "-o", filepath.Join(bin, "kubectl-kubeplan"), "../../cmd/kubectl-kubeplan").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	for name, script := range map[string]string{
		"kubeplan":                  "#!/bin/sh\nexec kubectl-kubeplan \"$@\"\n",
		"kubectl_complete-kubeplan": completions["kubectl"],
		"kubectl":                   "#!/bin/sh\n[ \"$*\" = 'get deploy -o name --namespace shop' ] && echo deployment.apps/web && echo deployment.apps/db\n",
	} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte(script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Run("text stays text", func(t *testing.T) { checkBothNames(t, filepath.Join(bin, "kubectl-kubeplan")) })
	ask := map[string]func(words string) *exec.Cmd{
		"bash": func(words string) *exec.Cmd {
			return exec.Command("bash", "-c", `eval "$(kubeplan completion bash)"; compopt() { :; }
				COMP_WORDS=(kubeplan `+words+`); COMP_CWORD=$((${#COMP_WORDS[@]}-1)); _kubeplan; printf '%s\n' "${COMPREPLY[@]}"`)
		},
		"kubectl": func(words string) *exec.Cmd {
			return exec.Command("sh", "-c", "kubectl_complete-kubeplan "+words) // kubectl runs this, and nothing else
		},
	}
	for program, command := range ask {
		t.Run(program, func(t *testing.T) {
			if _, err := exec.LookPath("bash"); err != nil && os.Getenv("KUBEPLAN_CI") == "" {
				t.Skip(err)
			}
			for words, want := range map[string]string{
				"pre":                               "preview",
				"why s":                             "sts/",
				"why -n shop deploy/":               "deploy/web deploy/db",
				"preview --namespace shop deploy/w": "deploy/web",
				"preview --min":                     "--min-available",
				"completion z":                      "zsh",
				"preview -f ''":                     "",
			} {
				run := command(words)
				run.Env = append(os.Environ(), "PATH="+bin+string(filepath.ListSeparator)+os.Getenv("PATH"))
				output, err := run.Output()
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
