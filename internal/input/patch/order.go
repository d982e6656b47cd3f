package patch

import "slices"

// sortAsServer gives each list of named items in merged the order of a server-side apply. A patch
// puts a new item before the items of other managers, and the server puts it after them.
func sortAsServer(merged, current, applied any) {
	fields, _ := merged.(map[string]any)
	for name, field := range fields {
		sortAsServer(field, child(current, "f:"+name), child(applied, "f:"+name))
	}
	result, stored, wanted := byName(merged), byName(current), byName(applied)
	if len(result.names) == 0 || len(stored.names) == 0 || len(wanted.names) == 0 {
		return
	}
	var sorted []any
	for _, name := range serverOrder(stored, wanted) {
		if item := result.items[name]; item != nil {
			sortAsServer(item, stored.items[name], wanted.items[name])
			sorted = append(sorted, item)
		}
	}
	if len(sorted) == len(result.names) {
		copy(merged.([]any), sorted)
	}
}

// serverOrder keeps the order of the manifest. Each other stored item comes as early as it can.
func serverOrder(stored, wanted namedList) (order []string) {
	left := wanted.names
	isStored := func(name string) bool { return stored.items[name] != nil }
	for _, name := range stored.names {
		if wanted.items[name] == nil {
			order = append(order, name)
		} else if next := slices.IndexFunc(left, isStored); next >= 0 && left[next] == name {
			order, left = append(order, left[:next+1]...), left[next+1:]
		}
	}
	return append(order, left...)
}

type namedList struct {
	names []string
	items map[string]any
}

// byName returns an empty list unless the value is a list in which each item has its own name.
func byName(value any) namedList {
	items, isList := value.([]any)
	if !isList {
		return namedList{}
	}
	list := namedList{items: map[string]any{}}
	for _, item := range items {
		name, _ := child(item, "f:name").(string)
		if name == "" || list.items[name] != nil {
			return namedList{}
		}
		list.names, list.items[name] = append(list.names, name), item
	}
	return list
}
