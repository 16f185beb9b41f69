package live

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// chains are the choices of the resource menu that have several kinds. Each kind owns the next.
var chains = []struct{ message, resources string }{
	{"live.chain.deployments", "apps/v1/deployments,apps/v1/replicasets,pods"},
	{"live.chain.statefulsets", "apps/v1/statefulsets,pods"},
	{"live.chain.daemonsets", "apps/v1/daemonsets,pods"},
	{"live.chain.cronjobs", "batch/v1/cronjobs,batch/v1/jobs,pods"},
	{"live.chain.jobs", "batch/v1/jobs,pods"},
}

// builtInKinds names the kinds of those chains, also if the server does not serve them.
var builtInKinds = map[string]string{
	"apps/v1/deployments": "Deployment", "apps/v1/replicasets": "ReplicaSet", "apps/v1/statefulsets": "StatefulSet",
	"apps/v1/daemonsets": "DaemonSet", "batch/v1/cronjobs": "CronJob", "batch/v1/jobs": "Job", "pods": "Pod",
}

// parseKinds reads a resource, or several with commas between them.
func (l *Live) parseKinds(list string) (kinds []feed.Resource, problem tell.Saying) {
	for text := range strings.SplitSeq(strings.Trim(list, ", "), ",") {
		r, err := feed.ParseResource(strings.TrimSpace(text))
		if err != nil {
			return nil, refusal(err)
		}
		if r = l.served(r); !slices.Contains(kinds, r) {
			kinds = append(kinds, r)
		}
	}
	if len(kinds) > running.MaxChain {
		return nil, tell.Message("live.chain.tooLong", "n", strconv.Itoa(len(kinds)), "max", strconv.Itoa(running.MaxChain))
	}
	return kinds, nil
}

// served returns the resource that a name such as "deployments" or "widgets.example.com" means on this server.
func (l *Live) served(r feed.Resource) feed.Resource {
	if r.String() != r.Name || l.isServed(r) {
		return r
	}
	for _, known := range l.Info.Resources {
		if r.Name == known.Resource || r.Name == known.Resource+"."+known.Group {
			return feed.Resource{Group: known.Group, Version: known.Version, Name: known.Resource}
		}
	}
	return r
}

func (l *Live) isServed(r feed.Resource) bool {
	return slices.ContainsFunc(l.Info.Resources, func(known Resource) bool { return known.String() == r.String() })
}

func (l *Live) servesAll(kinds []feed.Resource) bool {
	return !slices.ContainsFunc(kinds, func(r feed.Resource) bool { return !l.isServed(r) })
}

// setKinds chooses the resources, and keeps the namespace.
func (l *Live) setKinds(kinds []feed.Resource) {
	namespace := l.Res.Namespace
	l.Res, l.children = kinds[0], kinds[1:]
	l.Res.Namespace = namespace
}

// kinds returns the resources that are watched, each with its namespace.
func (l *Live) kinds() []feed.Resource {
	all := append([]feed.Resource{l.Res}, l.children...)
	for i := range all {
		all[i].Namespace = l.Res.Namespace
		if l.ClusterWide(all[i]) {
			all[i].Namespace = ""
		}
	}
	return all
}

func (l *Live) isChain() bool { return len(l.children) > 0 }

// resources returns the kinds as a link writes them.
func (l *Live) resources() string { return listOf(l.kinds()) }

func listOf(kinds []feed.Resource) string {
	names := make([]string, len(kinds))
	for i, r := range kinds {
		names[i] = r.String()
	}
	return strings.Join(names, ",")
}

// hasNoNamespace reports whether every kind is cluster-scoped.
func (l *Live) hasNoNamespace() bool {
	return !slices.ContainsFunc(l.kinds(), func(r feed.Resource) bool { return !l.ClusterWide(r) })
}

func (l *Live) kindOf(r feed.Resource) history.Kind {
	kind := history.Kind{Name: builtInKinds[r.String()], Plural: r.Name, Group: r.Group, ClusterWide: l.ClusterWide(r)}
	for _, s := range l.scope.Resources {
		if s.Group == r.Group && s.Version == r.Version && s.Resource == r.Name {
			kind.Name = s.Kind
		}
	}
	return kind
}

// soleKind returns the kind of the objects, or "" in a chain.
func (l *Live) soleKind() string {
	if l.isChain() {
		return ""
	}
	return l.Source().Kind
}

// choiceName returns the name of the chosen kinds in the resource menu.
func (l *Live) choiceName() string {
	if !l.isChain() {
		return l.Res.String()
	}
	var names []string
	for _, r := range l.kinds() {
		names = append(names, r.Name)
	}
	for _, chain := range chains {
		if chain.resources == l.resources() {
			return l.t(chain.message)
		}
	}
	return strings.Join(names, " → ")
}
