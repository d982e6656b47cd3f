// Package shelltest gives tests a shell and a stub for kubectl, and keeps them from the user's
// cluster.
//
// Importing it is enough for the latter. The tool then finds no kubectl, also in a child process,
// and no program finds a kubeconfig. A test in internal/repository demands this import.
package shelltest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
)

// The tool never searches the PATH if KUBECTL_PATH is a path, even if that file cannot be run.
func init() {
	err := errors.Join(
		os.Setenv("KUBECTL_PATH", filepath.Join(os.DevNull, "kubectl")),
		os.Setenv("KUBECONFIG", os.DevNull),
		os.Unsetenv("KUBERNETES_SERVICE_HOST"), // in a pod, it replaces the kubeconfig
	)
	if err != nil {
		panic(err)
	}
}

// Kubectl makes a shell script the kubectl of the tool, until the test ends. It returns the file.
func Kubectl(t *testing.T, script string) (file string) {
	t.Helper()
	Find(t, "sh")
	file = filepath.Join(t.TempDir(), "kubectl")
	if err := os.WriteFile(file, []byte("#!/bin/sh\n"+script), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECTL_PATH", file)
	return file
}

// Command returns a command that runs a script in a shell, with only one folder in its PATH.
func Command(t *testing.T, shell, folder, script string) *exec.Cmd {
	t.Helper()
	command := exec.Command(Find(t, shell), "-c", script)
	command.Env = append(os.Environ(), "PATH="+folder)
	return command
}

// Find returns the file of a shell, or of a program that a script needs. Without it, the test is
// skipped, or fails in CI.
func Find(t *testing.T, program string) string {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot run a shell script as a program")
	}
	file, err := exec.LookPath(program)
	if err != nil && os.Getenv("KUBEPLAN_CI") == "" {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	return file
}
