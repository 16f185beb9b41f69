package analyze

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/input/load"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/watchfile"
	"github.com/informerscope/informerscope/server/cli"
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
	return r
}

// runOnWatch prints the diagnosis of a watch. Its JSON also has the fields of the simulated controller.
func (a *analyzer) runOnWatch(cmd *cobra.Command, watch watchreport.Report, simulated *report.Report) (err error) {
	if a.anonymise {
		return cli.Usagef("--anonymise does not apply to a watch: save one with informerscope watch -o, run export --anonymise on it, and analyze the copy")
	}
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
		err = a.share(cmd, []report.Section{watch.Section()})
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

// exportWatch copies the input if "informerscope watch" wrote it, and reports whether it did.
func (e *export) exportWatch(cmd *cobra.Command, in *load.Input) (bool, error) {
	if in.Other == nil || in.Once || e.format != "trace" {
		return false, nil
	}
	r, err := in.Other.Open()
	if err != nil {
		return false, nil // reading it again reports the error
	}
	defer r.Close()
	file, err := input.Open(r, input.MaxCLI)
	if err != nil || !file.IsSavedWatch() {
		return false, nil
	}
	if e.cuts() {
		return true, cli.Usagef("a saved watch can only be exported whole")
	}
	names, events := anonymise.New(), 0
	err = save(cmd, e.output, func(w io.Writer) error {
		var failed error
		err := file.Watch(func(entry watchfile.Entry) {
			if e.anonymise && failed == nil {
				entry, failed = anonymiseEntry(names, entry)
			}
			if entry.Mark == nil {
				events++
			}
			if failed == nil {
				_, failed = w.Write(entry.Append(nil))
			}
		})
		return printable(cmp.Or(err, failed))
	})
	if err == nil {
		err = e.saveMapping(cmd, names)
	}
	if err == nil && e.output != "-" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Wrote %s to %s (a saved watch).\n", cli.Count(events, "event"), e.output)
	}
	if err == nil && !e.anonymise {
		fmt.Fprintln(cmd.ErrOrStderr(), "note: the file contains whole objects; use --anonymise to replace names and values")
	}
	return true, err
}

func anonymiseEntry(names *anonymise.Anonymiser, e watchfile.Entry) (watchfile.Entry, error) {
	if e.Mark == nil {
		masked, err := names.Object(e.Object.JSON())
		if err == nil {
			e.Object, err = changes.ParseObject(masked, changes.Type{})
		}
		return e, err
	}
	for _, t := range []*changes.Type{e.Mark.Watching, e.Mark.Gap} {
		if t != nil {
			t.APIVersion, t.Kind = names.Type(t.APIVersion, t.Kind)
		}
	}
	if n := e.Mark.Notice; n != nil {
		n.Subject, n.Detail = "…", "…"
	}
	return e, nil
}
