package analyze

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/cli/clusterreader"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/server/gate"
)

// liveQuestion is a question about an object in the current cluster.
type liveQuestion struct {
	clusterflags.Connection
	resource, namespace, name string
	pathExists                bool // the first argument is also a path, which holds no input
	onlyFlag                  bool // -n names the namespace, and there is no argument
}

// rejectFlags returns an error for the first of some flags that was given.
func rejectFlags(cmd *cobra.Command, why string, names ...string) error {
	for _, name := range names {
		if cmd.Flags().Changed(name) {
			return cli.Usagef("--%s %s", name, why)
		}
	}
	return nil
}

func (l *liveQuestion) run(cmd *cobra.Command, arg, namespace string, in *source) error {
	if l.namespace != "" && namespace != "" && l.namespace != namespace {
		return cli.Usagef("%s and -n %s name different namespaces", arg, namespace)
	}
	subject := arg + " is not a file"
	if l.onlyFlag {
		subject = "-n without a file reads a cluster"
	}
	// The argument can also be a mistyped path.
	notFile := func(err error) error {
		if l.pathExists {
			return printable(fmt.Errorf("%s holds no recording and no kubectl output, and it is not an object in a cluster: %w", arg, err))
		}
		if l.onlyFlag || isCommonKind(l.resource) && cmd.Flags().Changed("context") { // nobody means a path by this
			return printable(fmt.Errorf("cannot read %s from a cluster: %w", arg, err))
		}
		return printable(fmt.Errorf("%w, and it is not an object in a cluster: %v", cli.NotThere(arg, fs.ErrNotExist), err))
	}
	if namespace = cmp.Or(l.namespace, namespace); namespace != "" && len(validation.IsDNS1123Label(namespace)) > 0 {
		return notFile(fmt.Errorf("%q is not a valid namespace", namespace))
	}
	if in.anonymise {
		return cli.Usagef("%s, and %w", cli.Printable(subject), errAnonymiseObjects)
	}
	l.UserAgent = "informerscope"
	l.RequestsPerSecond = clusterreader.RequestsPerSecond
	cluster, err := l.Connect(cmd.Context(), cmd.ErrOrStderr())
	if errors.As(err, new(cli.UsageError)) {
		return notFile(errors.New(err.Error())) // a mistyped path is not a usage error
	} else if err != nil {
		return fmt.Errorf("%s, and %w", cli.Printable(subject), err)
	}
	p := newProgress(cmd.ErrOrStderr(), "Reading")
	defer p.finish()
	reader, err := clusterreader.New(cmd.Context(), cluster, func(bytes int64) { p.update(bytes, 0) })
	if err != nil {
		return printable(fmt.Errorf("%s; context %q at %s: %w", subject, cluster.Context(), cluster.Address(), l.DiscoveryError(err)))
	}
	resource, known := reader.Resolve(l.resource)
	namespace = cmp.Or(namespace, cluster.Namespace(), "default")
	if l.isNamespace() {
		resource, known, err = namespaces, true, reader.CheckProxy("", l.name)
	} else {
		err = reader.CheckProxy(l.resource, namespace)
	}
	if err != nil {
		return printable(err)
	}
	if unavailable := reader.Unavailable(); !known && unavailable != "" {
		return notFile(fmt.Errorf("context %q does not list %q, which may belong to an unavailable API: %s; check with kubectl get apiservices", cluster.Context(), l.resource, unavailable))
	} else if !known {
		return notFile(fmt.Errorf("context %q has no resource type %q; see kubectl api-resources", cluster.Context(), l.resource))
	}
	if err := rejectFlags(cmd, "applies only to a recording", recordingFlags...); err != nil {
		return err
	}
	reader.Connection = l.Connection
	if !in.All {
		reader.LimitFor(resource)
	}
	a, err := l.ask(reader, resource, namespace, in.All)
	if err != nil {
		return printable(fmt.Errorf("context %q: %w", cluster.Context(), err))
	}
	if p.finish(); cmd.Context().Err() != nil {
		return cmd.Context().Err()
	}
	if in.Format == reportflags.JSON {
		return report.WriteJSON(cmd.OutOrStdout(), a)
	}
	page := report.NewPage(in.Terminal(cmd.OutOrStdout()), in.Lang, in.All)
	if a.Overview != nil {
		page.Header(explain.Join(cluster.Context(), "Namespace "+l.name), nil)
		in.printOverview(page, a.Overview, l.Args()...)
	} else {
		page.Header(explain.Join(cluster.Context(), a.State.Object.String()), nil)
		blocking.Print(page, a.State.Lines(in.Lang, time.Now(), in.All))
	}
	return page.Flush()
}

// liveAnswer is the answer from a cluster. State is nil only for a Namespace that the user may not read.
type liveAnswer struct {
	Verdict  conventions.Verdict `json:"verdict"`
	Stage    blocking.Stage      `json:"stage"`
	State    *blocking.Story     `json:"state,omitempty"`
	Overview *blocking.Overview  `json:"overview,omitempty"`
}

func answerOf(s *blocking.Story) liveAnswer {
	return liveAnswer{Verdict: s.Verdict, Stage: s.Stage, State: s}
}

func (l *liveQuestion) isNamespace() bool {
	return report.MeansKind(l.resource, namespaces.Kind, "") && !strings.Contains(strings.TrimSuffix(l.resource, ".v1"), ".")
}

func (l *liveQuestion) ask(reader *clusterreader.Reader, of gate.Resource, namespace string, all bool) (liveAnswer, error) {
	defer collectOften()()
	if of == namespaces {
		return askNamespace(reader, l.name, all)
	}
	object, err := reader.Named(of, namespace, l.name)
	if err != nil {
		return liveAnswer{}, err
	}
	return answerOf(blocking.Follow(reader, object, all)), nil
}
