// Package buckets sends each change of a bucket through client-go, so that informerscope run records it. It opens
// no socket. A recording skips the frames of a folder named clientset, so it shows the controller's line.
package buckets

import (
	"context"
	"net/http"
	"net/url"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	"example.com/lab/internal/apiserver"
	"example.com/lab/internal/bucket"
)

// Client is a bucket.Service that returns exactly what its Service returns.
type Client struct {
	Service bucket.Service
	Exists  func(name string) bool
}

// Create implements bucket.Service.
func (c Client) Create(ctx context.Context, name string) error {
	if c.Exists(name) {
		return c.Service.Create(ctx, name)
	}
	return send(http.MethodPost, name, func() error { return c.Service.Create(ctx, name) })
}

// Delete implements bucket.Service.
func (c Client) Delete(ctx context.Context, name string) error {
	if !c.Exists(name) {
		return c.Service.Delete(ctx, name)
	}
	return send(http.MethodDelete, name, func() error { return c.Service.Delete(ctx, name) })
}

// send runs call as the handler of a request. The call also runs if client-go rejects the name.
func send(method, name string, call func() error) error {
	call = sync.OnceValue(call)
	server := apiserver.Handler(func(*apiserver.Request) (any, error) {
		return metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Name: name}}, call()
	})
	content := rest.ClientContentConfig{Negotiator: runtime.NewClientNegotiator(scheme.Codecs.WithoutConversion(), metav1.Unversioned)}
	host := &url.URL{Scheme: "http", Host: "storage.invalid"}
	request := rest.NewRequestWithClient(host, "/api/v1", content, &http.Client{Transport: server})
	request.Verb(method).Resource("buckets").Name(name).Do(context.Background())
	return call()
}
