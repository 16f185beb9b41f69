package demo

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/rest"
)

// User stands in for the people and tools that change a controller's objects. It sends plain HTTP
// requests, which are not recorded, so its changes appear as those of another client.
//
// In a request path, {ns} stands for namespaces/NAME.
type User struct {
	client          *http.Client
	host, namespace string
}

// newUser creates the example's namespace. On a shared cluster, the name has a random suffix.
func newUser(ctx context.Context, config *rest.Config, shared bool) (*User, error) {
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, err
	}
	u := &User{client, strings.TrimSuffix(config.Host, "/"), "shop"}
	if shared {
		u.namespace = "informerscope-example-" + rand.String(5)
	}
	return u, u.Create(ctx, "/api/v1/namespaces", "metadata: {name: "+u.namespace+"}")
}

func (u *User) deleteNamespace() {
	if err := u.send(context.Background(), http.MethodDelete, "/api/v1/{ns}", "application/json", ""); err != nil {
		log.Printf("cannot delete namespace %s: %v", u.namespace, err)
	}
}

// Create adds an object, given as YAML, to the collection at path.
func (u *User) Create(ctx context.Context, path, object string) error {
	return u.send(ctx, http.MethodPost, path+"?fieldManager=user", "application/yaml", object)
}

// Patch sends a JSON merge patch as the named field manager.
func (u *User) Patch(ctx context.Context, manager, path, patch string) error {
	return u.send(ctx, http.MethodPatch, path+"?fieldManager="+manager, "application/merge-patch+json", patch)
}

// WaitFor waits until the API server serves path.
func (u *User) WaitFor(ctx context.Context, path string) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for {
		if err := u.send(ctx, http.MethodGet, path, "", ""); err == nil || Sleep(ctx, 100*time.Millisecond) != nil {
			return err
		}
	}
}

func (u *User) send(ctx context.Context, method, path, contentType, body string) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	path = strings.Replace(path, "{ns}", "namespaces/"+u.namespace, 1)
	req, err := http.NewRequestWithContext(ctx, method, u.host+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", contentType)
	resp, err := u.client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if resp.StatusCode >= http.StatusBadRequest {
		status := apierrors.NewGenericServerResponse(resp.StatusCode, method, schema.GroupResource{}, "", resp.Status, 0, false)
		return fmt.Errorf("%s %s: %w: %s", method, path, status, text)
	}
	return err
}
