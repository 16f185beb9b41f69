package analyze

import (
	"fmt"
	"io"
	"math"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/markdown"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/text"
)

const (
	// maxDrawn limits the findings with a diagram.
	maxDrawn = 10
	// maxQuiet limits the processes without findings in a report that is too long.
	maxQuiet = 10
	// maxProvoked limits the failed tests, and the call sites that got no fault.
	maxProvoked = 10
	// maxIssue leaves room for a user's own words in a GitHub issue, which takes 65,536 characters.
	maxIssue = 60_000
)

// shared is a report for other people to read.
type shared struct {
	*report.Document
	only      int         // the number of the only finding to print, or 0
	repo      *repository // nil if paths must not be shown
	showsCode bool
}

// Share prints a report in the format markdown or github.
func Share(cmd *cobra.Command, w io.Writer, d *report.Document, format string) error {
	var a analyzer
	a.Format = format
	return a.share(cmd, w, d)
}

// share prints Markdown or annotations.
func (a *analyzer) share(cmd *cobra.Command, w io.Writer, d *report.Document) error {
	if a.finding > 0 {
		if _, _, err := d.Locate(a.finding); err != nil {
			return err
		}
	}
	s := &shared{Document: d, only: a.finding, showsCode: a.codeDir != "" && !a.anonymise}
	if !a.anonymise {
		s.repo = openRepository(a.codeDir)
	}
	if !a.anonymise && d.HasValues && len(d.Findings()) > 0 {
		defer noteValues(cmd, "the report contains field values")
	}
	if a.Format == reportflags.GitHub {
		return s.github(w)
	}
	return s.markdown(w)
}

func (s *shared) say(key string, args ...string) string { return text.In(s.Lang, key, args...) }

// each calls visit for the findings to print.
func (s *shared) each(section int, visit func(number int, f *evidence.Finding)) {
	number := 1
	for _, earlier := range s.Sections[:section] {
		number += len(earlier.Findings)
	}
	for i := range s.Sections[section].Findings {
		if s.only == 0 || s.only == number+i {
			visit(number+i, &s.Sections[section].Findings[i].Finding)
		}
	}
}

// unchecked reports whether no controller ran, so that the lack of findings means nothing.
func (s *shared) unchecked() bool {
	for _, section := range s.Sections {
		if !section.Idle || len(section.Findings) > 0 {
			return false
		}
	}
	return true
}

// markdown prints a report that fits in an issue. If it is too long, it leaves out processes without findings,
// then the findings that are only listed, and then those that are drawn.
func (s *shared) markdown(w io.Writer) error {
	drawn, listed, quiet := maxDrawn, math.MaxInt, math.MaxInt
	if s.All {
		drawn = math.MaxInt
	}
	for {
		page, shown := s.page(drawn, listed, quiet)
		isTooLong := !s.All && s.only == 0 && utf8.RuneCountInString(page) > maxIssue
		switch {
		case isTooLong && quiet > maxQuiet:
			quiet = maxQuiet
		case isTooLong && shown > drawn:
			listed = max(drawn, shown*9/10)
		case isTooLong && shown > 0:
			drawn, listed = shown-1, shown-1
		default:
			_, err := io.WriteString(w, page)
			return err
		}
	}
}

// page returns Markdown with a diagram for the first warnings and a line for the other findings. It shows at
// most listed findings, and returns their number. Warnings get the room before notes do. It shows at most
// quiet processes without findings.
func (s *shared) page(drawn, listed, quiet int) (page string, shown int) {
	var blocks []string
	rows := maxProvoked
	if s.All {
		rows = math.MaxInt
	}
	if s.unchecked() {
		blocks = append(blocks, "### "+s.say("shared.unchecked.title"), s.say("shared.unchecked"))
	}
	room, hidden := map[evidence.Severity]int{evidence.Warning: listed, evidence.Note: listed}, 0
	for _, section := range s.Sections {
		for _, f := range section.Findings {
			if f.Severity == evidence.Warning {
				room[evidence.Note]--
			}
		}
	}
	for i, section := range s.Sections {
		var full, brief []string
		s.each(i, func(number int, f *evidence.Finding) {
			room[f.Severity]--
			switch {
			case room[f.Severity] < 0:
				hidden++
			case s.All || s.only != 0 || f.Severity == evidence.Warning && drawn > 0:
				drawn--
				full = append(full, s.drawing(number, f, &section))
			default:
				title := s.say("markdown."+string(f.Severity), "title", markdown.Text(f.Title))
				brief = append(brief, fmt.Sprintf("- **%d\\. %s** (%s) %s", number, title, markdown.Code(f.Kind), markdown.Text(markdown.Message(f, s.Lang))))
			}
		})
		shown += len(full) + len(brief)
		isQuiet := len(section.Findings) == 0 && s.only == 0
		if isQuiet {
			quiet--
		}
		if isQuiet && quiet < 0 || !isQuiet && len(full)+len(brief) == 0 {
			continue
		}
		blocks = append(append(blocks, "**"+markdown.Text(section.Title)+"**"), full...)
		if len(brief) > 0 {
			blocks = append(blocks, strings.Join(brief, "\n"))
		}
		if len(section.Findings) == 0 && !section.Idle {
			blocks = append(blocks, markdown.Text(section.Verdict))
		}
		if !section.Idle && s.only == 0 {
			for _, activity := range section.Activity {
				blocks = append(blocks, markdown.Section(activity, rows, s.Lang))
			}
		}
		for _, provoked := range []evidence.Section{section.Leads, section.Overview.Faults} {
			if len(provoked.Rows) > 0 && s.only == 0 {
				blocks = append(blocks, markdown.Section(provoked, rows, s.Lang))
			}
		}
		for _, limit := range section.Limits() {
			blocks = append(blocks, "> "+markdown.Text(limit))
		}
	}
	if quiet < 0 {
		blocks = append(blocks, s.say("shared.quiet", "n", explain.Count(-quiet)))
	}
	if hidden > 0 {
		blocks = append(blocks, s.more(hidden))
	}
	return strings.Join(blocks, "\n\n") + "\n", shown
}

func (s *shared) drawing(number int, f *evidence.Finding, section *report.Section) string {
	o := markdown.Options{Lang: s.Lang, Number: number, Process: section.Process, Path: s.repo.pathOfFile(f)}
	if s.showsCode {
		o.Source = section.Source
	}
	return strings.TrimSpace(markdown.Finding(f, o))
}

func (s *shared) more(n int) string { return s.say("analysis.report.hidden", "n", explain.Count(n)) }
