// Package watch implements the watch command, which finds what keeps changing in a cluster.
package watch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/cli/launch"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// Serve serves the "Who changes what" screen on the listen address until stop is called.
type Serve func(cmd *cobra.Command, listen string, summary func(object int) changes.Summary) (url string, stop func(), err error)

type options struct {
	cluster clusterflags.Connection
	clusterflags.Scope
	report          reportflags.Flags
	failOn          reportflags.FailOn
	duration        time.Duration
	output, listen  string
	serve, scan     bool
	keepCredentials bool
	page            Page
}

// Command returns the watch command. The cluster's audit log sees the version.
func Command(version string, page Page, serve Serve) *cobra.Command {
	o := options{page: page}
	o.cluster.UserAgent = "informerscope/" + version
	cmd := &cobra.Command{
		Use:   "watch [RESOURCE... | KIND/NAME...]",
		Short: "Find what keeps changing in a cluster, and who changes it",
		Long: `Watch a cluster until --for passes or you press Ctrl+C. Then print the findings and the busiest
objects, with their fields and writers.

With no RESOURCE, it watches everything that you may watch, except Events. It only reads, and
reads only the metadata of Secrets. To find deletions that are already stuck, it lists metadata
once, at up to 10 pages of 250 objects a second. KIND/NAME watches that object, without its dependents.`,
		Example: `  informerscope watch -A
  informerscope watch deploy,widgets -n shop -o shop.jsonl.gz
  informerscope watch -A --for 30s --serve=false --fail-on all`,
		ValidArgsFunction: o.cluster.CompleteObjects,
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := o.check(cmd, args)
			if err != nil {
				return err
			}
			return o.run(cmd, s, serve)
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	o.Scope.Register(cmd, &o.cluster, "`namespace` to watch (default: the context's)")
	o.cluster.Register(cmd)
	f.DurationVar(&o.duration, "for", 0, "stop after this time")
	f.StringVarP(&o.output, "output", "o", "", "save the events to this `file`; .gz and .zip compress it, and .html adds the viewer")
	reportflags.KeepCredentials(cmd, &o.keepCredentials)
	f.BoolVar(&o.scan, "scan", true, "look for deletions that are already stuck")
	f.BoolVar(&o.serve, "serve", true, "serve the live view")
	f.StringVar(&o.listen, "listen", "", "loopback `address` of the live view")
	launch.AddFlag(cmd)
	o.report.Register(cmd, reportflags.Text, reportflags.JSON, reportflags.Markdown, reportflags.GitHub)
	o.failOn.Register(cmd, changes.Kinds())
	return cmd
}

// check validates the command line before anything is opened.
func (o *options) check(cmd *cobra.Command, args []string) (s scope, err error) {
	err = cmp.Or(o.failOn.Check(), s.parseArguments(args), o.Scope.Check(), o.report.Check(cmd), launch.CheckFlag(cmd, o.serve))
	switch given := cmd.Flags().Changed; {
	case err != nil:
		return s, err
	case given("namespace") && o.Namespace == "":
		return s, clusterflags.CheckNamespace(o.Namespace)
	case len(s.objects) > 0 && (o.AllNamespaces || o.Selector != ""):
		return s, cli.Usagef("KIND/NAME cannot be used with -A or -l: give the object's namespace with -n")
	case o.keepCredentials && o.output == "":
		return s, cli.Usagef("--keep-credentials needs -o: the screen always hides credentials")
	case given("for") && o.duration <= 0:
		return s, cli.Usagef("--for %s: expected a positive duration, such as 30s", o.duration)
	}
	if err := checkOutput(o.output); err != nil {
		return s, err
	}
	reportflags.WarnIfFormat(cmd.ErrOrStderr(), o.output)
	if o.failOn.IsEmpty(cmd) {
		terminal.Warn(cmd.ErrOrStderr(), "--fail-on is empty, so no finding fails the command")
	}
	s.selector, s.clusterScoped = o.Selector, o.Namespace == ""
	return s, nil
}

func (o *options) run(cmd *cobra.Command, s scope, serve Serve) (err error) {
	cluster, err := o.cluster.Connect(cmd.Context(), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	where := "all namespaces"
	if !o.AllNamespaces {
		s.namespace = cmp.Or(o.Namespace, cluster.Namespace(), "default")
		where = "namespace " + s.namespace
	}
	selection := s.selector
	if len(s.objects) > 0 {
		selection = strings.Join(cmd.Flags().Args(), ", ")
	}
	defer surviveHangups()()
	ctx, stopWatching := context.WithCancel(cmd.Context())
	defer stopWatching()
	session := newSession(cmd.ErrOrStderr(), explain.Join(cluster.Context(), where, selection), o.report.Lang)
	if !session.terminal {
		session.stderr = progressPipe{session.stderr, stopWatching}
	}
	if o.output != "" {
		if session.output, err = openOutput(o.output, o.pageWriter(cmd), session.stderr); err != nil {
			return err
		}
		session.output.lines.KeepCredentials = o.keepCredentials
	}
	closeOutput := sync.OnceValue(session.closeOutput)
	defer func() {
		if err = errors.Join(err, closeOutput()); closeOutput() == nil {
			session.saySaved()
		}
	}()
	url := ""
	if o.serve {
		var stop func()
		if url, stop, err = serve(cmd, o.listen, session.summary); err != nil {
			return err
		}
		defer stop()
	}
	w := newWatcher(cluster, s, session.add)
	w.connection = o.cluster
	w.metadataSuffices = slices.Equal(o.failOn.Kinds, []string{changes.KindStuck})
	if o.scan {
		w.scanner = newScanner(slices.Contains(o.failOn.Kinds, "all") || slices.Contains(o.failOn.Kinds, changes.KindStuck))
		session.scanner = w.scanner
	}
	if err := o.follow(ctx, w, session, url); errors.As(err, new(cli.UsageError)) {
		return err
	} else if err != nil {
		return fmt.Errorf("context %q at %s: %w", cluster.Context(), cluster.Address(), err)
	}
	path := o.output
	if closeOutput() != nil || outfile.IsHTML(path) { // the file comes first, because printing can block or fail
		path = ""
	}
	session.feed.Do(func(t *changes.Tracker) {
		err = o.print(cmd, watchreport.Report{Tracker: t, Name: session.name, Path: path, Lang: o.report.Lang, All: o.report.All})
		hasScope := o.AllNamespaces || o.Namespace != "" || len(s.objects) > 0
		if t.Summary(0).Changes == 0 && !hasScope {
			session.say("only %s was watched; use -n or -A for others", where)
		}
	})
	return err
}

// pageWriter returns the conversion of the saved watch to an HTML file.
func (o *options) pageWriter(cmd *cobra.Command) outfile.Converter {
	lang := "" // the viewer follows the browser
	if cmd.Flags().Changed("lang") {
		lang = o.report.Lang
	}
	return func(w io.Writer, watch io.Reader) error { return o.page(w, watch, filepath.Base(o.output), lang) }
}

// print prints the report, and returns the result of --fail-on.
func (o *options) print(cmd *cobra.Command, r watchreport.Report) error {
	d := r.Document()
	write := func(w io.Writer) error {
		switch o.report.Format {
		case reportflags.Text:
			return d.Text(o.report.Terminal(w))
		case reportflags.JSON:
			return r.JSON(w)
		}
		return analyze.Share(cmd, w, d, o.report.Format)
	}
	interrupted := cmd.Context().Err() != nil
	if interrupted {
		awaitReader(cmd.OutOrStdout())
	}
	err := write(cmd.OutOrStdout())
	if err != nil && interrupted { // Ctrl+C has also ended the reader of a pipe, such as tee
		err = write(cmd.ErrOrStderr())
	}
	return cmp.Or(err, d.Failure(o.failOn.Kinds))
}

// follow watches until the time is up or ctx ends.
func (o *options) follow(ctx context.Context, w *watcher, s *session, url string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer func() {
		cancel()
		w.running.Wait()
		w.finish()
		w.mark(watchfile.Mark{})
		s.clearProgress()
	}()
	w.mark(watchfile.Mark{Version: watchfile.Version})
	if !o.scan {
		w.mark(watchfile.Mark{Scan: &changes.Notice{Reason: changes.ScanSkipped}})
	}
	if err := w.start(ctx, s.starting); ctx.Err() != nil {
		return errors.New("interrupted before all watches had started")
	} else if err != nil {
		return err
	}
	s.begin()
	s.say("watching %s (%s); press Ctrl+C to stop", cli.Count(int(w.open.Load()), "resource"), s.name)
	if url != "" {
		s.say("live view at %s", url)
	}
	var end <-chan time.Time
	if o.duration > 0 {
		end = time.After(o.duration)
	}
	for tick := time.Tick(time.Second); ; {
		select {
		case <-tick:
			s.tick()
		case <-end:
			if w.scanner.progress() == "" || !w.scanner.needed {
				return nil
			}
			s.sayOnce("scan", "--fail-on waits for the scan to finish; use --scan=false to skip it")
			end = time.After(time.Second / scanRate)
		case <-ctx.Done():
			return nil
		}
	}
}
