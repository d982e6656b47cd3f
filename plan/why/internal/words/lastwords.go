package words

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/text"
)

// LastWords returns the line of a log in which a program says why it ends, without the time and the
// place. It is the last one that tells something: what follows is often a stack, or a hint that the
// program always prints.
func LastWords(log string) string {
	last, most := "", 0
	for line := range strings.Lines(text.Plain(log)) {
		if strings.TrimSpace(line) == "" {
			continue
		}
		if usage.MatchString(line) && last != "" { // the help text follows the complaint
			break
		}
		level, said := readLine(line)
		weight := 1
		switch tells := telling.MatchString(level + " " + said); {
		case aside.MatchString(line):
			weight = 0
		case tells && harmless.MatchString(level):
			weight = 2
		case tells:
			weight = 3
		}
		if weight >= most {
			last, most = said, weight
		}
	}
	return last
}

func PrintsUsage(log string) bool {
	return slices.ContainsFunc(strings.Split(log, "\n"), usage.MatchString)
}

var (
	telling  = regexp.MustCompile(`(?i)panic|fatal|error|exception|fail|denied|refused|no such|not found|invalid|missing|can't|(?:can|could)(?: ?no|n')t|unable|unknown|unrecognized|illegal|forbidden|unauthorized|timed out|already in use|required|must be|not (?:set|defined|permitted|exist|supported)`)
	usage    = regexp.MustCompile(`^\s*(?:Usage|USAGE|usage)(?: of \S+)?:`)
	harmless = regexp.MustCompile(`^(?i:trace|debug|info|notice|warn|[IW]$)`)
	aside    = regexp.MustCompile(`^\s+(?:at|from|in|File) |^\s*\.\.\. \d+ more|^goroutine \d|^note: |` +
		`^exit status \d+$|check the logs|^Error occurred at line|` +
		`the following[^:]*:?\s*$|` + // it only announces the next line
		`^[\w./*()-]+\([0-9a-fx{}?, .]*\)\s*$|^\s+\S+\.go:\d+`) // the two lines of a frame of Go

	// stamp finds what logs write before a message, and in it the level.
	stamp = regexp.MustCompile(`^(?:\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d\S*(?: UTC| [A-Z]{2,3}T)?(?: \[\d+\])?)?\s*(?:\[?(TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?)\b\]?)?:?\s*`)
	klog  = regexp.MustCompile(`^([IWEF])\d{4} \d\d:\d\d:\d\d\.\d+\s+\d+ \S+\] `)
	place = regexp.MustCompile("^(?:\\S+:\\d+:in [`'][^']*': |Caused by: )")
	// logfmt finds the values of a line like: level=error msg="cannot listen" err="address in use"
	logfmt = regexp.MustCompile(`\b(level|lvl|msg|err|error|reason|cause)=("(?:[^"\\]|\\.)*"|\S+)`)
)

// readLine splits a line of a log into its level, if it has one, and what it says.
func readLine(line string) (level, said string) {
	line = strings.TrimSpace(line)
	fields := map[string]any{}
	if json.Unmarshal([]byte(line), &fields) != nil {
		for _, field := range logfmt.FindAllStringSubmatch(line, -1) {
			var value any = field[2]
			_ = json.Unmarshal([]byte(field[2]), &value) // it need not have quotes
			fields[field[1]] = value
		}
	}
	for _, name := range []string{"msg", "message", "err", "error", "reason", "cause", "exception"} {
		if value, ok := fields[name].(string); ok {
			said += ": " + value
		}
	}
	if said != "" {
		level, _ = fields["level"].(string)
		if short, ok := fields["lvl"].(string); ok {
			level = short
		}
		return level, text.OneLine(said[len(": "):])
	}
	for _, before := range []*regexp.Regexp{klog, stamp} {
		if match := before.FindStringSubmatch(line); match != nil {
			level, line = level+match[1], line[len(match[0]):]
		}
	}
	return level, text.OneLine(strings.TrimPrefix(place.ReplaceAllString(line, ""), ": "))
}
