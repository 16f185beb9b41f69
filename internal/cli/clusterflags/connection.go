// Package clusterflags defines the flags of every command that reads a cluster. They follow kubectl's.
package clusterflags

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/upstream"
)

// Names lists the flags of a Connection.
var Names = []string{"kubeconfig", "context", "as", "as-group", "request-timeout", "allow-insecure"}

// Connection holds the flags that choose a cluster and a user. A command sets the other options itself.
type Connection struct {
	upstream.Options
	// HasDemo lets errors suggest the flag --demo.
	HasDemo bool
	// Retries makes a failure of the exec credential plugin a warning, because the command is useful without the
	// cluster and runs the plugin again.
	Retries bool
}

// Register adds the flags to cmd.
func (c *Connection) Register(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&c.Kubeconfig, "kubeconfig", "", "kubeconfig `file`")
	f.StringVar(&c.Context, "context", "", "`name` of the kubeconfig context")
	f.StringVar(&c.As, "as", "", "`user` to impersonate")
	f.StringArrayVar(&c.AsGroups, "as-group", nil, "`group` to impersonate; can be repeated")
	f.Var((*timeout)(&c.RequestTimeout), "request-timeout", "time limit of each request")
	f.BoolVar(&c.AllowInsecure, "allow-insecure", false, "accept insecure-skip-tls-verify")
	_ = cmd.RegisterFlagCompletionFunc("context", c.completeContexts) // the flag exists
}

// Given returns the name of a Connection's flag that is on the command line, or "".
func Given(cmd *cobra.Command) string {
	if i := slices.IndexFunc(Names, cmd.Flags().Changed); i >= 0 {
		return Names[i]
	}
	return ""
}

// load returns the cluster. A kubeconfig that cannot be used is a cli.UsageError.
func (c *Connection) load(options upstream.Options) (*upstream.Cluster, error) {
	if c.As == "" && len(c.AsGroups) > 0 {
		return nil, cli.Usagef("--as-group needs --as")
	}
	cluster, err := upstream.Load(options)
	switch {
	case !errors.As(err, new(*upstream.ConfigError)):
		return cluster, err
	case c.HasDemo:
		return nil, cli.UsageError{Err: err}
	}
	return nil, cli.Usagef("%s", strings.Replace(err.Error(), ", or use --demo for a simulated cluster", "", 1))
}

// DiscoveryError explains an error of Cluster.Discover.
func (c *Connection) DiscoveryError(err error) error {
	reason := err.Error()
	if errors.Is(err, gate.ErrForbidden) && c.As != "" { // by default, every user may read the discovery documents
		reason = "it is forbidden, probably because you may not impersonate that user or group"
	} else if p, ok := errors.AsType[*gate.Problem](err); ok {
		reason = p.Text
	}
	return fmt.Errorf("cannot list the cluster's resources: %s; check that %s works", reason, c.Kubectl("api-resources"))
}

// Kubectl returns a kubectl command line that reaches the same cluster as the same user.
func (c *Connection) Kubectl(args ...string) string {
	return "kubectl" + strings.TrimPrefix(evidence.Command(append(args, c.Args()...)...), evidence.Command())
}

// Args returns the flags that choose the same cluster and user, in kubectl and in informerscope.
func (c *Connection) Args() (args []string) {
	add := func(flag, value string) {
		if value != "" {
			args = append(args, flag, value)
		}
	}
	add("--context", c.Context)
	add("--kubeconfig", c.Kubeconfig)
	add("--as", c.As)
	for _, group := range c.AsGroups {
		add("--as-group", group)
	}
	return args
}

// noTimeout stands for --request-timeout=0.
const noTimeout = 365 * 24 * time.Hour

// timeout is a pflag.Value that takes what kubectl does: a duration, a number of seconds, or 0 for no limit.
type timeout time.Duration

func (t *timeout) Type() string { return "duration" }

func (t *timeout) String() string {
	if *t == 0 {
		return ""
	}
	return time.Duration(*t).String()
}

func (t *timeout) Set(value string) error {
	d, err := clientcmd.ParseTimeout(value)
	if d < 0 {
		return errors.New("the duration is negative")
	}
	*t = timeout(min(cmp.Or(d, noTimeout), noTimeout))
	return err
}
