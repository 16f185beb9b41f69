package analyze

import (
	"bytes"
	"cmp"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// newPage returns the HTML file for a recording or a watch, and its diagnosis.
func newPage(file []byte, d *report.Document, lang string) htmlreport.Report {
	page := htmlreport.Report{Lang: lang, Recording: file}
	for _, s := range d.Sections {
		section := htmlreport.Section{Title: s.Title, Source: s.Source, Overview: s.Overview}
		section.Overview.NotChecked.Rows = nil
		for _, limit := range s.Limits() {
			section.Overview.NotChecked.Rows = append(section.Overview.NotChecked.Rows, evidence.Row{Text: limit})
		}
		for _, f := range s.Findings {
			section.Findings = append(section.Findings, f.Finding)
		}
		if len(s.Findings) == 0 {
			section.Title = explain.Join(s.Title, s.Verdict)
		}
		page.Sections = append(page.Sections, section)
	}
	return page
}

// writeHTML writes the processes and the viewer as one page, which opens at the first finding.
func (e *export) writeHTML(cmd *cobra.Command, w io.Writer, files []*trace.File) error {
	var recording bytes.Buffer
	if err := writeTraces(&recording, files, e.keepCredentials); err != nil {
		return err
	}
	r, err := report.New(cmd.Context(), "", files, analysis.DefaultStuckAfter, nil)
	if err != nil {
		return err
	}
	r.Lang = e.Lang
	names, opened, first := processNames(files), "", analysis.Severity("")
	for i, p := range r.Processes {
		p.Source = excerpt.Carried(files[i])
		if len(p.Found) > 0 && len(files) > 1 && first != analysis.Warning && first != p.Found[0].Severity {
			opened, first = names[i], p.Found[0].Severity
		}
	}
	page := newPage(recording.Bytes(), r.Document(), e.pageLang(cmd))
	page.Open.Process = opened
	return page.Write(w, e.app)
}

// writeWatchHTML writes a watch and the viewer as one page. An empty lang follows the browser.
func writeWatchHTML(w io.Writer, app htmlreport.App, read entries, name, lang string, keepCredentials bool) (events int, err error) {
	var file bytes.Buffer
	r := watchreport.Report{Tracker: changes.New(), Name: name, Lang: cmp.Or(lang, "en")}
	if events, err = writeWatch(&file, read, r.Tracker, keepCredentials); err != nil {
		return 0, err
	}
	page := newPage(file.Bytes(), r.Document(), lang)
	return events, page.Write(w, app)
}

// WatchPage returns a function that converts a saved watch to an HTML file, as export does. The page has the
// values of that watch, whose writer has already masked or kept its credentials.
func WatchPage(app htmlreport.App) func(w io.Writer, watch io.Reader, name, lang string) error {
	return func(w io.Writer, watch io.Reader, name, lang string) error {
		f, err := input.Open(watch, input.MaxCLI)
		if err == nil {
			_, err = writeWatchHTML(w, app, f.Watch, name, lang, true)
		}
		return err
	}
}

// pageLang returns the language of an HTML file, or "" if its viewer follows the browser.
func (e *export) pageLang(cmd *cobra.Command) string {
	if cmd.Flags().Changed("lang") {
		return e.Lang
	}
	return ""
}

// processNames returns the names that the viewer gives the processes of one file.
func processNames(files []*trace.File) []string {
	oldestFirst := slices.Clone(files)
	slices.SortStableFunc(oldestFirst, func(a, b *trace.File) int { return segments.Older(a.Recorder.Process, b.Recorder.Process) })
	names, namer := make([]string, len(files)), segments.Namer{}
	for _, f := range oldestFirst {
		names[slices.Index(files, f)] = namer.Name(f.Recorder.Process, "")
	}
	return names
}
