package judges

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/yaml"
)

// TestRecipes runs the commands of examples/pull-requests, except those that install programs. The
// report must show the pull request, and neither what the main branch has changed since, nor a
// version of a dependency that Chart.lock does not name.
func TestRecipes(t *testing.T) {
	judge{program: "helm"}.skipIfMissing(t)
	r := newRepository(t)
	check := func(t *testing.T, comment string) {
		if !strings.Contains(comment, "OK: pods change in 1 workload (") || !strings.Contains(comment, "shop/web | 1 → 2 |") {
			t.Errorf("the comment is:\n%s", comment)
		}
	}

	t.Run("GitHub", func(t *testing.T) {
		var workflow struct {
			Jobs map[string]struct {
				Env   map[string]string
				Steps []struct {
					Name, Uses, Run string
					With            struct {
						Path  string
						Depth int `json:"fetch-depth"`
					}
				}
			}
		}
		readRecipe(t, "github.yml", &workflow)
		job, folder := workflow.Jobs["preview"], t.TempDir()
		env := r.with(job.Env, "GITHUB_STEP_SUMMARY=summary.md", "ISSUES=issues", "NUMBER=1")
		for _, step := range job.Steps {
			if strings.HasPrefix(step.Uses, "actions/checkout@") {
				shell(t, folder, env, fmt.Sprintf("git clone --branch merged --depth %d %s %s", max(1, step.With.Depth), r.url, step.With.Path))
			} else if step.Name != "Install" {
				shell(t, folder, env, step.Run)
			}
		}
		check(t, shell(t, folder, env, "cat posted.md"))
		if rendered := shell(t, folder, env, "cat rendered/new/all.yaml"); !strings.Contains(rendered, "cache:1.0.0") {
			t.Errorf("the locked version of the dependency is missing:\n%s", rendered)
		}
	})

	var pipeline map[string]gitLabJob
	readRecipe(t, "gitlab.yml", &pipeline)
	for event, branch := range map[string]string{"merged_result": "merged", "detached": "feature"} {
		t.Run("GitLab "+event, func(t *testing.T) {
			job, folder := pipeline["kubeplan"], t.TempDir()
			env := r.with(job.Variables, "CI_MERGE_REQUEST_EVENT_TYPE="+event, "CI_MERGE_REQUEST_DIFF_BASE_SHA="+r.fork, "TMPDIR="+t.TempDir())
			shell(t, folder, env, "git clone --depth 20 --branch "+branch+" "+r.url+" .")
			shell(t, folder, append(env, "CI_PROJECT_DIR="+folder), strings.Join(job.Script, "\n"))
			check(t, shell(t, folder, env, strings.Join(job.AfterScript, "\n")))
		})
	}
}

type gitLabJob struct {
	Variables   map[string]string
	Script      []string
	AfterScript []string `json:"after_script"`
}

// If the chart cannot be rendered, both recipes replace the comment on an earlier commit.
func TestRecipesWithoutReport(t *testing.T) {
	t.Run("GitHub", func(t *testing.T) {
		var workflow struct {
			Jobs map[string]struct{ Steps []struct{ Run string } }
		}
		readRecipe(t, "github.yml", &workflow)
		const gh = `gh() { case "$*" in *--paginate*) echo 7 ;; *PATCH*/7*) cat body.md ;; esac; }; `
		steps := workflow.Jobs["preview"].Steps
		if posted := shell(t, t.TempDir(), nil, gh+steps[len(steps)-1].Run); !strings.Contains(posted, "no preview") {
			t.Errorf("the comment is %q", posted)
		}
	})
	t.Run("GitLab, with the comment on the second page", func(t *testing.T) {
		if _, err := exec.LookPath("jq"); err != nil {
			t.Skip(err)
		}
		var pipeline map[string]gitLabJob
		readRecipe(t, "gitlab.yml", &pipeline)
		const curl = `KUBEPLAN_TOKEN=test; curl() { case "$*" in
  */user) echo '{"id": 1}' ;;
  *page=1) echo '[{"id": 6, "author": {"id": 2}, "body": "<!-- kubeplan -->"}]' >notes.json ;;
  *page=2) echo '[{"id": 7, "author": {"id": 1}, "body": "<!-- kubeplan --> OK"}]' >notes.json ;;
  *PUT*/7) cp body.md posted.md ;;
  *) return 1 ;;
esac; }; `
		folder := t.TempDir()
		shell(t, folder, nil, curl+strings.Join(pipeline["kubeplan"].AfterScript, "\n"))
		shell(t, folder, nil, "grep 'no preview' posted.md")
	})
}

// repository has a chart with a local and a remote dependency. The branch merged is the merge of
// the branch feature into main.
type repository struct {
	url  string
	fork string // the commit at which feature has left main
	env  []string
}

// The chart fails unless it learns which APIs the cluster has.
const history = `
workload() {
  echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {replicas: 2, selector: {matchLabels: {app: $1} },
    template: {metadata: {labels: {app: $1} }, spec: {containers: [{name: app, image: '$1:$2'}]} } } }"
}
chart() {
  mkdir -p "$1/templates"
  echo "{apiVersion: v2, name: $1, version: $2, dependencies: [$3]}" >"$1/Chart.yaml"
}
publish() {
  chart cache "$1"
  workload cache "$1" >cache/templates/cache.yaml
  helm package cache --destination "$CHARTS"
  helm repo index "$CHARTS"
  rm -r cache
}

git init --initial-branch main
publish 1.0.0
chart worker 1.0.0
chart chart 1.0.0 "{name: worker, version: 1.0.0, repository: 'file://../worker'}, {name: cache, version: 1.x, repository: '$CHARTS_URL'}"
workload worker 1 >worker/templates/worker.yaml
workload web 1 >chart/templates/web.yaml
echo '{{ if not (.Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget") }}{{ fail "no APIs" }}{{ end }}' >chart/templates/check.yaml
helm dependency update chart
rm -r chart/charts
publish 1.1.0
git add . && git commit -m first && git tag fork

git switch -c feature
workload web 2 >chart/templates/web.yaml
git commit -am feature
git switch main
workload worker 2 >worker/templates/worker.yaml
git commit -am other
git switch -c merged
git merge --no-ff -m merge feature
`

// programs are this test as kubeplan, and a gh that finds no comment and keeps the new one.
const programs = `
ln -s "$TOOL" kubectl-kubeplan
printf '#!/bin/sh\ncase "$*" in *body=@body.md) cp body.md posted.md ;; esac\n' >gh
chmod +x gh
`

func newRepository(t *testing.T) repository {
	home, bin, charts, folder := t.TempDir(), t.TempDir(), t.TempDir(), t.TempDir()
	server := httptest.NewServer(http.FileServer(http.Dir(charts)))
	t.Cleanup(server.Close)
	tool, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	env := []string{
		"PATH=" + bin + string(filepath.ListSeparator) + os.Getenv("PATH"), "HOME=" + home,
		"KUBECONFIG=" + filepath.Join(home, "none"), stateFile + "=" + filepath.Join(home, "state.json"),
		"GIT_AUTHOR_NAME=a", "GIT_COMMITTER_NAME=a", "EMAIL=a@example.com",
		"TOOL=" + tool, "CHARTS=" + charts, "CHARTS_URL=" + server.URL,
	}
	shell(t, bin, env, programs)
	shell(t, folder, env, history)
	return repository{"file://" + folder, strings.TrimSpace(shell(t, folder, env, "git rev-parse fork")), env}
}

// with returns the environment of a job.
func (r repository) with(variables map[string]string, more ...string) []string {
	env := slices.Concat(r.env, more)
	for name, value := range variables {
		env = append(env, name+"="+value)
	}
	return env
}

func readRecipe(t *testing.T, name string, into any) {
	data, err := os.ReadFile(filepath.Join("../../../../examples/pull-requests", name))
	if err == nil {
		err = yaml.Unmarshal(data, into)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// shell runs a script as a runner does, and returns what it prints.
func shell(t *testing.T, folder string, env []string, script string) string {
	t.Helper()
	command := exec.Command("bash", "-e", "-o", "pipefail", "-c", script)
	command.Dir, command.Env = folder, env
	output, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s\n%s", err, script, output)
	}
	return string(output)
}
