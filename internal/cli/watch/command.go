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
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/resourcename"
	"github.com/informerscope/informerscope/internal/live/watchfile"
	"github.com/informerscope/informerscope/internal/outfile"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/server/upstream"
)

// Serve serves the "Who changes what" screen on the listen address until stop is called.
type Serve func(stderr io.Writer, listen string, summary func(object int) changes.Summary) (url string, stop func(), err error)

type options struct {
	cluster                upstream.Options
	namespace, selector    string
	allNamespaces          bool
	duration               time.Duration
	output, listen, lang   string
	serve, json, all, scan bool
	failOn                 []string
	page                   Page
}

// Command returns the watch command. The cluster's audit log sees the version.
func Command(version string, page Page, serve Serve) *cobra.Command {
	o := options{page: page, cluster: upstream.Options{UserAgent: "informerscope/" + version}}
	cmd := &cobra.Command{
		Use:   "watch [RESOURCE...]",
		Short: "Find what keeps changing in a cluster, and who changes it",
		Long: `Watch a cluster until --for passes or you press Ctrl+C. Then print the findings and the busiest
objects, with their fields and writers.

With no RESOURCE, it watches everything that you may watch, except Events. It only reads, and
reads only the metadata of Secrets. To find deletions that are already stuck, it lists metadata
once, at up to 10 pages of 250 objects a second.`,
		Example: `  informerscope watch -A
  informerscope watch deploy,widgets -n shop -o shop.jsonl.gz
  informerscope watch -A --for 30s --serve=false --fail-on all`,
		ValidArgsFunction: cobra.NoFileCompletions,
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
	f.StringVarP(&o.namespace, "namespace", "n", "", "`namespace` to watch (default: the context's)")
	f.BoolVarP(&o.allNamespaces, "all-namespaces", "A", false, "watch all namespaces")
	f.StringVarP(&o.selector, "selector", "l", "", "label `selector`, such as app=web")
	f.StringVar(&o.cluster.Context, "context", "", "`name` of the kubeconfig context")
	f.StringVar(&o.cluster.Kubeconfig, "kubeconfig", "", "kubeconfig `file`")
	f.BoolVar(&o.cluster.AllowInsecure, "allow-insecure", false, "accept insecure-skip-tls-verify")
	f.DurationVar(&o.duration, "for", 0, "stop after this time")
	f.StringVarP(&o.output, "output", "o", "", "save the events to this `file`; .gz and .zip compress it, and .html adds the viewer")
	f.BoolVar(&o.scan, "scan", true, "look for deletions that are already stuck")
	f.BoolVar(&o.serve, "serve", true, "serve the live view")
	f.StringVar(&o.listen, "listen", "", "loopback `address` of the live view")
	f.BoolVar(&o.json, "json", false, "print one JSON object")
	f.StringSliceVar(&o.failOn, "fail-on", nil, "exit with status 1 on warnings of these `kinds`, or \"all\"")
	f.BoolVar(&o.all, "all", false, "do not shorten lists and notes")
	f.StringVar(&o.lang, "lang", "en", "`language`: en, zh")
	_ = cmd.RegisterFlagCompletionFunc("fail-on", cobra.FixedCompletions(append([]string{"all"}, changes.Kinds()...), cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	cli.CompleteFlags(cmd)
	return cmd
}

// check validates the command line before anything is opened.
func (o *options) check(cmd *cobra.Command, args []string) (s scope, err error) {
	kinds := changes.Kinds()
	for i := range o.failOn {
		if o.failOn[i] = strings.TrimSpace(o.failOn[i]); o.failOn[i] != "all" && !slices.Contains(kinds, o.failOn[i]) {
			return s, cli.Usagef("--fail-on %q: expected all, %s%s", o.failOn[i], strings.Join(kinds, ", "), sim.Suggest(o.failOn[i], kinds))
		}
	}
	for _, arg := range args {
		for part := range strings.SplitSeq(arg, ",") {
			name, err := resourcename.Normalize(part)
			if err != nil {
				return s, cli.UsageError{Err: err}
			}
			s.names = append(s.names, name)
		}
	}
	if _, err := labels.Parse(o.selector); err != nil {
		return s, cli.Usagef("--selector %q: %v", o.selector, err)
	}
	switch given := cmd.Flags().Changed; {
	case given("namespace") && o.allNamespaces:
		return s, cli.Usagef("-n and -A cannot be used together: remove one of them")
	case given("namespace") && len(validation.IsDNS1123Label(o.namespace)) > 0:
		return s, cli.Usagef("--namespace %q is not a valid namespace: expected lower case letters, digits and -, such as kube-system", o.namespace)
	case given("for") && o.duration <= 0:
		return s, cli.Usagef("--for %s: expected a positive duration, such as 30s", o.duration)
	}
	if err := checkOutput(o.output); err != nil {
		return s, err
	}
	s.selector, s.clusterScoped = o.selector, o.namespace == ""
	_, err = cli.Lang(o.lang)
	return s, err
}

func (o *options) run(cmd *cobra.Command, s scope, serve Serve) (err error) {
	cluster, err := upstream.Load(o.cluster)
	if errors.As(err, new(*upstream.ConfigError)) {
		return cli.Usagef("%s", strings.Replace(err.Error(), ", or use --demo for a simulated cluster", "", 1))
	} else if err != nil {
		return err
	}
	where := "all namespaces"
	if !o.allNamespaces {
		s.namespace = cmp.Or(o.namespace, cluster.Namespace(), "default")
		where = "namespace " + s.namespace
	}
	defer surviveHangups()()
	ctx, stopWatching := context.WithCancel(cmd.Context())
	defer stopWatching()
	session := newSession(cmd.ErrOrStderr(), explain.Join(cluster.Context(), where, s.selector), o.lang)
	if !session.terminal {
		session.stderr = progressPipe{session.stderr, stopWatching}
	}
	if o.output != "" {
		if session.output, err = openOutput(o.output, o.pageWriter(cmd)); err != nil {
			return err
		}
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
		if url, stop, err = serve(cmd.ErrOrStderr(), o.listen, session.summary); err != nil {
			return err
		}
		defer stop()
	}
	w := newWatcher(cluster, s, session.add)
	if o.scan {
		w.scanner = newScanner(slices.Contains(o.failOn, "all") || slices.Contains(o.failOn, changes.KindStuck))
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
		err = o.print(cmd, watchreport.Report{Tracker: t, Name: session.name, Path: path, Lang: o.lang, All: o.all})
		if t.Summary(0).Changes == 0 && !o.allNamespaces && o.namespace == "" {
			session.say("only %s was watched; use -n or -A for others", where)
		}
	})
	return err
}

// pageWriter returns the conversion of the saved watch to an HTML file.
func (o *options) pageWriter(cmd *cobra.Command) outfile.Converter {
	lang := "" // the viewer follows the browser
	if cmd.Flags().Changed("lang") {
		lang = o.lang
	}
	return func(w io.Writer, watch io.Reader) error { return o.page(w, watch, filepath.Base(o.output), lang) }
}

// print prints the report, and returns the result of --fail-on.
func (o *options) print(cmd *cobra.Command, r watchreport.Report) error {
	d := r.Document()
	write := func(w io.Writer) error { return d.Text(terminal.Report(w, o.lang, false)) }
	if o.json {
		write = r.JSON
	}
	interrupted := cmd.Context().Err() != nil
	if interrupted {
		awaitReader(cmd.OutOrStdout())
	}
	err := write(cmd.OutOrStdout())
	if err != nil && interrupted { // Ctrl+C has also ended the reader of a pipe, such as tee
		err = write(cmd.ErrOrStderr())
	}
	return cmp.Or(err, d.Failure(o.failOn))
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
