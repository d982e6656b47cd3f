package forecast

import (
	"fmt"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// longestComment is how many bytes a comment may have. GitHub takes 65,536 characters, and the
// workflow that posts the comment may add some.
const longestComment = 64_000

// Markdown returns forecasts as a comment for a pull request.
func Markdown(forecasts ...*Forecast) string { return reportOf(forecasts).Markdown() }

var marks = map[Severity]string{Refusal: "⛔", Failure: "❌", Warning: "⚠️", Note: "ℹ️", "": "✅"}

// What is new fits on one screen. The rest of a comment is folded.
const (
	visibleFindings = 8
	visibleRows     = 10
	visibleNotes    = 600 // bytes
)

// noNews begins a comment that has nothing to say. A workflow need not post it.
const noNews = "<!-- kubeplan: no news -->\n"

// Markdown returns the report as a comment for a pull request: the verdict, the findings, a table
// of what changes, and what was not checked. Timelines are folded. What does not fit into a comment
// is left out from the end.
//
// The comment begins with "<!-- kubeplan: no news -->" if it has no finding, no workload changes,
// nothing is deleted, and everything was checked.
func (r *Report) Markdown() string {
	var c comment
	groups, rows := r.groups(), r.rows()
	if len(groups)+len(rows)+len(r.Removed)+len(r.NotChecked) == 0 {
		c.add(noNews)
	}
	mark := marks[r.Worst()]
	if r.Worst() == "" || r.Worst() == Note {
		mark = marks[""]
		if len(r.unchecked) > 0 && len(rows) == 0 || r.isCutOff() || restrictions(r.Findings) > 0 {
			mark = "❔"
		}
	}
	c.add(fmt.Sprintf("### %s %s\n", mark, text.Markdown(r.headline())))

	var items []string
	for _, group := range groups {
		items = append(items, findingItem(group))
	}
	c.section("", items, visibleFindings, "finding")

	items = nil
	for _, row := range rows {
		items = append(items, fmt.Sprintf("| %s | %s | %s | %s |\n",
			marks[row.severity], text.Markdown(listOf(row.workloads)), text.Markdown(row.change), text.Markdown(row.effect)))
	}
	c.section("| | Workloads | Change | Effect |\n|---|---|---|---|\n", items, visibleRows, "row")

	items = nil
	visible, length := 0, 0
	for _, line := range r.footer(nil) {
		items = append(items, "- "+text.Markdown(strings.ToUpper(line[:1])+line[1:])+"\n")
		if length += len(line); length <= visibleNotes {
			visible++
		}
	}
	c.section("", items, visible, "note")
	c.fold("Timelines", "", r.timelines())
	return c.String()
}

func findingItem(group findingGroup) string {
	mark := marks[group.Severity]
	if group.Accepted {
		mark = "Accepted:"
	}
	item := fmt.Sprintf("- %s **%s**: %s (`%s`)\n", mark, text.Markdown(listOf(group.objects)), text.Markdown(group.Message), group.Reason)
	if group.fix != "" {
		item += "  - Fix: " + text.Markdown(group.fix) + "\n"
	}
	return item
}

// timelines returns a block of code for each workload that changes.
func (r *Report) timelines() (blocks []string) {
	for _, note := range r.assumedTimes() {
		blocks = append(blocks, "The "+text.Markdown(note)+".\n\n")
	}
	changed, _ := r.split()
	for _, f := range changed {
		if picture := f.picture(false); picture != "" {
			block := words.OneLine(f.title()) + "\n" + picture + withNewline(f.bounds())
			blocks = append(blocks, "```\n"+strings.ReplaceAll(block, "`", "'")+"```\n")
		}
	}
	return blocks
}

// comment is Markdown that ends before it gets too long.
type comment struct {
	strings.Builder
	isFull bool
}

func (c *comment) add(parts ...string) {
	for _, part := range parts {
		if !c.isFull && c.Len()+len(part) > longestComment {
			c.isFull = true
			c.WriteString("\nThe rest does not fit into a comment. Run the preview with `-o text` for the whole report.\n")
		}
		if !c.isFull {
			c.WriteString(part)
		}
	}
}

// section adds a list or a table, and folds all but its first items.
func (c *comment) section(header string, items []string, visible int, noun string) {
	visible = min(visible, len(items))
	if visible > 0 {
		c.add("\n" + header)
		c.add(items[:visible]...)
		noun = "more " + noun
	}
	c.fold(text.Count(len(items)-visible, noun), header, items[visible:])
}

func (c *comment) fold(summary, header string, items []string) {
	if len(items) == 0 {
		return
	}
	if c.add("\n<details><summary>" + summary + "</summary>\n\n" + header); !c.isFull {
		c.add(items...)
		c.WriteString("\n</details>\n")
	}
}

// listAssumptions lists what a forecast relies on and could not check.
func listAssumptions(assumptions []string) string {
	if len(assumptions) == 0 {
		return ""
	}
	list := "\n"
	for _, assumption := range generic.Distinct(assumptions) {
		list += "- Not checked: " + text.Markdown(assumption) + "\n"
	}
	return list
}
