package objects

import (
	"reflect"

	"github.com/kubeplan/kubeplan/plan"
)

// Share replaces each string, list, map and pointer of an object by that of another object, if the
// two are equal. The pods of a workload differ in little more than their names, so this saves about
// half of their memory. Nobody may change these parts of either object afterward.
func Share(obj, other plan.Object) {
	if reflect.TypeOf(obj) == reflect.TypeOf(other) {
		share(reflect.ValueOf(obj).Elem(), reflect.ValueOf(other).Elem())
	}
}

func share(value, other reflect.Value) (isEqual bool) {
	if !value.CanSet() { // a private field, as in a time or a quantity
		return value.Comparable() && value.Equal(other)
	}
	switch value.Kind() {
	case reflect.Struct:
		isEqual = true
		for i := range value.NumField() {
			isEqual = share(value.Field(i), other.Field(i)) && isEqual
		}
		return isEqual
	case reflect.String:
		if isEqual = value.String() == other.String(); isEqual {
			value.SetString(other.String())
		}
		return isEqual
	case reflect.Pointer, reflect.Slice, reflect.Map, reflect.Interface:
		if value.IsNil() || other.IsNil() {
			return value.IsNil() && other.IsNil()
		}
		if isEqual = shareContent(value, other); isEqual {
			value.Set(other)
		}
		return isEqual
	}
	return value.Equal(other)
}

func shareContent(value, other reflect.Value) (isEqual bool) {
	switch {
	case value.Kind() == reflect.Pointer:
		return share(value.Elem(), other.Elem())
	case value.Kind() == reflect.Slice && value.Type().Elem().Kind() != reflect.Uint8:
		isEqual = value.Len() == other.Len()
		for i := range min(value.Len(), other.Len()) {
			isEqual = share(value.Index(i), other.Index(i)) && isEqual
		}
		return isEqual
	}
	return reflect.DeepEqual(value.Interface(), other.Interface())
}
