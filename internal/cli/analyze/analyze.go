// Package analyze implements the analyze, why and export commands.
package analyze

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/analysis/rules"
	"github.com/informerscope/informerscope/server/cli"
)

// Commands returns analyze, why and export.
func Commands() []*cobra.Command {
	return []*cobra.Command{analyzeCommand(), whyCommand(), exportCommand()}
}

const inputHelp = `RECORDING is a directory from "informerscope run", which can still be growing, a file from
"informerscope export", or a zip or tar archive of either. It can also be a trace, a scenario, a
lesson, or - for standard input.`

// recordingArgs requires a recording and allows at most n arguments.
func recordingArgs(n int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cli.Usagef("specify a recording: %s", cmd.UseLine())
		}
		return cli.Args(cobra.MaximumNArgs(n))(cmd, args)
	}
}

func analyzeCommand() *cobra.Command {
	var (
		in     source
		asJSON bool
		failOn []string
	)
	kinds := rules.Kinds()
	cmd := &cobra.Command{
		Use:   "analyze RECORDING",
		Short: "Find hot loops, stale reads and other problems in a recording",
		Long: "Print the problems in a recording, with evidence and advice, and what triggered each controller.\n\n" + inputHelp +
			"\n\n" + strings.Join(cli.Wrap("The kinds of finding are "+strings.Join(kinds, ", ")+".", 95), "\n"),
		Example: `  informerscope analyze rec
  informerscope analyze rec --json
  informerscope analyze rec --fail-on hot-loop,stale-read`,
		Args: recordingArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			for i := range failOn {
				if failOn[i] = strings.TrimSpace(failOn[i]); failOn[i] != "all" && !slices.Contains(kinds, failOn[i]) {
					return cli.Usagef("--fail-on %q: expected all, %s%s", failOn[i], strings.Join(kinds, ", "), sim.Suggest(failOn[i], kinds))
				}
			}
			if in.stuckAfter <= 0 {
				return cli.Usagef("--stuck-after %s: expected a positive duration", in.stuckAfter)
			}
			r, err := in.report(cmd, args[0])
			if err != nil {
				return err
			}
			write := r.Text
			if asJSON {
				write = r.JSON
			}
			if err := write(cmd.OutOrStdout()); err != nil {
				return err
			}
			return failure(r, failOn)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON object")
	cmd.Flags().StringSliceVar(&failOn, "fail-on", nil, "exit with status 1 if there is a warning of these `kinds`, or of any kind with \"all\"")
	cmd.Flags().DurationVar(&in.stuckAfter, "stuck-after", time.Duration(analysis.DefaultStuckAfter), "report reconciles that run longer than this")
	_ = cmd.RegisterFlagCompletionFunc("fail-on", cobra.FixedCompletions(append([]string{"all"}, kinds...), cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	in.reportFlags(cmd)
	return cmd
}

// failure returns an error if the report has a warning of one of the kinds.
func failure(r *report.Report, kinds []string) error {
	var found []string
	for _, p := range r.Processes {
		for _, f := range p.Found {
			if kind := string(f.Kind); f.Severity == analysis.Warning && (slices.Contains(kinds, kind) || slices.Contains(kinds, "all")) {
				found = append(found, kind)
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	slices.Sort(found)
	return fmt.Errorf("--fail-on: found %s", strings.Join(slices.Compact(found), ", "))
}

func whyCommand() *cobra.Command {
	in, q := source{stuckAfter: time.Duration(analysis.DefaultStuckAfter)}, report.Question{}
	cmd := &cobra.Command{
		Use:   "why RECORDING [KEY]",
		Short: "Explain why a key was reconciled, or why it was not",
		Long: `Print the causes of a key's last reconciles: the write, the changed fields, the predicate and the
handler. Also print pending requests, and events that a predicate filtered or that mapped to no key.

KEY is namespace/name, a name that is unique, or a reconcileID. It can also name a child object, to
see which reconcile wrote it. The default is the key with the most reconciles.

` + inputHelp,
		Example: `  informerscope why rec shop/web
  informerscope why rec shop/web --controller widget --reconcile 12`,
		Args: recordingArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case q.Last < 1:
				return cli.Usagef("--last %d: expected 1 or more", q.Last)
			case q.Depth < 0:
				return cli.Usagef("--depth %d: expected 0 or more", q.Depth)
			case q.Reconcile < 1 && cmd.Flags().Changed("reconcile"):
				return cli.Usagef("--reconcile %d: reconciles are numbered from 1", q.Reconcile)
			case len(args) == 2:
				q.Key = args[1]
			}
			r, err := in.report(cmd, args[0])
			if err != nil {
				return err
			}
			return r.Why(cmd.OutOrStdout(), q)
		},
	}
	cmd.Flags().StringVar(&q.Controller, "controller", "", "show only the controller with this `name`")
	cmd.Flags().IntVar(&q.Last, "last", 3, "`number` of reconciles to show")
	cmd.Flags().IntVar(&q.Reconcile, "reconcile", 0, "show only the key's reconcile with this `number`")
	cmd.Flags().IntVar(&q.Depth, "depth", 4, "`number` of earlier reconciles to follow")
	in.reportFlags(cmd)
	return cmd
}
