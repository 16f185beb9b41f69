package explore

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/diagram/orders"
	"github.com/informerscope/informerscope/scenarios"
)

// Bounds of an exploration from the command line.
const (
	usualStates = 20_000
	usualTime   = 30 * time.Second
	slice       = 50 // steps between two looks at the clock
)

// mostShown bounds the faults that are printed.
const mostShown = 25

type flags struct {
	start   string // the value of --step
	step    int    // its number
	engine  string
	queue   string
	variant string
	states  int
	time    time.Duration
	out     string
	theme   string
}

// Command is explore.
func Command() *cobra.Command {
	f := flags{}
	cmd := &cobra.Command{
		Use:   "explore FILE|LESSON",
		Short: "Check every interleaving of a scenario",
		Long: `explore runs a built-in lesson or a scenario file in every possible interleaving. Scheduling
commands (step, run, hold and waits) are ignored.

Identical states are merged. explore prints the number of states and the shortest path to
each problem: an invariant violation, a stuck key, a change that never reaches the cache, a
NotFound for an object that exists, or a panic. Keys that the scenario also leaves
unprocessed in its written order are not reported.

For a scenario with controllers, explore checks convergence. It reports hot loops, endless retries
and harmful stale reads, up to the next deploy command. Use --variant or a later --step to check
the fix.

The exit status is 1 if a problem is found. If explore reaches a limit first, it says so;
the unexplored interleavings may still contain problems.`,
		Example: `  informerscope explore done-without-get
  informerscope explore in-line-but-locked --step 2 -o orders.svg
  informerscope explore mine.iq --states 50000 --time 2m
  informerscope explore mine.iq -o - | dot -Tsvg > mine.svg`,
		Args:              cli.Args(cobra.ExactArgs(1)),
		ValidArgsFunction: cli.CompleteLessons,
		RunE:              func(cmd *cobra.Command, args []string) error { return f.explore(cmd, args[0]) },
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.StringVar(&f.start, "step", "", "`number` or id of the step to start from (default: 0, the initial state)")
	set.StringVar(&f.engine, "engine", "", "`engine` to run on: "+strings.Join(sim.Engines(), ", ")+" (default: the lesson's newest engine)")
	set.StringVar(&f.queue, "queue", "", cli.QueueHelp)
	set.StringVar(&f.variant, "variant", "", "`name` of the controller variant to start with (default: the scenario's own)")
	set.IntVar(&f.states, "states", usualStates, fmt.Sprintf("maximum number of states to explore, up to %d", sim.MostStates))
	set.DurationVar(&f.time, "time", usualTime, "maximum `time` to explore")
	set.StringVarP(&f.out, "output", "o", "", "write the state graph to this `file`: .svg, or .dot for Graphviz; - writes DOT to standard output")
	set.StringVar(&f.theme, "theme", "light", strings.Join(themes, ", ")+" (SVG only)")
	cli.CompleteFlags(cmd)
	_ = cmd.RegisterFlagCompletionFunc("theme", cobra.FixedCompletions(themes, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

var themes = []string{"light", "dark", "hc"}

// check finds what is wrong with the flags.
func (f *flags) check() error {
	switch ext := strings.ToLower(filepath.Ext(f.out)); {
	case f.states < 1 || f.states > sim.MostStates:
		return cli.Usagef("--states %d: expected 1 to %d", f.states, sim.MostStates)
	case f.time <= 0:
		return cli.Usagef("--time %s: expected a positive duration such as 30s", f.time)
	case f.out != "" && f.out != "-" && ext != ".svg" && ext != ".dot":
		return cli.Usagef("-o %s: expected a name that ends in .svg or .dot", f.out)
	case !slices.Contains(themes, f.theme):
		return cli.Usagef("--theme %q: expected %s", f.theme, strings.Join(themes, ", "))
	}
	return nil
}

func (f *flags) explore(cmd *cobra.Command, name string) error {
	if err := cmp.Or(f.check(), f.output(cmd).Check()); err != nil {
		return err
	}
	l, err := cli.Lesson(name, cmd.InOrStdin())
	if err != nil {
		return err
	}
	cli.Warn(cmd.ErrOrStderr(), l, "en")
	l, _, err = cli.On(l, f.engine, f.queue)
	if err != nil {
		return err
	}
	if f.variant != "" {
		if l, err = l.WithVariant(f.variant); err != nil {
			return cli.Usagef("--variant: %v", err)
		}
	}
	run, err := l.Open(f.engine)
	// Steps that were written for the bug, such as run until write, may be impossible with the fix.
	if err != nil && (f.variant == "" || f.start != "" || run == nil) {
		return err
	}
	if f.step, err = cli.Step(run, "step", cmp.Or(f.start, "0")); err != nil {
		return err
	}
	x, err := run.Explore(f.step, sim.Bounds{States: f.states})
	if err != nil {
		return err
	}
	late := false
	for until := time.Now().Add(f.time); x.Go(slice); {
		if err := cmd.Context().Err(); err != nil {
			return fmt.Errorf("interrupted after %d states", len(x.States()))
		}
		if late = time.Now().After(until); late {
			break
		}
	}
	out := cmd.OutOrStdout()
	if f.out == "-" {
		out = cmd.ErrOrStderr() // standard output is the graph
	}
	f.report(out, run, x, late)
	if err := f.write(cmd, x); err != nil {
		return err
	}
	if len(x.Faults()) > 0 {
		return fmt.Errorf("at least one interleaving fails")
	}
	return nil
}

// report says what was found.
func (f *flags) report(out io.Writer, run *scenarios.Run, x *sim.Exploration, late bool) {
	from := "from the start"
	if f.step > 0 {
		from = fmt.Sprintf("from step %d", f.step)
	}
	if f.variant != "" {
		from += " as " + f.variant
	}
	fmt.Fprintf(out, "%s on %s, %s: %s, %s", run.Lesson.ID, run.Setting(), from, cli.Count(len(x.States()), "state"), cli.Count(len(x.Steps()), "step"))
	switch {
	case x.Whole():
		fmt.Fprintln(out, "; explored all interleavings")
	case late:
		fmt.Fprintf(out, "; stopped after %s with interleavings unexplored: increase --time\n", f.time)
	case len(x.States()) >= f.states:
		how := ": increase --states"
		if f.states == sim.MostStates {
			how = ": this is the maximum, so start from a later --step"
		}
		fmt.Fprintf(out, "; stopped at %s with interleavings unexplored%s\n", cli.Count(f.states, "state"), how)
	default:
		fmt.Fprintln(out, "; reached the depth limit with interleavings unexplored")
	}
	if limits := x.Limits(); limits != "" {
		fmt.Fprintln(out, strings.Join(cli.Wrap("Bounds: "+limits+".", 92), "\n"))
	}
	faults := x.Faults()
	if len(faults) == 0 {
		fmt.Fprintln(out, "No problems found in the explored interleavings.")
	}
	for i, fault := range faults {
		if i == mostShown {
			fmt.Fprintf(out, "\nand %d more\n", len(faults)-i)
			break
		}
		fmt.Fprintf(out, "\n%s; shortest path:\n", describe(fault.Mark))
		for _, n := range fault.Way {
			fmt.Fprintf(out, "  %s\n", x.Steps()[n].Name)
		}
	}
	if len(faults) > 0 && run.Lesson.Program() != nil {
		f.printReplay(out, x.Commands(faults[0].Way))
	}
}

// printReplay prints a control loop's path as scenario lines, because its step names are not commands.
func (f *flags) printReplay(out io.Writer, commands []sim.Command) {
	steps := "the scenario's steps"
	if f.step > 0 {
		steps += fmt.Sprintf(" after step %d", f.step)
	}
	variant := ""
	if f.variant != "" {
		variant = "merge the variant " + f.variant + " into the main declarations and "
	}
	fmt.Fprintf(out, "\nTo replay the first path, %sreplace %s with:\n", variant, steps)
	for _, c := range commands {
		fmt.Fprintf(out, "  %s\n", c.String())
	}
}

func describe(m sim.Mark) string {
	if m.Kind == sim.Broke {
		return "invariant violated: " + cli.Invariant(m.Text)
	}
	return m.String()
}

func (f *flags) output(cmd *cobra.Command) outfile.File {
	return outfile.File{Name: f.out, Kind: outfile.Figure, Mode: outfile.Public, Log: cmd.ErrOrStderr()}
}

// write writes the graph.
func (f *flags) write(cmd *cobra.Command, x *sim.Exploration) error {
	if f.out == "" {
		return nil
	}
	text := dot(x)
	if strings.ToLower(filepath.Ext(f.out)) == ".svg" {
		v := orders.View{}
		if faults := x.Faults(); len(faults) > 0 {
			v.Way, v.Picked = faults[0].Way, faults[0].State
		}
		pic := orders.Build(x, v)
		text = svgwriter.SVG(pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Theme: f.theme, Fixed: true, Bg: true,
			Title: fmt.Sprintf("%d states and %d steps", len(x.States()), len(x.Steps()))})
	}
	if f.out == "-" {
		_, err := io.WriteString(cmd.OutOrStdout(), text)
		return err
	}
	if err := f.output(cmd).Save(cmd.Context(), []byte(text)); err != nil {
		return err
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "wrote the graph to %s\n", f.out)
	return nil
}

// dot is the graph in the language of Graphviz.
func dot(x *sim.Exploration) string {
	var b strings.Builder
	b.WriteString("digraph orders {\n  rankdir=LR\n  node [shape=circle, label=\"\", width=0.15]\n")
	for i, s := range x.States() {
		var marks []string
		for _, m := range s.Marks {
			marks = append(marks, describe(m))
		}
		switch {
		case len(marks) > 0:
			fmt.Fprintf(&b, "  %d [color=red, style=filled, tooltip=%q]\n", i, strings.Join(marks, "; "))
		case s.Ended:
			fmt.Fprintf(&b, "  %d [shape=doublecircle]\n", i)
		case s.Open:
			fmt.Fprintf(&b, "  %d [style=dashed]\n", i)
		default:
			fmt.Fprintf(&b, "  %d\n", i)
		}
	}
	for _, s := range x.Steps() {
		more := ""
		if len(s.Marks) > 0 {
			more = ", color=red"
		}
		fmt.Fprintf(&b, "  %d -> %d [label=%q%s]\n", s.From, s.To, s.Name, more)
	}
	b.WriteString("}\n")
	return b.String()
}
