package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

// Item is one object of the input, or the reason why it cannot be read.
type Item struct {
	Where  string   // "web.yaml: document 2: items[0]"
	Ref    plan.Ref // as far as it can be told
	Object plan.Object
	Err    error
	JSON   []byte
	// Repeated names the keys that stand twice in a manifest: see [Manifests].
	Repeated string
	// Template is the file of a Helm chart from which a manifest was rendered.
	Template string

	hasNamespace bool // the object names it
	isSaved      bool // an API server has stored the object
}

// IsUnknown reports whether the object is of no kind that exists, though in a group whose kinds are
// known, or whether its kind is written in another way.
func (i Item) IsUnknown() bool {
	obj, ok := i.Object.(*unstructured.Unstructured)
	if !ok {
		return false
	}
	group := obj.GroupVersionKind().Group
	return group == appsv1.GroupName || group == batchv1.GroupName || group == "" && len(rightKinds(i.Ref)) == 1
}

// rightKinds returns the kind that differs only in upper and lower case, or all of the group.
func rightKinds(ref plan.Ref) []string {
	var all []string
	for _, kind := range kinds.With(kinds.Exact) {
		switch {
		case kind.APIVersion != ref.APIVersion:
		case strings.EqualFold(kind.Name, ref.Kind):
			return []string{kind.Name}
		default:
			all = append(all, kind.Name)
		}
	}
	return all
}

func (i Item) unknownKind() error {
	right := strings.Join(rightKinds(i.Ref), ", ")
	if right == "" { // the group has no such version
		right = "the apiVersion " + kinds.Group(i.Ref.APIVersion) + "/v1"
	}
	return fmt.Errorf("unknown kind %q of %s: write %s", i.Ref.Kind, i.Ref.APIVersion, right)
}

// header is what is read of an object before its kind is known.
type header struct {
	metav1.TypeMeta
	namespace, name string
	isSaved         bool // an API server has stored the object
	hasUID          bool
	items           []byte // of a list
}

// maxDepth is how deep lists may be nested in lists.
const maxDepth = 10

// Reader has the options for large inputs.
type Reader struct {
	// IsReadOnly says that the caller changes no object. The objects of a list then share their
	// equal parts: see [objects.Share].
	IsReadOnly bool
	// Progress is told how many more objects were read, and how many more were found in lists. It
	// is called concurrently, and may be nil.
	Progress func(read, found int)
}

// ReadItems reads an object, or the objects of a list. Lists may contain lists. The items of a list
// of one kind, such as a PodList, need not say their kind. A plain JSON array is a list, too.
func ReadItems(where string, data []byte) []Item { return Reader{}.ReadItems(where, data) }

// ReadItems is like the function [ReadItems], with these options.
func (r Reader) ReadItems(where string, data []byte) []Item {
	return r.readNested(where, data, metav1.TypeMeta{}, 0)
}

func (r Reader) readNested(where string, data []byte, inList metav1.TypeMeta, depth int) []Item {
	head := readHeader(data)
	if head.Kind == "" && head.APIVersion == "" && inList.Kind != "" {
		head.TypeMeta = inList
		data = withKind(data, inList)
	}
	if begin := skipSpace(data, 0); begin < len(data) && data[begin] == '[' {
		head.Kind, head.items = "List", data
	}
	kind, isList := strings.CutSuffix(head.Kind, "List")
	isList = isList || head.Kind == "" && head.items != nil // client-go leaves out the kind of a list
	if !isList || kind != "" && head.items == nil {
		return []Item{readItem(where, data, head)}
	}
	if depth == maxDepth {
		return []Item{{Where: where, Err: fmt.Errorf("lists are nested more than %d deep", maxDepth)}}
	}
	element := metav1.TypeMeta{}
	if kind != "" {
		element = metav1.TypeMeta{APIVersion: head.APIVersion, Kind: kind}
	}
	values, isComplete := elements(head.items)
	if head.items != nil && string(head.items) != "null" && (!isComplete || head.items[skipSpace(head.items, 0)] != '[') {
		return []Item{{Where: where, Err: errors.New("items: must be a list")}}
	}
	r.report(0, len(values))
	batches := slices.Collect(slices.Chunk(values, batchSize))
	return slices.Concat(inParallel(batches, func(number int, batch [][]byte) []Item {
		items := make([]Item, 0, len(batch))
		for i, value := range batch {
			place := fmt.Sprintf("%s: items[%d]", where, number*batchSize+i)
			items = append(items, r.readNested(place, value, element, depth+1)...)
		}
		if r.IsReadOnly {
			shareWithNeighbors(items)
		}
		r.report(len(batch), 0)
		return items
	})...)
}

// batchSize is how many items of a list one goroutine reads in a row.
const batchSize = 128

func (r Reader) report(read, found int) {
	if r.Progress != nil {
		r.Progress(read, found)
	}
}

// shareWithNeighbors compares each object with the last one of its kind. Lists are sorted by name,
// so the pods of a workload are neighbors.
func shareWithNeighbors(items []Item) {
	last := map[string]plan.Object{}
	for _, item := range items {
		if item.Object != nil {
			objects.Share(item.Object, last[item.Ref.Kind])
			last[item.Ref.Kind] = item.Object
		}
	}
}

// readHeader reads the header without the rest, which may be large.
func readHeader(data []byte) (head header) {
	parts, _ := elements(data)
	for i := 0; i+1 < len(parts); i += 2 {
		switch key, value := parts[i], parts[i+1]; { // what is wrong is found again later
		case bytes.EqualFold(key, []byte(`"apiVersion"`)):
			_ = json.Unmarshal(value, &head.APIVersion)
		case bytes.EqualFold(key, []byte(`"kind"`)):
			_ = json.Unmarshal(value, &head.Kind)
		case bytes.EqualFold(key, []byte(`"metadata"`)):
			head.readMetadata(value)
		case bytes.EqualFold(key, []byte(`"items"`)): // null is an empty list
			head.items = value
		}
	}
	return head
}

func (head *header) readMetadata(data []byte) {
	parts, _ := elements(data)
	for i := 0; i+1 < len(parts); i += 2 {
		switch key, value := parts[i], parts[i+1]; {
		case bytes.EqualFold(key, []byte(`"namespace"`)):
			_ = json.Unmarshal(value, &head.namespace)
		case bytes.EqualFold(key, []byte(`"name"`)):
			_ = json.Unmarshal(value, &head.name)
		case string(key) == `"uid"`, string(key) == `"resourceVersion"`:
			head.isSaved = true
			head.hasUID = head.hasUID || string(key) == `"uid"` && string(value) != `null` && string(value) != `""`
		}
	}
}

// withKind puts the apiVersion and kind into an object that has none.
func withKind(data []byte, kind metav1.TypeMeta) []byte {
	begin := skipSpace(data, 0)
	if begin == len(data) || data[begin] != '{' {
		return data // not an object: told when it is decoded
	}
	rest := data[begin+1:]
	separator := ","
	if next := skipSpace(rest, 0); next < len(rest) && rest[next] == '}' {
		separator = ""
	}
	return fmt.Appendf(nil, `{"apiVersion":%q,"kind":%q%s%s`, kind.APIVersion, kind.Kind, separator, rest)
}

func readItem(where string, data []byte, head header) Item {
	if head.Kind == "Secret" && !head.isSaved {
		data = withoutValuesInKeys(data)
	}
	read := Item{Where: where, JSON: data, Ref: plan.Ref{
		APIVersion: head.APIVersion,
		Kind:       head.Kind,
		Namespace:  head.namespace,
		Name:       head.name,
	}}
	read.hasNamespace, read.isSaved = head.namespace != "", head.isSaved
	switch kind, isBuiltIn := kinds.Of(head.APIVersion, head.Kind); {
	case isBuiltIn && !kind.Namespaced: // charts often name a namespace, which the API server drops
		read.Ref.Namespace, read.hasNamespace = "", false
	case !isBuiltIn && !IsOurGroup(head.APIVersion) && head.hasUID: // it would name a namespace if it had one
	case read.Ref.Namespace == "" && kinds.HasNamespaces(head.Kind):
		read.Ref.Namespace = metav1.NamespaceDefault
	}
	if read.Err = knownVersion(head.TypeMeta); read.Err != nil {
		return read
	}
	object, err := plan.Decode(data)
	if err != nil {
		if whole, changed := wholeNumbers(data); changed {
			object, err = plan.Decode(whole)
		}
	}
	if strings.Contains(read.Ref.Name, "{{") {
		err = errTemplate
	}
	if err != nil && head.TypeMeta == (metav1.TypeMeta{}) && head.name == "" && strings.HasPrefix(err.Error(), "kind: Required") {
		err = errNoObject
	}
	if err != nil {
		read.Err = err
		return read
	}
	read.Object = object
	read.markUnknownFields(head)
	read.Object.SetNamespace(read.Ref.Namespace)
	return read
}

// knownVersion refuses the versions of our kinds that clusters no longer serve or never did. The
// same kind in a group of somebody else is not ours.
func knownVersion(t metav1.TypeMeta) error {
	kind, _ := kinds.Named(t.Kind)
	if !kind.Has(kinds.Exact) || t.Kind == "Event" { // events have two versions
		return nil
	}
	if t.APIVersion == "" || t.APIVersion == kind.APIVersion || !IsOurGroup(t.APIVersion) {
		return nil
	}
	return wrongVersion(t.APIVersion, kind)
}

func wrongVersion(apiVersion string, kind kinds.Kind) error {
	return field.Invalid(field.NewPath("apiVersion"), apiVersion, fmt.Sprintf("write %q for a %s", kind.APIVersion, kind.Name))
}

// IsOurGroup reports whether an apiVersion is of a group in which our kinds are, or were.
func IsOurGroup(apiVersion string) bool {
	group, _, grouped := strings.Cut(apiVersion, "/")
	return !grouped || group == "apps" || group == "batch" || group == "extensions"
}

// OnlyNamespace returns the namespace of all objects that have one. It is empty if there are
// several. Those of the cluster itself do not count.
func OnlyNamespace(objects []plan.Object) (only string) {
	for _, obj := range objects {
		switch namespace := obj.GetNamespace(); {
		case namespace == "" || namespace == only || strings.HasPrefix(namespace, "kube-"):
		case only != "":
			return ""
		default:
			only = namespace
		}
	}
	return only
}

// Failure returns the error of an item, with its place. It is nil if the item could be read.
func (i Item) Failure() error {
	if i.Err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", i.Where, Flat(i.Err))
}

// IsSaved reports whether an API server has stored the object.
func (i Item) IsSaved() bool { return i.isSaved }

// HasNamespace reports whether the object itself names its namespace.
func (i Item) HasNamespace() bool { return i.hasNamespace }

// Place puts an object that names no namespace into this one, if any.
func (i *Item) Place(namespace string) {
	if i.Ref.Namespace != "" && !i.hasNamespace && namespace != "" {
		i.Ref.Namespace = namespace
		if i.Object != nil {
			i.Object.SetNamespace(namespace)
		}
	}
}

// MoveTo does the same, and refuses an object of another namespace, as "kubectl apply -n" does.
func (i *Item) MoveTo(namespace string) error {
	i.Place(namespace)
	if namespace != "" && i.Ref.Namespace != "" && i.Ref.Namespace != namespace {
		return fmt.Errorf("%s: %s is not in the namespace %q: correct or remove the -n flag", i.Where, i.Ref, namespace)
	}
	return nil
}

// Objects puts the items that name no namespace into one, and returns their objects.
func Objects(items []Item, namespace string) (objects []plan.Object) {
	for i := range items {
		items[i].Place(namespace)
		objects = append(objects, items[i].Object)
	}
	return objects
}

// Flat joins the errors of a list in one line.
func Flat(err error) error {
	list, isList := err.(utilerrors.Aggregate)
	if !isList {
		return err
	}
	var lines []string
	for _, e := range list.Errors() {
		lines = append(lines, e.Error())
	}
	return errors.New(strings.Join(lines, "; "))
}
