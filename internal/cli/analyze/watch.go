package analyze

import (
	"bytes"
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/input/load"
	"github.com/informerscope/informerscope/internal/live/changes"
)

// defaultChanges is how many changes "why" shows of a watch.
const defaultChanges = 10

// withWatchKinds adds the kinds of finding that only a watch has.
func withWatchKinds(kinds []string) []string {
	return append(kinds, slices.DeleteFunc(changes.Kinds(), func(kind string) bool { return slices.Contains(kinds, kind) })...)
}

// aboutSimulation reports whether a notice is only about the simulated controller that plays a watch.
func aboutSimulation(m *input.Message) bool {
	return m.Key == "input.imported" || m.Key == "input.kinds" || m.Key == "input.body"
}

// watchReport returns the diagnosis of the watch that was read.
func (s *source) watchReport(name string) watchreport.Report {
	r := watchreport.Report{Tracker: s.watch, Name: name, Path: name, Lang: s.lang, All: s.all}
	if name == "-" {
		r.Name, r.Path = "stdin", ""
	}
	if s.anonymise {
		r.Name, r.Path = anonymousWatch, ""
	}
	return r
}

// runOnWatch prints the diagnosis of a watch. Its JSON also has the fields of the simulated controller.
func (a *analyzer) runOnWatch(cmd *cobra.Command, watch watchreport.Report, simulated *report.Report) (err error) {
	switch a.format {
	case textFormat:
		err = watch.Text(coloured(cmd.OutOrStdout(), a.lang, a.noColor))
	case jsonFormat:
		for _, p := range simulated.Processes {
			p.Found = nil // they are about simulated workers, not about the cluster
		}
		var base bytes.Buffer
		if err = simulated.JSON(&base); err == nil {
			err = watch.ExtendJSON(cmd.OutOrStdout(), base.Bytes())
		}
	default:
		watch.Name = filepath.Base(watch.Name) // other people read it
		err = a.share(cmd, []report.Section{watch.Section()}, nil)
	}
	return cmp.Or(err, watch.Failure(a.failOn))
}

func whyOnWatch(cmd *cobra.Command, watch watchreport.Report, q report.Question, format string) error {
	if q.Namespace != "" && q.Key != "" {
		name := strings.LastIndexByte(q.Key, '/') + 1
		q.Key = q.Key[:name] + q.Namespace + "/" + q.Key[name:]
	}
	if format == jsonFormat {
		return watch.WhyJSON(cmd.OutOrStdout(), q.Key)
	}
	if !cmd.Flags().Changed("last") {
		q.Last = defaultChanges
	}
	return watch.Why(cmd.OutOrStdout(), q.Key, q.Last)
}

// anonymiseWatch returns an input with pseudonyms if in is a watch, and otherwise in.
func anonymiseWatch(cmd *cobra.Command, in *load.Input) (*load.Input, error) {
	if isWatch, _ := in.IsWatch(); !isWatch {
		return in, nil
	}
	var file bytes.Buffer
	if _, err := writeWatch(&file, anonymised(in.Watch, anonymise.New()), nil); err != nil {
		return nil, err
	}
	return load.FindIn(cmd.Context(), anonymousWatch, &file, nil)
}
