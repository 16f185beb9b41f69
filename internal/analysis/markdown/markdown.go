// Package markdown writes a finding as GitHub Flavored Markdown with a Mermaid sequence diagram, for an
// issue, a pull request or a job summary. Names and errors stay text: they cannot mention a user, link,
// end a code block or start a workflow command.
package markdown

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/wasm/text"
)

// maxCallers limits the callers that are listed for one line.
const maxCallers = 2

// Options says how to write a finding. The zero value writes English, and the base names of files.
type Options struct {
	Lang       string
	Number     int           // the finding's number in a report, or 0
	Occurrence int           // the number of the occurrence to draw, from 1; 0 is the finding's example
	Process    trace.Process // the recorded program and its versions; zero for a watch
	// Path returns the name to show for a source file, or "" for its base name. It can be nil.
	Path func(file string) string
}

// Finding returns a section that states the problem, draws one occurrence, and lists the lines at fault,
// the fix and the versions.
func Finding(f *evidence.Finding, o Options) string {
	d := &document{Options: o}
	title := d.say(string(f.Severity), "title", Text(f.Title))
	if o.Number > 0 {
		title = strconv.Itoa(o.Number) + ". " + title
	}
	d.block("### " + title + " (" + Code(f.Kind) + ")")
	d.block(Text(f.Brief))
	d.block(Text(Message(f, o.Lang)))
	var facts []string
	for _, fact := range f.Facts {
		facts = append(facts, Text(fact))
	}
	d.list("", facts)

	steps := f.Steps()
	if o.Occurrence > 0 && o.Occurrence <= len(f.Occurrences) {
		steps = f.Occurrences[o.Occurrence-1].Steps
	}
	if len(steps) > 0 {
		d.block("```mermaid\n" + Mermaid(steps) + "```")
	}
	d.list(d.say("lines"), d.lines(steps))
	if f.Advice != "" {
		d.block("**" + d.say("fix") + "**")
		d.block(Text(f.Advice))
	}
	var symptoms []string
	for i := range f.Symptoms {
		symptoms = append(symptoms, Text(f.Symptoms[i].Headline))
	}
	d.list(d.say("symptoms"), symptoms)
	d.block("<sub>" + strings.Join(append(Versions(o.Process), d.say("credit")), " · ") + "</sub>")
	return strings.TrimSuffix(d.out.String(), "\n")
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
	if heading != "" {
		d.block("**" + heading + "**")
	}
	d.block("- " + strings.Join(items, "\n- "))
}

// lines describes the steps that are at fault, and the other steps that have a call site. Mermaid
// numbers the same steps from 1.
func (d *document) lines(steps []evidence.Step) (items []string) {
	seen := map[trace.Frame]bool{}
	for i, s := range steps {
		hasSite := len(s.Stack) > 0 && s.Stack[0].File != ""
		if s.Fault == "" && (!hasSite || seen[s.Stack[0]]) {
			continue
		}
		what := Text(describe(s))
		if s.Fault != "" {
			what = "**" + Text(s.Fault) + "** · " + what
		}
		item := d.say("step", "number", strconv.Itoa(i+1), "what", what)
		if hasSite {
			seen[s.Stack[0]] = true
			item += "\n  - " + d.frame(s.Stack[0])
			for _, caller := range s.Stack[1:min(len(s.Stack), 1+maxCallers)] {
				item += "\n  - " + d.say("caller", "frame", d.frame(caller))
			}
		}
		items = append(items, item)
	}
	return items
}

func (d *document) frame(f trace.Frame) string {
	name := baseName(f.File)
	if d.Path != nil {
		if path := d.Path(f.File); path != "" {
			name = path
		}
	}
	position := Code(name + ":" + strconv.Itoa(f.Line))
	if f.Func == "" {
		return position
	}
	return position + " · " + Code(baseName(f.Func))
}

func baseName(path string) string { return path[strings.LastIndexAny(path, `/\`)+1:] }

func describe(s evidence.Step) string {
	if s.Result == "" {
		return s.Label
	}
	return s.Label + " → " + s.Result
}
