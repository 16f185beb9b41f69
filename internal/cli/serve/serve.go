package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/cli/launch"
	"github.com/informerscope/informerscope/internal/site/lessonfiles"
	"github.com/informerscope/informerscope/server/demo"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/metrics"
	"github.com/informerscope/informerscope/server/tracecluster"
)

// flags are the flags of serve, as given.
type flags struct {
	demo            bool
	cluster         clusterflags.Connection
	inCluster       bool
	listen          string
	hosts           []string
	token           string
	public          bool
	class           bool
	classCode       string
	plan            string
	proxied         bool
	resources       string
	metadataOnly    bool
	replay          string
	speed           float64
	metrics         string
	pprof           bool
	verbose         bool
	open            bool
	namespace       string
	onlyNamespaces  []string
	writeKubeconfig string

	version string
	given   func(flag string) bool
}

// Command is serve. The cluster's audit log sees the version.
func Command(version string, files Page) *cobra.Command {
	f := flags{version: version, cluster: clusterflags.Connection{HasDemo: true, Retries: true}}
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve the web app and a read-only Kubernetes API proxy",
		Long: `Serve the web app and print its URL. In a desktop terminal, the URL also opens in
your browser. Press Ctrl+C to stop.

By default, serve connects to the current kubeconfig context. It is read-only: it
gets, lists and watches the selected resources. Use --demo if you have no cluster.

With --class, serve prints a private link for the presenter and a link for
attendees. Attendees need no account, and the server stores nothing on disk. They
can read a simulated cluster, but a real one only with --public.
With --plan, the class runs the blocks of a Markdown file in order, and serve also
prints a private link to the speaker view.`,
		Example: `  informerscope serve --demo
  informerscope serve --context kind-kind --resources pods,deployments.apps
  informerscope serve --only-namespaces shop --write-kubeconfig scope.yaml
  informerscope serve --demo --listen 0.0.0.0:8350 --token blue-whale-42
  informerscope serve --demo --class --listen 0.0.0.0:8350
  informerscope serve --demo --class --plan week3.md`,
		Args: cli.Args(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			f.given = cmd.Flags().Changed
			f.open = launch.Wanted(cmd, cmd.OutOrStdout())
			f.tokenFrom(os.Getenv)
			return serve(cmd.Context(), f, cmd.OutOrStdout(), cmd.ErrOrStderr(), files)
		},
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.BoolVar(&f.demo, "demo", false, "use a simulated cluster")
	set.StringVar(&f.replay, "replay", "", "replay a trace or kubectl get output from `file` as a cluster")
	set.Float64Var(&f.speed, "speed", 1, "playback speed `factor` for --replay")
	f.cluster.Register(cmd)
	set.BoolVar(&f.inCluster, "in-cluster", false, "connect with the pod's ServiceAccount instead of a kubeconfig")
	set.StringVarP(&f.namespace, "namespace", "n", "", "open the Live view at this `namespace`; does not restrict access")
	_ = cmd.RegisterFlagCompletionFunc("namespace", f.cluster.CompleteNamespaces) // the flag exists
	set.StringSliceVar(&f.onlyNamespaces, "only-namespaces", nil, "fetch and serve only this comma-separated `list` of namespaces, and no cluster-scoped resources")
	set.StringVar(&f.listen, "listen", defaultListen, "`host:port` to listen on; if the default port is in use, the next free port is used")
	set.StringArrayVar(&f.hosts, "host", nil, "additional `host:port` to accept in the Host header; can be repeated")
	set.StringVar(&f.token, "token", "", "access `token` (default: $INFORMERSCOPE_TOKEN, or a random token included in the URL)")
	set.StringVar(&f.writeKubeconfig, "write-kubeconfig", "", "create a kubeconfig `file` that lets kubectl on this machine read this server; removed on exit")
	set.BoolVar(&f.public, "public", false, "allow anyone who can connect to read without a token; credentials in objects are masked")
	set.BoolVar(&f.class, "class", false, "host a class: attendees follow your screen, vote and report when they are lost")
	set.StringVar(&f.classCode, "class-code", "", "fixed `code` of six letters or digits for --class, so the attendee link survives a restart (default: random)")
	set.StringVar(&f.plan, "plan", "", "Markdown `file` with the plan for --class; it is read again when you save it")
	set.BoolVar(&f.proxied, "behind-proxy", false, "rate-limit by the last X-Forwarded-For address; use only if all traffic comes through a reverse proxy")
	set.StringVar(&f.resources, "resources", "", "comma-separated `list` of resources to serve, named as in kubectl, such as po,deploy,widgets.example.com")
	set.BoolVar(&f.metadataOnly, "metadata-only", false, "fetch only object metadata, without spec, status or data")
	set.StringVar(&f.metrics, "metrics", "", "serve Prometheus metrics at /metrics on this `host:port`")
	set.BoolVar(&f.pprof, "pprof", false, "serve Go profiles at /debug/pprof/ on the --metrics address (loopback only)")
	launch.AddFlag(cmd)
	set.BoolVar(&f.verbose, "verbose", false, "log every request")
	return cmd
}

// Page is what there is to look at: the page itself, and what it fetches from web/.
type Page struct {
	Index []byte
	Web   fs.FS
}

func serve(ctx context.Context, f flags, stdout, stderr io.Writer, files Page) error {
	level := slog.LevelInfo
	if f.verbose {
		level = slog.LevelDebug
	}
	log := slog.New(slog.NewTextHandler(stderr, &slog.HandlerOptions{Level: level}))
	where, err := f.check()
	if err != nil {
		return err
	}
	if _, err := fs.Stat(files.Web, "dist/app.wasm"); err != nil {
		return errors.New("this binary was built without the web app: install a release binary, or see the installation guide to build from source")
	}
	running, stop := context.WithCancel(ctx)
	defer stop()
	class, invited := f.openClass()
	if err := f.teach(running, class, log); err != nil {
		return err
	}
	up, start, err := f.upstream(ctx, log, stderr)
	if err != nil {
		return err
	}
	if err := f.checkScope(up.Resources()); err != nil {
		return err
	}
	token, err := f.chooseToken(where)
	if err != nil {
		return err
	}
	listener, err := where.listen(ctx)
	if err != nil {
		return err
	}
	defer listener.Close()
	port := portOf(listener)
	source := hub.New(running, up, log).RestrictTo(f.onlyNamespaces...)
	if token == "" {
		source.MaskCredentials()
	}
	hosts, listeners := append(where.hosts(port), f.hosts...), []net.Listener{bounded{listener}}
	if f.given("write-kubeconfig") {
		secure, err := listenForKubectl(ctx, f.writeKubeconfig, token, f.kubectlNamespace(up))
		if err != nil {
			return err
		}
		defer secure.Close()
		defer os.Remove(f.writeKubeconfig)
		hosts, listeners = append(hosts, secure.Addr().String()), append(listeners, secure)
	}
	bugs, _ := up.(gate.Bugs) // only the demo has any
	g, err := gate.New(gate.Config{
		Source: source, Index: files.Index, Web: files.Web, Hosts: hosts, Token: token, Class: class, Bugs: bugs, Proxied: f.proxied, Log: log,
		LessonFile: lessonfiles.NewLibrary(files.Web).Read,
	})
	if err != nil {
		return err
	}
	server := g.Server()
	go start(running)
	if err := f.serveMetrics(running, metrics.Server{Gate: g, Hub: source, Class: class, Version: f.version}, log); err != nil {
		return err
	}

	origin, page := "http://"+where.urlHost(port), "/"+f.fragment(token, invited.lead)
	said := origin + page
	if class != nil {
		said = "present  " + said + "\nfollow   " + origin + "/#" + invited.follow
	}
	if f.plan != "" { // without a plan, scripts expect two lines
		said += "\nspeaker  " + origin + "/#" + invited.lead + "&p=speaker"
	}
	if _, err := fmt.Fprintln(stdout, said); err != nil {
		return fmt.Errorf("print the URL: %w", err)
	}
	logVisible(log, source, where, token, f.namespaceScope())
	f.warnIfShared(log, where, token)
	if class != nil {
		logClass(log, where, token, f.proxied)
	}
	if f.proxied {
		logProxied(log, origin, f.hosts)
	}
	hasSecret := token != "" || class != nil
	if where.loopback && !f.proxied {
		printNextStep(stderr, origin+page, hasSecret)
	}
	if f.open {
		if hasSecret {
			page, server.Handler = launch.RedirectOnce(server.Handler, page)
		}
		launch.Browser(origin+page, func(err error) { log.Info("could not start a browser; open the URL above", "err", err) })
	}
	failed := make(chan error, len(listeners))
	for _, l := range listeners {
		go func() { failed <- server.Serve(l) }()
	}
	select {
	case err := <-failed:
		return fmt.Errorf("serve: %w", err)
	case <-ctx.Done():
	}
	log.Info("stopping")
	patience, cancel := context.WithTimeout(context.WithoutCancel(ctx), 8*time.Second)
	defer cancel()
	if err := g.Shutdown(patience); err != nil {
		log.Warn("some watches did not close before the shutdown timeout", "err", err)
	}
	if err := server.Shutdown(patience); err != nil {
		_ = server.Close() // what is left is cut off
	}
	return nil
}

// printNextStep tells the person who started the server what to open. A URL with a secret stays out of the log.
func printNextStep(stderr io.Writer, url string, hasSecret bool) {
	if hasSecret {
		url = "the http:// link above" // the log also has the API server's https:// URL
	}
	fmt.Fprintf(stderr, "Open %s in your browser. Press Ctrl+C to stop.\n", url)
}

// logVisible says who can see what, where that is more than the person at this machine.
func logVisible(log *slog.Logger, source gate.Source, where address, token, namespaces string) {
	names := make([]string, 0, 8)
	for _, r := range source.Resources() {
		names = append(names, r.String())
	}
	who := "this machine"
	if !where.loopback {
		who = "everyone who can connect"
	}
	if token != "" {
		who += " with the token"
	}
	log.Info("serving", "readable", strings.Join(names, ","), "by", who, "namespaces", namespaces)
}

// logClass says what the links are good for.
func logClass(log *slog.Logger, where address, token string, proxied bool) {
	log.Info("hosting a class", "present", "keep this link private: anyone who has it can control the presentation", "follow", "share this link with attendees")
	if where.loopback && !proxied {
		log.Warn("only this machine can join the class: to let others join, use --listen 0.0.0.0:8350 or a reverse proxy")
	}
	if token != "" {
		log.Info("attendees cannot read cluster data; to show them the Live view, use --demo or --public")
	}
}

// logProxied says what becomes of the links that were printed: they name the address behind the proxy, whose
// own is not known, but for the name that browsers send.
func logProxied(log *slog.Logger, origin string, hosts []string) {
	if len(hosts) == 0 {
		log.Warn("behind a proxy: add --host with the proxy's host name, or its requests will be rejected", "behind", origin)
		return
	}
	log.Info("behind a proxy: the printed URL is internal; share the proxy's URL instead", "behind", origin, "instead", publicURL(hosts[0]))
}

// publicURL is where browsers find a host: by HTTPS, which a proxy is there for, unless its port says another.
func publicURL(host string) string {
	if strings.HasSuffix(host, ":80") {
		return "http://" + strings.TrimSuffix(host, ":80")
	}
	return "https://" + strings.TrimSuffix(host, ":443")
}

// upstream makes what is shown, and what has to run for it until the server stops.
func (f flags) upstream(ctx context.Context, log *slog.Logger, stderr io.Writer) (hub.Upstream, func(context.Context), error) {
	if f.demo {
		d := demo.New(uint64(time.Now().UnixNano()))
		return d, d.Run, nil
	}
	if f.replay != "" {
		return f.replayed(log)
	}
	if f.given("resources") {
		f.cluster.ResourceNames = strings.Split(f.resources, ",")
	}
	f.cluster.InCluster = f.inCluster
	f.cluster.MetadataOnly = f.metadataOnly
	f.cluster.UserAgent = "informerscope/" + f.version
	f.cluster.Log = log
	c, err := f.cluster.Connect(ctx, stderr)
	if err != nil {
		return nil, nil, err
	}
	return c, func(context.Context) {}, nil
}

// replayLeadIn lets the first client get the initial list, and draw it, before anything changes.
const replayLeadIn = 3 * time.Second

// replayed is the cluster of a trace.
func (f flags) replayed(log *slog.Logger) (hub.Upstream, func(context.Context), error) {
	file, err := os.Open(f.replay)
	if err != nil {
		return nil, nil, cli.Usagef("--replay: %v: specify a trace or a file of kubectl get output", err)
	}
	defer file.Close()
	c, err := tracecluster.Load(file)
	if err != nil {
		return nil, nil, cli.Usagef("--replay %s: %v", f.replay, err)
	}
	for _, notice := range c.Notices() {
		log.Warn(notice)
	}
	c.Advance(0)
	log.Info("the replay waits for its first client: open the Live view to start it")
	return c, func(ctx context.Context) {
		select {
		case <-c.Watched():
		case <-ctx.Done():
			return
		}
		log.Info("replay started")
		select {
		case <-time.After(replayLeadIn):
		case <-ctx.Done():
			return
		}
		c.Run(ctx, f.speed)
		log.Info("replay finished; serving the final state", "length", c.Length().Round(time.Second))
	}, nil
}
