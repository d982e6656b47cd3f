package manifest

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/yaml"
)

func pod(name, metadata, rest string) string {
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":%q,"namespace":"shop","uid":"u"%s}%s}`, name, metadata, rest)
}

func TestReadDump(t *testing.T) {
	const bare = `{"metadata":{"name":"a","namespace":"shop","uid":"u"}}`
	for name, c := range map[string]struct {
		files               map[string]string
		isNamed             bool   // not in a bundle
		refs, has, note, no string // has: a part of the objects as JSON; no: a part of the error
	}{
		"null items":    {files: map[string]string{"f": `{"kind":"JobList","apiVersion":"batch/v1","items":null}`}, isNamed: true},
		"items no list": {files: map[string]string{"f": `{"kind":"List","apiVersion":"v1","items":{}}`}, isNamed: true, no: "items: must be a list"},
		"other data": {
			files: map[string]string{"a": pod("a", "", ""), "b": `[{"irq":1},2]`}, refs: "Pod shop/a",
			note: "1 file with data other than Kubernetes objects (first file: b)",
		},
		"named, no kind": {files: map[string]string{"b": `{"major":"1"}`}, isNamed: true, no: "this is no Kubernetes object"},
		"cut off": {
			files: map[string]string{"a": pod("a", "", "")[:40]},
			note:  "1 document that cannot be read (first error: a: document 1: line 1: unexpected end",
		},
		"null as a time": {files: map[string]string{"a": pod("a", `,"creationTimestamp":"null"`, "")}, isNamed: true, refs: "Pod shop/a"},
		"masked time": {
			files: map[string]string{"a": pod("a", "", `,"status":{"startTime":"<redacted>"}`)},
			refs:  "Pod shop/a", note: "1 redacted value",
		},
		"loose time": {
			files: map[string]string{"a": pod("a", "", `,"status":{"startTime":"2026-01-02 03:04:05+0100"}`)},
			refs:  "Pod shop/a", has: "2026-01-02T02:04:05Z",
		},
		"wrong time":      {files: map[string]string{"a": pod("a", "", `,"status":{"startTime":"noon"}`)}, isNamed: true, no: "status.startTime"},
		"number for text": {files: map[string]string{"a": pod("a", `,"labels":{"a.b/c":10}`, "")}, refs: "Pod shop/a", has: `"a.b/c":"10"`},
		"masked replicas": {
			files:   map[string]string{"a": `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"a","uid":"u"},"spec":{"replicas":"***"}}`},
			isNamed: true, no: "spec.replicas",
		},
		"masks in YAML": {
			files: map[string]string{"a": "apiVersion: v1\nkind: Pod\nmetadata: {name: a, uid: u}\nstatus:\n  podIP: ***HIDDEN***\n  hostIP: [REDACTED]\n"},
			refs:  "Pod default/a", has: `"podIP":"***HIDDEN***"`, note: "1 redacted value",
		},
		"masked Secret": {
			files: map[string]string{"a": `{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a","uid":"u"},"data":{"key":"no base64!"}}`},
			refs:  "Secret default/a", has: `"data":{"key":null}`, note: "1 redacted value",
		},
		"beta version": {
			files: map[string]string{"a": `{"apiVersion":"batch/v1beta1","kind":"CronJob","metadata":{"name":"a","uid":"u"}}`},
			refs:  "CronJob default/a", has: `"batch/v1"`,
		},
		"beta manifest": {
			files:   map[string]string{"a": `{"apiVersion":"batch/v1beta1","kind":"CronJob","metadata":{"name":"a"}}`},
			isNamed: true, no: `write "batch/v1"`,
		},
		"events.k8s.io": {
			files: map[string]string{"a": `{"apiVersion":"events.k8s.io/v1","kind":"Event","metadata":{"name":"a","uid":"u"},` +
				`"note":"n","regarding":{"uid":"p"}}`},
			refs: "Event default/a", has: `"involvedObject":{"uid":"p"},"message":"n"`,
		},
		"kind by folder": {files: map[string]string{"b/pvcs/shop.json": "[" + bare + "]"}, refs: "PersistentVolumeClaim shop/a"},
		"kind by file":   {files: map[string]string{"shop/pods.json": `{"items":[` + bare + "]}"}, refs: "Pod shop/a"},
		"kind by selfLink": {
			files: map[string]string{"x": strings.Replace(bare, `"uid"`, `"selfLink":"/apis/batch/v1/namespaces/shop/jobs/a","uid"`, 1)},
			refs:  "Job shop/a",
		},
		"custom selfLink": {
			files: map[string]string{"x": strings.Replace(bare, `"uid"`, `"selfLink":"/apis/volcano.sh/v1/namespaces/shop/jobs/a","uid"`, 1)},
			note:  "data other than",
		},
		"kind unknown": {files: map[string]string{"nodes/n1/info.json": bare}, note: "data other than"},
		"newer state": {
			files: map[string]string{"a": pod("a", `,"resourceVersion":"10"`, ""), "b": pod("a", `,"resourceVersion":"9"`, "")},
			refs:  "Pod shop/a", has: `"resourceVersion":"10"`, note: "1 duplicate",
		},
		"many errors": {
			files: map[string]string{"a": "[" + strings.Repeat("1,", 29) + "1]"}, isNamed: true,
			no: "items[9]: must be an object\nand 20 more errors",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var inputs []Input
			for _, name := range slices.Sorted(maps.Keys(c.files)) {
				inputs = append(inputs, Input{Name: name, Data: []byte(c.files[name]), Bundle: map[bool]string{false: "bundle"}[c.isNamed]})
			}
			dump := ReadDump(inputs...)
			if err := dump.Err(); (err != nil) != (c.no != "") || err != nil && !strings.Contains(err.Error(), c.no) {
				t.Fatalf("the error is %v, want %q", err, c.no)
			} else if err != nil {
				return
			}
			var refs, objects []string
			for _, i := range dump.Items {
				data, _ := json.Marshal(i.Object)
				refs, objects = append(refs, i.Ref.String()), append(objects, string(data))
			}
			if strings.Join(refs, ", ") != c.refs || !strings.Contains(strings.Join(objects, ""), c.has) {
				t.Errorf("got %s %s, want %s with %s", refs, objects, c.refs, c.has)
			}
			if !strings.Contains(dump.Skipped, c.note) || (dump.Skipped == "") != (c.note == "") {
				t.Errorf("the note is %q, want %q", dump.Skipped, c.note)
			}
		})
	}
}

func TestErrorsHideSecrets(t *testing.T) {
	for _, data := range []string{"{key: sesame!}", "sesame", "[sesame]", "{key: *sesame}", "{key: {{sesame}}}", "{key: !!int sesame}", "{key: {sesame}}",
		"{key: &sesame [*sesame]}", "{key:sesame: 1}", "{key:sesame, key:sesame}"} {
		_, err := Items(Input{Data: []byte("apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: " + data)})
		if err == nil || strings.Contains(err.Error(), "sesame") {
			t.Errorf("data: %s: the error is %v", data, err)
		}
	}
}

func compressed(data []byte) []byte {
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestSpeed)
	_, _ = w.Write(data)
	_ = w.Close()
	return b.Bytes()
}

func TestArchives(t *testing.T) {
	files := map[string][]byte{"d/a.json": []byte("1"), "d/b.YAML.gz": compressed([]byte("2")), "d/._a.json": {0, 5}, "d/app.log": []byte("log")}
	var tarred, zipped bytes.Buffer
	tarWriter, zipWriter := tar.NewWriter(&tarred), zip.NewWriter(&zipped)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		_ = tarWriter.WriteHeader(&tar.Header{Name: "./" + name, Size: int64(len(files[name]))})
		w, _ := zipWriter.Create(strings.ReplaceAll(name, "/", `\`))
		_, _ = io.MultiWriter(tarWriter, w).Write(files[name])
	}
	_ = tarWriter.WriteHeader(&tar.Header{Name: "link.json", Typeflag: tar.TypeSymlink, Linkname: "d/a.json"})
	_, _ = tarWriter.Close(), zipWriter.Close()
	want := []Input{{Name: "x/d/a.json", Data: []byte("1"), Bundle: "x"}, {Name: "x/d/b.YAML.gz", Data: []byte("2"), Bundle: "x"}}
	for format, data := range map[string][]byte{"tar": tarred.Bytes(), "tar.gz": compressed(tarred.Bytes()), "zip": zipped.Bytes()} {
		if got, err := ReadFile("x", bytes.NewReader(data), nil); err != nil || !cmp.Equal(got, want) {
			t.Errorf("%s: got %+v, %v", format, got, err)
		}
		if got, err := ReadFile("x", bytes.NewReader(data[:len(data)*2/5]), nil); err == nil {
			t.Errorf("%s that was cut off: got %+v", format, got)
		}
	}
}

// The fourth byte of a bzip2 file is its compression level.
func TestBzip2(t *testing.T) {
	data, err := decompressAll([]byte("\x42\x5a\x68\x31\x31\x41\x59\x26\x53\x59\xa7\x26\xdd\x4e\x00\x00\x00\x00\x80\x00"+
		"\x0a\x20\x00\x21\x00\x82\xb1\x77\x24\x53\x85\x09\x0a\x72\x6d\xd4\xe0"), nil)
	if string(data) != "{}" || err != nil {
		t.Errorf("%q, %v", data, err)
	}
}

// TestLimits: an input that stands for too much is refused before it takes the memory.
func TestLimits(t *testing.T) {
	megabyte := compressed(make([]byte, 1<<20))
	var header bytes.Buffer
	_ = tar.NewWriter(&header).WriteHeader(&tar.Header{Name: "a.json", Size: 2 * Limit})
	nested := "a0: &a0\n  - " + strings.Repeat("x", 1<<16) + "\n"
	for i := range 4 {
		nested += fmt.Sprintf("a%d: &a%d\n%s", i+1, i+1, strings.Repeat(fmt.Sprintf("- *a%d\n", i), 6))
	}
	for name, data := range map[string][]byte{
		"gzip":           bytes.Repeat(megabyte, 1025),
		"tar.gz":         append(compressed(header.Bytes()), bytes.Repeat(megabyte, 1025)...),
		"aliases":        fmt.Appendf(nil, "{a: &a %q, b: [%s]}", strings.Repeat("x", 1<<18), strings.Repeat("*a,", 500)),
		"nested aliases": []byte(nested),
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		inputs, err := ReadFile(name, bytes.NewReader(data), nil)
		if err == nil {
			err = ReadDump(inputs...).Err()
		}
		runtime.ReadMemStats(&after)
		if used := (after.TotalAlloc - before.TotalAlloc) >> 20; err == nil || !strings.Contains(err.Error(), "limit") || used > 50 {
			t.Errorf("%s: %d MiB, error %.200v", name, used, err)
		}
	}
}

// TestYAML: reading a list in parts and estimating aliases change no result.
func TestYAML(t *testing.T) {
	common := ""
	for i := range 30 {
		common += fmt.Sprintf("a%d: &a%d\n  app: web\n  tier: front\n", i, i)
	}
	for i := range 300 {
		common += fmt.Sprintf("b%d: *a%d\n", i, i/10)
	}
	for _, c := range []struct {
		text    string
		isSplit bool
	}{
		{"apiVersion: v1\nitems:\n- a: 1\n  b:\n  - 2\n# comment\n\n- c: |+\n    - text\n\n- 3\nkind: List\nz:\n- 4\n", true},
		{"kind: List\r\nitems:\r\n- a: 1\r\n- b: 2", true},
		{"kind: List\nitems:\n- &a {a: 1}\n- *a\n", false},
		{"kind: List\nitems:\n- \"a\n- b\"\n- c\n", false},
		{"kind: \"List\nitems:\n- a\n- b\nc\"\n", false},
		{"kind: List\nitems:\n  - a\n  - b\n", false},
		{common, false},
	} {
		var got, want any
		whole, _ := yaml.ToJSON([]byte(c.text))
		data, err := yamlToJSON([]byte(c.text), nil)
		if err != nil || json.Unmarshal(data, &got) != nil || json.Unmarshal(whole, &want) != nil || !cmp.Equal(got, want) {
			t.Errorf("%q: got %s, %v, want %v", c.text, data, err, want)
		}
		if isSplit := listToJSON([]byte(c.text), nil) != nil; isSplit != c.isSplit {
			t.Errorf("%q is read in parts: %t", c.text, isSplit)
		}
	}
}

func TestIndentation(t *testing.T) {
	long := strings.Repeat(" ", 70<<10)
	for text, want := range map[string]string{
		"{\n  \"a\": \"" + long + "\"\n}\n---\nb:\n  c: 1": "{\n\"a\": \"" + long + "\"\n}\n---\nb:\n  c: 1",
		"b:\n  c: 1\n": "b:\n  c: 1\n",
	} {
		if got, err := ReadAll(strings.NewReader(text), nil); err != nil || string(got) != want {
			t.Errorf("got %.40q, %v, want %.40q", got, err, want)
		}
	}
}

func TestLogsBetweenObjects(t *testing.T) {
	const marker = " logs for container app of pod shop/a ====\n"
	data := pod("a", "", "") + "\n==== START" + marker + "one\ntwo==== END" + marker
	dump := ReadDump(Input{Data: compressed([]byte(data))})
	want := map[Log]string{{Namespace: "shop", Pod: "a", Container: "app"}: "one\ntwo"}
	if dump.Err() != nil || len(dump.Items) != 1 || !cmp.Equal(dump.Logs, want) {
		t.Errorf("got %d objects, the logs %v, and the error %v", len(dump.Items), dump.Logs, dump.Err())
	}
}

func TestLinks(t *testing.T) {
	root := t.TempDir()
	folder := filepath.Join(root, "folder")
	err := errors.Join(
		os.CopyFS(root, fstest.MapFS{"folder/a.yaml": {}, "common/b.yaml": {}, "above.yaml": {}}),
		os.Symlink("../common", filepath.Join(folder, "linked")),
		os.Symlink("../common", filepath.Join(folder, "twice")),
		os.Symlink("..", filepath.Join(folder, "up")),
		os.Symlink("gone", filepath.Join(folder, "broken.yaml")),
	)
	if err != nil && runtime.GOOS == "windows" {
		t.Skip(err) // it needs a privilege for links
	} else if err != nil {
		t.Fatal(err)
	}
	inputs, err := ReadFolder(folder, true, nil)
	got := map[string]error{}
	for _, input := range inputs {
		got[filepath.ToSlash(strings.TrimPrefix(input.Name, folder))] = input.Err
	}
	want := map[string]error{"/a.yaml": nil, "/broken.yaml": errBrokenLink, "/linked/b.yaml": nil}
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
}
