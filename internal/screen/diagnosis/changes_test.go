package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// answer checks the path of the latest request, and answers it with a summary.
func (b *browser) answer(path, summary string) {
	b.Helper()
	request := b.effects[len(b.effects)-1]
	if request.Value != path {
		b.Fatalf("%s asks for %s, want %s", b.page.Hash, request.Value, path)
	}
	b.send(Msg{Action: "answer", X: 200, Value: summary, Stream: request.Stream})
}

func (b *browser) links() (all []string) {
	for _, n := range flatten(b.app.View()) {
		if n.Tag() == "a" {
			all = append(all, attr(n, "href"))
		}
	}
	return all
}

func TestChangesKeepsTheNamespace(t *testing.T) {
	b := open(t, "#p=changes&ns=shop")
	b.answer("changes/0:shop", `{"namespace":"shop","origin":{"live":true,"resources":{"/Pod":"pods"}}}`)
	var withNamespace []string
	for _, href := range b.links() {
		if strings.Contains(href, "ns=") {
			withNamespace = append(withNamespace, href)
		}
	}
	if want := slices.Repeat([]string{"#p=live&ns=shop"}, 3); !slices.Equal(withNamespace, want) { // the header, its menu and the tab
		t.Errorf("the links with a namespace are %q, want %q", withNamespace, want)
	}
	if got, want := b.app.diagramLink(changes.Ref{Kind: "Pod", Namespace: "bank", Name: "web"}), "#p=live&ns=bank&res=pods&key=bank%2Fweb"; got != want {
		t.Errorf("the link to an object is %s, want %s", got, want)
	}
	b.send(Msg{Action: "object", Value: "7"})
	b.isAt("#p=changes&ns=shop")
	b.answer("changes/7:shop", `{"namespace":"shop","origin":{"live":true}}`)
	if !slices.Contains(b.links(), "#p=changes") {
		t.Errorf("no link shows all namespaces: %q", b.links())
	}
	b.visit("#p=changes")
	b.answer("changes/0", `{}`)
}

func TestChangesShowsAllNamespacesForAnInvalidName(t *testing.T) {
	for _, name := range []string{"a/b", "a%20b", "shop-", strings.Repeat("a", maxNamespace+1)} {
		b := open(t, "#p=changes&ns="+name)
		b.answer("changes/0", `{}`)
		b.sees("Showing all namespaces.")
	}
}

func TestASavedWatchIgnoresTheNamespace(t *testing.T) {
	with, without := open(t, "#p=changes&rec=sample&ns=bank"), open(t, "#p=changes&rec=sample")
	if words(with.app.View()) != words(without.app.View()) || !slices.Equal(with.links(), without.links()) {
		t.Errorf("ns changes the sample: %s", words(with.app.View()))
	}
}

func TestLinksToLiveReturnToItsObjects(t *testing.T) {
	const watched = "#p=live&ns=shop&res=services&selector=app%3Dweb&index=byType%3D.spec.type"
	b := open(t, "#p=controller")
	b.page.Live = watched
	b.visit("#p=controller")
	if !slices.Contains(b.links(), watched) {
		t.Errorf("the links are %q, want %s among them", b.links(), watched)
	}
	b.visit("#p=changes&ns=shop")
	b.answer("changes/0:shop", `{"namespace":"shop","origin":{"live":true,"resources":{"/Pod":"pods","/Service":"services"}}}`)
	for object, want := range map[changes.Ref]string{
		{}: watched,
		{Kind: "Service", Namespace: "shop", Name: "db"}: "#p=live&ns=shop&res=services&index=byType%3D.spec.type&key=shop%2Fdb",
		{Kind: "Pod", Namespace: "shop", Name: "db"}:     "#p=live&ns=shop&res=pods&key=shop%2Fdb",
	} {
		if got := b.app.diagramLink(object); got != want {
			t.Errorf("the link to %v is %s, want %s", object, got, want)
		}
	}
}
