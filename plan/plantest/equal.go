package plantest

import (
	"reflect"

	"k8s.io/apimachinery/pkg/api/equality"
)

// isEquivalent is equality.Semantic.DeepEqual. That is slow, and most values here are identical.
func isEquivalent(a, b any) bool { return isIdentical(a, b) || equality.Semantic.DeepEqual(a, b) }

// isIdentical is reflect.DeepEqual for API objects. They have no cycles, so it need not record each
// pointer that it follows. The checks of a wrapper compare all objects after each plan.
func isIdentical(a, b any) bool { return haveSameTypeAndValue(reflect.ValueOf(a), reflect.ValueOf(b)) }

func haveSameTypeAndValue(a, b reflect.Value) bool {
	if !a.IsValid() || !b.IsValid() {
		return a.IsValid() == b.IsValid()
	}
	return a.Type() == b.Type() && haveSameValue(a, b)
}

func haveSameValue(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.String:
		return a.String() == b.String()
	case reflect.Struct:
		for i := range a.NumField() {
			if !haveSameValue(a.Field(i), b.Field(i)) {
				return false
			}
		}
		return true
	case reflect.Pointer:
		return a.UnsafePointer() == b.UnsafePointer() || haveSameTypeAndValue(a.Elem(), b.Elem())
	case reflect.Interface:
		return haveSameTypeAndValue(a.Elem(), b.Elem())
	case reflect.Slice, reflect.Map:
		if a.IsNil() || b.IsNil() {
			return a.IsNil() == b.IsNil()
		}
		return a.Len() == b.Len() && (a.UnsafePointer() == b.UnsafePointer() || haveSameElements(a, b))
	case reflect.Array:
		return haveSameElements(a, b)
	case reflect.Func:
		return a.IsNil() && b.IsNil()
	}
	return a.Equal(b)
}

// haveSameElements compares maps, slices or arrays of the same length.
func haveSameElements(a, b reflect.Value) bool {
	if a.Kind() == reflect.Map {
		for entry := a.MapRange(); entry.Next(); {
			if !haveSameTypeAndValue(entry.Value(), b.MapIndex(entry.Key())) {
				return false
			}
		}
		return true
	}
	for i := range a.Len() {
		if !haveSameValue(a.Index(i), b.Index(i)) {
			return false
		}
	}
	return true
}
