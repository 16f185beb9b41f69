package scenarios

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// mention is a line of a scenario that selects a library's function for the listing, or adds a note to it.
type mention struct {
	line, step int              // in the scenario
	functions  []*upstream.Func // of a note, only the one that has its line
	source     upstream.Line    // of a note
	id         string           // of a note's text; "" if the line selects the function
}

// everyStep is the step of a mention above the first step.
const everyStep = 0

// isNoteID reports whether a text is a note, which has neither markup nor references to lessons.
func isNoteID(id string) bool { return strings.Contains(id, ":") }

func funcNames(functions []*upstream.Func) (names []string) {
	for _, f := range functions {
		names = append(names, f.Name)
	}
	return names
}

// findFunc returns the function that has a name, or the parts into which the library has split that function.
func findFunc(name string) ([]*upstream.Func, error) {
	name = strings.Trim(name, "\"'`")
	found := upstream.Find(name)
	if len(found) > 0 {
		for _, shared := range found[0].Names() {
			if !slices.ContainsFunc(found, func(f *upstream.Func) bool { return !slices.Contains(f.Names(), shared) }) {
				return found, nil
			}
		}
		return nil, fmt.Errorf("several functions are named %q: expected %s", name, strings.Join(funcNames(found), ", "))
	}
	var names []string
	for _, f := range upstream.Funcs {
		for _, full := range f.Names() {
			names = append(names, full, upstream.Short(full))
		}
	}
	hint := cmp.Or(suggest.Near(name, names), ": expected a function name such as Typed.Add")
	return nil, fmt.Errorf("no listing has the function %q%s", name, hint)
}

// selectFuncs reads the names after "func:" or "@@func".
func (p *parser) selectFuncs(text string) error {
	names := strings.Fields(strings.ReplaceAll(ascii(text, nil), ",", " "))
	if len(names) == 0 {
		return p.fail("the function is missing: expected a function name such as Typed.Add")
	}
	for _, name := range names {
		functions, err := findFunc(name)
		if err != nil {
			return p.fail("%w", err)
		}
		p.l.mentions = append(p.l.mentions, mention{line: p.line, step: len(p.l.Items) - 1, functions: functions})
	}
	return nil
}

var citedVersion = regexp.MustCompile(`^@v[\d.]+`)

// note reads "function:line text" or "function:line@version text".
func (p *parser) note(text string) error {
	colon := max(strings.IndexAny(text, ":："), 0)
	name := trimSpace(ascii(text[:colon], nil))
	rest := trimSpace(strings.TrimLeft(text[colon:], ":："))
	words := strings.TrimLeftFunc(rest, unicode.IsDigit)
	line, err := strconv.Atoi(ascii(strings.TrimSuffix(rest, words), nil))
	version := citedVersion.FindString(words)
	words = words[len(version):]
	// Chinese text needs no space after the number, but 245-246 is not a line and a text.
	isSeparate := words != "" && (words != trimSpace(words) || unicode.Is(unicode.Han, []rune(words)[0]))
	if err != nil || name == "" || !isSeparate {
		return p.fail("expected a function with one line number and then the text, as in @@note Typed.Add:245 The key waits.")
	}
	cited := strconv.Itoa(line) + version
	id := name + ":" + cited
	p.noteCounts[id]++
	if count := p.noteCounts[id]; count > 1 {
		id += ":" + strconv.Itoa(count)
	}
	if err := p.placeNote(name, cited, id); err != nil {
		p.warn(unplacedNote, err.Error())
	}
	return p.say(id, trimSpace(words))
}

// unplacedNote is the kind of warning about a note whose line is not in a listing.
const unplacedNote = "note"

func (p *parser) placeNote(name, cited, id string) error {
	parts, err := findFunc(name)
	if err != nil {
		return err
	}
	line, err := upstream.Locate(parts, cited)
	if err == nil {
		p.l.mentions = append(p.l.mentions, mention{p.line, len(p.l.Items) - 1, []*upstream.Func{line.Func}, line, id})
	}
	return err
}

// HasUnplacedNotes reports whether a note names a function or a line that no listing has. The scenario runs
// without such a note, and Warnings describes it.
func (l *Lesson) HasUnplacedNotes() bool {
	return slices.ContainsFunc(l.warnings, func(w warning) bool { return w.kind == unplacedNote })
}

// Author returns the scenario's choice of function and its notes for the listing of step n. A negative n gives
// only those of the whole scenario. Notes choose their own functions if no other is named. r can be nil.
func (r *Run) Author(n int, lang string) (author upstream.Author) {
	if r == nil {
		return author
	}
	for _, step := range slices.Compact([]int{everyStep, n}) {
		var selected, annotated []string
		for _, m := range r.Lesson.mentions {
			switch {
			case m.step != step:
			case m.id == "":
				selected = append(selected, funcNames(m.functions)...)
			default:
				annotated = append(annotated, m.functions[0].Name)
				author.Notes = append(author.Notes, upstream.Note{Func: m.functions[0], Line: m.source.Number, Text: r.Lesson.Text(lang, m.id), Removed: m.source.Removed})
			}
		}
		author.Func = cmp.Or(strings.Join(selected, ","), strings.Join(annotated, ","), author.Func)
	}
	return author
}

// sharedMentions returns the lines that repeat the mentions of the whole scenario in another file.
func (l *Lesson) sharedMentions() (lines string) {
	for _, m := range l.mentions {
		switch {
		case m.step != everyStep:
		case m.id == "":
			lines += "@@func " + strings.Join(funcNames(m.functions), " ") + "\n\n"
		default:
			lines += "@@note " + m.functions[0].Name + ":" + cmp.Or(m.source.Removed, m.functions[0].Cite(m.source.Number)) + " " + l.Text("en", m.id) + "\n\n"
		}
	}
	return lines
}

// FuncWarnings returns a warning for each function that the scenario names but does not run, on any engine or
// queue. called returns the names of the functions that each step of a run calls.
func (l *Lesson) FuncWarnings(lang string, called func(*Run) [][]string) []*Error {
	idle := slices.Clone(l.mentions)
	for _, side := range l.Sides() {
		if len(idle) == 0 {
			return nil
		}
		run, err := l.On(side.Queue).Run(side.Engine)
		if err != nil {
			return nil // the later steps are unknown
		}
		for n, names := range called(run) {
			ran := func(f *upstream.Func) bool { return slices.Contains(names, f.Name) }
			idle = slices.DeleteFunc(idle, func(m mention) bool {
				return (m.step == n || m.step == everyStep) && slices.ContainsFunc(m.functions, ran)
			})
		}
	}
	var warnings []warning
	for _, m := range idle {
		kind := "step-func"
		if m.step == everyStep {
			kind = "func"
		}
		warnings = append(warnings, warning{m.line, kind, m.functions[0].Name})
	}
	return l.describeWarnings(warnings, lang)
}

// funcOptions offers the functions' names, each followed by a suffix.
func funcOptions(suffix string) (all []Option) {
	for _, f := range upstream.Funcs {
		all = append(all, Option{f.Name + suffix, f.File + ":" + strconv.Itoa(f.First) + "–" + strconv.Itoa(f.Last) + "@" + f.Module().Version})
	}
	return all
}
