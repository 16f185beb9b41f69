package live

import (
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// account is a session whose server permits only some requests. It fails the test if it shows an unexpected error.
type account struct {
	shop
	grants      []string // such as "pods", or "shop/pods" for one namespace
	isDown      bool     // the API server is unreachable
	owners      string   // the response with the graph of owners
	errorsShown []string
}

var allOfTheChain = []string{"deployments", "replicasets", "pods"}

var allInShop = []string{"shop/deployments", "shop/replicasets", "shop/pods"}

func (a *account) open(t *testing.T, link Link) *account {
	a.items, a.watches, a.server = workload("web", 2), map[string]effect.Watch{}, a.authorize
	for i := range a.items {
		a.rv++
		a.items[i].rv = a.rv
	}
	a.session.connect(t, link)
	return a
}

func (a *account) authorize(e Effect) bool {
	a.noteErrors()
	get, isGet := e.(effect.Get)
	if !isGet || get.What != "count" && get.What != ownersWhat {
		return a.serve(e)
	}
	u, _ := url.Parse(get.URL)
	_, inNamespace, _ := strings.Cut(u.Path, "/namespaces/")
	got := effect.Got{Run: get.Run, Gen: get.Gen, What: get.What}
	const status = `{"kind":"Status","message":"no","details":{"causes":[{"reason":%q}]}}`
	switch {
	case get.What == ownersWhat:
		got.Code, got.Body = 200, []byte(a.owners)
	case a.isDown:
		got.Code, got.Body = 503, fmt.Appendf(nil, status, "UpstreamUnreachable")
	case slices.Contains(a.grants, path.Base(u.Path)), slices.Contains(a.grants, inNamespace):
		return a.serve(e)
	default:
		got.Code, got.Body = 403, fmt.Appendf(nil, status, "UpstreamForbidden")
	}
	a.requests = append(a.requests, get.URL)
	a.send(got)
	a.noteErrors()
	return true
}

func (a *account) noteErrors() {
	for _, c := range a.clients {
		if c.problem() != nil && !slices.Contains(a.errorsShown, c.res.Name) {
			a.errorsShown = append(a.errorsShown, c.res.Name)
		}
	}
}

// view describes what is watched, which errors have ever been shown, and what is asked.
func (a *account) view() string {
	a.noteErrors()
	var names []string
	for _, r := range a.kinds() {
		names = append(names, r.Name)
	}
	view := fmt.Sprintf("%s in %q", strings.Join(names, ","), a.Res.Namespace)
	if len(a.errorsShown) > 0 {
		view += ", errors of " + strings.Join(a.errorsShown, ",")
	}
	if a.isAsking() {
		view = "asks: " + text.Plain(a.teller().Tell(a.access.question)) + strings.Join(a.errorsShown, ",")
	}
	return view
}

func (a *account) wantView(want string) {
	a.tb.Helper()
	if got := a.view(); !strings.HasPrefix(got, want) || strings.Contains(got, "errors") != strings.Contains(want, "errors") {
		a.tb.Errorf("got %s, want %s", got, want)
	}
}

func TestTheFirstViewIsOneThatTheUserMayRead(t *testing.T) {
	const (
		inContext = `,"start":{"resource":"pods","namespace":"shop"}`
		elsewhere = `,"start":{"resource":"pods","namespace":"default"}`
		onlyPods  = `,"resources":[{"version":"v1","resource":"pods","kind":"Pod","namespaced":true}]`
		jobsFirst = `,"resources":[{"group":"batch","version":"v1","resource":"jobs","kind":"Job","namespaced":true},
			{"version":"v1","resource":"pods","kind":"Pod","namespaced":true}]`
		// The server remembers that an earlier visit was refused.
		wasRefused = `,"feeds":[{"resource":"deployments.apps","state":"failed","trouble":"UpstreamForbidden"}]`
		chain      = "deployments,replicasets,pods"
	)
	for _, c := range []struct {
		name   string
		link   Link
		info   string
		grants []string
		want   string
	}{
		{"everything", Link{}, "", allOfTheChain, chain + ` in ""`},
		{"a namespace", Link{Namespace: "shop"}, "", allOfTheChain, chain + ` in "shop"`},
		{"a resource", Link{Resource: "pods"}, "", allOfTheChain, `pods in ""`},
		{"a key", Link{Token: "shop/web-1"}, "", allOfTheChain, `pods in ""`},
		{"an index", Link{Index: "byImage=.spec.containers[*].image"}, "", allOfTheChain, `pods in ""`},
		{"a selector", Link{Selector: "app=web"}, "", allOfTheChain, `pods in ""`},
		{"only Pods are served", Link{}, onlyPods, allOfTheChain, `pods in ""`},
		{"only Pods are allowed", Link{}, "", []string{"pods"}, `pods in ""`},
		{"only Pods are allowed, again", Link{}, wasRefused, []string{"pods"}, `pods in ""`},
		{"no ReplicaSets", Link{}, "", []string{"deployments", "pods"}, `pods in ""`},
		{"no Pods", Link{}, "", []string{"deployments", "replicasets"}, `deployments in ""`},
		{"the first served resource", Link{}, jobsFirst, []string{"jobs"}, `jobs in ""`},
		{"the context's namespace", Link{}, inContext, allInShop, chain + ` in "shop"`},
		{"the context's namespace for a resource", Link{Resource: "pods"}, inContext, allInShop, `pods in "shop"`},
		{"Pods in the context's namespace", Link{}, inContext, []string{"shop/pods"}, `pods in "shop"`},
		{"one namespace", Link{}, wasRefused, append([]string{"nodes"}, allInShop...), "asks: Your account may not list Deployments in all namespaces."},
		{"one namespace and a resource", Link{Resource: "pods"}, "", allInShop, "asks: Your account may not list Pods in all namespaces."},
		{"not the context's namespace", Link{}, elsewhere, allInShop, "asks: Your account may not list Deployments in default."},
		{"not the link's namespace", Link{Resource: "pods", Namespace: "bank"}, "", allInShop, `pods in "bank", errors of pods`},
		{"a part of a named chain", Link{Resource: deploymentChain}, "", []string{"deployments", "pods"}, chain + ` in "", errors of replicasets`},
		{"a resource without namespaces", Link{Resource: "nodes"}, "", allInShop, `nodes in "", errors of nodes`},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := &account{grants: c.grants}
			a.info = c.info
			a.open(t, c.link).wantView(c.want)
			if a.isAsking() && len(a.errorsShown) > 0 {
				t.Errorf("errors of %v were shown before the question", a.errorsShown)
			}
		})
	}
}

func TestTheQuestionIsAskedUntilANamespaceIsReadable(t *testing.T) {
	a := &account{grants: allInShop}
	a.info = `,"feeds":[{"resource":"deployments.apps","state":"failed","trouble":"UpstreamForbidden"}]` // in all namespaces
	a.open(t, Link{})
	before := len(a.requests)
	a.elapse(settleTime)
	a.send(answerNamespace{" "})
	a.send(answerNamespace{"Not/a name"})
	if len(a.requests) != before || !strings.Contains(a.teller().Tell(a.notice), "Not/a name") {
		t.Errorf("without a valid answer, the view sends %q and says %q", a.requests[before:], a.teller().Tell(a.notice))
	}

	a.send(answerNamespace{"bank"})
	a.wantView("asks: Your account may not list Deployments in bank.")
	if a.Link.Namespace != "" {
		t.Errorf("the link keeps the namespace %q, which cannot be read", a.Link.Namespace)
	}
	a.send(answerNamespace{" shop "})
	a.elapse(settleTime)
	a.wantView(`deployments,replicasets,pods in "shop"`)
	if got, want := a.countsByKind(), "1 Deployment, 1 ReplicaSet, 2 Pods"; got != want || a.Link.Namespace != "shop" {
		t.Errorf("got %q in %q, want %q in shop", got, a.Link.Namespace, want)
	}
	a.lang = "zh"
	if got, want := a.countsByKind(), "1 个 Deployment、1 个 ReplicaSet、2 个 Pod"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheSearchGoesOnWhenTheClusterIsBack(t *testing.T) {
	a := (&account{grants: []string{"pods"}, isDown: true}).open(t, Link{})
	a.isDown = false
	a.elapse(60 * settleTime)
	if a.resources() != "pods" || a.cachedCount() != 2 {
		t.Errorf("the view has %d objects of %s, want 2 Pods", a.cachedCount(), a.resources())
	}
}

func TestALinkNamesTheDefaultChainBeforeItCouldMeanPods(t *testing.T) {
	a := (&account{grants: allOfTheChain}).open(t, Link{})
	if a.nameDefault(Link{}); a.Link != (Link{}) {
		t.Errorf("the link has become %+v", a.Link)
	}
	a.Link.Token = "shop/web"
	if a.nameDefault(Link{}); a.Link.Resource != deploymentChain {
		t.Errorf("a link with a Deployment's key names the resource %q", a.Link.Resource)
	}
}

func TestAResourceIsNotGreyedForAnotherNamespace(t *testing.T) {
	a := &account{grants: allInShop}
	a.info = `,"feeds":[{"resource":"jobs.batch","state":"failed","trouble":"UpstreamForbidden"},
		{"resource":"nodes","state":"failed","trouble":"UpstreamForbidden"},
		{"resource":"configmaps","namespace":"shop","state":"failed","trouble":"UpstreamForbidden"}]`
	a.open(t, Link{Namespace: "shop"})
	var greyed []string
	for _, r := range a.Info.Resources {
		if a.barred(r) != "" {
			greyed = append(greyed, r.Resource)
		}
	}
	if want := []string{"nodes", "configmaps"}; !slices.Equal(greyed, want) {
		t.Errorf("got %q, want %q", greyed, want)
	}
}

func TestAViewOfPodsNamesThemWhenItsLinkLosesTheKey(t *testing.T) {
	before := Link{Token: "shop/web-66d47686b4-b0000"}
	s := (&shop{items: workload("web", 1)}).connect(t, Link{Resource: "pods"})
	s.Link = Link{}
	if s.nameDefault(before); s.Link.Resource != "pods" {
		t.Errorf("the link has the resource %q, so a reload opens another view", s.Link.Resource)
	}
}
