package check

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/heartbeat"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/site/figurehost"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
)

// maxShown bounds the failures that are printed of one file.
const maxShown = 25

type flags struct {
	blockEngines string // the option engine of a code block

	update   bool
	lint     bool
	quiet    bool
	syntax   bool
	clientGo []string
	host     figure.Host
}

// Command is check. Some figures of a post need the fonts and listings in the folder web.
func Command(web fs.FS) *cobra.Command {
	var f flags
	cmd := &cobra.Command{
		Use:   "check FILE…",
		Short: "Run scenarios and check their assertions",
		Long: `check runs each scenario on every engine and queue that it lists. For each failed assertion
it prints the line, the actual and expected values, and a suggested fix. The exit status is
1 if any scenario fails. A load scenario has no assertions, so check validates its settings.

In a Markdown post, check reads every informerscope code block and its options. It warns of a
line that looks like the start of a block but is not one.

A directory is searched recursively for .iq files and posts; - reads standard input. Translations
next to a file (<name>.zh.md) are checked too: an unknown id is an error, and a missing
translation is a warning.

--client-go also runs each scenario on a real client-go release (0.27 or later) and compares
the result with the matching engine. This needs Go and access to the module proxy, because
a small program is built the first time you use a release.`,
		Example: `  informerscope check mine.iq
  informerscope check post.md
  informerscope check --lint scenarios/
  informerscope check --update mine.iq
  informerscope check --client-go 0.33 mine.iq
  generate | informerscope check -`,
		Args: func(cmd *cobra.Command, args []string) error {
			if f.syntax {
				return cli.Args(cobra.NoArgs)(cmd, args)
			}
			return cli.Args(cobra.MinimumNArgs(1))(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if f.syntax {
				_, err := io.WriteString(cmd.OutOrStdout(), syntax())
				return err
			}
			f.host = figurehost.New(cmd.Context(), web)
			return check(f, args, cmd)
		},
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return []string{"iq"}, cobra.ShellCompDirectiveFilterFileExt
		},
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.BoolVar(&f.update, "update", false, "rewrite failed assertions with the actual values; for -, print the result to standard output")
	set.BoolVar(&f.lint, "lint", false, "also report style and readability problems")
	set.StringSliceVar(&f.clientGo, "client-go", nil, "also run on this client-go version, such as "+versions.Newest().Short()+" or "+upstream.ClientGoVersion+"; accepts a comma-separated list, or all for every tested version")
	set.BoolVarP(&f.quiet, "quiet", "q", false, "do not list scenarios that pass")
	set.BoolVar(&f.syntax, "syntax", false, "print the header keys, verbs and assertions, and exit")
	return cmd
}

// syntax returns the reference of the scenario language.
func syntax() string {
	return `A scenario has a header, a blank line, and steps. A step can be followed by a caption
(@id text) and by assertions (below ----):

  id: my-lesson
  workers: W1

  Add web
  @queued **web is in the queue.** No worker is processing it yet.
  ----
  q=[web]  d={web}  p={}

  +2s W1 Get => web

Header keys:
` + headers() + `
Verbs (start a step with +2s to advance the clock first):
` + verbs() + `
Assertion fields:
` + assertions() + `
A scenario that declares a controller has these lines instead of the verbs above:
` + loopLines() + `
A load scenario has only a header, with id, title and these keys:
` + loadLines()
}

// helpRow writes a name and its wrapped description in two columns.
func helpRow(b *strings.Builder, name, help string) {
	for _, line := range cli.Wrap(help, 72) {
		fmt.Fprintf(b, "  %-18s %s\n", name, line)
		name = ""
	}
}

func headers() string {
	var b strings.Builder
	for _, h := range scenarios.Headers() {
		helpRow(&b, h.Key, h.Help)
	}
	return b.String()
}

func assertions() string {
	var b strings.Builder
	for _, v := range scenarios.Held("en") {
		helpRow(&b, v.Name, v.Help)
	}
	for _, structure := range sim.Structures() {
		fmt.Fprintf(&b, "\nWith structure: %s\n", structure)
		for _, v := range sim.Methods(structure) {
			helpRow(&b, v.Name, v.Help)
		}
	}
	helpRow(&b, "full", "every field that is not on this line is empty")
	helpRow(&b, "nothing", "this step made no handler calls or API requests")
	return b.String()
}

func loopLines() string {
	var b strings.Builder
	for _, r := range scenarios.LoopHelp("en") {
		fmt.Fprintf(&b, "  %s\n", strings.ReplaceAll(r.Examples, "\n", "\n  "))
		helpRow(&b, "", r.Help)
	}
	return b.String()
}

// verbs prints what a step can be.
func verbs() string {
	var b strings.Builder
	for _, v := range sim.Verbs() {
		helpRow(&b, v.Name, v.Help)
	}
	return b.String()
}

func check(f flags, args []string, cmd *cobra.Command) error {
	on, err := asked(f.clientGo, cmd.Flags().Changed("client-go"))
	if err != nil {
		return err
	}
	subjects, err := f.gather(args, cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	there := &oracles{ctx: cmd.Context(), news: cmd.ErrOrStderr(), quiet: f.quiet}
	defer there.close()
	stdin, stdout := cmd.InOrStdin(), cmd.OutOrStdout()
	out := stdout
	if f.update && slices.Contains(args, "-") {
		out = cmd.ErrOrStderr() // standard output is the new text
	}
	progress := cmd.ErrOrStderr()
	if f.quiet {
		progress = io.Discard
	}
	bad, untried, unread := 0, 0, false
	total, brokenPosts := len(subjects), map[string]bool{}
	c := checker{flags: f, oracles: there, releases: on, stdin: stdin, out: out, stdout: stdout, progress: progress}
	for _, s := range subjects {
		if s.plan != "" && brokenPosts[s.plan] { // it would repeat the mistakes of its blocks
			total--
			continue
		}
		result, err := c.checkSubject(s)
		if result == passed {
			continue
		}
		if result == notOnClientGo {
			untried++
		}
		bad++
		if s.block != nil {
			brokenPosts[s.page.Name] = true
		}
		if err != nil {
			fmt.Fprintln(out, "FAIL ", indented(err.Error(), "      "))
		}
		if at := (*scenarios.Error)(nil); errors.As(err, &at) {
			unread = true
		}
	}
	if unread {
		fmt.Fprintln(out, "For the scenario syntax, run: informerscope check --syntax")
	}
	switch {
	case bad == 0:
		return nil
	case untried == bad && total == 1:
		return fmt.Errorf("the scenario passed in the simulator but could not be run on client-go")
	case untried == bad:
		return fmt.Errorf("all scenarios passed in the simulator, but %d of %d could not be run on client-go", bad, total)
	case total == 1:
		return fmt.Errorf("the scenario failed")
	}
	return fmt.Errorf("%d of %d scenarios failed", bad, total)
}

// verdict is the result for one subject.
type verdict int

const (
	passed verdict = iota
	failed
	notOnClientGo // it passed in the simulator, but could not be run on client-go
)

// checker holds what the checks of one command share.
type checker struct {
	flags
	oracles               *oracles
	releases              []versions.Version
	stdin                 io.Reader
	out, stdout, progress io.Writer
}

func (c checker) checkSubject(s subject) (verdict, error) {
	switch {
	case s.err != nil:
		return failed, s.err
	case s.plan != "":
		return c.checkPlan(s.plan)
	case s.block != nil:
		return c.checkBlock(s.page, s.block)
	}
	script, err := cli.Read(s.name, c.stdin)
	if err != nil {
		return failed, err
	}
	return c.checkScript(script)
}

func (c checker) checkScript(s cli.Script) (verdict, error) {
	good, err := c.checkOne(s, c.out, c.stdout, c.progress)
	if err != nil {
		return failed, err
	}
	holds, err := c.oracles.check(s, c.releases, c.out)
	switch {
	case good && err != nil:
		return notOnClientGo, err
	case good && holds:
		return passed, nil
	}
	return failed, err
}

// checkOne reports whether the scenario holds; an error is why it cannot be told.
func (f flags) checkOne(s cli.Script, out, stdout, progress io.Writer) (good bool, err error) {
	if loadfile.Is(s.Text) {
		err = f.checkLoad(s, out, stdout)
		return err == nil, err
	}
	l, err := s.Parse()
	if err != nil {
		return false, err
	}
	l = onEngines(l, f.blockEngines)
	stop := heartbeat.Start(progress, s.Name, "en")
	type outcome struct {
		lesson   *scenarios.Lesson
		runs     []*scenarios.Run
		failures []scenarios.Failure
	}
	played, err := scenarios.WithFallback(l, func(l *scenarios.Lesson) (outcome, bool, error) {
		runs, failures, err := play(l)
		return outcome{l, runs, failures}, err == nil && len(failures) == 0, err
	})
	l, runs, failures := played.lesson, played.runs, played.failures
	stop()
	changed := 0
	if f.update && err == nil {
		if l, failures, changed, err = updated(s, l, runs, failures, stdout); err != nil {
			return false, err
		}
	}
	var hints, warnings []string
	switch {
	case !f.lint:
		warnings = l.Untold()
	case scenarios.Find(l.ID) != nil || scenarios.ExerciseNamed(l.ID) != nil:
		hints = l.LintOurs()
	default:
		hints = l.Lint()
	}
	if x := l.Exercise(); x != nil {
		hints = append(hints, x.Unfair()...)
	}
	good = len(failures) == 0 && len(hints) == 0 && !l.HasUnplacedNotes() && err == nil
	say := func(verdict, more string) { fmt.Fprintf(out, "%-5s %s%s\n", verdict, text.Visible(s.Name), more) }
	switch {
	case !good && err == nil:
		say("FAIL", "")
	case !good:
	case changed > 0:
		say("wrote", fmt.Sprintf("  %s of assertions", cli.Count(changed, "line")))
	case !f.quiet:
		say("ok", fmt.Sprintf("  %s on %s", cli.Count(len(l.Items)-1, "step"), on(l)))
	}
	if !f.quiet {
		tell(out, warnings)
	}
	cli.Warn(out, l, "en")
	if good {
		return true, nil
	}
	show(out, failures, s, f.update)
	tell(out, hints)
	return false, err
}

// on is what the lesson runs on, as people say it.
func on(l *scenarios.Lesson) string {
	engines, queues := strings.Join(l.Engines, ", "), strings.Join(l.Queues, ", ")
	switch {
	case len(l.Queues) < 2:
		return engines
	case len(l.Engines) < 2:
		return queues
	}
	return engines + ", each with " + queues
}

func tell(out io.Writer, lines []string) {
	for _, l := range lines {
		fmt.Fprintln(out, "     ", text.Visible(l))
	}
}

// play runs the lesson on every engine it lists, with every queue.
func play(l *scenarios.Lesson) (runs []*scenarios.Run, failures []scenarios.Failure, err error) {
	runs, err = l.Runs()
	for _, r := range runs {
		failures = append(failures, r.Failures...)
		if err != nil {
			continue
		}
		if f, ok := r.CheckOrders(); !ok {
			failures = append(failures, f)
		}
	}
	if err != nil {
		return nil, failures, err
	}
	return runs, failures, nil
}

// updated rewrites the expectations that did not hold, and checks the new text. What is
// still wrong then, an update cannot mend.
func updated(s cli.Script, l *scenarios.Lesson, runs []*scenarios.Run, failures []scenarios.Failure, stdout io.Writer) (*scenarios.Lesson, []scenarios.Failure, int, error) {
	now := l.Update(runs...)
	lines := map[int]bool{}
	for _, f := range failures {
		if f.Updatable() {
			lines[f.Line] = true
		}
	}
	old := s.Text
	s.Text = now
	if now != old {
		var err error
		if l, err = s.Parse(); err != nil {
			return nil, nil, 0, fmt.Errorf("the updated scenario does not parse, so the file was not changed: %w", err)
		}
		if _, failures, err = play(l); err != nil {
			return nil, nil, 0, err
		}
	}
	if s.Path == "" {
		_, err := io.WriteString(stdout, now)
		return l, failures, len(lines), err
	}
	if now == old {
		return l, failures, 0, nil
	}
	if s.Encoding != "" {
		return nil, nil, 0, fmt.Errorf("%s: --update cannot write %s: save the file as plain UTF-8 first", s.Name, s.Encoding)
	}
	return l, failures, len(lines), replace(s.Path, now)
}

// show prints failures as a person reads them; the same one on several engines once.
func show(out io.Writer, failures []scenarios.Failure, s cli.Script, updating bool) {
	type group struct {
		scenarios.Failure
		engines []string
	}
	var groups []*group
	for _, f := range failures {
		i := slices.IndexFunc(groups, func(g *group) bool { return g.Line == f.Line && g.Item == f.Item && g.Got == f.Got })
		if i < 0 {
			groups = append(groups, &group{Failure: f})
			i = len(groups) - 1
		}
		groups[i].engines = append(groups[i].engines, f.Engine)
	}
	slices.SortStableFunc(groups, func(a, b *group) int { return cmp.Compare(a.Line, b.Line) })
	mendable := false
	for i, g := range groups {
		mendable = mendable || g.Updatable()
		if i >= maxShown {
			continue
		}
		step := "at the start"
		if g.Step > 0 {
			step = fmt.Sprintf("after step %d, %s,", g.Step, cli.Short(g.Label, 60))
		}
		fmt.Fprintf(out, "%s:%d: %s on %s\n", text.Visible(g.File), g.Line, text.Visible(step), strings.Join(g.engines, ", "))
		actual := g.Got
		if stored, ok := strings.CutPrefix(actual, "violated: "); ok {
			actual = "violated: " + cli.Invariant(stored)
		}
		fmt.Fprintf(out, "    actual    %s\n", cli.Value(actual))
		fmt.Fprintf(out, "    expected  %s\n", cli.Value(g.Item))
		if d := g.Differs(); d != "" {
			fmt.Fprintf(out, "    differs   %s\n", cli.Value(d))
		}
		fmt.Fprintf(out, "    try       %s\n", cli.Value(g.Advice()))
	}
	if n := len(groups) - maxShown; n > 0 {
		fmt.Fprintf(out, "… and %d more\n", n)
	}
	if mendable && !updating && s.Path != "" {
		fmt.Fprintf(out, "To accept the actual values, run: %s\n", text.Visible(evidence.Command("check", "--update", s.Path)))
	}
}
