package upstream

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"time"

	"golang.org/x/time/rate"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // OIDC and the like, as kubectl has them
	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/server/gate"
)

// Options say which cluster, and what of it.
type Options struct {
	Kubeconfig    string          // a file; "" is $KUBECONFIG, then ~/.kube/config
	Context       string          // "" is the current one
	InCluster     bool            // the cluster that we run in, as the pod's ServiceAccount, and no kubeconfig
	Resources     []gate.Resource // nil is gate.Default()
	MetadataOnly  bool
	AllowInsecure bool // accept insecure-skip-tls-verify
	UserAgent     string
	Log           *slog.Logger // nil discards
	// Dial makes the connections to the cluster; nil is the network's.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// ResourceNames, if set, replaces Resources. It takes the names that kubectl does: plurals,
	// singulars, kinds and short names, with an optional version and group.
	ResourceNames []string
	// RequestsPerSecond limits all requests, including discovery, after a burst of that many. 0 is no limit.
	RequestsPerSecond int
	// As and AsGroups are the user and the groups to impersonate. They do not apply with InCluster.
	As       string
	AsGroups []string
	// RequestTimeout limits each request, and the time until a watch is open. 0 is 30 s, or 60 s for List.
	RequestTimeout time.Duration
	// SignIn is called by Load, before any request, if the kubeconfig's user has an exec credential plugin. run runs
	// the plugin without a time limit, and lets it prompt on the terminal. Load returns SignIn's error. If SignIn
	// is nil, the first request runs the plugin, which then cannot prompt.
	SignIn func(command string, run func() error) error
}

// ConfigError is a kubeconfig that cannot be used: what was seen, what was expected, what to do.
type ConfigError struct{ text string }

// Error is the text.
func (e *ConfigError) Error() string { return e.text }

func configErrorf(format string, args ...any) error {
	return &ConfigError{fmt.Sprintf(format, args...)}
}

// Load reads the kubeconfig and returns its cluster, without speaking to it unless Resources has one that
// is not built in. A *ConfigError says what is wrong with the kubeconfig.
func Load(o Options) (*Cluster, error) {
	var err error
	if o.ResourceNames, err = checkNames(o.ResourceNames, o.MetadataOnly); err != nil {
		return nil, err
	}
	if o.InCluster {
		return loadInCluster(o, serviceAccount)
	}
	file := newKubeconfig(o)
	found, err := file.read()
	if err != nil {
		return nil, err
	}
	file.context = found.name // a later change of current-context is about the user's other work
	c, err := connect(found.config, o)
	if err != nil {
		return nil, file.unusable(found.name, err)
	}
	c.login.source = file.sourceFor(found)
	c.context, c.namespace, c.insecure = found.name, found.namespace, found.config.Insecure
	c.flags, c.localFlags = []string{"--context", found.name}, localFlags(o)
	c.log.Info("using cluster", "context", found.name, "server", found.config.Host, "auth", found.auth, "insecure", c.insecure)
	if plugin := c.login.current.Load().plugin; plugin != nil && o.SignIn != nil {
		if err := o.SignIn(plugin.Command(), plugin.SignIn); err != nil {
			return nil, err
		}
	}
	return c, c.resolve(o.ResourceNames)
}

func connect(cfg *rest.Config, o Options) (*Cluster, error) {
	first, err := newCredentials(cfg)
	if err != nil {
		return nil, err
	}
	base, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, err
	}
	c := &Cluster{base: base, resources: o.Resources, metadataOnly: o.MetadataOnly, log: o.Log,
		listTime: cmp.Or(o.RequestTimeout, listTime), headersTime: cmp.Or(o.RequestTimeout, headersTime)}
	if o.RequestsPerSecond > 0 {
		c.limiter = rate.NewLimiter(rate.Limit(o.RequestsPerSecond), o.RequestsPerSecond)
	}
	if c.resources == nil {
		c.resources = gate.Default()
	}
	if c.log == nil {
		c.log = slog.New(slog.DiscardHandler)
	}
	c.state.State = "unknown"
	c.login.current.Store(first)
	c.login.renewed = make(chan struct{}, 1)
	return c, nil
}

// noAuth is the authKind of an anonymous user.
const noAuth = "none"

// authKind says how cfg proves who we are, without saying more.
func authKind(cfg *rest.Config) string {
	switch {
	case cfg.ExecProvider != nil:
		return "exec " + cfg.ExecProvider.Command
	case cfg.AuthProvider != nil:
		return "provider " + cfg.AuthProvider.Name
	case cfg.CertFile != "" || len(cfg.CertData) > 0:
		return "client certificate"
	case cfg.BearerTokenFile != "":
		return "token file"
	case cfg.BearerToken != "":
		return "token"
	case cfg.Username != "":
		return "password"
	}
	return noAuth
}

// oneLine keeps an error of another package's to one line of bearable length.
func oneLine(err error) string {
	s := strings.Join(strings.Fields(err.Error()), " ")
	if len(s) > 300 {
		s = s[:300] + "…"
	}
	return s
}
