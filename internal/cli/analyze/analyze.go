// Package analyze implements the analyze, why and export commands.
package analyze

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	code "github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

// Commands returns analyze, why and export. Export puts the app into HTML files.
func Commands(app htmlreport.App) []*cobra.Command {
	return []*cobra.Command{analyzeCommand(), whyCommand(), exportCommand(app)}
}

const inputHelp = `RECORDING is a directory from "informerscope run" (even a growing one), an exported file, a zip or
tar archive of either, a trace, a scenario, a lesson, or - for standard input.
The name sample is a built-in recording of an operator with bugs.`

// recordingArgs requires a recording and allows at most n arguments.
func recordingArgs(n int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cli.Usagef("specify a recording: %s", cmd.UseLine())
		}
		return cli.Args(cobra.MaximumNArgs(n))(cmd, args)
	}
}

type analyzer struct {
	source
	failOn  reportflags.FailOn
	finding int
}

func analyzeCommand() *cobra.Command {
	var a analyzer
	kinds := withWatchKinds(rules.Kinds())
	cmd := &cobra.Command{
		Use:   "analyze RECORDING",
		Short: "Find hot loops, stale reads and other problems in a recording",
		Long: "Print the problems in a recording, with evidence and advice, and what triggered each controller.\n\n" + inputHelp +
			"\n\n" + strings.Join(cli.Wrap("The kinds of finding are "+strings.Join(kinds, ", ")+".", 95), "\n"),
		Example: `  informerscope analyze sample
  informerscope analyze rec --json
  informerscope analyze rec --format markdown --finding 1
  informerscope analyze rec --fail-on hot-loop,stale-read`,
		Args: recordingArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return a.run(cmd, args[0]) },
	}
	a.Register(cmd, reportflags.Text, reportflags.JSON, reportflags.Markdown, reportflags.GitHub)
	cmd.Flags().IntVar(&a.finding, "finding", 0, "print only the finding with this `number`")
	reportflags.Anonymise(cmd, &a.anonymise)
	a.failOn.Register(cmd, append(kinds, report.Unchecked))
	cmd.Flags().StringVar(&a.codeDir, "source", "", "read source lines from this `directory` (default: the current Go module)")
	cmd.Flags().DurationVar(&a.stuckAfter, "stuck-after", time.Duration(analysis.DefaultStuckAfter), "report reconciles that run longer than this")
	a.flags(cmd)
	completeFlags(cmd)
	return cmd
}

func (a *analyzer) checkFlags(cmd *cobra.Command) error {
	if a.failOn.IsEmpty(cmd) {
		a.failOn.Kinds = []string{""} // it must not pass silently
	}
	if err := cmp.Or(a.failOn.Check(), a.Check(cmd), checkFinding(cmd, a.finding)); err != nil {
		return err
	}
	switch {
	case a.stuckAfter <= 0:
		return cli.Usagef("--stuck-after %s: expected a positive duration", a.stuckAfter)
	case a.finding > 0 && a.Format == reportflags.JSON:
		return cli.Usagef("--finding needs --format text, markdown or github; in JSON, each finding has its number")
	}
	return nil
}

func (a *analyzer) run(cmd *cobra.Command, name string) error {
	if err := a.checkFlags(cmd); err != nil {
		return err
	}
	a.simulate = input.SimulateNone
	if a.Format == reportflags.JSON {
		a.simulate = input.SimulateStart // for the fields that count reconciles
	}
	a.forOthers = a.ForOthers()
	found, err := a.diagnose(cmd, name)
	if errors.Is(err, recordings.ErrEmpty) && a.ForOthers() {
		return errors.Join(a.share(cmd, cmd.OutOrStdout(), &report.Document{Lang: a.Lang}), err)
	} else if err != nil {
		return err
	}
	d := found.Document()
	switch {
	case a.Format == reportflags.Text && a.finding > 0:
		err = d.FindingText(a.Terminal(cmd.OutOrStdout()), a.finding)
	case a.Format == reportflags.Text:
		err = d.Text(a.Terminal(cmd.OutOrStdout()))
	case a.Format == reportflags.JSON:
		err = found.JSON(cmd.OutOrStdout())
	default:
		err = a.share(cmd, cmd.OutOrStdout(), d)
	}
	return cmp.Or(err, d.Failure(a.failOn.Kinds))
}

// Summary prints a few lines about each process in a recording directory, and the story of a failed test. If
// there is no process, the error wraps load.ErrEmpty.
func Summary(w io.Writer, dir string) error {
	ctx := context.Background() // the summary also follows an interrupt
	rec, err := recordings.Open(ctx, dir, nil)
	if err != nil {
		return err
	}
	if rec.Changes != nil { // a watch that was already in the directory
		return fmt.Errorf("%s: %w", dir, recordings.ErrEmpty)
	}
	r, err := report.New(ctx, dir, rec.Processes, analysis.DefaultStuckAfter, nil)
	if err != nil {
		return err
	}
	tree, _ := code.Open("") // without source, the stories name the lines
	for i, f := range rec.Processes {
		r.Processes[i].Source = tree.Lookup(f)
	}
	out := terminal.Report(w, r.Lang, true)
	return cmp.Or(r.Summary(out), r.Failures(out))
}

var errFieldInWatch = cli.Usagef("--field applies only to a recording of a controller")

func whyCommand() *cobra.Command {
	in, q := source{stuckAfter: time.Duration(analysis.DefaultStuckAfter)}, report.Question{}
	var live liveQuestion
	cmd := &cobra.Command{
		Use:   "why (KIND/NAME | -n NAMESPACE | RECORDING [KEY])",
		Short: "Explain an object's state in a cluster, or its reconciles in a recording",
		Long: `why KIND/NAME (or KIND NAME) reads one object in the current cluster. It says what state the object is
in, and then the cause of any problem. In the tree of related objects, → marks what the object waits
for. --all adds every field and Event. why -n NAMESPACE lists the blocked objects by root cause.
why FILE [KEY] does the same for kubectl's output or a dump. For a watch, it adds the object's changes.

why RECORDING prints an object's state, its history in all processes, and the lines that its last
reconcile ran. --last, --depth, --reconcile and --all add the causes of each reconcile: the write,
the changed fields, the predicate and the handler, and the events that enqueued nothing.

KEY is [KIND/][NAMESPACE/]NAME or a reconcileID. It can also name a child object, to
see which reconcile wrote it. The default is the key with the most reconciles.

` + inputHelp,
		Example: `  informerscope why deploy/web -n shop
  informerscope why sample
  informerscope why -n shop
  informerscope why must-gather.tar.gz
  informerscope why rec shop/web
  informerscope why rec widget/web -n shop
  informerscope why rec shop/web --controller widget --reconcile 12
  informerscope why rec --test TestReusedName`,
		Args:              whyArgs,
		ValidArgsFunction: live.completeArgument,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case q.Last < 1:
				return cli.Usagef("--last %d: expected 1 or more", q.Last)
			case cmd.Flags().Changed("field") && len(origin.Names(q.Field)) == 0:
				return cli.Usagef("--field %q: expected a name such as replicas or status.phase", q.Field)
			case q.Depth < 0:
				return cli.Usagef("--depth %d: expected 0 or more", q.Depth)
			case q.Reconcile < 1 && cmd.Flags().Changed("reconcile"):
				return cli.Usagef("--reconcile %d: reconciles are numbered from 1", q.Reconcile)
			}
			if err := in.Check(cmd); err != nil {
				return err
			}
			if err := checkTest(cmd, q.Test, len(args) > 1, "namespace", "controller", "last", "reconcile", "depth"); err != nil {
				return err
			}
			q.Causes = in.All || cmd.Flags().Changed("last") || cmd.Flags().Changed("depth")
			if len(args) == 0 {
				live.resource, live.name, live.onlyFlag = namespaces.Resource, q.Namespace, true
				return live.run(cmd, "namespace "+q.Namespace, q.Namespace, &in)
			}
			if live.parse(cmd, args) {
				return live.run(cmd, args[0], q.Namespace, &in)
			}
			if err := checkKubectlForm(args); err != nil {
				return err
			}
			if err := rejectFlags(cmd, "applies only to a cluster: give KIND/NAME and no file", clusterflags.Names...); err != nil {
				return err
			}
			q.Key = strings.Join(args[1:], "/")         // kubectl also takes KIND NAME
			if q.Controller == "" && q.Reconcile == 0 { // only the simulated controller has these
				in.simulate = input.SimulateNone
			}
			found, err := in.answerer(cmd, args[0], &q)
			if err != nil {
				return err
			}
			if in.watch != nil && q.Test != "" {
				return errTestInWatch
			}
			if in.watch != nil && q.Field != "" {
				return errFieldInWatch
			}
			if in.watch != nil && !cmd.Flags().Changed("last") {
				q.Last = defaultChanges
			}
			if in.Format == reportflags.JSON {
				return found.WhyJSON(cmd.OutOrStdout(), q)
			}
			return found.Why(in.Terminal(cmd.OutOrStdout()), q)
		},
	}
	cmd.Flags().StringVarP(&q.Namespace, "namespace", "n", "", "`namespace` of the key, or the one to give an overview of")
	cmd.Flags().StringVar(&q.Controller, "controller", "", "show only the controller with this `name` or kind")
	cmd.Flags().IntVar(&q.Last, "last", 3, "`number` of reconciles to show")
	cmd.Flags().IntVar(&q.Reconcile, "reconcile", 0, "show only the key's reconcile with this `number`")
	cmd.Flags().IntVar(&q.Depth, "depth", 4, "`number` of earlier reconciles to follow")
	cmd.Flags().StringVar(&q.Field, "field", "", "list the statements that computed the field with this `name`")
	cmd.Flags().StringVar(&q.Test, "test", "", "in place of KEY, explain the objects that the test with this `name` touched")
	cmd.Flags().StringVar(&in.codeDir, "source", "", "read source lines from this `directory` (default: the current Go module)")
	in.flags(cmd)
	live.Register(cmd)
	in.Register(cmd, reportflags.Text, reportflags.JSON)
	reportflags.Anonymise(cmd, &in.anonymise)
	_ = cmd.RegisterFlagCompletionFunc("namespace", live.completeNamespace) // the flag exists
	completeFlags(cmd)
	return cmd
}
