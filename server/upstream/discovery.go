package upstream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/informerscope/informerscope/internal/kube/resourcename"
	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/gate"
)

// maxDiscoveryRequests limits how many group versions are fetched at once.
const maxDiscoveryRequests = 16

// checkNames validates and normalizes resource names without contacting the cluster.
func checkNames(given []string, metadataOnly bool) (names []string, err error) {
	for _, name := range given {
		if name, err = resourcename.Normalize(name); err != nil {
			return nil, &ConfigError{err.Error()}
		}
		if err := checkSecrets(parseOffline(name), metadataOnly); err != nil {
			return nil, err
		}
		names = append(names, name)
	}
	return names, nil
}

func checkSecrets(r gate.Resource, metadataOnly bool) error {
	if r.String() == "secrets" && !metadataOnly {
		return configErrorf("secrets can only be read as metadata: add --metadata-only, or choose another resource")
	}
	return nil
}

// parseOffline returns a built-in resource, a fully qualified one without its Kind, or the zero value.
func parseOffline(name string) gate.Resource {
	if found, err := gate.ParseResources(name, true); err == nil {
		return found[0]
	}
	return gate.Resource{}
}

// resolve sets c.resources from names, or completes c.resources if there are no names. A resource
// that the cluster lacks, or whose API group is unavailable, is an error only if no other resource is available.
func (c *Cluster) resolve(names []string) error {
	l := lookup{wanted: slices.Clone(c.resources)}
	if len(names) > 0 {
		var err error
		if l, err = c.resolveNames(names); err != nil {
			return err
		}
	}
	var unavailable error
	c.resources = nil
	for _, r := range l.wanted {
		err := l.failed[r.APIVersion()]
		if r.Kind != "" || !errors.Is(err, gate.ErrGroupUnavailable) {
			r, err = c.complete(context.Background(), r)
		}
		switch {
		case errors.Is(err, gate.ErrNotFound):
			l.missing = append(l.missing, r.String())
		case errors.Is(err, gate.ErrGroupUnavailable):
			unavailable = cmp.Or(unavailable, lookupError(r.String(), err))
		case err != nil:
			return lookupError(r.String(), err)
		}
		if !slices.ContainsFunc(c.resources, func(have gate.Resource) bool { return have.String() == r.String() }) {
			c.resources = append(c.resources, r)
		}
	}
	return c.reportUnusable(l, unavailable)
}

// lookup is the result of resolving names.
type lookup struct {
	wanted  []gate.Resource
	missing []string
	failed  map[string]error // by group version
}

// reportUnusable warns about the resources that cannot be read now, or returns an error if no other can.
// unavailable is the error of a resource in an unavailable API group, or nil.
func (c *Cluster) reportUnusable(l lookup, unavailable error) error {
	usable := slices.ContainsFunc(c.resources, func(r gate.Resource) bool { return r.Kind != "" })
	missing, groups := strings.Join(l.missing, ","), strings.Join(slices.Sorted(maps.Keys(l.failed)), ", ")
	switch {
	case !usable && unavailable != nil:
		return unavailable
	case missing == "":
	case !usable && groups != "":
		return configErrorf("the cluster does not list %q, which may belong to an unavailable API: %s; check with kubectl get apiservices", missing, groups)
	case !usable:
		return configErrorf("the cluster has no resource type %q: see kubectl api-resources", missing)
	case groups != "":
		c.log.Warn("resource type not found, perhaps because its API group is unavailable; if written as plural.version.group, it is served as soon as it appears",
			"names", missing, "unavailable", groups)
	default:
		c.log.Warn("resource type not found; if written as plural.version.group, it is served as soon as it is installed", "names", missing)
	}
	return nil
}

// discoveryTime limits all the requests of one discovery together.
func (c *Cluster) discoveryTime() time.Duration { return max(headersTime, c.headersTime) }

func lookupError(name string, err error) error {
	if p, ok := errors.AsType[*gate.Problem](err); ok && (execplugin.IsProblem(p) || errors.Is(p, gate.ErrGroupUnavailable)) {
		return fmt.Errorf("look up %s in the cluster: %w; %s", name, err, p.Next)
	}
	return fmt.Errorf("look up %s in the cluster: %w; check that kubectl api-resources works", name, err)
}

// resolveNames uses discovery only for names that are not built in, so that the server can
// usually start while the API server is unreachable. Like kubectl, it skips the group versions that fail.
func (c *Cluster) resolveNames(names []string) (l lookup, err error) {
	discover := sync.OnceValues(func() (all catalog, err error) {
		all, l.failed, err = c.Discover(context.Background())
		return all, err
	})
	for _, name := range names {
		r := parseOffline(name)
		if r.Kind == "" {
			all, err := discover()
			if err != nil {
				return l, lookupError(name, err)
			}
			if api, ok := all.resolve(name); ok {
				r = c.remember(api)
			}
		}
		if err := checkSecrets(r, c.metadataOnly); err != nil {
			return l, err
		}
		if r.Resource == "" {
			l.missing = append(l.missing, name)
		} else {
			l.wanted = append(l.wanted, r)
		}
	}
	return l, nil
}

func (c *Cluster) discoverAll(ctx context.Context) (all catalog, failed map[string]error, err error) {
	var groups metav1.APIGroupList
	if err := c.getJSON(ctx, "/apis", &groups); err != nil {
		return nil, nil, err
	}
	versions := []gate.Resource{{Version: "v1"}}
	for _, g := range groups.Groups {
		for _, v := range slices.Insert(g.Versions, 0, g.PreferredVersion) {
			if gv := (gate.Resource{Group: g.Name, Version: v.Version}); v.Version != "" && !slices.Contains(versions, gv) {
				versions = append(versions, gv)
			}
		}
	}
	found, errs := make([]catalog, len(versions)), make([]error, len(versions))
	slots := make(chan struct{}, maxDiscoveryRequests)
	var requests sync.WaitGroup
	for i, gv := range versions {
		slots <- struct{}{}
		requests.Go(func() {
			found[i], errs[i] = c.discoverVersion(ctx, gv)
			<-slots
		})
	}
	requests.Wait()
	failed = map[string]error{}
	for i, err := range errs {
		if p, ok := errors.AsType[*gate.Problem](err); ok && execplugin.IsProblem(p) { // no group is to blame
			return nil, nil, err
		}
		if err != nil {
			failed[versions[i].APIVersion()] = err
		}
	}
	return slices.Concat(found...), failed, nil
}

// discoverVersion fetches the resources in r's group and version, without subresources.
func (c *Cluster) discoverVersion(ctx context.Context, r gate.Resource) (found catalog, err error) {
	var list metav1.APIResourceList
	if err := c.getJSON(ctx, r.Root(), &list); err != nil {
		return nil, err
	}
	for _, api := range list.APIResources {
		if !strings.Contains(api.Name, "/") {
			api.Group, api.Version = r.Group, r.Version
			found = append(found, api)
		}
	}
	return found, nil
}

// complete fills in r's kind and scope if they are unknown. It returns gate.ErrNotFound if the
// cluster does not have r.
func (c *Cluster) complete(ctx context.Context, r gate.Resource) (gate.Resource, error) {
	if r.Kind != "" {
		return r, nil
	}
	api, ok := c.Describe(r)
	if !ok {
		all, err := c.discoverVersion(ctx, r)
		if err != nil {
			return r, err
		}
		if api, ok = all.find(keyOf(r)); !ok {
			return r, gate.ErrNotFound
		}
	}
	return c.remember(api), nil
}

func keyOf(r gate.Resource) schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: r.Group, Version: r.Version, Resource: r.Resource}
}

// remember stores api for Describe.
func (c *Cluster) remember(api metav1.APIResource) gate.Resource {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, known := c.discovered.find(gvrOf(api)); !known {
		c.discovered = append(c.discovered, api)
	}
	return gate.Resource{Group: api.Group, Version: api.Version, Resource: api.Name, Kind: api.Kind, Namespaced: api.Namespaced}
}

// Describe returns the cluster's discovery entry for r, if it has been fetched. It sends no request.
func (c *Cluster) Describe(r gate.Resource) (metav1.APIResource, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.discovered.find(keyOf(r))
}
