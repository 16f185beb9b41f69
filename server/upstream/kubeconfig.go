package upstream

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"slices"
	"strings"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// kubeconfig is the files that the options name. It can be read more than once.
type kubeconfig struct {
	options Options
	rules   *clientcmd.ClientConfigLoadingRules
	where   string // the files, for errors
	context string // "" is the current one
}

// kubeContext is a context of the kubeconfig at one moment.
type kubeContext struct {
	name, namespace string
	auth            string // see authKind
	cluster         clusterIdentity
	authorityFile   string // "" if the certificate authority is inline
	config          *rest.Config
}

// clusterIdentity is everything that decides who receives the credentials.
type clusterIdentity struct {
	server, serverName, authority, proxy string
	insecure                             bool
}

func newKubeconfig(o Options) *kubeconfig {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = o.Kubeconfig
	rules.WarnIfAllMissing = false
	where := cmp.Or(o.Kubeconfig, strings.Join(rules.Precedence, string(os.PathListSeparator)))
	return &kubeconfig{options: o, rules: rules, where: where, context: o.Context}
}

// read returns the context as the files have it now. Its error is a *ConfigError.
func (k *kubeconfig) read() (kubeContext, error) {
	o, where := k.options, k.where
	raw, err := k.rules.Load()
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return kubeContext{}, configErrorf("kubeconfig %s does not exist: specify a file with --kubeconfig, or use --demo for a simulated cluster", where)
	case err != nil:
		return kubeContext{}, configErrorf("kubeconfig %s cannot be read: %v: check it with kubectl --kubeconfig %s config view", where, oneLine(err), where)
	case len(raw.Contexts) == 0 && len(raw.Clusters) == 0:
		return kubeContext{}, configErrorf("no cluster is configured in %s: specify a kubeconfig with --kubeconfig, or use --demo for a simulated cluster", where)
	}
	name, err := checkContext(raw, k.context, where, o.AllowInsecure)
	if err != nil {
		return kubeContext{}, err
	}
	overrides := &clientcmd.ConfigOverrides{AuthInfo: api.AuthInfo{Impersonate: o.As, ImpersonateGroups: o.AsGroups}}
	cfg, err := clientcmd.NewNonInteractiveClientConfig(*raw, name, overrides, k.rules).ClientConfig()
	if err != nil {
		return kubeContext{}, k.unusable(name, err)
	}
	auth, authorityFile := authKind(cfg), cfg.CAFile
	if err := inlineFiles(cfg); err != nil {
		return kubeContext{}, k.unusable(name, err)
	}
	cfg.UserAgent = o.UserAgent
	cfg.Dial = o.Dial
	cfg.Timeout = 0 // watches are long; each request has a limit of its own
	cluster := clusterIdentity{
		server: strings.TrimRight(cfg.Host, "/"), serverName: cfg.ServerName, authority: strings.TrimSpace(string(cfg.CAData)),
		proxy: raw.Clusters[raw.Contexts[name].Cluster].ProxyURL, insecure: cfg.Insecure,
	}
	return kubeContext{name: name, namespace: raw.Contexts[name].Namespace, auth: auth, cluster: cluster, authorityFile: authorityFile, config: cfg}, nil
}

func (k *kubeconfig) unusable(context string, err error) error {
	return configErrorf("kubeconfig %s, context %q: %v: check it with kubectl --context %s version", k.where, context, oneLine(err), context)
}

// inlineFiles replaces the files that cfg names with their content. client-go would read them again by itself,
// even after they have been rewritten for another cluster.
func inlineFiles(cfg *rest.Config) error {
	if err := rest.LoadTLSFiles(cfg); err != nil {
		return err
	}
	if cfg.BearerTokenFile != "" {
		content, _ := os.ReadFile(cfg.BearerTokenFile) // as in client-go, a token beside the file is the fallback
		cfg.BearerToken = cmp.Or(strings.TrimSpace(string(content)), strings.TrimSpace(cfg.BearerToken))
		if cfg.BearerToken == "" {
			return fmt.Errorf("the token file %s is empty", cfg.BearerTokenFile)
		}
	}
	cfg.CAFile, cfg.CertFile, cfg.KeyFile, cfg.BearerTokenFile = "", "", "", ""
	return nil
}

// sourceFor returns the source of new credentials for the cluster of a context.
func (k *kubeconfig) sourceFor(last kubeContext) credentialSource {
	user := hashUser(last.config)
	return func() (*rest.Config, error) {
		if k.isPipe() {
			return nil, ErrNotRenewable
		}
		now, err := k.read()
		switch {
		case err != nil:
			return nil, fmt.Errorf("%w: %w", ErrKubeconfigUnusable, err)
		// The credentials of a cluster that has been created again differ, and those of a rotation do not.
		case now.hasRotatedAuthority(last) && hashUser(now.config) == user:
		case now.cluster != last.cluster:
			return nil, ErrOtherCluster
		// A file that is cut short can be valid. Anonymous requests get 403, so the file would never be read again.
		case now.auth == noAuth && last.auth != noAuth:
			return nil, fmt.Errorf("%w: its user has no credentials", ErrKubeconfigUnusable)
		}
		last, user = now, hashUser(now.config)
		return now.config, nil
	}
}

// hasRotatedAuthority reports whether the clusters differ at most in the content of their authority's file.
func (c kubeContext) hasRotatedAuthority(before kubeContext) bool {
	before.cluster.authority = c.cluster.authority
	return c.authorityFile != "" && c.authorityFile == before.authorityFile && c.cluster == before.cluster
}

// isPipe reports whether a file can be read only once, as with --kubeconfig <(command). Another read could block.
func (k *kubeconfig) isPipe() bool {
	return slices.ContainsFunc(k.rules.GetLoadingPrecedence(), func(name string) bool {
		info, err := os.Stat(name)
		return err == nil && name != os.DevNull && info.Mode()&(fs.ModeNamedPipe|fs.ModeSocket|fs.ModeCharDevice) != 0
	})
}

// checkContext finds the context to use and says plainly what is wrong with it.
func checkContext(raw *api.Config, want, where string, allowInsecure bool) (string, error) {
	name := want
	if name == "" {
		name = raw.CurrentContext
	}
	if name == "" {
		return "", configErrorf("kubeconfig %s has no current context: choose one with --context (%s), or use --demo for a simulated cluster", where, names(raw.Contexts))
	}
	ctx, ok := raw.Contexts[name]
	if !ok {
		return "", configErrorf("kubeconfig %s has no context %q (available: %s): choose one with --context", where, name, names(raw.Contexts))
	}
	cluster, ok := raw.Clusters[ctx.Cluster]
	if !ok {
		return "", configErrorf("kubeconfig %s, context %q: there is no cluster %q (available: %s): fix it with kubectl config set-context %s --cluster=NAME", where, name, ctx.Cluster, names(raw.Clusters), name)
	}
	if _, ok := raw.AuthInfos[ctx.AuthInfo]; !ok && ctx.AuthInfo != "" {
		return "", configErrorf("kubeconfig %s, context %q: there is no user %q (available: %s): fix it with kubectl config set-context %s --user=NAME", where, name, ctx.AuthInfo, names(raw.AuthInfos), name)
	}
	u, err := url.Parse(cluster.Server)
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || u.User != nil {
		return "", configErrorf("kubeconfig %s, cluster %q: the server is not a URL of the form https://HOST:PORT: fix it with kubectl config set-cluster %s --server=URL", where, ctx.Cluster, ctx.Cluster)
	}
	if cluster.InsecureSkipTLSVerify && !allowInsecure {
		return "", configErrorf("kubeconfig %s, cluster %q sets insecure-skip-tls-verify, so the API server's identity is not verified: set certificate-authority, or add --allow-insecure", where, ctx.Cluster)
	}
	return name, nil
}

func names[T any](m map[string]T) string {
	if len(m) == 0 {
		return "none"
	}
	return strings.Join(slices.Sorted(maps.Keys(m)), ", ")
}
