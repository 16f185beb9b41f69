package upstream

import (
	"context"
	"io"
	"net/url"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The methods in this file are for a caller that reads the cluster without a hub.

// Context returns the name of the kubeconfig context.
func (c *Cluster) Context() string { return c.context }

// Address returns the URL of the API server, without any credentials in it.
func (c *Cluster) Address() string { return c.base.Scheme + "://" + c.base.Host + c.base.Path }

// RequestTimeout returns the time that a caller of Open should allow for a response.
func (c *Cluster) RequestTimeout() time.Duration { return c.headersTime }

// Open sends a GET request and returns the body of a successful JSON response. An error is a
// *gate.Problem, unless ctx ended.
func (c *Cluster) Open(ctx context.Context, path string, query url.Values, accept string) (io.ReadCloser, error) {
	resp, err := c.get(ctx, path, query.Encode(), accept)
	if err != nil {
		return nil, err
	}
	return resp.Body, nil
}

// Discover returns the cluster's resources, with Group and Version set and preferred versions first, and
// the errors of the group versions that did not answer.
func (c *Cluster) Discover(ctx context.Context) (found []metav1.APIResource, failed map[string]error, err error) {
	ctx, cancel := context.WithTimeout(ctx, c.discoveryTime())
	defer cancel()
	return c.discoverAll(ctx)
}

// Resolve returns the resource that kubectl would use for a name, given the result of Discover.
func Resolve(all []metav1.APIResource, name string) (metav1.APIResource, bool) {
	return catalog(all).resolve(name)
}
