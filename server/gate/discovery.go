package gate

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apiversion "k8s.io/apimachinery/pkg/version"
)

func (g *Gate) serveHealth(w http.ResponseWriter, _ *http.Request, _ match) { writeText(w, "ok\n") }

// serveReady stays ready while the cluster is away: what is on screens is still worth having.
func (g *Gate) serveReady(w http.ResponseWriter, r *http.Request, _ match) {
	if g.stopping.Load() {
		g.refuse(w, r, ErrStopping)
		return
	}
	writeText(w, "ok\n")
}

func (g *Gate) serveInfo(w http.ResponseWriter, r *http.Request, _ match) {
	info := g.source.Info(r.Context())
	info.Public = g.token == nil
	if source, ok := g.source.(warningSource); ok {
		info.Warnings, info.NamespaceWarnings = source.Warnings(), source.NamespaceWarnings()
	}
	if g.isOwner(r) {
		info.Flags = slices.Concat(info.Flags, info.LocalFlags)
	}
	if cluster, ok := g.actorFor(r); ok {
		info.Actions = cluster.Actions()
	}
	info.Resources, info.Time = slices.Clone(g.source.Resources()), time.Now().UTC()
	for i, res := range info.Resources {
		api := g.describe(res) // a CRD may have been installed since startup
		info.Resources[i].Kind, info.Resources[i].Namespaced = api.Kind, api.Namespaced
	}
	writeJSON(w, info)
}

func (g *Gate) serveVersion(w http.ResponseWriter, r *http.Request, _ match) {
	info := g.source.Info(r.Context())
	if info.Version == "" {
		p := *ErrUnreachable
		if up := info.Upstream; up.Reason != "" {
			p.ID, p.Text, p.Next = up.Reason, up.Text, up.Next
		}
		p.write(w, "", "")
		return
	}
	v := apiversion.Info{GitVersion: info.Version}
	v.Major, v.Minor = majorMinor(info.Version)
	writeJSON(w, v)
}

// majorMinor reads "v1.37.2" as "1" and "37".
func majorMinor(v string) (major, minor string) {
	parts := [2]string{}
	n := 0
	for _, c := range v {
		switch {
		case c >= '0' && c <= '9':
			parts[n] += string(c)
		case c == '.' && n == 0:
			n = 1
		case c == 'v' && parts[0] == "":
		default:
			return parts[0], parts[1]
		}
	}
	return parts[0], parts[1]
}

func (g *Gate) serveVersions(w http.ResponseWriter, _ *http.Request, _ match) {
	writeJSON(w, metav1.APIVersions{
		TypeMeta:                   metav1.TypeMeta{Kind: "APIVersions"},
		Versions:                   g.versions()[""],
		ServerAddressByClientCIDRs: []metav1.ServerAddressByClientCIDR{},
	})
}

func (g *Gate) serveGroups(w http.ResponseWriter, _ *http.Request, _ match) {
	list := metav1.APIGroupList{TypeMeta: metav1.TypeMeta{Kind: "APIGroupList", APIVersion: "v1"}, Groups: []metav1.APIGroup{}}
	byGroup := g.versions()
	for _, name := range slices.Sorted(maps.Keys(byGroup)) {
		if name == "" {
			continue // the core group has a list of its own
		}
		list.Groups = append(list.Groups, apiGroup(name, byGroup[name]))
	}
	writeJSON(w, list)
}

func (g *Gate) serveGroup(w http.ResponseWriter, r *http.Request, m match) {
	versions := g.versions()[m.group]
	if len(versions) == 0 {
		g.refuse(w, r, ErrResource)
		return
	}
	group := apiGroup(m.group, versions)
	group.TypeMeta = metav1.TypeMeta{Kind: "APIGroup", APIVersion: "v1"}
	writeJSON(w, group)
}

func apiGroup(name string, versions []string) metav1.APIGroup {
	group := metav1.APIGroup{Name: name}
	for _, v := range versions {
		group.Versions = append(group.Versions, metav1.GroupVersionForDiscovery{GroupVersion: name + "/" + v, Version: v})
	}
	group.PreferredVersion = group.Versions[0]
	return group
}

// describe returns the discovery entry that the gate serves for r.
func (g *Gate) describe(r Resource) metav1.APIResource {
	api := metav1.APIResource{Name: r.Resource, SingularName: strings.ToLower(r.Kind), Kind: r.Kind, Namespaced: r.Namespaced,
		Verbs: metav1.Verbs{"get", "list", "watch"}}
	if slices.Contains(BuiltIn, r) {
		api.ShortNames = strings.Fields(shortNames[r.Resource])
		if slices.Contains(categoryAll, r.Resource) {
			api.Categories = []string{"all"}
		}
	} else if source, ok := g.source.(cachingSource); ok {
		if found, ok := source.Describe(r); ok {
			if !slices.Contains(found.Verbs, "watch") {
				api.Verbs = metav1.Verbs{} // get and list are served from a watch, too
			}
			found.Verbs = api.Verbs
			return found
		}
	}
	return api
}

// versions are the versions served of each group.
func (g *Gate) versions() map[string][]string {
	found := map[string][]string{}
	seen := map[string]bool{}
	for _, r := range g.source.Resources() {
		if !seen[r.APIVersion()] {
			seen[r.APIVersion()] = true
			found[r.Group] = append(found[r.Group], r.Version)
		}
	}
	return found
}

func (g *Gate) serveResources(w http.ResponseWriter, r *http.Request, m match) {
	list := metav1.APIResourceList{TypeMeta: metav1.TypeMeta{Kind: "APIResourceList", APIVersion: "v1"}}
	for _, res := range g.source.Resources() {
		if res.Group != m.group || res.Version != m.version {
			continue
		}
		list.GroupVersion = res.APIVersion()
		list.APIResources = append(list.APIResources, g.describe(res))
	}
	if list.GroupVersion == "" {
		g.refuse(w, r, ErrResource)
		return
	}
	writeJSON(w, list)
}

func writeText(w http.ResponseWriter, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	_, _ = w.Write([]byte(text)) // a client that has gone is no news
}

func writeJSON(w http.ResponseWriter, v any) {
	body, err := json.Marshal(v)
	if err != nil {
		panic("gate: our own answers always encode: " + err.Error())
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_, _ = w.Write(append(body, '\n')) // a client that has gone is no news
}
