package upstream

import (
	"bytes"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/gate"
)

// rereadEvery is the shortest time between two reads of the kubeconfig.
const rereadEvery = time.Second

// The reasons why rejected credentials cannot be replaced. They name no file, because the proxy's clients see them.
var (
	ErrKubeconfigUnusable = rejected("KubeconfigUnusable", "the kubeconfig is missing, is invalid, or has no credentials for the context",
		"correct the kubeconfig; no restart is needed")
	ErrOtherCluster = rejected("KubeconfigOtherCluster", "the kubeconfig's context now has another server, certificate authority or proxy",
		"restart informerscope to use that cluster")
	ErrNotRenewable = rejected("CredentialsNotRenewable", "they come from a pipe or a pod's ServiceAccount",
		"renew the credentials, and restart informerscope")
)

func rejected(id, obstacle, next string) *gate.Problem {
	p := *gate.ErrCredentials
	p.ID, p.Text, p.Next = id, "the API server rejected the credentials, and "+obstacle, next
	return &p
}

// credentials is a client that authenticates in one way.
type credentials struct {
	client    *http.Client
	plugin    *execplugin.Plugin // nil if there is none
	hash      [sha256.Size]byte  // see hashUser
	authority []byte             // that the client trusts
}

// hashUser returns a hash of everything in cfg that says who the user is.
func hashUser(cfg *rest.Config) [sha256.Size]byte {
	user := []any{cfg.Username, cfg.Password, cfg.BearerToken, cfg.CertData, cfg.KeyData, cfg.Impersonate, cfg.AuthProvider, cfg.ExecProvider}
	encoded, _ := json.Marshal(user) // all of it was decoded from a kubeconfig
	return sha256.Sum256(encoded)
}

func newCredentials(cfg *rest.Config) (*credentials, error) {
	hash := hashUser(cfg)
	cfg = rest.CopyConfig(cfg)
	if cfg.AuthProvider != nil {
		// client-go caches an OIDC provider, with its tokens, by the host. Requests take their URL from Cluster.base.
		cfg.Host += fmt.Sprintf("#%x", hash)
	}
	plugin, err := execplugin.For(cfg)
	if err != nil {
		return nil, err
	}
	if plugin != nil {
		cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return tripTimer{next} })
	}
	shared, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, err
	}
	// For a plain HTTP server, client-go returns http.DefaultClient, which must not change.
	client := new(*shared)
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse } // a login page is no cluster
	return &credentials{client: client, plugin: plugin, hash: hash, authority: cfg.CAData}, nil
}

// credentialSource returns the present configuration for the same cluster. Its error wraps a *gate.Problem.
type credentialSource func() (*rest.Config, error)

// login holds the credentials of a cluster, and replaces them when they stop working.
type login struct {
	source  credentialSource
	current atomic.Pointer[credentials]
	renewed chan struct{} // see Renewed

	mu       sync.Mutex // held while the source is read
	readAt   time.Time
	obstacle error // of that read
}

// do sends req. If the credentials fail and the kubeconfig has others, it sends req once more with those.
func (c *Cluster) do(req *http.Request) (*http.Response, error) {
	used := c.login.current.Load()
	resp, err := used.do(req.Clone(req.Context())) // a plugin's transport writes its token into the request
	isRejected := err == nil && resp.StatusCode == http.StatusUnauthorized
	_, hasPluginFailed := errors.AsType[*execplugin.Error](err)
	_, isUntrusted := errors.AsType[x509.UnknownAuthorityError](err) // the authority's file may have been rotated
	if !isRejected && !hasPluginFailed && !isUntrusted {
		return resp, err
	}
	renewed, obstacle := c.renew(used)
	// A plugin gets new credentials without the kubeconfig, so only another cluster is in its way.
	isStuck := obstacle != nil && (used.plugin == nil || errors.Is(obstacle, ErrOtherCluster))
	switch {
	case renewed != nil && req.Context().Err() == nil:
		if isRejected {
			resp.Body.Close()
		}
		return renewed.do(req)
	case isRejected && isStuck:
		resp.Body.Close()
		return nil, obstacle
	}
	return resp, err
}

// renew returns the credentials that replace those which have failed. It returns nil and no error if the kubeconfig
// still has the same ones. After an error the old credentials stay, since the API server may accept them again.
func (c *Cluster) renew(failed *credentials) (*credentials, error) {
	l := &c.login
	l.mu.Lock()
	defer l.mu.Unlock()
	if current := l.current.Load(); current != failed { // another request has replaced them
		return current, nil
	}
	if time.Since(l.readAt) < rereadEvery {
		return nil, l.obstacle
	}
	cfg, err := l.source()
	l.readAt, l.obstacle = time.Now(), err
	if err != nil {
		return nil, err
	}
	if hashUser(cfg) == failed.hash && bytes.Equal(cfg.CAData, failed.authority) {
		return nil, nil
	}
	renewed, err := newCredentials(cfg)
	if err != nil {
		l.obstacle = fmt.Errorf("%w: %w", ErrKubeconfigUnusable, err)
		return nil, l.obstacle
	}
	l.current.Store(renewed)
	c.log.Info("using new credentials from the kubeconfig", "context", c.context, "auth", authKind(cfg))
	return renewed, nil
}

// Renewed implements hub.Renewer.
func (c *Cluster) Renewed() <-chan struct{} { return c.login.renewed }

// noteCredentials takes the result of a request, which is nil for a success. The caller holds c.mu.
func (c *Cluster) noteCredentials(p *gate.Problem) {
	switch {
	case p != nil:
		c.isRejected = c.isRejected || p.Reason == gate.ErrCredentials.Reason
	case c.isRejected:
		c.isRejected = false
		select {
		case c.login.renewed <- struct{}{}:
		default: // the earlier value is still unread
		}
	}
}
