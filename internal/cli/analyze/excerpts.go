package analyze

import (
	"bytes"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/input/excerpt"
	"github.com/informerscope/informerscope/internal/input/segments"
	code "github.com/informerscope/informerscope/internal/input/source"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// openCode checks --source. Without the flag, it opens the current module.
func (s *source) openCode() (*code.Tree, error) {
	tree, err := code.Open(s.codeDir)
	if err != nil {
		return nil, cli.Usagef("%v", err)
	}
	return tree, nil
}

// checkCode checks the flags of export that concern source code.
func (e *export) checkCode() error {
	switch {
	case e.codeDir == "":
		return nil
	case e.anonymise:
		return cli.Usagef("--source cannot be used with --anonymise, because source code cannot be anonymised")
	case e.format == perfettoFormat:
		return cli.Usagef("--source applies only to the formats trace and html")
	}
	_, err := e.openCode()
	return err
}

// setExcerpts gives each process the source that --source asks for, and no other.
func (e *export) setExcerpts(cmd *cobra.Command, files []*trace.File) error {
	if e.codeDir == "" {
		for _, f := range files {
			f.SetExcerpts(nil)
		}
		return nil
	}
	tree, err := e.openCode()
	if err != nil {
		return err
	}
	included, changed := 0, 0
	for _, f := range files {
		list, n := tree.All(f)
		f.SetExcerpts(list)
		included, changed = included+len(list), changed+n
	}
	if included == 0 && changed == 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: %s has none of the recorded source files; pass the directory of the controller's Go module\n", e.codeDir)
	} else if included > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: the file contains the source code around %s\n", cli.Count(included, "call"))
	}
	if changed > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: left out the source of %s, because the files differ from the recorded build\n", cli.Count(changed, "call"))
	}
	return nil
}

// writeHTML writes the processes and the viewer as one page, which opens at the first finding.
func (e *export) writeHTML(cmd *cobra.Command, w io.Writer, files []*trace.File) error {
	var recording bytes.Buffer
	if err := writeTraces(&recording, files); err != nil {
		return err
	}
	r, err := report.New(cmd.Context(), "", files, analysis.DefaultStuckAfter, nil)
	if err != nil {
		return err
	}
	page := htmlreport.Report{Lang: e.pageLang(cmd), Recording: recording.Bytes()}
	names, first := processNames(files), analysis.Severity("")
	for i, p := range r.Processes {
		x := explain.New(p.Analysis, e.lang)
		s := htmlreport.Section{Title: explain.Join(explain.Safe(names[i]), explain.Duration(p.End())), Source: excerpt.Carried(files[i])}
		s.Overview = x.Overview(p.Overview())
		if p.Rec.Process.Cut {
			s.Title = explain.Join(s.Title, text.In(e.lang, "analysis.report.cut"))
		}
		for _, f := range p.Found {
			s.Findings = append(s.Findings, x.Finding(f))
		}
		page.Sections = append(page.Sections, s)
		if len(p.Found) > 0 && len(files) > 1 && first != analysis.Warning && first != p.Found[0].Severity {
			page.Open.Process, first = names[i], p.Found[0].Severity
		}
	}
	return page.Write(w, e.app)
}

// pageLang returns the language of an HTML file, or "" if its viewer follows the browser.
func (e *export) pageLang(cmd *cobra.Command) string {
	if cmd.Flags().Changed("lang") {
		return e.lang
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
