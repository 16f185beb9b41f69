// Package clusterreader reads from a live cluster the objects that package blocking asks for. It only
// sends GET requests, lists in pages, and reads only the metadata of Secrets.
package clusterreader

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/upstream"
)

// RequestsPerSecond is the rate limit for the cluster that a Reader gets.
const RequestsPerSecond = 50

const (
	usualBudget = 15 // requests
	pageSize    = 250
	maxPage     = 256 << 20 // bytes

	wholeObjects = "application/json"
	metadataList = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
	metadataOnly = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
)

var (
	errBudget      = errors.New("too many requests")
	errUnavailable = errors.New("this API is unavailable; check with kubectl get apiservices")
)

// Reader is a blocking.Source.
type Reader struct {
	// Connection has the flags for the kubectl commands that the Reader suggests.
	Connection clusterflags.Connection

	ctx      context.Context
	cluster  *upstream.Cluster
	progress func(bytes int64)

	all       []metav1.APIResource
	resources []gate.Resource // one version of each resource that can be listed, except Events
	failed    map[string]error
	proxy     *gate.Info          // nil unless the server is "informerscope serve"
	censuses  map[string]*census  // by namespace
	lists     map[string]*listing // by URL
	objects   map[changes.Ref]response
	gaps      []blocking.Gap
	bytes     int64
	budget    int // the requests that are left, apart from further pages

	isLimited      bool           // by budget
	limitsSearches bool           // see searchBudget
	eventQueries   map[string]int // by namespace
}

type listing struct {
	blocking.Snapshot
	coverage blocking.Coverage
}

type response struct {
	object blocking.Object
	err    error
}

// New discovers the cluster's resources. Progress gets the number of bytes read so far.
func New(ctx context.Context, cluster *upstream.Cluster, progress func(bytes int64)) (r *Reader, err error) {
	r = &Reader{ctx: ctx, cluster: cluster, progress: progress, budget: math.MaxInt,
		censuses: map[string]*census{}, eventQueries: map[string]int{},
		lists: map[string]*listing{}, objects: map[changes.Ref]response{}}
	if r.all, r.failed, err = cluster.Discover(ctx); err != nil {
		return nil, err
	}
	r.proxy = clusterflags.FindProxy(ctx, cluster, r.all)
	for _, api := range r.all {
		isEvent := api.Kind == "Event" && (api.Group == "" || api.Group == "events.k8s.io")
		known := slices.ContainsFunc(r.resources, func(have gate.Resource) bool { return have.String() == resourceOf(api).String() })
		canChange := slices.Contains(api.Verbs, "watch") || slices.Contains(api.Verbs, "delete") // unlike metrics
		isStored := slices.Contains(api.Verbs, "list") && canChange
		if isStored && !isEvent && !known {
			r.resources = append(r.resources, resourceOf(api))
		}
	}
	return r, nil
}

func resourceOf(api metav1.APIResource) gate.Resource {
	return gate.Resource{Group: api.Group, Version: api.Version, Resource: api.Name, Kind: api.Kind, Namespaced: api.Namespaced}
}

func describe(err error) string {
	if p, ok := errors.AsType[*gate.Problem](err); ok {
		return p.Text
	}
	return err.Error()
}

// Resolve returns the resource that kubectl would use for a name.
func (r *Reader) Resolve(name string) (gate.Resource, bool) {
	api, ok := upstream.Resolve(r.all, name)
	return resourceOf(api), ok
}

// Unavailable names the API groups that did not answer discovery, or returns "".
func (r *Reader) Unavailable() string { return strings.Join(slices.Sorted(maps.Keys(r.failed)), ", ") }

// LimitFor limits the number of requests if a question about a resource needs no search of all resources.
func (r *Reader) LimitFor(of gate.Resource) {
	r.limitsSearches = true
	_, isWorkload := blocking.OwnedKind(of.Group, of.Kind)
	r.isLimited = isWorkload || slices.Contains([]string{"pods", "services", "nodes", "persistentvolumeclaims", "persistentvolumes"}, of.String())
	if r.isLimited {
		r.budget = usualBudget
	}
}

// ErrForbidden is in the error of Named if the user lacks the permission.
var ErrForbidden = errors.New("you may not read")

// Named reads the object that the user asked about. The error says what to check.
func (r *Reader) Named(of gate.Resource, namespace, name string) (blocking.Object, error) {
	o, err := r.get(of, namespace, name)
	what := of.Kind + " " + strconv.Quote(name)
	if of.Namespaced {
		what += " in namespace " + namespace
	}
	switch {
	case errors.Is(err, gate.ErrNotFound):
		return o, fmt.Errorf("there is no %s%s", what, r.namesakes(of))
	case errors.Is(err, gate.ErrForbidden):
		return o, fmt.Errorf("%w %s; check with %s", ErrForbidden, what, r.canI("get", of, namespace))
	case err != nil:
		return o, fmt.Errorf("cannot read %s: %s", what, describe(err))
	}
	return o, nil
}

// namesakes returns the end of an error message if other API groups have the same kind, and otherwise "".
func (r *Reader) namesakes(of gate.Resource) string {
	var others []string
	for _, other := range r.resources {
		if other.Kind == of.Kind && other.Group != of.Group {
			others = append(others, other.String())
		}
	}
	if len(others) == 0 {
		return ""
	}
	return fmt.Sprintf(" among %s; try %s", of, strings.Join(others, " or "))
}

func collection(of gate.Resource, namespace string) string {
	if of.Namespaced && namespace != "" {
		return path.Join(of.Root(), "namespaces", namespace, of.Resource)
	}
	return path.Join(of.Root(), of.Resource)
}

func (r *Reader) read(path string, query url.Values, accept string) ([]byte, error) {
	if !query.Has("continue") {
		if r.budget == 0 {
			return nil, errBudget
		}
		r.budget--
	}
	ctx, cancel := context.WithTimeout(r.ctx, r.cluster.RequestTimeout())
	defer cancel()
	body, err := r.cluster.Open(ctx, path, query, accept)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	data, err := io.ReadAll(io.LimitReader(body, maxPage))
	r.bytes += int64(len(data))
	r.progress(r.bytes)
	return data, err
}

func typeOf(of gate.Resource) changes.Type {
	return changes.Type{APIVersion: of.APIVersion(), Kind: of.Kind}
}

func isPathSegment(s string) bool {
	return !slices.Contains([]string{"", ".", ".."}, s) && !strings.ContainsAny(s, "/%")
}

func (r *Reader) get(of gate.Resource, namespace, name string) (blocking.Object, error) {
	if !isPathSegment(name) || of.Namespaced && !isPathSegment(namespace) { // a reference can hold any text
		return blocking.Object{}, gate.ErrNotFound
	}
	accept := wholeObjects
	if of.String() == "secrets" {
		accept = metadataOnly
	}
	raw, err := r.read(path.Join(collection(of, namespace), name), nil, accept)
	if err != nil {
		return blocking.Object{}, err
	}
	o, err := changes.ParseObject(raw, typeOf(of))
	return blocking.Wrap(o), err
}

func (r *Reader) list(of gate.Resource, namespace string, query url.Values, accept string, each func(blocking.Object)) blocking.Coverage {
	for {
		next, err := r.listPage(of, namespace, query, accept, each)
		if err != nil {
			r.note(of.String(), err, r.canI("list", of, namespace))
			return blocking.Partial
		}
		if next == "" {
			return blocking.Complete
		}
		query.Set("continue", next)
	}
}

// listPage reads one page, and returns the token for the next one, or "".
func (r *Reader) listPage(of gate.Resource, namespace string, query url.Values, accept string, each func(blocking.Object)) (string, error) {
	if of.String() == "secrets" {
		accept = metadataList
	}
	var page struct {
		Metadata metav1.ListMeta
		Items    []json.RawMessage
	}
	query.Set("limit", strconv.Itoa(pageSize))
	raw, err := r.read(collection(of, namespace), query, accept)
	if err == nil {
		err = json.Unmarshal(raw, &page)
	}
	for _, item := range page.Items {
		o, invalid := changes.ParseDecoded(item, typeOf(of))
		if err = cmp.Or(err, invalid); invalid == nil {
			each(blocking.Wrap(o))
		}
	}
	return page.Metadata.Continue, err
}

// note adds the gap that an error leaves. Check is the command that tests the permission.
func (r *Reader) note(what string, err error, check string) {
	gap := blocking.Gap{Kind: blocking.GapFailed, What: what, Detail: describe(err)}
	switch isForbidden := errors.Is(err, gate.ErrForbidden); {
	case isForbidden && r.proxy != nil:
		gap.Detail = "the Informerscope proxy refused; check its --only-namespaces and its permissions"
	case isForbidden:
		gap.Kind, gap.Detail = blocking.GapForbidden, check
	case err == errBudget:
		gap = blocking.Gap{Kind: blocking.GapLimit}
	}
	r.addGap(gap)
}

// addGap adds a gap. Resources with the same problem share one.
func (r *Reader) addGap(gap blocking.Gap) {
	i := slices.IndexFunc(r.gaps, func(g blocking.Gap) bool {
		return g.Kind == gap.Kind && (g.Kind != blocking.GapFailed || g.Detail == gap.Detail)
	})
	if i < 0 {
		r.gaps = append(r.gaps, gap)
	} else if !slices.Contains(strings.Split(r.gaps[i].What, ", "), gap.What) {
		r.gaps[i].What += ", " + gap.What
	}
}

// canI returns the kubectl command that tests a permission.
func (r *Reader) canI(verb string, of gate.Resource, namespace string) string {
	args := []string{"auth", "can-i", verb, of.String()}
	if of.Namespaced && namespace != "" {
		args = append(args, "-n", namespace)
	} else {
		args = append(args, "-A")
	}
	connection := r.Connection
	connection.Context = r.cluster.Context()
	return connection.Kubectl(args...)
}
