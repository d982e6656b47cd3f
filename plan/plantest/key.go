package plantest

import (
	"bytes"
	"encoding/json"
	"hash/maphash"
	"reflect"
	"strconv"
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
)

// keys computes keys of states. A key is the same for states that differ only by what is arbitrary:
// the names and UIDs that were generated, resourceVersions, how often an object was edited, and the
// time, as long as ages are the same. Ordinals, indexes and names with a meaning are never
// arbitrary.
type keys struct {
	seed     maphash.Seed
	texts    map[plan.Object]canonical // of objects; they are never modified
	ids      map[string]int            // the arbitrary names and UIDs, numbered
	calendar bool

	colors, next []uint64 // by id
	scratch      []part
	literal      []byte
}

// canonical is something as JSON, in which all that is arbitrary was replaced by marks.
type canonical struct {
	literal uint64 // a hash
	marks   []mark
}

// mark is a generated name or UID, or a time.
type mark struct {
	id int // 0: a time
	at time.Time
}

// part is one thing of which a state consists.
type part struct {
	place string
	canonical
}

const (
	uidPrefix = "00000000-0000-4000-8000-" // of the UIDs that package apiserver generates
	horizon   = time.Hour                  // the age from which on everything is equally old
	maxTexts  = 5_000
)

func newKeys(calendar bool) *keys {
	return &keys{
		seed: maphash.MakeSeed(), texts: map[plan.Object]canonical{}, ids: map[string]int{}, calendar: calendar,
		colors: make([]uint64, 1), next: make([]uint64, 1),
	}
}

// of returns the key of a state. It gives each name and UID a color, which depends on where the
// name occurs and on the colors of the names beside it. So pods that are alike in all respects have
// the same color, whichever came first.
func (k *keys) of(at state) (key uint64) {
	parts := k.parts(at)
	k.clear(parts, k.colors)
	for range 2 {
		k.clear(parts, k.next)
		for _, p := range parts {
			sum := k.sum(p, at.now)
			for i, m := range p.marks {
				if m.id > 0 {
					k.next[m.id] += mix(sum, uint64(i))
				}
			}
		}
		k.colors, k.next = k.next, k.colors
	}
	for _, p := range parts {
		key += mix(k.sum(p, at.now), 0)
	}
	if k.calendar {
		key = mix(key, uint64(at.now.UnixNano()))
	}
	return key
}

func (k *keys) clear(parts []part, colors []uint64) {
	for _, p := range parts {
		for _, m := range p.marks {
			colors[m.id] = 0
		}
	}
}

func (k *keys) sum(p part, now time.Time) uint64 {
	sum := mix(p.literal, maphash.String(k.seed, p.place))
	for _, m := range p.marks {
		switch {
		case m.id > 0:
			sum = mix(sum, k.colors[m.id])
		case k.calendar:
			sum = mix(sum, uint64(m.at.UnixNano()))
		default:
			sum = mix(sum, uint64(min(now.Sub(m.at), horizon)))
		}
	}
	return sum
}

func mix(a, b uint64) uint64 {
	h := (a ^ b*0x9E3779B97F4A7C15) * 0xBF58476D1CE4E5B9
	h ^= h >> 29
	h *= 0x94D049BB133111EB
	return h ^ h>>32
}

// parts takes a state apart: the objects, those that stopped views show, and what the hosts
// remember.
func (k *keys) parts(at state) []part {
	parts := k.scratch[:0]
	for _, kind := range at.server.Kinds() {
		for _, obj := range at.server.List(kind, "") {
			parts = append(parts, part{"", k.object(obj)})
		}
	}
	for _, a := range at.late {
		parts = append(parts, part{"late", k.object(a.(plan.Create).Object)})
	}
	for h, known := range at.hosts {
		name := strconv.Itoa(h)
		for kind, view := range known.stopped {
			parts = append(parts, part{place: name + kind + strconv.FormatBool(view.missesOthers)})
			for _, obj := range view.server.List(kind, "") {
				current, err := at.server.Get(plan.RefTo(obj))
				isCurrent := err == nil && current.GetResourceVersion() == obj.GetResourceVersion()
				parts = append(parts, part{name + strconv.FormatBool(isCurrent), k.object(obj)})
			}
		}
		for uid, memory := range known.workloads {
			if remembered := k.memory(at, h, memory); len(remembered) > 0 {
				parts = append(parts, part{name, k.canonical(append(remembered, uid...))})
			}
		}
	}
	k.scratch = parts
	return parts
}

// memory tells what makes a difference of what a host remembers of a workload.
func (k *keys) memory(at state, h int, w host.Workload) (text []byte) {
	tell := func(what string, ref plan.Ref) {
		text = append(append(append(append(text, what...), ref.Kind...), ' '), ref.Name...)
		text = append(append(text, ' '), ref.UID...)
	}
	for _, u := range w.Undone {
		if creation, creates := u.Action.(plan.Create); creates {
			k.noteName(creation.Object)
		}
		tell(" not done "+reflect.TypeOf(u.Action).Name(), u.Action.Target())
		if u.Refusal != nil {
			text = append(text, u.Refusal.Message...)
		}
	}
	for _, ref := range w.Reread {
		tell(" not read ", ref)
	}
	for _, write := range w.Await {
		if view, isStopped := at.hosts[h].stopped[write.Object.Kind]; isStopped && !atLeast(view.server.Version(), write.Version) {
			tell(" not seen ", write.Object)
		}
	}
	if w.Memory != nil {
		text = append(text, compact(w.Memory)...)
	}
	return text
}

// atLeast compares two resourceVersions. An empty one stands for a deletion.
func atLeast(version, other string) bool {
	return other != "" && (len(version) > len(other) || len(version) == len(other) && version >= other)
}

func (k *keys) object(obj plan.Object) canonical {
	known, ok := k.texts[obj]
	if !ok {
		if len(k.texts) > maxTexts {
			clear(k.texts)
		}
		k.noteName(obj)
		data, _ := json.Marshal(obj)
		known = k.canonical(data)
		k.texts[obj] = known
	}
	return known
}

// noteName remembers a name that was generated.
func (k *keys) noteName(obj plan.Object) {
	if hasGeneratedName(obj) {
		k.id(obj.GetName())
	}
}

func (k *keys) id(name string) int {
	if k.ids[name] == 0 {
		k.ids[name] = len(k.colors)
		k.colors, k.next = append(k.colors, 0), append(k.next, 0)
	}
	return k.ids[name]
}

// canonical replaces what is arbitrary by marks, word by word.
func (k *keys) canonical(data []byte) (t canonical) {
	literal := k.literal[:0]
	var generation int64
	for len(data) > 0 {
		length := 0
		for length < len(data) && isLetter(data[length]) {
			length++
		}
		word := data[:length]
		switch id := k.ids[string(word)]; {
		case length == 0:
			literal, data = append(literal, data[0]), data[1:]
			continue
		case id > 0:
			t.marks = append(t.marks, mark{id: id})
		case bytes.HasPrefix(word, []byte(uidPrefix)):
			t.marks = append(t.marks, mark{id: k.id(string(word))})
		case length == len("2026-03-01T12") && word[10] == 'T' && len(data) > 20:
			end := bytes.IndexByte(data, 'Z') + 1
			at, err := time.Parse(time.RFC3339Nano, string(data[:end]))
			if err != nil {
				literal = append(literal, word...)
				break
			}
			t.marks, length = append(t.marks, mark{at: at}), end
		case string(word) == "resourceVersion" && bytes.HasPrefix(data[length:], []byte(`":"`)):
			length += len(`":"`)
			for data[length] != '"' {
				length++
			}
		case (string(word) == "generation" || string(word) == "observedGeneration") && endsKeyOfNumber(data[length:]):
			start := length + len(`":`)
			for length = start; data[length] >= '0' && data[length] <= '9'; length++ {
			}
			number, _ := strconv.ParseInt(string(data[start:length]), 10, 64)
			if string(word) == "generation" {
				generation = number
			} else {
				literal = strconv.AppendInt(literal, generation-number, 10) // how far the status is behind
			}
		default:
			literal = append(literal, word...)
		}
		literal, data = append(literal, 0), data[length:]
	}
	t.literal, k.literal = maphash.Bytes(k.seed, literal), literal
	return t
}

// endsKeyOfNumber tells a field from the same word in a label, or in a text of the user.
func endsKeyOfNumber(rest []byte) bool {
	value, isKey := bytes.CutPrefix(rest, []byte(`":`))
	return isKey && '0' <= value[0] && value[0] <= '9'
}

func isLetter(b byte) bool {
	return 'a' <= b && b <= 'z' || '0' <= b && b <= '9' || b == '-' || 'A' <= b && b <= 'Z' || b == '.'
}
