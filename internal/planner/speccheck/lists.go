package speccheck

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// NoNil refuses a list of objects that contains nil.
func NoNil[T any](list []*T, path *field.Path) field.ErrorList {
	if i := slices.Index(list, nil); i >= 0 {
		return field.ErrorList{field.Required(path.Index(i), "must not be nil")}
	}
	return nil
}
