// Package markdown writes a finding as GitHub Flavored Markdown with a Mermaid sequence diagram, for an
// issue, a pull request or a job summary. Names and errors stay text: they cannot mention a user, link,
// end a code block or start a workflow command.
package markdown

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/text"
)

const (
	maxCallers   = 2 // of a line at fault
	contextLines = 2 // of source, on each side of such a line
)

// Options says how to write a finding. The zero value writes English, without source code.
type Options struct {
	Lang    string
	Number  int           // the finding's number in a report, or 0
	Process trace.Process // the recorded program and its versions; zero for a watch
	// Path returns the name to show for a source file, or "" for its package and base name. It can be nil.
	Path func(file string) string
	// Source adds the code of the lines at fault. It can be nil.
	Source excerpt.Lookup
}

// Finding returns a section that states the problem, its cause and the fix. A diagram of one occurrence,
// its steps as text, and the versions follow.
func Finding(f *evidence.Finding, o Options) string {
	d := &document{Options: o}
	title := d.say(string(f.Severity), "title", Text(f.Title))
	if o.Number > 0 {
		title = strconv.Itoa(o.Number) + ". " + title
	}
	d.block("### " + title + " (" + Code(f.Kind) + ")")
	d.block(Text(Message(f, o.Lang)))

	steps := f.Steps()
	if f.Chain.Leads {
		steps = nil
	}
	cause := d.faults(steps)
	for i := range f.Chain.Links {
		cause = append(cause, Text(f.Chain.Line(i)))
	}
	for _, fact := range f.Facts {
		cause = append(cause, Text(fact))
	}
	d.list(d.say("cause"), cause)
	if f.Advice != "" {
		d.block("**" + d.say("fix") + "**")
		d.block(Text(f.Advice))
	}
	if f.Provoke != "" {
		d.block(text.In(o.Lang, "analysis.report.provoke", "value", Code(f.Provoke)))
	}
	if f.Chain.Leads {
		d.block("```mermaid\n" + flowchart(f.Chain) + "```")
	}
	if len(steps) > 0 {
		d.block("```mermaid\n" + Mermaid(steps, o.Lang) + "```")
		d.block("<details><summary>" + d.say("steps") + "</summary>")
		d.block(d.steps(steps))
		d.block("</details>")
	}
	var symptoms []string
	for i := range f.Symptoms {
		if s := Text(f.Symptoms[i].Headline); !slices.Contains(symptoms, s) {
			symptoms = append(symptoms, s)
		}
	}
	d.list(d.say("symptoms"), symptoms)
	footer := append(Versions(o.Process), d.say("credit"))
	if f.Brief != "" {
		footer = append([]string{Text(f.Brief)}, footer...)
	}
	d.block("<sub>" + strings.Join(footer, " · ") + "</sub>")
	return strings.TrimSuffix(d.out.String(), "\n")
}

// Section returns the title of a section and at most limit of its rows, each with as many details.
func Section(s evidence.Section, limit int, lang string) string {
	out := "**" + Text(s.Title+" · "+s.Total) + "**\n"
	more := func(indent string, n int) {
		if n > limit {
			out += indent + text.In(lang, "analysis.report.hidden", "n", strconv.Itoa(n-limit))
		}
	}
	for _, row := range s.Rows[:min(len(s.Rows), limit)] {
		out += "\n- " + Text(row.Text)
		for _, detail := range row.Details[:min(len(row.Details), limit)] {
			out += "\n  - " + Text(detail)
		}
		more("\n  - ", len(row.Details))
	}
	more("\n- ", len(s.Rows))
	return out
}

// Message returns the headline and the detail of a finding as plain text.
func Message(f *evidence.Finding, lang string) string {
	if text.For(lang).Lang == "zh" {
		return f.Headline + f.Detail
	}
	return strings.TrimSpace(f.Headline + " " + f.Detail)
}

// Versions returns the recorded program and the versions of its libraries as Markdown.
func Versions(p trace.Process) (list []string) {
	if p.Program != "" {
		list = append(list, Code(p.Program))
	}
	if p.ClientGo != "" {
		list = append(list, "client-go "+Text(p.ClientGo))
	}
	if p.ControllerRuntime != "" {
		list = append(list, "controller-runtime "+Text(p.ControllerRuntime))
	}
	return list
}

type document struct {
	Options
	out strings.Builder
}

func (d *document) say(key string, args ...string) string {
	return text.In(d.Lang, "markdown."+key, args...)
}

func (d *document) block(s string) {
	if s != "" {
		d.out.WriteString(s + "\n\n")
	}
}

func (d *document) list(heading string, items []string) {
	if len(items) == 0 {
		return
	}
	d.block("**" + heading + "**")
	d.block("- " + strings.Join(items, "\n- "))
}

// faults describes the steps that are at fault, with their lines and callers.
func (d *document) faults(steps []evidence.Step) (items []string) {
	for i := range steps {
		s := &steps[i]
		if s.Fault == "" {
			continue
		}
		item := d.say("fault", "fault", "**"+Text(s.Fault)+"**", "number", strconv.Itoa(i+1), "what", d.describe(s))
		if hasSite(s) {
			item += "\n  - " + d.say("at", "frame", d.frame(s.Stack[0])) + d.code(s.Stack[0])
			for _, caller := range s.Stack[1:min(len(s.Stack), 1+maxCallers)] {
				item += "\n  - " + d.say("caller", "frame", d.frame(caller))
			}
		}
		items = append(items, item)
	}
	return items
}

// steps returns a numbered list for readers who do not see the diagram, with the line of each step.
func (d *document) steps(steps []evidence.Step) string {
	var lines []string
	for i := range steps {
		line := strconv.Itoa(i+1) + ". " + d.describe(&steps[i])
		if hasSite(&steps[i]) {
			line += " · " + d.position(steps[i].Stack[0])
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func hasSite(s *evidence.Step) bool { return len(s.Stack) > 0 && s.Stack[0].File != "" }

func (d *document) describe(s *evidence.Step) string {
	who, what := s.Actor.Name, s.Label
	if s.Reconcile != 0 {
		who = d.say("reconcile", "actor", who, "number", strconv.Itoa(s.Reconcile))
	}
	if s.Result != "" {
		what += " → " + s.Result
	}
	if s.Actor.Role == evidence.Injector { // its labels name it
		return Text(what)
	}
	return Text(d.say("step", "who", who, "what", what))
}

// code returns the source around a line as a block inside a nested list item, or "". Every line starts
// with its number, so none can end the block or be a workflow command.
func (d *document) code(f trace.Frame) string {
	if d.Source == nil {
		return ""
	}
	block := ""
	for _, line := range excerpt.Lines(d.Source(f), contextLines, contextLines) {
		gutter := "   "
		if line.Recorded {
			gutter = " → "
		}
		block += "\n    " + strconv.Itoa(line.Number) + gutter + strings.ReplaceAll(line.Text, "##[", "## [")
	}
	if block == "" {
		return ""
	}
	return "\n    ```go" + block + "\n    ```"
}

func (d *document) frame(f trace.Frame) string {
	if f.Func == "" {
		return d.position(f)
	}
	return d.position(f) + " · " + Code(baseName(f.Func))
}

// position returns a line with the path of its file in the repository. If that is unknown, the package
// tells files such as controller.go apart, and shows which of them belong to a library.
func (d *document) position(f trace.Frame) string {
	name := ""
	if d.Path != nil {
		name = d.Path(f.File)
	}
	if name == "" {
		name = packageOf(f.Func) + baseName(f.File)
		if module := d.Process.Module; module != "" {
			name = strings.TrimPrefix(name, module+"/")
		}
	}
	return Code(name + ":" + strconv.Itoa(f.Line))
}

// packageOf returns the import path of a function with a final slash, or "" if it has a single element.
func packageOf(function string) string {
	function, _, _ = strings.Cut(function, "[") // type arguments have paths of their own
	slash := strings.LastIndexByte(function, '/') + 1
	if slash == 0 {
		return ""
	}
	name, _, _ := strings.Cut(function[slash:], ".")
	return function[:slash] + strings.ReplaceAll(strings.TrimSuffix(name, "_test"), "%2e", ".") + "/"
}

func baseName(path string) string { return path[strings.LastIndexAny(path, `/\`)+1:] }
