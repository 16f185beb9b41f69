package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// Document is the diagnosis of a recording or a watch, in words. Every format is made from it. Findings are
// numbered from 1 across all sections.
type Document struct {
	Lang      string
	All       bool // do not shorten lists and notes
	HasValues bool // findings can quote the values of fields
	Sections  []Section
	Epilogue  func(*Page) // writes what follows the sections in a text report; can be nil
}

// Section is what a document says about one process or one watch.
type Section struct {
	Title    string   // what was examined
	Caveats  []string // what is missing from it
	Verdict  string   // what to say if there are no findings
	Idle     bool     // nothing happened that the rules could check
	Provoked bool     // faults were asked for
	Faults   int      // that were injected
	Findings []Finding
	Warnings []string // the kinds that fail --fail-on
	Unseen   []string // sentences about what could not be examined, which fail any --fail-on
	Overview evidence.Overview
	Leads    evidence.Section   // the tests that failed, with the faults that hit them
	Activity []evidence.Section // what happened, for a summary without warnings
	Details  func(*Page)        // writes what follows the findings in a text report

	Process trace.Process  // zero for a watch
	Source  excerpt.Lookup // can be nil
}

// Finding is a finding with what only the text and JSON formats show.
type Finding struct {
	evidence.Finding
	Command string // explains the example; can be ""
	Subject Subject
	// SymptomSubjects has the subject of each of Symptoms.
	SymptomSubjects []Subject
}

// Subject holds the JSON fields of a finding that its detector fills in.
type Subject struct {
	Controller string `json:"controller"`
	Key        string `json:"key"`
	Evidence   any    `json:"evidence"`
}

// Limits returns the caveats, and what was not checked.
func (s *Section) Limits() []string {
	limits := slices.Clone(s.Caveats)
	for _, row := range s.Overview.NotChecked.Rows {
		limits = append(limits, row.Text)
	}
	return limits
}

// Findings returns the findings of all sections. A finding's number is its index plus 1.
func (d *Document) Findings() (all []evidence.Finding) {
	for _, s := range d.Sections {
		for _, f := range s.Findings {
			all = append(all, f.Finding)
		}
	}
	return all
}

// Locate returns the index of the section with a finding, and the finding's index in it. The error lists the
// findings if none has the number.
func (d *Document) Locate(number int) (section, index int, err error) {
	index = number - 1
	for i, s := range d.Sections {
		if index < len(s.Findings) {
			return i, index, nil
		}
		index -= len(s.Findings)
	}
	all := d.Findings()
	if len(all) == 0 {
		return 0, 0, fmt.Errorf("--finding %d: there are no findings", number)
	}
	list := ""
	for i, f := range all[:min(len(all), maxFindings)] {
		list += fmt.Sprintf("\n  %d. [%s] %s", i+1, f.Kind, f.Headline)
	}
	return 0, 0, fmt.Errorf("--finding %d: there is no such finding. Choose one of:%s", number, list)
}

// Unchecked is the value of --fail-on for a run that checked nothing. "all" does not include it.
const Unchecked = "unchecked"

// unchecked says why the lack of warnings means nothing, or returns "". One busy process is enough, because
// each package's tests are a process.
func (d *Document) unchecked() string {
	busy, provoked, faults := false, false, 0
	for _, s := range d.Sections {
		busy, provoked, faults = busy || !s.Idle, provoked || s.Provoked, faults+s.Faults
	}
	switch {
	case !busy:
		return "no reconcile was recorded"
	case provoked && faults == 0:
		return "no fault was injected"
	}
	return ""
}

// Failure returns an error if there is a warning of one of the kinds, or of any kind with "all". It
// also does if there are kinds to check and a section has something in Unseen.
func (d *Document) Failure(kinds []string) error {
	var found, reasons []string
	for _, s := range d.Sections {
		reasons = append(reasons, s.Unseen...)
		for _, kind := range s.Warnings {
			if slices.Contains(kinds, kind) || slices.Contains(kinds, "all") {
				found = append(found, kind)
			}
		}
	}
	if reason := d.unchecked(); reason != "" && slices.Contains(kinds, Unchecked) {
		reasons = append(reasons, reason)
	}
	slices.Sort(found)
	if len(found) > 0 {
		reasons = slices.Insert(reasons, 0, "found "+strings.Join(slices.Compact(found), ", "))
	}
	if len(kinds) == 0 || len(reasons) == 0 {
		return nil
	}
	return fmt.Errorf("--fail-on: %s", strings.Join(reasons, "; "))
}

// Text prints the findings and the details of each section, and ends with a summary.
func (d *Document) Text(w io.Writer) error {
	p, first := NewPage(w, d.Lang, d.All), 1
	for i, s := range d.Sections {
		if i > 0 {
			p.Line(0, "")
		}
		p.Header(s.Title, s.Caveats)
		if len(s.Findings) == 0 {
			p.Heading(s.Verdict)
		}
		p.Some(0, len(s.Findings), maxFindings, func(i int) { p.finding(first+i, &s.Findings[i], s.Source) })
		first += len(s.Findings)
		s.Details(p)
	}
	if d.Epilogue != nil {
		d.Epilogue(p)
	}
	p.summary(d.Findings())
	return p.Flush()
}

// FindingText prints only the finding with a number. It does not shorten a note.
func (d *Document) FindingText(w io.Writer, number int) error {
	section, index, err := d.Locate(number)
	if err != nil {
		return err
	}
	s := &d.Sections[section]
	f := &s.Findings[index]
	p := NewPage(w, d.Lang, d.All || f.Severity == evidence.Note)
	p.Header(s.Title, s.Caveats)
	p.finding(number, f, s.Source)
	return p.Flush()
}

// summary repeats the warnings, which have scrolled away in a terminal.
func (p *Page) summary(all []evidence.Finding) {
	var warnings []string
	for i, f := range all {
		if f.Severity == evidence.Warning {
			warnings = append(warnings, fmt.Sprintf("%d. %s", i+1, explain.Join(f.Title, f.Brief)))
		}
	}
	notes := len(all) - len(warnings)
	if len(warnings) > 0 {
		p.Heading(p.count("report.summary", len(warnings)))
	}
	for _, line := range warnings[:min(len(warnings), maxSummary)] {
		p.Line(1, line)
	}
	if more := len(warnings) - maxSummary; more > 0 {
		p.Line(1, p.count("report.more", more))
	}
	if notes > 0 && !p.all {
		p.Heading(p.count("report.shortened", notes))
	}
}
