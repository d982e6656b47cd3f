package cli

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/testsize"
)

// FuzzDamagedDump edits a dump as people and redactors do: it cuts out fields, and gives others
// values that no API server stores. Each command must give an answer or an error. No control
// character reaches the output, and each picture is XML.
func FuzzDamagedDump(f *testing.F) {
	for seed := range testsize.Of[uint64](15, 120) {
		f.Add(seed)
	}
	text, err := os.ReadFile("testdata/dumps/troubled.yaml")
	if err != nil {
		f.Fatal(err)
	}
	dump := manifest.Documents("", text)[0].JSON
	commands := []string{
		"why -A", "preview drain node-a -o html", "preview deploy/web --restart -o markdown",
		"preview deploy/web --replicas 3 -o svg", "preview sts/db --image app=db:v2 -o svg",
	}
	f.Fuzz(func(t *testing.T, seed uint64) {
		damaged := damage(dump, seed)
		for _, command := range commands {
			p, stdout, stderr := newProgram(damaged)
			status := p.run(append(strings.Fields(command), "--from", "-"))
			output := stdout.String() + stderr.String()
			if output == "" || strings.ContainsAny(output, "\x00\x1b") {
				t.Errorf("%s: exit %d, with the output %q for\n%s", command, status, output, damaged)
			}
			if strings.HasSuffix(command, "svg") && stdout.Len() > 0 {
				if err := checkXML(stdout.String()); err != nil {
					t.Errorf("%s: %v in\n%s", command, err, stdout)
				}
			}
		}
	})
}

// damage chooses some names of fields, and damages the fields that have these names. So a rare
// field is hit as often as a common one, and the first seeds go through all names. Each value keeps
// its type, since the reader refuses the others.
func damage(dump []byte, seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 0))
	var list map[string]any
	_ = json.Unmarshal(dump, &list) // it is JSON
	parents := map[string][]map[string]any{}
	var collect func(value any)
	collect = func(value any) {
		elements, _ := value.([]any)
		fields, _ := value.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			parents[name], elements = append(parents[name], fields), append(elements, fields[name])
		}
		for _, element := range elements {
			collect(element)
		}
	}
	collect(list["items"])
	delete(parents, "kind")
	delete(parents, "apiVersion")
	names := slices.Sorted(maps.Keys(parents))
	if seed < uint64(len(names)) {
		for _, parent := range parents[names[seed]] {
			parent[names[seed]] = damagedValues(names[seed], parent[names[seed]])[0]
		}
		names = nil
	}
	for range min(6, len(names)) {
		name := names[random.IntN(len(names))]
		for _, parent := range parents[name] {
			if random.IntN(2) == 0 {
				choices := damagedValues(name, parent[name])
				parent[name] = choices[random.IntN(len(choices))]
			}
		}
	}
	damaged, _ := json.Marshal(list)
	return string(damaged)
}

// damagedValues returns what may replace the value of a field, the worst first.
func damagedValues(name string, value any) []any {
	switch value := value.(type) {
	case float64:
		return []any{-5, nil, 0, math.MaxInt32}
	case string:
		if !strings.HasPrefix(value, "2026-") && name != "cpu" && name != "pods" && name != "storage" {
			return []any{"\x1b[31m</text>&\x00\uFFFE]]>" + value, nil, ""}
		}
	case []any:
		return []any{nil, []any{}, append(value, value...)}
	}
	return []any{nil}
}

// checkXML returns an error unless a text is well-formed, and has one root element.
func checkXML(text string) error {
	decoder, depth, roots := xml.NewDecoder(strings.NewReader(text)), 0, 0
	for {
		token, err := decoder.Token()
		switch token.(type) {
		case xml.StartElement:
			depth++
		case xml.EndElement:
			if depth--; depth == 0 {
				roots++
			}
		}
		switch {
		case err == io.EOF && roots == 1:
			return nil
		case err == io.EOF:
			return errors.New("not one root element")
		case err != nil:
			return err
		}
	}
}

func TestPictureOfSeveralWorkloads(t *testing.T) {
	base := write(t, map[string]string{"all.yaml": checkout + "---" + strings.ReplaceAll(checkout, "checkout", "cart")})
	change := strings.ReplaceAll(checkout+"---"+strings.ReplaceAll(checkout, "checkout", "cart"), "shop:v1", "shop:v2")
	p, stdout, _ := newProgram(change)
	p.run([]string{"preview", "-f", "-", "--base", base, "-o", "svg"})
	picture := stdout.String()
	if err := checkXML(picture); err != nil || !strings.Contains(picture, ">cart-") || !strings.Contains(picture, ">checkout-") {
		t.Errorf("%v in\n%s", err, picture)
	}
}
