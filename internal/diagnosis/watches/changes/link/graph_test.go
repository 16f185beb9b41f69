package link

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// cluster sends a Store one event a second.
type cluster struct {
	*history.Store
	t *testing.T
}

func newCluster(t *testing.T) cluster {
	s := history.New()
	detect.New(s)
	s.Advance(time.Unix(1000, 0))
	return cluster{s, t}
}

// write sends an object, such as "Pod/web", once for each body. An owner can follow its name after a slash.
func (c cluster) write(object, writer string, bodies ...string) *history.Record {
	parts := strings.Split(object+"/", "/")
	ref := history.Ref{Kind: parts[0], Namespace: "shop", Name: parts[1]}
	for _, body := range bodies {
		o, err := history.ParseObject(fmt.Appendf(nil, `{"apiVersion":"v1","kind":%q,"metadata":{"name":%q,"namespace":"shop","ownerReferences":[{"kind":"Owner","name":%q}],
			"managedFields":[{"manager":%q,"fieldsV1":{"f:spec":{},"f:status":{}}}]},%s}`, ref.Kind, ref.Name, parts[2], writer, body), history.Type{})
		if err != nil {
			c.t.Fatal(err)
		}
		c.Add(history.Event{Type: history.TypeAdded, At: c.Now().Add(time.Second), Object: o})
	}
	return c.Find(ref)
}

// counting returns three bodies from a format with one number.
func counting(format string) []string {
	return []string{fmt.Sprintf(format, 1), fmt.Sprintf(format, 2), fmt.Sprintf(format, 3)}
}

func TestWhoRefersToAnObject(t *testing.T) {
	c, refers := newCluster(t), counting(`"spec":{"secretName":"s","n":%d}`)
	c.write("Widget/changing", "op", refers...)
	c.write("Widget/quiet", "op", refers[0])
	c.write("Widget/responding", kubernetes, refers...)
	c.write("Pod/reading", "op", refers...)
	c.write("Widget/other-kind", "op", counting(`"spec":{"configMapName":"s","n":%d}`)...)
	c.write("Widget/other-namespace", "op", counting(`"spec":{"secretRef":{"name":"s","namespace":"lab"},"n":%d}`)...)
	got := newGraph(c.Store, nil).referrersOf(history.Ref{Kind: "Secret", Namespace: "shop", Name: "s"})
	if len(got) != 1 || got[0].Ref.Name != "changing" {
		t.Errorf("got %d objects", len(got))
	}
}

func TestTheMembersOfAGroup(t *testing.T) {
	c := newCluster(t)
	for object := range strings.FieldsSeq("Pod/a-1/o Pod/a-11/o Pod/a-main/o Pod/b-1/o Pod/a-2/other Secret/s-bcdf1 Secret/s-bcdf2 Secret/s-main") {
		c.write(object, "op", `"spec":{}`)
	}
	for subject, want := range map[[3]string]int{{"Pod", "a-*", "a-1"}: 3, {"Pod", "a-1", "a-1"}: 1, {"Secret", "s-*", "s-bcdf1"}: 2} {
		seen := detect.Observation{Subject: history.Ref{Name: subject[1]}, Object: history.Ref{Kind: subject[0], Namespace: "shop", Name: subject[2]}}
		if got := len(newGraph(c.Store, nil).nodeOf(&seen).Records); got != want {
			t.Errorf("%s has %d members, want %d", subject, got, want)
		}
	}
}

func TestChangesThatNoRuleReports(t *testing.T) {
	spec, status := counting(`"spec":{"n":%d}`), counting(`"spec":{"n":3},"status":{"n":%d}`)
	for name, c := range map[string]struct {
		writer string
		bodies []string
		kind   string // of an observation
		want   string
	}{
		"a spec":            {"op", spec, "", "spec.n;"},
		"a busier status":   {"op", slices.Concat(spec, status), "", "spec.n;"},
		"only a status":     {"op", status, "", "status.n;"},
		"an unknown status": {"", status, "", ""},
		"one change":        {"op", spec[:2], "", ""},
		"Kubernetes":        {kubernetes, spec, "", ""},
		"a reported field":  {"op", spec, detect.KindLoop, "spec.n;"},
		"a new object":      {"op", spec, detect.KindPile, ";"},
		"a stuck object":    {"op", spec[:1], detect.KindStuck, ""},
	} {
		cl := newCluster(t)
		o := cl.write("Widget/a", c.writer, c.bodies...)
		g, got := newGraph(cl.Store, nil), ""
		if c.kind != "" {
			g.add(g.nodeOf(&detect.Observation{Kind: c.kind, Object: o.Ref, Paths: []string{"spec.n"}}))
		}
		for _, n := range g.nodesAt(o) {
			got += n.Path + ";"
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAStuckOwnerIsASymptomOfItsRecreatedDependents(t *testing.T) {
	stuck, recreations := series(detect.KindStuck, "owner", "", "", 0), series(detect.KindRecreate, "a", "", "op", 0)
	recreations.Seen.Variant = detect.VariantDeleting
	recreations.Seen.Owner = stuck.Object
	if got := leads(graphOf(), recreations, stuck); got != "[recreate-loop]" {
		t.Errorf("got %s", got)
	}
}

func TestOnlyKubernetesTakesSeveralStepsForOneCause(t *testing.T) {
	cause := loop("a", "spec.x", "op")
	for writer, want := range map[string]bool{kubernetes: true, "op": false} {
		effect := seriesAt(detect.KindLoop, "b", "spec.x", writer, 2, 12, 22, 32, 42, 52, 62, 72)
		effect.Seen.Level = detect.Note
		if got := (edge{cause: cause, effect: effect, Timing: timingOf(cause, effect)}).isTimely(); got != want {
			t.Errorf("%s: got %t", writer, got)
		}
	}
}

func TestAnOlderObjectNeedsAnOwnerOrAPrefixToBeInAGroup(t *testing.T) {
	for name, c := range map[string]struct {
		older, created, subject string
		members                 int
	}{
		"one owner":  {"Secret/token/o", "Secret/build/o", "*", 2},
		"one prefix": {"Secret/s-bcdf1", "Secret/s-bcdf2", "s-*", 2},
		"one kind":   {"Secret/token", "Secret/build", "*", 1},
	} {
		cl := newCluster(t)
		cl.write(c.older, "op", `"spec":{}`).Created = 0
		seen := detect.Observation{Subject: history.Ref{Name: c.subject}, Object: cl.write(c.created, "op", `"spec":{}`).Ref}
		if got := len(newGraph(cl.Store, nil).nodeOf(&seen).Records); got != c.members {
			t.Errorf("%s: got %d members, want %d", name, got, c.members)
		}
	}
}

func TestRolloutsLeadInPlaceOfTheirCause(t *testing.T) {
	// A cause that is no problem itself does not join two warnings.
	for level, want := range map[detect.Level]string{detect.Warning: "[rollout-loop]", detect.Note: "[fight rollout-loop]"} {
		secret := loop("secret", "data", "issuer")
		secret.Seen.Level = level
		fight := series(detect.KindFight, "user", "status.conditions", "issuer", 1)
		rollouts := series(detect.KindRollout, "web", "spec.template", "reloader", 1)
		g := graphOf(edge{cause: secret, effect: fight}, edge{cause: secret, effect: rollouts})
		if got := leads(g, fight, rollouts, secret); got != want {
			t.Errorf("at level %d, got %s, want %s", level, got, want)
		}
	}
}
