package words

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/text"
)

// noise is what stands in the middle of messages, and says nothing.
var noise = regexp.MustCompile(strings.Join([]string{
	`^\(combined from similar events\): |^Error: |^\[|Failed to create pod sandbox: `, // of the kubelet
	`rpc error: code = \w+ desc = |connection error: desc = "?|transport: |(?i:error while dialing):? |(?:connect|getsockopt): `,
	`failed to "\w+" for "[^"]*" with \w+: "?|, failed to clean up sandbox .*|; Skipping pod"?$|, which is unexpected$| \(pod: "[^"]*", container: [^)]*\)`,
	`\. Please (?:contact|try again|retry)[^:]*$`,                                                // of clouds
	`operation error \w+: .*?api error [\w.]+: `,                                                 // of AWS
	`mke2fs [\d.]+ \([\w-]+\)\s+|"?\s*,?(?: err:?)? exit status \d+$|: unknown$|, err: <?nil>?$`, // of programs
	`(?:sandbox)? "[^"\s]*(?:-[0-9a-f]{12}|[0-9a-f]{20})[^"\s]*"`,                                // names that machines have made
}, "|"))

// WithoutNoise returns a message in one line, and without noise.
func WithoutNoise(message string) string {
	return strings.TrimSpace(strings.TrimSuffix(text.OneLine(noise.ReplaceAllString(message, "")), "."))
}

// Unescaped returns a message of the kubelet that ends with a quoted error, without the escapes.
func Unescaped(message string) string {
	return strings.TrimSuffix(strings.NewReplacer(`\"`, `"`, `\n`, " ").Replace(message), `"`)
}

// briefEnough is how long a cause may be so that it stands in the first 80 columns with the few
// words before it.
const briefEnough = 40

// needsMore finds an end that says nothing without the words before it: "connection refused" by
// whom?
var needsMore = regexp.MustCompile(`(?i)^(?:\S+(?: \S+)?|\d+\.\d+ .*|exit status \d+|no such file or directory|context deadline exceeded|device or resource busy|` +
	`not a directory|no space left on device|read-only file system|operation not permitted|no such host|no route to host|network is unreachable|connection timed out|resource not found|invalid reference format|executable file not found.*)"?$`)

// Brief returns the innermost cause in a message. Each component that passes an error on writes
// before it what it was doing, so the cause is at the end.
func Brief(message string) string {
	if inner := inside.FindStringSubmatch(message); inner != nil {
		message = inner[1] + inner[2] + inner[3]
	}
	if at := strings.LastIndex(message, `caused \`); at >= 0 { // runc quotes each error in the next one
		message = strings.Trim(message[at+len("caused "):], `\"`)
	}
	if match := unreachable.FindStringSubmatch(message); match != nil {
		message = match[1]
	}
	parts := layersOf(WithoutNoise(message))
	said := parts[len(parts)-1]
	for _, outer := range slices.Backward(parts[:len(parts)-1]) {
		if !needsMore.MatchString(said) && !isCode.MatchString(outer) && len(outer)+len(said) > briefEnough {
			break
		}
		said = outer + ": " + said
	}
	if !prose.MatchString(said) { // only IDs follow the complaint
		for _, part := range parts {
			if telling.MatchString(part) && prose.MatchString(part) {
				said, _, _ = strings.Cut(part, "'; ")
			}
		}
	}
	said, _, _ = strings.Cut(said, " - check that ") // advice follows the cause
	if begin, sentence, found := strings.Cut(said, ". "); found && len(strings.Fields(begin)) < 3 {
		said = sentence
	}
	said = apiGroup.ReplaceAllString(said, `$1 "`)
	said = ownName.ReplaceAllString(said, "$1$2")
	return unpaired(deepPath.ReplaceAllStringFunc(said, shorten))
}

// layersOf splits a message at its colons. What stands in brackets belongs to the words before them.
func layersOf(message string) (layers []string) {
	start := 0
	for _, at := range colonOrBrackets.FindAllStringIndex(message, -1) {
		if message[at[0]] == ':' {
			layers, start = append(layers, message[start:at[0]]), at[1]
		}
	}
	return append(layers, message[start:])
}

var colonOrBrackets = regexp.MustCompile(`: |\((?:[^()]|\([^()]*\))*\)|\[[^\[\]]*\]|\{[^{}]*\}`)

// prose finds two words in a row.
var prose = regexp.MustCompile(`(?:^|[\s"'(])\pL+(?:/\pL+)? \pL+`)

// unreachable finds a failed connection in the output of a program that goes on to report what
// follows from the failure.
var unreachable = regexp.MustCompile(`(?is)^(.*?: (?:connection refused|connection timed out|no route to host|network is unreachable))\s+\S+: `)

// inside finds the cause in an answer in JSON or of Azure, and behind a "because".
var inside = regexp.MustCompile(`^(?:.*(?:\{.*"message": ?|Message=)"(?:[^"]* because )?([^"]+)".*|.* ErrorMessage=(.+)|.* because ([^":]+ [^":]+ [^":]+))$`)

// apiGroup finds a resource with its group: volumesnapshots.snapshot.storage.k8s.io "nightly".
var apiGroup = regexp.MustCompile(`\b([a-z]+)(?:\.[a-z0-9-]+){2,} "`)

// ownName finds a name that a machine has made, before the words about it. The answer has a better
// name for the volume or the pod.
var ownName = regexp.MustCompile(`(?:^/\S*|(\w )[^\s/=":]*)[0-9a-f]-[0-9a-f]{12}\S* (\S+ \S+)`)

// deepPath finds a path that hides the words behind it.
var deepPath = regexp.MustCompile(`(?:/[^/\s:]+){5,}`)

// shorten returns the begin and the end of a long path.
func shorten(path string) string {
	parts := strings.Split(path, "/")
	begin, end := strings.Join(parts[:4], "/"), parts[len(parts)-1]
	if len(path) > 100 && len(end) > 20 { // its end is a generated name
		return begin + "/..."
	}
	if len(path) < 50 || len(end) > 20 {
		return path
	}
	return begin + "/.../" + end
}

// isCode finds the name of an error, which helps to look it up.
var isCode = regexp.MustCompile(`^[A-Z]\w*(?:Exceeded|Denied|Exception|NotFound|Failure)$|^x509$|^(?:Invalid|Insufficient|NotEnough|Unauthorized)\w+$`)

// unpaired returns a text without a quote or a bracket at its begin or end that has no partner.
func unpaired(said string) string {
	for _, pair := range []string{`""`, "''", "()", "[]"} {
		begin, end := pair[:1], pair[1:]
		opens, closes := strings.Count(said, begin), strings.Count(said, end)
		if begin == end {
			opens, closes = (opens-len(apostrophe.FindAllString(said, -1))*strings.Count(begin, "'"))%2, 0
		}
		if opens != closes {
			said = strings.TrimSuffix(strings.TrimPrefix(said, begin), end)
		}
	}
	return said
}

var apostrophe = regexp.MustCompile(`\pL'\pL`)
