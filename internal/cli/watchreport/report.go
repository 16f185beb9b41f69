// Package watchreport makes the report.Document of a watch, and answers "why" for it.
package watchreport

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/text"
)

// maxObjects limits the busiest objects in the text output without Report.All.
const maxObjects = 10

// Report is the diagnosis of one watch.
type Report struct {
	// Objects, unless it is nil, has the last state of every object for Why.
	Objects *blocking.Snapshot

	Tracker *changes.Tracker
	Name    string // what was watched
	Path    string // the file that holds the watch, for suggested commands; can be ""
	Lang    string
	All     bool // do not shorten lists and notes
	// Simulated, unless it is nil, adds the counts of a controller that plays the watch to the JSON output.
	Simulated *report.Report
}

// Document returns the diagnosis as one section.
func (r Report) Document() *report.Document {
	words, summary := r.words(), r.Tracker.Summary(0)
	s := report.Section{Verdict: words.NoFindings(summary), Warnings: r.Tracker.Warnings()}
	for _, n := range r.Tracker.Unwatched() {
		s.Unseen = append(s.Unseen, strings.TrimSuffix(changes.Words{Lang: "en"}.Notice(n), ".")) // errors are in English
	}
	s.Title, s.Caveats = r.header(summary)
	s.Overview.NotChecked = evidence.Section{Title: text.In(r.Lang, "analysis.overview.unchecked"), Rows: []evidence.Row{{Text: words.Say("blind")}}}
	s.Details = func(page *report.Page) { r.details(printer{words, page}, summary) }
	if len(s.Warnings) == 0 {
		s.Activity = r.activity(summary)
	}
	start, _ := r.Tracker.Period()
	for _, f := range r.Tracker.Findings() {
		worded := words.Explain(f, start)
		found := report.Finding{Finding: worded, Command: r.example(f), Subject: subjectOf(f, worded, start)}
		for i, symptom := range worded.Symptoms {
			found.SymptomSubjects = append(found.SymptomSubjects, subjectOf(f.Symptoms[i], symptom, start))
		}
		s.Findings = append(s.Findings, found)
	}
	return &report.Document{Lang: r.Lang, All: r.All, HasValues: true, Sections: []report.Section{s}}
}

func (r Report) words() changes.Words { return changes.Words{Lang: r.Lang, All: r.All} }

// changed returns the objects that changed, the busiest first.
func (r Report) changed() []changes.Row {
	return slices.DeleteFunc(r.Tracker.Busiest(), func(row changes.Row) bool { return row.Changes == 0 })
}

// printer writes indented lines.
type printer struct {
	changes.Words
	*report.Page
}

// limit returns how many of n items to print.
func (r Report) limit(n, most int) int {
	if r.All {
		return n
	}
	return min(n, most)
}

// details writes the objects of warnings and the busiest ones, or the last writes of a list. Report.All unfolds
// the groups.
func (r Report) details(p printer, s *changes.Summary) {
	if s.Snapshot != nil {
		p.latest(s.Snapshot.Latest)
		return
	}
	if s.Reported.Count > 0 {
		p.Heading(p.Say("reported.title"))
	}
	for _, line := range p.Reported(s.Reported) {
		p.Line(1, line)
	}
	rows := r.Tracker.Ranked()
	if r.All {
		rows = r.changed()
	}
	if len(rows) > 0 {
		p.Heading(p.Say("view.title"))
	}
	p.Some(1, len(rows), maxObjects, func(i int) {
		p.Line(1, p.title(rows[i]))
		p.counts(2, rows[i])
	})
	if r.All || len(r.Tracker.Warnings()) == 0 {
		p.setAside(s.SetAside)
	}
	if r.canMissCrashLoop() {
		p.Heading(p.Say("report.short"))
	}
	p.Heading(p.Say("blind"))
}

// maxBackOff is the longest time that the kubelet waits before it restarts a container.
const maxBackOff = 5 * time.Minute

// canMissCrashLoop reports whether a watch of Pods has no warning, and fits into one back-off.
func (r Report) canMissCrashLoop() bool {
	start, end := r.Tracker.Period()
	isShort := r.Tracker.Timed && end.Sub(start) < maxBackOff
	return isShort && r.Tracker.IsWatched(changes.Ref{Kind: "Pod"}) && len(r.Tracker.Warnings()) == 0
}

// activity returns the reported problems, the busiest objects and what was set aside, for reports without details.
func (r Report) activity(s *changes.Summary) []evidence.Section {
	p := printer{Words: r.words()}
	busiest, aside := evidence.Section{Title: p.Say("view.title"), Total: p.Totals(s)}, evidence.Section{Title: p.Say("aside.title")}
	rows := r.Tracker.Ranked()
	for _, row := range rows[:r.limit(len(rows), maxObjects)] {
		busiest.Rows = append(busiest.Rows, evidence.Row{Text: p.title(row), Details: p.countLines(row)})
	}
	series := 0
	for _, a := range s.SetAside {
		series += a.Count
		reason, lines := p.Aside(a)
		aside.Rows = append(aside.Rows, evidence.Row{Text: reason, Details: lines})
	}
	aside.Total = explain.Count(series)
	reported := evidence.Section{Title: p.Say("reported.title"), Total: explain.Count(s.Reported.Count)}
	for _, line := range p.Reported(s.Reported) {
		reported.Rows = append(reported.Rows, evidence.Row{Text: line})
	}
	return slices.DeleteFunc([]evidence.Section{reported, busiest, aside}, func(section evidence.Section) bool { return section.Rows == nil })
}

// title names the objects of a row, and counts their changes.
func (p printer) title(row changes.Row) string {
	name := text.Visible(row.Object.String())
	if row.Group > 0 {
		name = p.Say("report.group", "group", p.Group(row), "owner", row.Owner.String())
	}
	return explain.Join(name, p.Count("changes", row.Changes))
}

func (r Report) header(s *changes.Summary) (title string, caveats []string) {
	words, period, heartbeats := r.words(), "", ""
	if start, end := r.Tracker.Period(); end.After(start) {
		period = explain.Duration(int64(end.Sub(start)))
	}
	if n := r.Tracker.Heartbeats(); n > 0 {
		heartbeats = words.Count("report.heartbeats", n)
	}
	caveats = words.Notices(s)
	if s.Changes == 0 && s.Snapshot == nil {
		caveats = append(caveats, words.NoChanges(s))
	}
	if s.Deleting > 0 && len(s.Findings) > 0 { // otherwise the verdict says so
		caveats = append(caveats, words.Deleting(s))
	}
	return explain.Join(text.Visible(r.Name), period, words.Totals(s), heartbeats), caveats
}

// example returns the command that lists the changes of a finding's object, or "".
func (r Report) example(f changes.Finding) string {
	o := r.Tracker.ByID(f.ObjectID)
	if r.Path == "" || o == nil || o.Total == 0 {
		return ""
	}
	return report.Command("why", r.Path, blocking.Qualified(o.Ref))
}

func (p printer) setAside(all []changes.Aside) {
	if len(all) > 0 {
		p.Heading(p.Say("aside.title"))
	}
	for _, a := range all {
		reason, lines := p.Aside(a)
		p.Line(1, reason)
		for _, line := range lines {
			p.Line(2, line)
		}
	}
}

func (p printer) latest(writes []changes.Write) {
	if len(writes) > 0 {
		p.Heading(p.Say("report.latest"))
	}
	for _, last := range writes {
		p.Line(1, p.Write(last))
	}
}

// counts prints the writers and fields of an object.
func (p printer) counts(indent int, row changes.Row) {
	for _, line := range p.countLines(row) {
		p.Line(indent, line)
	}
}

func (p printer) countLines(row changes.Row) (lines []string) {
	list := func(counts []changes.Count, name func(string) string) string {
		var parts []string
		for _, c := range counts {
			parts = append(parts, name(c.Name)+" ×"+explain.Count(c.N))
		}
		return strings.Join(parts, p.Say("comma"))
	}
	if row.Created+row.Deleted > 0 {
		lines = append(lines, p.Say("lifecycle", "created", explain.Count(row.Created), "deleted", explain.Count(row.Deleted)))
	}
	if len(row.Fields) > 0 {
		lines = append(lines, p.Say("report.fields", "list", list(row.Fields, p.Path)))
	}
	if len(row.Writers) > 0 {
		lines = append(lines, p.Say("report.writers", "list", list(row.Writers, p.Label)))
	}
	return lines
}
