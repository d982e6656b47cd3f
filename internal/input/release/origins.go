package release

import (
	"regexp"
	"strings"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/plan"
)

// Origin is what the text of a manifest shows, and the object does not.
type Origin struct {
	// Place is where a person edits the object: the template of a chart, or else the file.
	Place string
	// RepeatedKeys names the YAML keys that stand twice, unless the last release repeats keys too.
	RepeatedKeys string

	// The files of a chart that have the object in the change, and in the last release.
	template, lastTemplate string
}

var lineNumber = regexp.MustCompile(`line \d+: `)

// Origins returns the origins of manifests, and of those that only the last release has. All items
// have their namespaces.
func Origins(items, previous []manifest.Item) map[plan.Ref]Origin {
	last := map[plan.Ref]manifest.Item{}
	origins := map[plan.Ref]Origin{}
	for _, item := range previous {
		last[Key(item.Ref)] = item
		origins[item.Ref] = Origin{lastTemplate: item.Template}
	}
	for _, item := range items {
		old := last[Key(item.Ref)]
		origin := Origin{Place: strings.ReplaceAll(item.Where, ": ", ", "), template: item.Template, lastTemplate: old.Template}
		if old.Repeated == "" {
			origin.RepeatedKeys = item.Repeated
		}
		if item.Template != "" { // the lines are those of the rendered file, which a reviewer does not have
			origin.Place, origin.RepeatedKeys = item.Template, lineNumber.ReplaceAllString(origin.RepeatedKeys, "")
		}
		delete(origins, old.Ref) // with another API version, the object would have two origins
		origins[item.Ref] = origin
	}
	return origins
}

// folder is where a chart has an object. It is empty if that is not known.
type folder string

const templates, crds folder = "templates/", "crds/"

// noteFolders reads the comments of "helm template". Each object of a template has one, but only
// the first object of a file in crds/.
func noteFolders(steps []*Step, fileOf func(plan.Ref) string) {
	isRendered := false
	for _, step := range steps {
		isRendered = isRendered || fileOf(step.Ref) != ""
		if strings.Contains(fileOf(step.Ref), "/"+string(templates)) {
			step.folder = templates
		}
	}
	for _, step := range steps {
		if isRendered && step.folder == "" && isDefinition(step.Ref) {
			step.folder = crds
		}
	}
}
