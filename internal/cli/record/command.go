package record

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"os/signal"
	"path"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
	"github.com/informerscope/informerscope/server/demo"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

type flags struct {
	out             string
	cluster         clusterflags.Connection
	scope           clusterflags.Scope
	demo            bool
	metadata        bool
	anonymise       bool
	keepCredentials bool
	length          time.Duration
	version         string
}

// Command is record. The cluster's audit log sees the version.
func Command(version string) *cobra.Command {
	f := flags{version: version, cluster: clusterflags.Connection{HasDemo: true}}
	cmd := &cobra.Command{
		Use:   "record RESOURCE -o FILE.jsonl",
		Short: "Record the changes to a resource as a trace",
		Long: `record lists and watches one resource until you interrupt it or --for elapses. It passes the
events through a simulated informer, workqueue and two workers, and writes a trace. record never
modifies the cluster. RESOURCE is any name that kubectl accepts, such as pods, deploy or a CRD.

A name that ends in .gz is compressed. A long trace continues in FILE.part2.jsonl and so on.

The trace contains whole objects, without managedFields and the last-applied-configuration
annotation. Each credential becomes a mark such as ***1***.`,
		Example: `  informerscope record pods -n shop -o shop.jsonl
  informerscope record deployments.apps --anonymise --for 10m -o rollout.jsonl
  informerscope serve --replay rollout.jsonl --speed 4`,
		Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if flag := clusterflags.Given(cmd); flag != "" && f.demo {
				terminal.Warn(cmd.ErrOrStderr(), "--demo records a simulated cluster, so --"+flag+" has no effect")
			}
			return f.record(cmd.Context(), args[0], cmd.OutOrStdout(), cmd.ErrOrStderr())
		},
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.StringVarP(&f.out, "output", "o", "", "trace `file` to write: .jsonl, .jsonl.gz, or - for standard output")
	f.scope.Register(cmd, &f.cluster, "`namespace` to record (default: all namespaces)")
	f.cluster.Register(cmd)
	set.DurationVar(&f.length, "for", 0, "`time` to record, such as 10m (default: until interrupted)")
	reportflags.Anonymise(cmd, &f.anonymise)
	reportflags.KeepCredentials(cmd, &f.keepCredentials)
	set.BoolVar(&f.metadata, "metadata-only", false, "record only the objects' metadata")
	set.BoolVar(&f.demo, "demo", false, "record the simulated demo cluster")
	return cmd
}

func (f flags) record(ctx context.Context, resource string, stdout, stderr io.Writer) error {
	log := terminal.Logger(stderr)
	switch {
	case resource == "":
		return cli.Usagef("specify a resource, such as pods")
	case strings.Contains(resource, ","):
		return cli.Usagef("%q is more than one resource: record one, such as pods", resource)
	case f.out == "":
		return cli.Usagef("an output file is required: add -o %s.jsonl", path.Base(resource))
	case f.keepCredentials && f.anonymise:
		return cli.Usagef("--keep-credentials cannot be used with --anonymise")
	case f.length < 0:
		return cli.Usagef("--for %v: expected a positive duration such as 10m", f.length)
	}
	if err := cmp.Or(f.scope.Check(), checkOutput(f.out)); err != nil {
		return err
	}
	reportflags.WarnIfFormat(stderr, f.out)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	up, err := f.upstream(ctx, resource, log, stderr)
	if err != nil {
		return err
	}
	if n := len(up.Resources()); n != 1 {
		return cli.Usagef("%q matches %d resources: record one, such as pods", resource, n)
	}
	out, err := openOutput(f.out, stdout, stderr)
	if err != nil {
		return err
	}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		var release context.CancelFunc
		ctx, release = signal.NotifyContext(ctx, syscall.SIGHUP)
		defer release()
	}
	if f.length > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, f.length)
		defer cancel()
	}
	req := gate.Request{Resource: up.Resources()[0], Namespace: f.scope.Namespace, Query: gate.Query{LabelSelector: f.scope.Selector}}
	if req.Namespace != "" && !req.Resource.Namespaced {
		log.Warn("ignoring -n because the resource is cluster-scoped")
		req.Namespace = ""
	}
	r := &recorder{source: hub.New(ctx, up, log).RestrictTo(req.Namespace), req: req, metadata: f.metadata, keepCredentials: f.keepCredentials, limit: watchtrace.MaxFile, log: log}
	if f.anonymise {
		r.mask = anonymise.NewResource(req.Resource.APIVersion(), req.Resource.Kind)
	}
	log.Info("recording " + describe(req) + "; press Ctrl+C to stop")
	return r.run(ctx, out)
}

// describe says which objects a request selects.
func describe(req gate.Request) string {
	what := req.Resource.String()
	if req.Query.LabelSelector != "" {
		what += " with " + req.Query.LabelSelector
	}
	switch {
	case req.Namespace != "":
		return what + " in namespace " + req.Namespace
	case req.Resource.Namespaced:
		return what + " in all namespaces"
	}
	return what
}

func (f flags) upstream(ctx context.Context, resource string, log *slog.Logger, stderr io.Writer) (hub.Upstream, error) {
	if f.demo {
		resources, err := gate.ParseResources(resource, f.metadata)
		if err != nil {
			return nil, cli.UsageError{Err: err}
		}
		d := demo.New(uint64(time.Now().UnixNano()))
		go d.Run(ctx)
		for _, r := range d.Resources() {
			if r == resources[0] {
				return only{d, resources}, nil
			}
		}
		return nil, cli.Usagef("--demo has no %s: it has pods, nodes, namespaces, services, deployments.apps, replicasets.apps and jobs.batch", resources[0])
	}
	f.cluster.ResourceNames = []string{resource}
	f.cluster.MetadataOnly = f.metadata
	f.cluster.UserAgent = "informerscope/" + f.version
	f.cluster.Log = log
	c, err := f.cluster.Connect(ctx, stderr)
	if err != nil {
		return nil, err
	}
	hasScope := f.scope.Namespace != "" || f.scope.AllNamespaces
	if !hasScope && c.Namespace() != "" && c.Resources()[0].Namespaced {
		log.Warn("unlike kubectl, record ignores the context's namespace; add -n " + c.Namespace() + " or -A")
	}
	return c, nil
}

// only is an Upstream of which not all is asked for.
type only struct {
	hub.Upstream
	resources []gate.Resource
}

// Resources implements hub.Upstream.
func (o only) Resources() []gate.Resource { return o.resources }
