// Package words makes the sentences of answers, and finds the words that matter in messages and
// logs.
package words

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// Qualified names an object so that kubectl cannot take it for one of another API group.
func Qualified(object plan.Ref) string {
	if !kinds.IsCustom(object) {
		return kinds.Short(object)
	}
	return strings.ToLower(object.Kind) + "." + kinds.Group(object.APIVersion) + "/" + object.Name
}

func Colon(detail string) string {
	if detail == "" {
		return ""
	}
	return ": " + detail
}

// Sentences joins those of its arguments that are not empty. The first sentence stays as it is,
// because it follows a word such as "Stuck:". The last sentence has no period.
func Sentences(all ...string) (joined string) {
	for _, sentence := range all {
		sentence = strings.TrimSuffix(sentence, ".")
		if joined != "" && sentence != "" {
			// Names keep their spelling: deploy/web, maxSurge, kube-scheduler.
			if word, _, _ := strings.Cut(sentence, " "); word != "" &&
				strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == "" {
				sentence = strings.ToUpper(sentence[:1]) + sentence[1:]
			}
			joined += ". "
		}
		joined += sentence
	}
	return joined
}

// Quoted marks text that is not ours, such as a line of a log or the message of an event. It
// escapes nothing, so that people can search for the text.
func Quoted(message string) string {
	switch message = strings.TrimRight(text.OneLine(message), "."); {
	case message == "":
		return ""
	case strings.Contains(message, `"`) && !strings.Contains(message, "'"):
		return "'" + message + "'"
	}
	return `"` + message + `"`
}

// QuotedBegin quotes a command that may be a whole script, and marks a cut.
func QuotedBegin(command string) string {
	if begin := fmt.Sprintf("%.250s", command); len(begin) < len(command) {
		command = begin + " [...]"
	}
	return Quoted(command)
}

// Saying ends a sentence with a quote, if there is a message.
func Saying(message string) string { return Colon(Quoted(message)) }

// SayingBrief is like [Saying] for the innermost cause in a message.
func SayingBrief(message string) string { return Saying(Brief(message)) }

// Reported is a sentence that quotes an event or a status. It is empty if the message is empty.
func Reported(message string) string {
	if Quoted(message) == "" {
		return ""
	}
	return "Kubernetes reports" + Saying(message)
}

// Named puts a noun before a list: "port 80", "ports 80 and 443".
func Named(noun string, items []string) string {
	if len(items) != 1 {
		noun = text.Plural(noun)
	}
	return noun + " " + List(items)
}

// Restarted is a sentence about how often a container was restarted.
func Restarted(times int32) string {
	if times <= 1 {
		return "the container has restarted once"
	}
	return fmt.Sprintf("the container has restarted %d times", times)
}

func IsOrAre(count int) string {
	if count == 1 {
		return " is "
	}
	return " are "
}

// PodsAre counts some of all pods: "2 of 3 pods are ready", "0 of 1 pod is ready".
func PodsAre[N, M int | int32](some N, all M, state string) string {
	return fmt.Sprintf("%d of %s %s", some, text.Phrase(all, "pod is", "pods are"), state)
}

// List joins the first three items, and counts the others.
func List(items []string) string {
	if len(items) > 3 {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:3], ", "), len(items)-3)
	}
	if last := len(items) - 1; last > 0 {
		return strings.Join(items[:last], ", ") + " and " + items[last]
	}
	return strings.Join(items, "")
}

func NamesOf[T plan.Object](all []T) (names []string) {
	for _, obj := range all {
		names = append(names, obj.GetName())
	}
	return names
}

// Duration is a time for people: seconds no longer matter after some minutes.
func Duration(d time.Duration) string {
	switch {
	case d >= 100*365*24*time.Hour, d <= -time.Second: // since a time that is not set, or is in the future
		return "an unknown time"
	case d >= 48*time.Hour:
		return fmt.Sprintf("%d days", int(d.Hours()/24))
	case d >= 10*time.Minute:
		d = d.Truncate(time.Minute)
	default:
		d = d.Truncate(time.Second)
	}
	return cmp.Or(text.Duration(d), "0s")
}

// SayingBegin is like [Saying] for a message that may fill pages.
func SayingBegin(message string) string { return Colon(QuotedBegin(message)) }

// Excerpt shortens a long message for the first line of an answer. It keeps more of the end, where
// most programs put the cause.
func Excerpt(message string) string {
	const longest, begin, end = 120, 40, 65
	if len(message) <= longest {
		return message
	}
	head, tail := message[:begin], message[len(message)-end:]
	if at := strings.LastIndex(head, " "); at > 0 {
		head = head[:at]
	}
	// Whole parts of a wrapped error are worth a shorter beginning.
	if _, parts, found := strings.Cut(message[len(message)-longest+len(head):], ": "); found && len(parts) > end {
		tail = parts
	} else if _, rest, found := strings.Cut(tail, " "); found {
		tail = rest
	}
	return strings.ToValidUTF8(head+" [...] "+tail, "")
}

// quoteOrPeriod finds the end of a sentence. It also finds quotes, so that their periods are
// skipped.
var quoteOrPeriod = regexp.MustCompile(`\s"[^"]*"|\s'[^']*'|\. `)

// BreakLine ends a line after the last sentence that fits into two widths of a terminal. The
// first 80 columns stay together, because the first sentence may only introduce the cause.
func BreakLine(line string) string {
	const shortest, longest = 80, 160
	end := 0
	for _, at := range quoteOrPeriod.FindAllStringIndex(line, -1) {
		if line[at[0]] == '.' && at[0] >= shortest && (end == 0 || at[0] < longest) {
			end = at[0] + 1
		}
	}
	if len(line) <= longest || end == 0 {
		return line
	}
	return line[:end] + "\n" + line[end+1:]
}
