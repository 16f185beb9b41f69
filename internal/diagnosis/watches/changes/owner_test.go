package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestOnlyAValidOwnerIsCalledTheOwner(t *testing.T) {
	const child = `{"apiVersion":"v1","kind":"Part","metadata":{"name":"p","namespace":%q,"uid":"p%d",
		"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Widget","name":"w","uid":"right"}]}}`
	for name, c := range map[string]struct{ namespace, owner, says, advice string }{
		"valid":          {"shop", `"name":"w","namespace":"shop","uid":"right"`, "The owner of p is Widget shop/w.", "audit log"},
		"cluster-scoped": {"shop", `"name":"w","uid":"right"`, "The owner of p is Widget w.", "audit log"},
		"unseen":         {"shop", `"name":"w","namespace":"far","uid":"namesake"`, "names Widget w, which had no event", "another namespace than shop"},
		"elsewhere":      {"shop", `"name":"w","namespace":"far","uid":"right"`, "Widget far/w is in another namespace", "only in shop"},
		"replaced":       {"shop", `"name":"w","namespace":"shop","uid":"new"`, "Widget shop/w has another UID", "compares UIDs"},
		"namespaced":     {"", `"name":"w","namespace":"shop","uid":"right"`, "cannot own a cluster-scoped object", "audit log"},
	} {
		w := newWorld(t)
		w.Add(Event{Type: TypeModified, At: w.now, Object: parse(t, `{"metadata":{`+c.owner+`}}`)})
		w.every(second, 16, func(i int) {
			w.Add(Event{Type: []string{TypeAdded, TypeDeleted}[i%2], At: w.now, Object: parse(t, fmt.Sprintf(child, c.namespace, i/2))})
		})
		f := w.Findings()[0]
		w.checkWords(f)
		got := Words{}.Explain(f, time.Time{})
		if !strings.Contains(got.Headline+got.Detail, c.says) || !strings.Contains(got.Advice, c.advice) {
			t.Errorf("%s: %s %s %s", name, got.Headline, got.Detail, got.Advice)
		}
	}
}

func TestAPileNamesItsInvalidOwner(t *testing.T) {
	const child = `{"apiVersion":"v1","kind":"Part","metadata":{"name":"p-%d","generateName":"p-",
		"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Widget","name":"w","uid":"u"}]}}`
	w := newWorld(t)
	w.Add(Event{Type: TypeModified, At: w.now, Object: parse(t, `{"metadata":{"name":"w","namespace":"shop","uid":"u"}}`)})
	w.every(2*second, 30, func(i int) { w.Add(Event{Type: TypeAdded, At: w.now, Object: parse(t, fmt.Sprintf(child, i))}) })
	if got := (Words{}).Explain(w.Findings()[0], time.Time{}).Detail; !strings.Contains(got, "of p-* is invalid, because Widget shop/w is namespaced") {
		t.Error(got)
	}
}
