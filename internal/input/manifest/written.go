package manifest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
)

// Manifests reads the objects of a change. Each Object is unstructured, so it has exactly the
// fields that were written. What an API server would refuse in an object is no error here: a field
// with the wrong type, or an API version that Kubernetes has removed.
func Manifests(inputs ...Input) (items []Item, err error) {
	var wrong []error
	for _, input := range inputs {
		for _, d := range input.Documents() {
			repeated := d.acceptRepeatedKeys()
			if d.Err != nil {
				wrong = append(wrong, d.error())
				continue
			}
			for _, item := range ReadItems(d.Where, d.JSON) {
				item.Repeated, item.Template = repeated, d.template
				if err := item.keepAsWritten(); err != nil {
					wrong = append(wrong, fmt.Errorf("%s: %w", item.Where, Flat(err)))
					continue
				}
				items = append(items, item)
			}
		}
	}
	return items, errors.Join(wrong...)
}

// helmSource is the comment that Helm puts at the top of each document.
var helmSource = regexp.MustCompile(`\A(?:\s|---)*# Source: (\S+)`)

var repeatedKey = regexp.MustCompile(`^(line \d+: key "[^"]*" already set in map(; |$))+$`)

// acceptRepeatedKeys reads a document in which a key stands twice as Helm and kubectl do: the last
// value counts. Many charts render a label twice. It returns the keys and their lines.
func (d *Document) acceptRepeatedKeys() (repeated string) {
	var value json.RawMessage
	if d.Err == nil || !repeatedKey.MatchString(d.Err.Error()) || yaml.Unmarshal(d.text, &value) != nil {
		return ""
	}
	if lineAfterEnd(d.text) > 0 {
		d.Err = errTextAfterEnd
		return ""
	}
	repeated = strings.ReplaceAll(d.Err.Error(), "already set in map", "appears twice")
	d.JSON, d.Err = value, nil
	return repeated
}

func (i *Item) keepAsWritten() error {
	if i.IsUnknown() {
		return i.unknownKind()
	}
	if _, isWritten := i.Object.(*unstructured.Unstructured); isWritten {
		return nil
	}
	_, isRemoved := kinds.Removed(i.Ref.APIVersion, i.Ref.Kind)
	isIdentified := i.Ref.Name != "" && i.Ref.Kind != "" && i.Ref.APIVersion != "" && !errors.Is(i.Err, errTemplate)
	written := &unstructured.Unstructured{}
	if err := written.UnmarshalJSON(i.JSON); err != nil || i.Err != nil && (!isIdentified || !isRemoved && knownVersion(plan.KindOf(written)) != nil) {
		return cmp.Or(i.Err, err)
	}
	written.SetNamespace(i.Ref.Namespace)
	i.Object, i.Err = written, nil
	return nil
}

// Unstructured returns an object with its fields as maps, and with its apiVersion and kind.
func Unstructured(obj plan.Object) (*unstructured.Unstructured, error) {
	if written, ok := obj.(*unstructured.Unstructured); ok {
		return written, nil
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		return nil, err
	}
	written, kind := &unstructured.Unstructured{Object: fields}, plan.KindOf(obj)
	written.SetGroupVersionKind(kind.GroupVersionKind())
	return written, nil
}
