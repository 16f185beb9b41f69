package film

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestShortScenariosLeadWithTheOutcome(t *testing.T) {
	for steps, want := range map[string]string{
		"create a;update a": "**The cache now has `a@3`.** The handler `h1` gets OnUpdate(`a`).",
		"engines: atomic;step both {;create a;delete a;}": "**The cache no longer has `a`.**",
		"step both {;create a;delete a;}":                 "**One PopBatch takes 2 deltas from the FIFO.** The handler",
		"create a;resync":                                 "**A resync calls OnUpdate for the unchanged `a`.**",
		"hold controller;create a":                        "**The Added delta for `a` goes into the FIFO.**",
		"handlers: x y=3s;create a;delete a":              "**`y` has one notification pending, and `x` has none.**",
		"create a;Get;update a":                           "**`a` is marked dirty again while W1 holds it.**",
		"AddAfter a 2s;+1s;+1s W1 Get":                    "**W1 takes `a`, whose delay has ended.**",
		"Add a;Get;W1 fail;+5ms;Get;Forget":               "**Forget resets the failure count of `a`.**",
		"Add a@1/n1;Add b@2/n2;ByIndex nodeName n2":       "**ByIndex finds `b` under `nodeName=n2`.** It reads 1 of the 2",
		"step two {;Add a;Update a;};Pop":                 "**One Pop takes `a` with all its 2 deltas.**",
		"create a;partition;delete a;heal error(410);+9s": "**The new list lacks `a`, so OnDelete gets a tombstone.**",
	} {
		l, err := scenarios.Parse("x.iq", strings.ReplaceAll(steps, ";", "\n"))
		if err != nil {
			t.Fatal(err)
		}
		f, err := Record(l, l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		if got := f.Beat(f.Last(), "en"); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", steps, got, want)
		}
		for n := 1; n <= f.Last(); n++ {
			for _, lang := range scenarios.Languages {
				if got := f.Beat(n, lang); !strings.HasPrefix(got, "**") || strings.Count(got, "**") != 2 || strings.Contains(got, "{") {
					t.Errorf("%s: step %d says %s", steps, n, got)
				}
			}
		}
	}
}
