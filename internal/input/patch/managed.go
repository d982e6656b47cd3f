package patch

import (
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// Manager reports whether an entry of managedFields belongs to the manager that applies a manifest.
type Manager func(metav1.ManagedFieldsEntry) bool

// WithoutDropped returns a stored object without the fields that a field manager owns and that its
// new manifest lacks. As in a server-side apply, a field stays if another manager owns it too.
func WithoutDropped(stored plan.Object, isOwn Manager, manifest []byte, isServerSide bool) (plan.Object, error) {
	current, err := asJSON(stored)
	var applied map[string]any
	if err := errors.Join(err, json.Unmarshal(manifest, &applied)); err != nil {
		return nil, err
	}
	if isServerSide {
		replaceNulls(applied, nil, current)
	}
	var own, others []fieldSet
	for _, entry := range stored.GetManagedFields() {
		if isOwn(entry) {
			own = append(own, fieldsOf(entry))
		} else {
			others = append(others, fieldsOf(entry))
		}
	}
	for _, owned := range own {
		current = drop(current, applied, owned, others)
		dropAtomic(current, applied, owned, isServerSide)
	}
	for _, owned := range others {
		if isServerSide {
			dropAtomic(current, applied, owned, isServerSide)
		}
	}
	data, err := json.Marshal(current)
	if err != nil {
		return nil, err
	}
	return plan.Decode(data)
}

// replaceNulls changes a manifest to what a server-side apply reads. There, null removes no field
// that the manager does not own. So in place of a stored map that has more than the last manifest,
// such as defaults, it counts as {}.
func replaceNulls(applied, last, current any) {
	items, _ := applied.([]any)
	for _, item := range items {
		name, _ := json.Marshal(map[string]any{"name": child(item, "f:name")})
		key := "k:" + string(name)
		replaceNulls(item, child(last, key), child(current, key))
	}
	fields, _ := applied.(map[string]any)
	for name, value := range fields {
		key := "f:" + name
		stored, isMap := child(current, key).(map[string]any)
		switch owned, _ := child(last, key).(map[string]any); {
		case value != nil:
			replaceNulls(value, child(last, key), child(current, key))
		case len(stored) > len(owned):
			fields[name] = map[string]any{}
		case !isMap:
			delete(fields, name)
		}
	}
}

// asJSON returns a value as maps, lists, strings and float64.
func asJSON(value any) (plain any, err error) {
	data, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(data, &plain)
	return plain, err
}

// Owns reports whether a manager owns a field, or something below it.
func Owns(manager metav1.ManagedFieldsEntry, path ...string) bool {
	sets := []fieldSet{fieldsOf(manager)}
	for _, name := range path {
		sets = below("f:"+name, sets...)
	}
	return len(sets) > 0
}

// Conflict is a field that a server-side apply would change, and the other manager that owns it.
type Conflict struct{ Path, Manager string }

// Conflicts returns the conflicts of a manifest with a stored object. A field is excused if the
// last argument has its stored value.
func Conflicts(stored plan.Object, isOwn Manager, manifest, excused map[string]any) (found []Conflict) {
	current, _ := asJSON(stored) // both were read from JSON
	applied, _ := asJSON(manifest)
	for _, entry := range stored.GetManagedFields() {
		if !isOwn(entry) && entry.Subresource != "status" {
			for _, path := range changed("", fieldsOf(entry), current, applied, excused) {
				found = append(found, Conflict{path, entry.Manager})
			}
		}
	}
	return found
}

// changed returns the paths of the owned values that a manifest changes.
func changed(path string, owned fieldSet, current, applied, excused any) (paths []string) {
	if applied == nil || current == nil {
		return nil
	}
	if len(owned) == 0 { // a value that is owned as a whole
		_, isMap := applied.(map[string]any)
		if reflect.DeepEqual(current, applied) || reflect.DeepEqual(current, excused) || isMap && !isAtomic(path) {
			return nil
		}
		return []string{path}
	}
	for _, key := range slices.Sorted(maps.Keys(owned)) {
		step := "[" + strings.Trim(key[min(2, len(key)):], "{}") + "]"
		if name, isField := strings.CutPrefix(key, "f:"); isField {
			step = "." + name
		}
		paths = append(paths, changed(path+step, owned[key], child(current, key), child(applied, key), child(excused, key))...)
	}
	return paths
}

// isAtomic reports whether the API merges a map only as a whole. A manager also owns another map as
// a whole if it has set that map to {}, and that is no conflict.
func isAtomic(path string) bool {
	return strings.HasSuffix(strings.ToLower(path), "selector") || strings.HasSuffix(path, "Ref")
}

// dropAtomic removes what a manifest replaces as a whole: atomic maps and, in a server-side apply,
// the items that repeat a key. The item of the manifest takes the place of the first of them.
func dropAtomic(current, applied any, owned fieldSet, isServerSide bool) any {
	for key, inner := range owned {
		stored, wanted := child(current, key), child(applied, key)
		if stored == nil || wanted == nil {
			continue
		}
		stored = dropAtomic(stored, wanted, inner, isServerSide)
		switch value := current.(type) {
		case map[string]any:
			if name := strings.TrimPrefix(key, "f:"); len(inner) == 0 && isAtomic(name) {
				delete(value, name)
			} else {
				value[name] = stored
			}
		case []any:
			if rest := generic.Without(value, hasKey(key)); isServerSide && len(value)-len(rest) > 1 {
				current = slices.Insert(rest, slices.IndexFunc(value, hasKey(key)), wanted)
			}
		}
	}
	return current
}

// child returns the field or the item that a key of a fieldSet names, or nil.
func child(value any, key string) any {
	if name, isField := strings.CutPrefix(key, "f:"); isField {
		fields, _ := value.(map[string]any)
		return fields[name]
	}
	items, _ := value.([]any)
	if at := slices.IndexFunc(items, hasKey(key)); at >= 0 {
		return items[at]
	}
	return nil
}

// fieldSet is a tree of fields in the format FieldsV1. A key "f:NAME" is a field, "k:{...}" is the
// item of a list with these fields, and "v:VALUE" is the item of a set.
type fieldSet map[string]fieldSet

func fieldsOf(entry metav1.ManagedFieldsEntry) (set fieldSet) {
	data, _ := json.Marshal(entry.FieldsV1)
	_ = json.Unmarshal(data, &set) // a manager with unreadable fields owns nothing
	return set
}

// below returns the subtrees of the sets that have a key.
func below(key string, sets ...fieldSet) (found []fieldSet) {
	for _, set := range sets {
		if inner, ok := set[key]; ok {
			found = append(found, inner)
		}
	}
	return found
}

// drop removes from a value what only the manager owns, and what the manifest does not have.
func drop(current, applied any, owned fieldSet, others []fieldSet) any {
	for key, inner := range owned {
		stored, wanted, shared := child(current, key), child(applied, key), below(key, others...)
		if stored == nil {
			continue
		}
		isDropped := wanted == nil && len(shared) == 0
		switch value := current.(type) {
		case map[string]any:
			if name := strings.TrimPrefix(key, "f:"); isDropped {
				delete(value, name)
			} else {
				value[name] = drop(stored, wanted, inner, shared)
			}
		case []any:
			if isDropped {
				current = slices.DeleteFunc(value, hasKey(key))
			} else if wanted != nil {
				drop(stored, wanted, inner, shared) // an item is never a list, so it changes in place
			}
		}
	}
	return current
}

// hasKey returns a test for the items of a list that a key of a fieldSet names. A manifest may
// leave out a part of the key that has a default, such as the protocol of a port.
func hasKey(key string) func(item any) bool {
	var id any
	_, encoded, _ := strings.Cut(key, ":")
	_ = json.Unmarshal([]byte(encoded), &id) // the key "." names no item
	fields, hasFields := id.(map[string]any)
	return func(item any) bool {
		have, _ := item.(map[string]any)
		for name, value := range fields {
			if !reflect.DeepEqual(have[name], value) && (have[name] != nil || name != "protocol" || value != "TCP") {
				return false
			}
		}
		return hasFields || reflect.DeepEqual(item, id)
	}
}
