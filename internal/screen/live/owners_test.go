package live

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/live/feed"
)

func isOwnersRequest(url string) bool { return strings.HasPrefix(url, "informerscope/v1/owners") }

func TestTheMenuOffersWhatACustomResourceOwns(t *testing.T) {
	a := &account{grants: append([]string{"fleets"}, allOfTheChain...), owners: `{"edges":[]}`}
	a.open(t, Link{Namespace: "shop"})
	if first := a.menuChains()[0].name; first != "Deployments and what they own" || !slices.Contains(a.requests, "informerscope/v1/owners/shop") {
		t.Fatalf("the menu begins with %q after the requests %q", first, a.requests)
	}

	a.owners = `{"edges":[{"owner":"apps/v1/replicasets","owned":"pods"},{"owner":"apps/v1/deployments","owned":"apps/v1/replicasets"},
		{"owner":"example.com/v1/fleets","owned":"configmaps"},{"owner":"example.com/v1/fleets","owned":"apps/v1/deployments"}]}`
	a.send(findOwners{})
	want := menuChain{"Fleets and what they own", "example.com/v1/fleets," + deploymentChain}
	if got := a.menuChains(); got[0] != want || got[1].resources != deploymentChain {
		t.Fatalf("the menu has %q, want %q and then the built-in chains", got, want)
	}
	a.send(Choose{want.resources, "shop"})
	if menu := textOf(a.resourceMenu()); strings.Count(menu, "Fleets") != 1 || strings.Contains(menu, "→") {
		t.Errorf("the menu is %q", menu)
	}
	a.lang = "zh"
	if got := a.menuChains()[0].name; got != "Fleet 及其拥有的对象" {
		t.Errorf("got %q", got)
	}

	before := len(a.requests)
	a.elapse(10 * settleTime)
	if slices.ContainsFunc(a.requests[before:], isOwnersRequest) {
		t.Errorf("an idle page has sent %q", a.requests[before:])
	}
}

func TestTheDefaultResourcesNeedNoSearchForOwners(t *testing.T) {
	a := &account{grants: allOfTheChain}
	a.info = `,"resources":[{"version":"v1","resource":"pods","kind":"Pod","namespaced":true},{"version":"v1","resource":"nodes","kind":"Node"}]`
	a.open(t, Link{}).send(findOwners{})
	if slices.ContainsFunc(a.requests, isOwnersRequest) {
		t.Errorf("the view has sent %q", a.requests)
	}
}

func TestKindsHaveTheirOwnPlurals(t *testing.T) {
	a := &account{}
	a.info = `,"resources":[{"group":"a.io","version":"v1","resource":"netpolicies","kind":"NetPolicy"},
		{"group":"a.io","version":"v1","resource":"redises","kind":"Redis"},{"group":"a.io","version":"v1","resource":"later"},
		{"group":"a.io","version":"v1","resource":"clusters","kind":"Cluster"},{"group":"b.io","version":"v1","resource":"clusters","kind":"Cluster"}]`
	a.open(t, Link{})
	var got []string
	for _, r := range a.Info.Resources {
		got = append(got, a.distinctName(feed.Resource{Group: r.Group, Version: r.Version, Name: r.Resource}))
	}
	if want := []string{"NetPolicies", "Redises", "later", "Clusters.a.io", "Clusters.b.io"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
