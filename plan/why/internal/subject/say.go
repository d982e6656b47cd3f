package subject

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// placeholder finds a place in the text of a row.
var placeholder = regexp.MustCompile(`\{([a-zA-Z]*) ?([\d|]*)\}`)

// Say explains a row that needs no code: one sentence, and the commands that help. The sentence,
// the commands and their notes may have these placeholders:
//
//	{1}          what the first group of the pattern has matched
//	{1|2}        the same for the first of these groups that has matched anything
//	{quote 1}    a colon, and that text in quotes
//	{brief 1}    the same for its innermost cause: see words.Brief
//	{source 1}   "the image", or "volume data" if that path is in a volume
//	{node}       "node n1". A long name moves to the next sentence.
//	{nodeName}   "n1"
//	{pod}        the name of the pod
//	{container}  "container web"
//	{image}      the image of that container
//	{registry}   the registry of that image
func Say(cause string, fixes ...Fix) Explanation {
	return func(p Pod, match []string) finding.Finding {
		found := finding.Finding{Cause: p.fill(cause, match)}
		if strings.Contains(cause, "{node}") {
			found.Facts = p.LongNodeName()
		}
		for _, commands := range fixes {
			found.Fixes = found.Fixes.Then(commands(p, match))
		}
		return found
	}
}

// fill replaces the placeholders of [Say].
func (p Pod) fill(text string, match []string) string {
	return placeholder.ReplaceAllStringFunc(text, func(place string) string {
		parts, matched := placeholder.FindStringSubmatch(place), ""
		for number := range strings.SplitSeq(parts[2], "|") {
			group, _ := strconv.Atoi(number)
			matched = cmp.Or(matched, match[group])
		}
		switch parts[1] {
		case "quote":
			return words.Saying(matched)
		case "brief":
			return words.SayingBrief(matched)
		case "source":
			if mount := p.MountIn(matched); mount.Name != "" {
				return "volume " + mount.Name
			}
			return "the image"
		case "node":
			return p.TheNode()
		case "nodeName":
			return p.Spec.NodeName
		case "pod":
			return p.Name
		case "container":
			return p.Who()
		case "image":
			return p.Container.Image
		case "registry":
			return p.Registry()
		}
		return matched
	})
}

// A Fix returns the commands of a row.
type Fix func(p Pod, match []string) fix.Commands

// Correct is the Fix for [Pod.Correct].
func Correct(note string) Fix {
	return func(p Pod, match []string) fix.Commands { return p.Correct(p.fill(note, match)) }
}

// Undo is the Fix for [Pod.Undo].
func Undo(p Pod, _ []string) fix.Commands { return p.Undo() }

// DescribeNode is the Fix that shows the node of the pod.
func DescribeNode(note string) Fix { return LookAround("describe node {nodeName}", note) }

// PodsThere is the Fix that lists the pods on the node of the pod.
func PodsThere(note string) Fix {
	return func(p Pod, _ []string) fix.Commands { return fix.PodsThere(p.Spec.NodeName).With("%s", note) }
}

// Look is the Fix for a command in the namespace of the pod that changes nothing.
func Look(command, note string) Fix {
	return func(p Pod, match []string) fix.Commands { return p.look(p.Namespace, command, note, match) }
}

// LookAround is like [Look], for a command that has no namespace.
func LookAround(command, note string) Fix {
	return func(p Pod, match []string) fix.Commands { return p.look("", command, note, match) }
}

// look fills in one word after the other, so that text from a message adds no argument.
func (p Pod) look(namespace, command, note string, match []string) fix.Commands {
	commands := fix.Look(namespace, "").With("%s", p.fill(note, match))
	for word := range strings.FieldsSeq(command) {
		commands[0].Args = append(commands[0].Args, p.fill(word, match))
	}
	return commands
}

// Always is the Fix for commands that do not depend on the pod.
func Always(commands fix.Commands) Fix { return func(Pod, []string) fix.Commands { return commands } }

// Lacks explains a row whose first group is the name of an object that does not exist.
func Lacks(kind, resource string, fixes ...Fix) Explanation {
	return func(p Pod, match []string) finding.Finding {
		found := p.Lacks(kind, resource, match[1])
		if found.Transient {
			return found
		}
		for _, commands := range fixes {
			found.Fixes = found.Fixes.Then(commands(p, match))
		}
		return found
	}
}

// Lacks says that the pod uses an object that does not exist, or that came after the message.
func (p Pod) Lacks(kind, resource, name string) finding.Finding {
	ref := p.Ref(kind, name)
	if obj := p.Cluster.Get(ref); obj != nil {
		return p.ExistsNow(kind+" "+name, obj, obj.GetCreationTimestamp().Time)
	}
	return finding.Finding{
		Cause:   fmt.Sprintf("%s %s does not exist", kind, name),
		Culprit: ref,
		Fixes:   fix.Look(ref.Namespace, "get %s", resource).With(fix.CreateOrRename, kind),
	}
}

// ExistsNow is for a message that misses something which the input has. The time since when it
// exists is zero if nobody knows.
func (p Pod) ExistsNow(what string, obj plan.Object, since time.Time) finding.Finding {
	found := finding.Finding{
		Cause:     what + " was missing, but exists now. Kubernetes tries again",
		Culprit:   plan.RefTo(obj),
		Transient: true,
	}
	limit := events.Recently // for a controller
	if p.Spec.NodeName != "" {
		limit = Late // a kubelet tries again after 2 minutes at the latest
	}
	if !since.IsZero() && p.Since(since) > limit {
		found.Cause = fmt.Sprintf("%s is reported as missing, although it has existed for %s", what, words.Duration(p.Since(since)))
		found.Transient = false
		found.Fixes = fix.Look(p.Namespace, "get events").With("shows whether the attempts still fail")
	}
	return found
}

// LacksAccount explains a row whose first group is the name of a missing ServiceAccount.
func LacksAccount(state string) Explanation {
	return func(p Pod, match []string) finding.Finding {
		if account := p.Cluster.Get(p.Ref("ServiceAccount", match[1])); account != nil {
			return p.ExistsNow("ServiceAccount "+match[1], account, account.GetCreationTimestamp().Time)
		}
		return finding.Finding{
			Cause:   fmt.Sprintf("ServiceAccount %s %s", match[1], state),
			Culprit: p.Ref("ServiceAccount", match[1]),
			Fixes: fix.Change(p.Namespace, "create serviceaccount %s", match[1]).
				With("if the name is wrong, correct serviceAccountName instead"),
		}
	}
}
