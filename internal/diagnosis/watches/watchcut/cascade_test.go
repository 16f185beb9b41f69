package watchcut

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestACutKeepsTheLinksOfACascade(t *testing.T) {
	w := New()
	for line := range strings.Lines(synthetic.Harms(true)) {
		var e struct {
			Type   string
			Time   time.Time
			Object json.RawMessage
		}
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatal(err)
		}
		if object, err := changes.ParseObject(e.Object, changes.Type{}); err == nil {
			w.Add(watchfile.Entry{Event: changes.Event{Type: e.Type, At: e.Time, Object: object}})
		}
	}
	describe := func(f changes.Finding) string {
		s := fmt.Sprint(f.Severity, " ", f.ID(), " ", f.Object)
		for _, l := range f.Cascade {
			s += fmt.Sprint(" > ", l.Writer, " ", l.Relation, " ", l.Change)
		}
		return s
	}
	var sent []changes.Finding // the web app gets its findings as JSON
	encoded, _ := json.Marshal(w.Tracker.Findings())
	if err := json.Unmarshal(encoded, &sent); err != nil || len(sent) != 4 || len(sent[0].Cascade) != 4 {
		t.Fatalf("%v: %s", err, encoded)
	}
	for _, f := range sent {
		for _, g := range w.Tracker.Genuine(f.ID()) {
			if isCause := g.Kind == f.Kind; !isCause && !g.Symptom {
				t.Errorf("%s does not name %+v as a symptom", f.ID(), g)
			}
		}
		cut := w.Finding(f)
		s := replay(cut).Summary(0)
		if len(s.Findings) != 1 || describe(s.Findings[0]) != describe(f) || len(s.Missing) > 0 || len(cut) > len(w.Entries)/4 {
			t.Errorf("the cut for %s has %d entries, misses %v and gives %+v", describe(f), len(cut), s.Missing, s.Findings)
		}
	}
}
