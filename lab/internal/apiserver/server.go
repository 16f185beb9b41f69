// Package apiserver is an in-memory API server and garbage collector for Widgets, Pods and Events.
// It opens no socket. It answers 501 Not Implemented to a request that it does not support.
package apiserver

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	labv1 "example.com/lab/api/v1"
)

// Mapper replaces discovery. It knows every built-in kind, so that the server can name an unsupported one.
var Mapper = func() meta.RESTMapper {
	labv1.AddToScheme(scheme.Scheme)
	return testrestmapper.TestOnlyStaticRESTMapper(scheme.Scheme)
}()

var (
	kinds = map[string]schema.GroupVersionKind{
		"v1/pods":                    {Version: "v1", Kind: "Pod"},
		"v1/events":                  {Version: "v1", Kind: "Event"},
		"events.k8s.io/v1/events":    {Group: "events.k8s.io", Version: "v1", Kind: "Event"},
		"lab.example.com/v1/widgets": labv1.GroupVersion.WithKind("Widget"),
	}
	route      = regexp.MustCompile(`^/apis?/((?:[^/]+/)?v1/)(?:namespaces/([^/]+)/)?([^/]+)(?:/([^/]+))?(?:/(status))?$`)
	parameters = strings.Fields(`allowWatchBookmarks fieldManager force labelSelector limit resourceVersion
		resourceVersionMatch sendInitialEvents timeout timeoutSeconds watch`)
)

type object = unstructured.Unstructured

// Server holds the objects. A stored object is never modified.
type Server struct {
	mu        sync.Mutex
	objects   map[string]*object
	events    []Event              // every change, oldest first
	changed   chan struct{}        // closed and replaced on each change
	heldUntil map[string]time.Time // by kind
}

// New returns an empty server.
func New() *Server {
	return &Server{objects: map[string]*object{}, changed: make(chan struct{}), heldUntil: map[string]time.Time{}}
}

// Request is a parsed API request. Kind is empty if the path is not supported.
type Request struct {
	*http.Request
	schema.GroupVersionKind
	Namespace, Name, Subresource string

	resource schema.GroupResource
	body     []byte
}

// Handler answers a request with a value to send as JSON, or with the stream of a watch.
type Handler func(*Request) (any, error)

// Config returns a client configuration that sends every request to h.
func (h Handler) Config(userAgent string) *rest.Config {
	config := &rest.Config{Host: "http://lab.invalid", Transport: h, QPS: -1, UserAgent: userAgent}
	config.ContentType = "application/json"
	return config
}

// RoundTrip implements http.RoundTripper.
func (h Handler) RoundTrip(req *http.Request) (_ *http.Response, err error) {
	r := &Request{Request: req}
	if m := route.FindStringSubmatch(req.URL.Path); m != nil {
		r.GroupVersionKind = kinds[m[1]+m[3]]
		r.Namespace, r.Name, r.Subresource = m[2], m[4], m[5]
		r.resource = schema.GroupResource{Group: r.Group, Resource: m[3]}
	}
	if req.Body != nil {
		defer req.Body.Close()
		if r.body, err = io.ReadAll(req.Body); err != nil {
			return nil, err
		}
	}
	response := &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"application/json"}}}
	result, err := h(r)
	if failure, ok := errors.AsType[*apierrors.StatusError](err); ok {
		status := failure.Status()
		status.APIVersion, status.Kind = "v1", "Status"
		result, response.StatusCode = status, int(status.Code)
	} else if err != nil {
		return nil, err
	} else if req.Method == http.MethodPost {
		response.StatusCode = http.StatusCreated
	}
	if stream, ok := result.(io.ReadCloser); ok {
		response.Body = stream
		return response, nil
	}
	data, err := json.Marshal(result)
	response.Body = io.NopCloser(bytes.NewReader(data))
	return response, err
}

// Handle is the server's Handler.
func (s *Server) Handle(r *Request) (any, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name := range r.URL.Query() {
		if !slices.Contains(parameters, name) {
			return nil, unsupported("the parameter %s", name)
		}
	}
	old := s.objects[key(r.Kind, r.Namespace, r.Name)]
	switch {
	case r.Kind == "", r.Method == http.MethodPost && r.Name != "":
		return nil, unsupported("%s %s", r.Method, r.URL.Path)
	case strings.Contains(r.Header.Get("Accept"), ";as="):
		return nil, unsupported("metadata-only requests")
	case r.Method == http.MethodPost:
		return s.write(r, nil)
	case r.Name == "" && r.Method == http.MethodGet:
		return s.list(r)
	case r.Name == "":
		return nil, unsupported("DeleteAllOf")
	case r.IsApply() && r.Subresource == "":
		return s.write(r, old)
	case old == nil:
		return nil, apierrors.NewNotFound(r.resource, r.Name)
	case r.Method == http.MethodGet:
		return old, nil
	case r.Method == http.MethodDelete:
		err := s.handleDelete(r, old)
		return cmp.Or(s.objects[keyOf(old)], old), err
	}
	return s.write(r, old)
}

func key(kind, namespace, name string) string { return kind + "/" + namespace + "/" + name }

func keyOf(o *object) string { return key(o.GetKind(), o.GetNamespace(), o.GetName()) }

func (s *Server) sorted() []*object {
	return slices.SortedFunc(maps.Values(s.objects), func(a, b *object) int { return strings.Compare(keyOf(a), keyOf(b)) })
}

func statusError(code int32, reason metav1.StatusReason, message string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Status: metav1.StatusFailure, Code: code, Reason: reason, Message: message}}
}

func unsupported(format string, args ...any) error {
	return statusError(http.StatusNotImplemented, "NotImplemented", fmt.Sprintf("the lab's API server does not support "+format, args...))
}

// IsUnsupported reports whether err refuses a request that a real API server might accept.
func IsUnsupported(err error) bool { return apierrors.ReasonForError(err) == "NotImplemented" }
