package apiserver

import (
	"reflect"

	"github.com/kubeplan/kubeplan/plan"
)

// replaceEdited returns the stored object after an update that seems to change nothing.
//
// A caller may have edited the stored object against the rules, directly or through a shallow copy.
// Then the Server stores a copy. That is no write, but whoever compares two Servers notices it.
func (s *Server) replaceEdited(current, sent plan.Object) plan.Object {
	a, b := reflect.ValueOf(current).Elem(), reflect.ValueOf(sent).Elem()
	if sent == current || a.Type() == b.Type() && shareMemory(a, b) {
		current = nextVersion(current)
		s.replace(current, true)
	}
	return current
}

// shareMemory reports whether two values of one type have a pointer, a list or a map in common. It
// follows no pointers. It skips unexported fields, such as the location that all times share.
func shareMemory(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Pointer, reflect.Map:
		return !a.IsNil() && a.UnsafePointer() == b.UnsafePointer()
	case reflect.Slice:
		return a.Len() > 0 && a.UnsafePointer() == b.UnsafePointer()
	case reflect.Struct:
		for i := range a.NumField() {
			if a.Field(i).CanInterface() && shareMemory(a.Field(i), b.Field(i)) {
				return true
			}
		}
	}
	return false
}
