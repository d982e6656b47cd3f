package script

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

// Script is a scenario in text form.
type Script struct {
	name  string
	steps []step
	end   []string // the lines behind the last step
}

// step is a command with what it is expected to print.
type step struct {
	line    int
	before  []string // comments and blank lines above the command
	command string   // without the prompt; it may have several lines
	input   string   // the lines that the command reads, without their "> "
	want    string
}

const (
	prompt  = "$ "
	more    = "> "
	comment = "#"
)

// A session that was copied from a terminal has the prompt of another shell, or none. Behind "$" any
// command follows: "me@laptop:~$ ", "[me@laptop ~]$ ". Other prompts count only in front of kubectl,
// since a "#" or ">" may also stand in an output: "root@host:~# ", "PS C:\> ", "➜  ~ ".
var otherPrompt = regexp.MustCompile(`^(?:\s*(?:\S*|\[.*\])\$\s+(\S.*)|(?:\S(?:.*[^-])?[$#%>]\s*|[➜❯].*\s)?(kubectl\s.*))$`)

// commandIn returns the command of a line. The line has none if it is the output of another one.
func commandIn(line string) (command string, found bool) {
	if command, found = strings.CutPrefix(line, prompt); found {
		return command, true
	}
	if parts := otherPrompt.FindStringSubmatch(line); parts != nil {
		return parts[1] + parts[2], true
	}
	return "", false
}

// Parse reads a script. name is the file name for error messages.
func Parse(name, text string) (*Script, error) {
	// Editors add a byte order mark, and web pages have no-break spaces.
	text = strings.NewReplacer("\ufeff", "", "\u00a0", " ").Replace(text)
	s := &Script{name: name}
	var output []string // behind the last command
	finish := func() {
		if output == nil {
			return
		}
		end := len(output)
		for end > 0 && strings.TrimSpace(output[end-1]) == "" {
			end--
		}
		s.steps[len(s.steps)-1].want = strings.Join(output[:end], "\n")
		s.end, output = append(s.end, output[end:]...), nil
	}
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(line, "\r")
	}
	for at := 0; at < len(lines); at++ {
		line := lines[at]
		command, isCommand := commandIn(line)
		switch {
		case isCommand:
			finish()
			next := step{line: at + 1, before: s.end, command: command}
			for s.end = nil; strings.HasSuffix(next.command, `\`) && at+1 < len(lines); {
				at++
				next.command += "\n" + lines[at]
			}
			for at+1 < len(lines) && strings.HasPrefix(lines[at+1]+" ", more) {
				at++
				next.input += strings.TrimPrefix(strings.TrimPrefix(lines[at], ">"), " ") + "\n"
			}
			s.steps, output = append(s.steps, next), []string{}
		case strings.HasPrefix(line, comment):
			finish()
			s.end = append(s.end, line)
		case output != nil:
			output = append(output, line)
		case strings.TrimSpace(line) == "":
			s.end = append(s.end, "")
		default:
			return nil, fmt.Errorf("%s:%d: %q is neither a command (%q), nor a comment (%q), nor the output of a command", name, at+1, line, prompt, comment)
		}
	}
	finish()
	return s, nil
}

// Commands is the number of commands.
func (s *Script) Commands() int { return len(s.steps) }

// String returns the text from which Parse reads the script again.
func (s *Script) String() string {
	var text strings.Builder
	for _, step := range s.steps {
		text.WriteString(step.session(step.command, step.want))
	}
	for _, line := range s.end {
		text.WriteString(line + "\n")
	}
	return text.String()
}

// session shows the step as a terminal does.
func (step step) session(command, output string) string {
	lines := append(slices.Clip(step.before), prompt+command)
	for line := range strings.Lines(step.input) {
		lines = append(lines, strings.TrimRight(more+line, " \r\n"))
	}
	if output = strings.TrimRight(output, "\n"); output != "" {
		lines = append(lines, output)
	}
	return strings.Join(lines, "\n") + "\n"
}

// Play runs the script on a new cluster and writes the session as a terminal shows it. It reads
// manifests from files. The error names each command that printed something else than expected.
func (s *Script) Play(files fs.FS, w io.Writer) error {
	var differences []error
	err := s.run(files, func(step *step, names names, output string) error {
		if want, got := step.want, names.hide(output); squeeze(sortTies(want)) != squeeze(sortTies(got)) {
			differences = append(differences, fmt.Errorf("%s:%d: $ %s\nprints\n%s\nwant\n%s", s.name, step.line, step.command, got, want))
		}
		_, err := io.WriteString(w, step.session(names.show(step.command), output))
		return err
	})
	return errors.Join(append(differences, err)...)
}

// Update runs the script, and replaces the expected output of each command with the actual output.
func (s *Script) Update(files fs.FS) error {
	return s.run(files, func(step *step, names names, output string) error {
		step.want = strings.TrimRight(names.hide(output), "\n")
		return nil
	})
}

func (s *Script) run(files fs.FS, show func(step *step, names names, output string) error) error {
	session := &session{files: files, names: names{}}
	for i := range s.steps {
		step := &s.steps[i]
		output, err := session.execute(session.names.show(step.command), step.input)
		if err == nil {
			err = show(step, session.names, output)
		}
		if err != nil {
			return fmt.Errorf("%s:%d: %s: %w", s.name, step.line, step.command, err)
		}
	}
	return nil
}

// squeeze reduces blanks to one, since the width of a column depends on generated names.
func squeeze(text string) string {
	var lines []string
	for line := range strings.Lines(strings.TrimSpace(text)) {
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	return strings.Join(lines, "\n")
}
