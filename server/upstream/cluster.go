package upstream

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/url"
	"path"
	"sync"
	"time"

	"golang.org/x/time/rate"
	apiversion "k8s.io/apimachinery/pkg/version"

	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// Limits of one request to the cluster.
const (
	listTime    = 60 * time.Second // for a whole list
	headersTime = 30 * time.Second // until a watch is open
	probeTime   = 3 * time.Second  // for the answer that Info needs
	freshFor    = 10 * time.Second // how long the last answer counts as the present state
)

// Cluster is a hub.Upstream. Its methods may be called concurrently.
type Cluster struct {
	login             login
	base              *url.URL
	context           string
	namespace         string
	flags, localFlags []string // see gate.Info
	insecure          bool
	metadataOnly      bool
	resources         []gate.Resource
	log               *slog.Logger
	listTime          time.Duration
	headersTime       time.Duration
	limiter           *rate.Limiter // nil if there is no limit

	mu         sync.Mutex
	state      gate.State
	warned     string    // the plugin's failure that was logged since the last response
	heard      time.Time // when the state was last confirmed
	clock      clusterClock
	version    string
	isRejected bool    // the credentials have failed, and no request has succeeded since
	discovered catalog // only resources that are served
	// unconfirmed is set if the state is "down" because of a failure that may affect only one resource.
	unconfirmed bool
	probing     chan struct{} // closed when the running probe ends; nil if none is running
}

// Resources implements hub.Upstream.
func (c *Cluster) Resources() []gate.Resource { return c.resources }

// Namespace returns the namespace of the kubeconfig context, or "" if it sets none.
func (c *Cluster) Namespace() string { return c.namespace }

// Info implements hub.Upstream. It asks the cluster for its version when nothing has been heard for a while.
func (c *Cluster) Info(ctx context.Context) gate.Info {
	c.mu.Lock()
	if c.probing == nil && (time.Since(c.heard) > freshFor || c.version == "" || c.unconfirmed) {
		c.probing = make(chan struct{})
		go c.probe(context.WithoutCancel(ctx))
	}
	probing := c.probing
	c.mu.Unlock()
	if probing != nil {
		select {
		case <-probing:
		case <-ctx.Done():
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return gate.Info{Source: "cluster", Context: c.context, Version: c.version, MetadataOnly: c.metadataOnly, Insecure: c.insecure, Upstream: c.state,
		Start: gate.Start{Namespace: c.namespace}, ClusterTime: c.clock.now().UTC(), Flags: c.flags, LocalFlags: c.localFlags}
}

func (c *Cluster) probe(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, probeTime)
	defer cancel()
	var v apiversion.Info
	err := c.getJSON(ctx, "/version", &v)
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil {
		c.version = v.GitVersion
	}
	close(c.probing)
	c.probing, c.unconfirmed = nil, false
}

// getJSON gets a path that no client chose.
func (c *Cluster) getJSON(ctx context.Context, p string, into any) error {
	ctx, cancel := context.WithTimeout(ctx, c.headersTime)
	defer cancel()
	resp, err := c.get(ctx, p, "", "application/json")
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if err := json.NewDecoder(resp.Body).Decode(into); err != nil {
		return c.failed(ctx, gate.ErrIncomplete, err)
	}
	return nil
}

// target is the path for what a feed follows. Everything in it has passed the gate's grammar.
func target(c hub.Collection) string {
	p := c.Resource.Root()
	if c.Namespace != "" {
		p += "/namespaces/" + c.Namespace
	}
	return p + "/" + c.Resource.Resource
}

// accept is the media type to ask for; list says whether a list is expected.
func (c *Cluster) accept(list bool) string {
	switch {
	case !c.metadataOnly:
		return "application/json"
	case list:
		return "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
	}
	return "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
}

// request returns a GET request, once the rate limit allows it.
func (c *Cluster) request(ctx context.Context, p, query, accept string) (*http.Request, error) {
	if c.limiter != nil {
		if err := c.limiter.Wait(ctx); err != nil {
			return nil, err
		}
	}
	u := *c.base
	u.Path, u.RawQuery = path.Join("/", c.base.Path, p), query
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, u.String(), nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", accept)
	return req, nil
}

// get returns a response with status 200 and a JSON body. It logs any other result, and updates the state.
func (c *Cluster) get(ctx context.Context, p, query, accept string) (*http.Response, error) {
	req, err := c.request(ctx, p, query, accept)
	if err != nil {
		return nil, err
	}
	resp, err := c.do(req)
	if err != nil {
		return nil, c.failedAt(ctx, p, classify(err), err)
	}
	if problem, detail := check(resp); problem != nil {
		resp.Body.Close()
		return nil, c.failedAt(ctx, p, problem, detail)
	}
	c.heardFrom(nil)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.clock.set(resp.Header)
	return resp, nil
}
