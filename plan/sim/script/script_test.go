package script_test

import (
	"bytes"
	"go/parser"
	"go/token"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubeplan/kubeplan/plan/sim/script"
	"github.com/kubeplan/kubeplan/plan/sim/script/scripttest"
)

func TestScripts(t *testing.T) { scripttest.Run(t, "testdata") }

// TestUpdateFlag: the flag -update comes with package scripttest, since these tests have none.
func TestUpdateFlag(t *testing.T) {
	for _, arg := range []string{"-update", "--update=false"} {
		if output, err := exec.Command(os.Args[0], "-test.run=^$", arg).CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", arg, err, output)
		}
	}
}

const web = `apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: nginx}]}
`

// play plays a script in which web.yaml exists.
func play(t *testing.T, text string) (session string, err error) {
	t.Helper()
	s, err := script.Parse("test.txt", text)
	if err != nil {
		t.Fatal(err)
	}
	if s.String() != text {
		t.Errorf("the script\n%s\nis written as\n%s", text, s)
	}
	var written bytes.Buffer
	err = s.Play(fstest.MapFS{"web.yaml": {Data: []byte(web)}}, &written)
	return written.String(), err
}

// TestOtherPrompts: a session that was copied from a terminal is played as a whole.
func TestOtherPrompts(t *testing.T) {
	for _, line := range []string{
		"$ kubectl get nodes", "\ufeff$ kubectl get nodes", "$\u00a0kubectl\u00a0get nodes", "$ kubectl get nodes\r",
		"$  kubectl get nodes", "  $ kubectl get nodes", "me@laptop:~$ kubectl get nodes", "[me@laptop ~]$ kubectl get nodes",
		"bash-5.2$ kubectl get nodes", "root@node1:~# kubectl get nodes", "[root@node1 ~]# kubectl get nodes",
		"me@laptop ~ % kubectl get nodes", "PS C:\\Users\\me> kubectl get nodes", `C:\>kubectl get nodes`,
		"(venv) me@laptop:~$ kubectl get nodes", "node1 ~ $ kubectl get nodes", "➜  ~ kubectl get nodes", "❯ kubectl get nodes", "kubectl get nodes",
		"me@laptop:~$ advance 10s", "me@laptop:~$ ls", // it is refused when it is played
	} {
		for _, text := range []string{line + "\n", "$ kubectl get pods\n" + line + "\n"} {
			s, err := script.Parse("test.txt", text)
			if err != nil {
				t.Errorf("%q: %v", text, err)
			} else if want := strings.Count(text, "\n"); s.Commands() != want {
				t.Errorf("%q has %d commands, want %d", text, s.Commands(), want)
			}
		}
	}
	for _, line := range []string{
		"2         kubectl set image deployment/web nginx=nginx:2 --record=true",
		`update Deployment default/web: metadata.annotations.kubernetes.io/change-cause none -> kubectl scale`,
		"    kubernetes.io/change-cause: kubectl apply --filename=web.yaml --record=true",
		"  # kubectl apply -f web.yaml", "web-0   100% ", "node1   <none>   kubectl", "price: 5 $ each",
	} {
		s, err := script.Parse("test.txt", "$ kubectl get pods\n"+line+"\n")
		if err != nil || s.Commands() != 1 {
			t.Errorf("%q is not seen as output (%v)", line, err)
		}
	}
}

// TestMisuse: a command that is written wrongly ends the script, whatever the script expects.
func TestMisuse(t *testing.T) {
	for _, test := range []struct{ command, want string }{
		{"kubectl fly", "unknown command"},
		{"kubectl get pods --fly", "unknown flag --fly"},
		{"kubectl get pods -l", "the flag -l needs a value"},
		{"kubectl get 'pods", "a quote is not closed"},
		{"kubectl get pods | sort", "behind a pipe only grep [-v] PATTERN is known"},
		{"kubectl get podz", `the kind "podz" is unknown`},
		{"kubectl get nodes -o jsonpath", "-o jsonpath is unknown"},
		{"kubectl apply -f nosuch.yaml", "open nosuch.yaml: file does not exist"},
		{"kubectl delete pod", "the name, --all or the policy is missing"},
		{"advance", `"" is not a duration`},
		{"advance 1s 2s", `unexpected "2s"`},
		{"until pods of rs/web == many", "is no condition"},
		{"until cows of rs/web == 1", "is no condition"},
		{"invariant pods of rs/web", "a condition is QUANTITY of KIND/NAME"},
		{"invariant pods of rs/nosuch <= 1", "there is no such workload"},
		{"invariant pods of rs/web <= 1 -n other", "there is no such workload"},
		{"lag nobody 5s", "there is no such controller"},
		{"fail eat pod 1 time", `no controller writes with "eat"`},
		{"fail create pod often", "how often?"},
		{"image nginx size=3", `images do not have "size"`},
		{"cluster --nodes 2", "the cluster runs already"},
	} {
		_, err := play(t, "$ kubectl apply -f web.yaml\nreplicaset.apps/web created\n$ "+test.command+"\n")
		if err == nil || !strings.HasPrefix(err.Error(), "test.txt:3: "+test.command+": ") || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v\nwant %s", test.command, err, test.want)
		}
	}
}

// TestDifference: an error shows what was printed, and what the script expects.
func TestDifference(t *testing.T) {
	_, err := play(t, "$ kubectl get nodes -o name\nnode/node1\nnode/node3\n")
	if err == nil || !strings.Contains(err.Error(), "test.txt:1: $ kubectl get nodes -o name\nprints\nnode/node1\nnode/node2\nnode/node3\n") {
		t.Errorf("error %v", err)
	}
}

// TestInvariant: an invariant holds after every write, for a workload in any namespace.
func TestInvariant(t *testing.T) {
	_, err := play(t, `$ kubectl apply -f web.yaml -n shop
replicaset.apps/web created
$ invariant pods of rs/web <= 1 -n shop
$ advance 1s
`)
	want := `the invariant "pods of ReplicaSet shop/web <= 1" does not hold: pods is 2 after 00:00:00.000 replicaset: create Pod shop/web-`
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error %v\nwant %s", err, want)
	}
}

// TestGeneratedNames: the session shows the names that were generated. The script does not contain
// them.
func TestGeneratedNames(t *testing.T) {
	session, err := play(t, `$ kubectl apply -f web.yaml
replicaset.apps/web created
$ advance 5s
$ kubectl get pod -o name
pod/web-*1
pod/web-*2

# The second one is deleted.
$ kubectl delete pod web-*2
pod "web-*2" deleted
`)
	if err != nil {
		t.Fatal(err)
	}
	_, name, _ := strings.Cut(session, "pod/web-")
	_, name, _ = strings.Cut(name, "pod/")
	name, _, _ = strings.Cut(name, "\n")
	if want := "$ kubectl delete pod " + name + "\npod \"" + name + "\" deleted\n"; strings.Contains(name, "*") || !strings.HasSuffix(session, want) {
		t.Errorf("the session is\n%s\nand should end with\n%s", session, want)
	}
}

// TestDoc: the documentation lists every command.
func TestDoc(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "doc.go", nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	doc := strings.Join(strings.Fields(file.Doc.Text()), " ")
	for _, usage := range script.Usages() {
		if !strings.Contains(doc, " "+usage+" ") {
			t.Errorf("doc.go does not contain %q", usage)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("# Two pods.\n$ kubectl create -f - \\\n  -n x\n> a: b\nweb created\n\n# The end.\n")
	f.Add("#0\r")
	f.Add("$ a\r\r\n> b\r \n")
	f.Fuzz(func(t *testing.T, text string) {
		s, err := script.Parse("test.txt", text)
		if err != nil {
			return
		}
		again, err := script.Parse("test.txt", s.String())
		if err != nil || again.String() != s.String() {
			t.Errorf("%q is written as %q, and that is %v", text, s, err)
		}
		_ = s.Play(fstest.MapFS{}, io.Discard)
	})
}
