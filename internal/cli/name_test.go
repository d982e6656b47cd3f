package cli

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"
)

// TestCalledByKubectl: somebody who types "kubectl kubeplan" is told to type that.
func TestCalledByKubectl(t *testing.T) {
	for args, want := range map[string]string{
		"preview deploy/web":     "kubectl kubeplan preview deploy/web --restart\nRun 'kubectl kubeplan -h' for usage.",
		"preview --restart":      "kubectl kubeplan preview deploy/NAME",
		"preview":                "kubectl kubeplan preview -f FILE, or kubectl kubeplan preview",
		"wait deploy/a --from x": "use kubectl kubeplan why",
		"-h":                     "\tkubectl kubeplan why [KIND/NAME] [flags]",
		"why -h":                 "Usage: kubectl kubeplan why [KIND/NAME]",
	} {
		p, stdout, stderr := newProgram("")
		p.name = nameOf("/bin/kubectl-kubeplan")
		p.run(strings.Fields(args))
		if text := stdout.String() + stderr.String(); !strings.Contains(text, want) {
			t.Errorf("%s: %q is missing in\n%s", args, want, text)
		}
	}
}

// checkBothNames runs each command and format of the built plugin under both names, with a text of
// the user that looks like a command of the program.
func checkBothNames(t *testing.T, plugin string) {
	const usersText = "run kubeplan wait"
	const job = `{"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "a", "namespace": "default"}, ` +
		`"spec": {"template": {"spec": {"restartPolicy": "Never", ` +
		`"containers": [{"name": "a", "image": "a", "args": ["` + usersText + `"]}]}}}}`
	invalid := strings.Replace(job, "Never", usersText, 1)
	const preview = "preview --base testdata/checkout.yaml -f - -o "
	for command, input := range map[string]string{
		"plan":                       invalid,
		"plan -o json":               job,
		"plan --stream":              `{"items": [` + job + "]}\n",
		"why job/a --from -":         invalid,
		"why job/a --from - -o json": invalid,
		"wait -f -":                  strings.Replace(job, "batch/v1", usersText, 1),
		preview + "text":             invalid,
		preview + "json":             invalid,
		preview + "report":           invalid,
		preview + "markdown":         invalid,
		preview + "html":             invalid,
		preview + "svg":              invalid,
	} {
		for _, name := range []string{"kubeplan", "kubectl-kubeplan"} {
			run := exec.Command(plugin, strings.Fields(command)...)
			run.Args[0], run.Stdin = name, strings.NewReader(input)
			output, _ := run.CombinedOutput() // most of the input is refused
			if !bytes.Contains(output, []byte(usersText)) || bytes.Contains(output, []byte("run kubectl")) {
				t.Errorf("%s %s does not quote %q:\n%s", name, command, usersText, output)
			}
		}
	}
}
