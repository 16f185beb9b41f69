package changes

import (
	"fmt"
	"testing"
	"time"
)

// fightIn makes two writers overwrite a field of a new object ten times.
func (w *world) fightIn(t *testing.T, namespace, kind string) {
	for i := range 11 {
		w.version++
		object, err := ParseObject(fmt.Appendf(nil, `{"apiVersion":"v1","kind":%q,"metadata":{"name":"web","namespace":%q,"resourceVersion":"%d",
			"managedFields":[{"manager":"writer-%d","fieldsV1":{"f:spec":{"f:size":{}}}}]},"spec":{"size":%[4]d}}`, kind, namespace, w.version, i%2), Type{})
		if err != nil {
			t.Fatal(err)
		}
		event := Event{Type: TypeModified, At: w.now, Object: object}
		if i == 0 {
			event.Type = TypeListed
		}
		w.Add(event)
		w.wait(100 * time.Millisecond)
	}
}

func TestASummaryOfOneNamespaceCountsTheFindingsOutside(t *testing.T) {
	w := newWorld(t)
	w.fightIn(t, "shop", "Widget")
	w.fightIn(t, "bank", "Widget")
	w.fightIn(t, "", "Gadget")
	for namespace, want := range map[string]string{
		"":      "30 changes, 3 objects, 3 rows, 2 findings, outside {0 0}",
		"shop":  "10 changes, 1 objects, 1 rows, 1 findings, outside {2 0}",
		"empty": "0 changes, 0 objects, 0 rows, 0 findings, outside {2 0}",
	} {
		s := w.SummaryIn(namespace, 0)
		got := fmt.Sprintf("%d changes, %d objects, %d rows, %d findings, outside %v", s.Changes, s.Objects, len(s.Rows), len(s.Findings), s.Outside)
		if got != want {
			t.Errorf("in %q: %s, want %s", namespace, got, want)
		}
	}
	s := w.SummaryIn("bank", 0)
	if f := s.Findings[0]; f.Object.Namespace != "bank" || f.ObjectCount != 1 || s.History.Object != f.Object {
		t.Errorf("the finding is about %v, and the history about %v; want only the object in bank", f.Objects, s.History.Object)
	}
	w.Expire(w.now.Add(time.Hour))
	if s := w.SummaryIn("bank", 0); s.Changes != 10 || s.Objects != 0 {
		t.Errorf("%d changes of %d objects after the histories expired, want 10 and 0", s.Changes, s.Objects)
	}
}

func TestBusierNamespacesDoNotTakeTheRowsOfTheChosenOne(t *testing.T) {
	w := newWorld(t)
	for i := range maxRows + 1 {
		w.fightIn(t, fmt.Sprint("team-", i), "Widget")
	}
	w.create("helm", "Widget", "quiet", nil)
	if rows := w.SummaryIn("shop", 0).Rows; len(rows) != 1 || rows[0].Object.Name != "quiet" {
		t.Errorf("the rows are %v, want only shop/quiet", rows)
	}
}

func TestAFindingBelongsToTheNamespacesOfItsEffects(t *testing.T) {
	cause := Finding{Object: Ref{Kind: "Gadget", Name: "all"}, Cascade: []Link{{Object: Ref{Kind: "Pod", Namespace: "shop", Name: "web"}}}}
	stuck := Finding{Object: Ref{Kind: "Namespace", Name: "shop"}}
	note := Finding{Object: Ref{Kind: "Pod", Namespace: "bank", Name: "web"}}
	inside, outside := findingsIn("shop", []Finding{cause, stuck, note})
	if len(inside) != 2 || outside != (Outside{Others: 1}) {
		t.Errorf("%d findings inside and %+v outside, want 2 and one other", len(inside), outside)
	}
}
