package manifest

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// newer are the fields that the newest API has, but not the oldest that we compile with. All of
// them are behind feature gates.
var newer = []string{
	// Kubernetes 1.37
	"clusterTrustBundle.user", "configMap.defaultUser", "downwardAPI.defaultUser", "emptyDir.mode", "grpc.mode",
	"httpGet.protocol", "items.user", "podCertificate.user", "projected.defaultUser", "secret.defaultUser",
	"serviceAccountToken.user", "spec.evictionResponders", "spec.scheduling", "volumeMounts.bindMountOptions",
	// Kubernetes 1.38
	"containers.hostCgroupNamespace", "ephemeralContainers.hostCgroupNamespace", "initContainers.hostCgroupNamespace",
	"rules.name", "seccompProfile.oci", "securityContext.cgroupOptions", "spec.podNetwork",
}

// removed are fields in the dumps of old clusters that have no meaning any more.
var removed = []string{"metadata.clusterName", "metadata.initializers", "spec.rollbackTo", "spec.templateGeneration"}

// Field is a field of an object that the Go type of the object does not have. It is a typing
// error, or it belongs to a Kubernetes that is newer than this build.
type Field struct {
	Path  string // "spec.containers[0].img"
	Value string // JSON
}

var index = regexp.MustCompile(`\[\d+\]`)

// name is the field with its parent: "containers.img".
func (f Field) name() string {
	steps := strings.Split(index.ReplaceAllString(f.Path, ""), ".")
	return strings.Join(steps[max(0, len(steps)-2):], ".")
}

// IsNewer reports whether a newer Kubernetes is known to have the field.
func (f Field) IsNewer() bool {
	name := f.name()
	if strings.HasPrefix(name, "spec.") { // workloads have spec.scheduling, and pod templates the others
		isInTemplate := strings.HasSuffix(f.Path, "template."+name)
		if isInTemplate == (name == "spec.scheduling") {
			return false
		}
	}
	return slices.Contains(newer, name)
}

// isDefaultOfPods reports whether the API server sets this value in each pod that lacks the field.
// Kubernetes 1.38 does that for HTTP probes and hooks. In a template, only a user sets the field.
func (f Field) isDefaultOfPods() bool { return f.name() == "httpGet.protocol" && f.Value == `"HTTP1"` }

// UnknownFields returns the fields that reading the object has dropped, except those of its status
// and those that the API server restores.
func (i Item) UnknownFields() (unknown []Field) {
	if i.Object == nil {
		return nil
	}
	add := func(f Field) {
		isRestored := i.Ref.Kind == "Pod" && f.isDefaultOfPods()
		if !strings.HasPrefix(f.Path, "status.") && !isRestored && !(i.isSaved && slices.Contains(removed, f.Path)) {
			unknown = append(unknown, f)
		}
	}
	findUnknown(i.JSON, reflect.TypeOf(i.Object), nil, add)
	if i.Ref.Kind == "ControllerRevision" { // its Go type keeps the data as bytes
		for _, f := range unknownInTemplate(i.JSON, i.Ref.Kind) {
			add(Field{"data.spec." + f.Path, f.Value})
		}
	}
	return unknown
}

// findUnknown compares JSON with a Go type. It is much faster than a strict decoder, since it reads
// no value of a known field. The path is given in its steps.
func findUnknown(data []byte, t reflect.Type, path []any, found func(Field)) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	isList := t.Kind() == reflect.Slice
	if !isList && (t.Kind() != reflect.Struct || fieldsOf(t) == nil) {
		return
	}
	parts, _ := elements(data)
	if isList {
		for i, element := range parts {
			findUnknown(element, t.Elem(), append(path, i), found)
		}
		return
	}
	fields := fieldsOf(t)
	for i := 0; i+1 < len(parts); i += 2 {
		key, value := parts[i], parts[i+1]
		if known, isKnown := fields[string(key)]; isKnown {
			findUnknown(value, known.typ, append(path, known.name), found)
			continue
		}
		var name string
		var parsed any
		if json.Unmarshal(key, &name) == nil && json.Unmarshal(value, &parsed) == nil && name != "$patch" {
			canonical, _ := json.Marshal(parsed) // with sorted keys
			found(Field{joinPath(append(path, name)), string(canonical)})
		}
	}
}

func joinPath(steps []any) string {
	var path strings.Builder
	for _, step := range steps {
		if index, isIndex := step.(int); isIndex {
			fmt.Fprintf(&path, "[%d]", index)
		} else {
			fmt.Fprintf(&path, ".%s", step)
		}
	}
	return strings.TrimPrefix(path.String(), ".")
}

type knownField struct {
	name any // a string, as a step of a path
	typ  reflect.Type
}

var knownFields sync.Map // by struct type

// fieldsOf returns the fields of a struct by their JSON keys, with the quotes. It returns nil for a
// type that reads its JSON by itself, such as a time or a quantity.
func fieldsOf(t reflect.Type) map[string]knownField {
	if known, isCached := knownFields.Load(t); isCached {
		return known.(map[string]knownField)
	}
	var fields map[string]knownField
	if !reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()) {
		fields = map[string]knownField{}
		for field := range t.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if name == "" && field.Anonymous {
				maps.Copy(fields, fieldsOf(field.Type))
			} else {
				fields[`"`+name+`"`] = knownField{name, field.Type}
			}
		}
	}
	knownFields.Store(t, fields)
	return fields
}

// Mistakes are what an API server of this build's version refuses in an object that can be read:
// a kind or a field that does not exist.
func (i Item) Mistakes() (mistakes []string) {
	if i.IsUnknown() {
		return []string{i.unknownKind().Error()}
	}
	for _, f := range i.UnknownFields() {
		mistakes = append(mistakes, fmt.Sprintf("unknown field %q", f.Path))
	}
	return mistakes
}

// UnknownFieldsOf is [Item.UnknownFields] for an object of [Manifests].
func UnknownFieldsOf(written *unstructured.Unstructured) []Field {
	data, _ := json.Marshal(written.Object) // it was read from JSON
	return ReadItems("", data)[0].UnknownFields()
}
