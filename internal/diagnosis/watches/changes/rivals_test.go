package changes

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// ownerReferences makes references from words such as "Kind/name". A final "!" marks the controller.
func ownerReferences(owners string) (all []map[string]any) {
	for owner := range strings.FieldsSeq(owners) {
		owner, isController := strings.CutSuffix(owner, "!")
		kind, name, _ := strings.Cut(owner, "/")
		all = append(all, map[string]any{"apiVersion": "example.com/v1", "kind": kind, "name": name, "uid": owner, "controller": isController})
	}
	return all
}

func TestOwnersThatTakeTurns(t *testing.T) {
	for states, want := range map[string]string{
		"A/x!,A/y!":                     "A x and A y",
		"A/x!,B/x!":                     "A x and B x",
		"A/x!,A/y!,A/z!":                "A x and A y and A z",
		"A/x! A/y,A/x A/y!":             "A x and A y",
		"B/b! A/x,B/b! A/y":             "A x and A y",
		"A/x!,,A/y!,":                   "A x and A y",
		"A/r-7d9f8b6c5!,A/r-5c4b9d7f8!": "A r-5c4b9d7f8 and A r-7d9f8b6c5",
		"A/x!,":                         "",
		"A/x A/y,":                      "",
		"A/x A/y,A/y A/x":               "",
		"A/x,A/x A/y!":                  "",
	} {
		for _, managers := range [][]string{{"op", "op"}, {"op", "other"}} {
			w, steps := newWorld(t), strings.Split(states, ",")
			o := w.create("op", "ConfigMap", "c", nil)
			w.every(second/2, 90, func(i int) { o.set(managers[i%2], "metadata.ownerReferences", ownerReferences(steps[i%len(steps)])) })
			if got := w.rivals(); got != want {
				t.Errorf("%s by %s: got %q, want %q\n%s", states, managers, got, want, w.verdict())
			}
		}
	}
}

// rivals returns the owners in the headline of a warning about them, or "".
func (w *world) rivals() string {
	for _, f := range w.Findings() {
		w.checkWords(f)
		said := Words{}.Explain(f, time.Time{})
		names, _, ok := strings.Cut(said.Headline, " each claim ")
		if ok && f.Severity == evidence.Warning && strings.HasPrefix(said.Advice, "Give each owner") {
			return names
		}
	}
	return ""
}

func TestAnAdoptionIsNoConflictUntilItRepeats(t *testing.T) {
	w := newWorld(t)
	o := w.create("op", "ConfigMap", "c", nil)
	adopt := func(i int) { o.set("op", "metadata.ownerReferences", ownerReferences([]string{"A/x!", "A/y!"}[i%2])) }
	w.every(15*second, 2, adopt)
	if got := w.verdict(); got != "" {
		t.Error(got)
	}
	w.every(15*second, 12, adopt)
	if w.rivals() != "A x and A y" {
		t.Error(w.verdict())
	}
}
