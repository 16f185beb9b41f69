package watch

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/upstream"
)

const (
	// rediscoverEvery is how often the discovery document is checked for new resources.
	rediscoverEvery = 10 * time.Second
	// aggregated asks for one document with all resources. Older servers send only the groups.
	aggregated = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json"
)

// scope says what to watch.
type scope struct {
	names         []string // as in kubectl; none means everything
	objects       []string // for KIND/NAME, the object of each element of names
	namespace     string   // "" is all
	clusterScoped bool     // everything includes cluster-scoped resources
	selector      string
}

// discover returns the resources in scope, the names that the cluster does not know, and the group versions
// that are unavailable.
func (w *watcher) discover(ctx context.Context) (found []target, unknown, unavailable []string, err error) {
	all, failed, err := w.cluster.Discover(ctx)
	if err != nil {
		return nil, nil, nil, err
	}
	w.identified.Do(func() { w.proxy = clusterflags.FindProxy(ctx, w.cluster, all) })
	unavailable = slices.Sorted(maps.Keys(failed))
	for _, group := range unavailable {
		if len(w.names) == 0 { // a named resource in such a group is unknown
			w.notify(changes.NoticeDiscovery, group, failed[group])
		}
	}
	add := func(api metav1.APIResource, only ...string) {
		r := gate.Resource{Group: api.Group, Version: api.Version, Resource: api.Name, Kind: api.Kind, Namespaced: api.Namespaced}
		i := slices.IndexFunc(found, func(other target) bool { return other.resource.String() == r.String() })
		if i < 0 {
			found = append(found, target{r, only})
		} else {
			found[i].only = append(found[i].only, only...)
		}
	}
	for i, name := range w.names {
		named := resolve(all, name)
		if len(named) == 0 {
			unknown = append(unknown, name)
		}
		for _, api := range named {
			if len(w.objects) > 0 {
				add(api, w.objects[i])
			} else {
				add(api)
			}
		}
	}
	for _, api := range all {
		isEvent := api.Kind == "Event" && (api.Group == "" || api.Group == "events.k8s.io")
		if len(w.names) == 0 && slices.Contains(api.Verbs, "watch") && !isEvent && (api.Namespaced || w.clusterScoped) {
			add(api)
		}
	}
	return found, unknown, unavailable, nil
}

// resolve returns the resources that kubectl takes a name for. It can be a category, such as "all".
func resolve(all []metav1.APIResource, name string) (named []metav1.APIResource) {
	if api, ok := upstream.Resolve(all, name); ok {
		return append(named, api)
	}
	for _, api := range all {
		if slices.Contains(api.Categories, name) && slices.Contains(api.Verbs, "watch") {
			named = append(named, api)
		}
	}
	return named
}

// start opens a watch of each resource, and returns when each has opened or failed. Progress gets the
// number of such resources.
func (w *watcher) start(ctx context.Context, progress func(done, total int)) error {
	fingerprint := w.fingerprint(ctx)
	resources, unknown, unavailable, err := w.discover(ctx)
	if err != nil {
		return w.connection.DiscoveryError(err)
	}
	if err := w.checkProxy(); err != nil {
		return err
	}
	for _, name := range unknown {
		group := groupOf(name, unavailable)
		if canWait := group != "" && len(resources) > 0 && len(w.objects) == 0; !canWait {
			return w.unknownResource(name, unavailable)
		}
		w.notifyNeeded(true, changes.NoticeFailed, name, fmt.Errorf("the API group %s is unavailable", group))
	}
	for _, t := range resources {
		if err := w.checkObjects(ctx, t); err != nil {
			return err
		}
	}
	if w.namespace != "" && slices.ContainsFunc(resources, func(t target) bool { return t.resource.Namespaced }) {
		w.checkNamespace(ctx)
	}
	results := make(chan error, len(resources))
	for _, r := range resources {
		w.launch(ctx, r, func(err error) { results <- err })
	}
	opened, last := 0, errors.New("the cluster has no resources")
	for i := range resources {
		select {
		case err := <-results:
			if err == nil {
				opened++
			} else {
				last = err
			}
			progress(i+1, len(resources))
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if opened == 0 {
		return w.cannotStart(last)
	}
	w.running.Go(func() { w.rediscover(ctx, fingerprint, unknown) })
	return nil
}

// groupOf returns the group version that a name is qualified with, or "" if it is none of the given ones.
func groupOf(name string, groupVersions []string) string {
	_, qualifier, _ := strings.Cut(name, ".")
	for _, groupVersion := range groupVersions {
		group, version, _ := strings.Cut(groupVersion, "/")
		if qualifier == group || qualifier == version+"."+group {
			return groupVersion
		}
	}
	return ""
}

func (w *watcher) unknownResource(name string, unavailable []string) error {
	if group := groupOf(name, unavailable); group != "" {
		return cli.Usagef("cannot watch %s: the API group %s is unavailable; check with %s", name, group, w.connection.Kubectl("get", "apiservices"))
	}
	hint := ""
	if name != w.names[0] && len(w.objects) == 0 { // kubectl takes KIND NAME
		hint = "; to watch one object, write " + w.names[0] + "/" + name
	}
	if w.proxy != nil {
		return cli.Usagef("this kubeconfig points to informerscope serve, which does not serve %q: add it to --resources, or use the cluster's own kubeconfig%s", name, hint)
	}
	if len(unavailable) > 0 {
		hint += "; it may belong to an unavailable API: " + strings.Join(unavailable, ", ")
	}
	return cli.Usagef("the cluster has no resource type %q: see kubectl api-resources%s", name, hint)
}

// cannotStart explains why no watch has opened, given the error of one of them.
func (w *watcher) cannotStart(err error) error {
	reason, next := describe(err), ", or choose a namespace with -n"
	if p, ok := errors.AsType[*gate.Problem](err); ok && (execplugin.IsProblem(p) || errors.Is(p, gate.ErrGroupUnavailable)) {
		return fmt.Errorf("cannot watch any resource: %s", reason) // permissions are not the cause
	}
	if errors.Is(err, gate.ErrForbidden) {
		verb := "list"
		if w.listed.Load() {
			verb = "watch"
		}
		reason = fmt.Sprintf("%s lacks the verb %q (both list and watch are needed)", cmp.Or(w.connection.As, "the kubeconfig's user"), verb)
	}
	if w.namespace != "" {
		next = " -n " + w.namespace
	}
	return fmt.Errorf("cannot watch any resource: %s; check with %s auth can-i --list%s", reason, w.connection.Kubectl(), next)
}

// rediscover starts to watch the resources that appear. Awaited has the names whose API group was unavailable.
func (w *watcher) rediscover(ctx context.Context, last [sha256.Size]byte, awaited []string) {
	for sleep(ctx, w.rediscoverEvery) {
		current := w.fingerprint(ctx)
		if current == [sha256.Size]byte{} {
			continue
		}
		if lost := w.lost.Swap(false); current == last && !lost && len(awaited) == 0 {
			continue
		}
		resources, unknown, _, err := w.discover(ctx)
		if err != nil {
			continue // the watches report an unreachable API server
		}
		last = current
		awaited = slices.DeleteFunc(awaited, func(name string) bool {
			isBack := !slices.Contains(unknown, name)
			if isBack {
				w.notify(changes.NoticeRecovered, name, nil)
			}
			return isBack
		})
		for _, r := range resources {
			w.launch(ctx, r, func(err error) {
				if err == nil {
					w.notify(changes.NoticeAppeared, r.resource.String(), nil)
				}
			})
		}
	}
}

// fingerprint returns a hash of the discovery document, or zero if it cannot be read.
func (w *watcher) fingerprint(ctx context.Context) (sum [sha256.Size]byte) {
	ctx, cancel := context.WithTimeout(ctx, w.cluster.RequestTimeout())
	defer cancel()
	body, err := w.cluster.Open(ctx, "/apis", nil, aggregated)
	if err != nil {
		return sum
	}
	defer body.Close()
	hash := sha256.New()
	if _, err := io.Copy(hash, body); err == nil {
		hash.Sum(sum[:0])
	}
	return sum
}
