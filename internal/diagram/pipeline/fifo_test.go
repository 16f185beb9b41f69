package pipeline

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// labelsIn returns the labels of some parts in one line.
func labelsIn(d *Diagram, parts ...string) string {
	var all []string
	for _, s := range d.Shapes {
		for _, part := range parts {
			if s.Kind == draw.Words && contains(d.Parts[part], boundsOf(s)) {
				all = append(all, strings.Fields(label(s))...)
			}
		}
	}
	return strings.Join(all, " ")
}

// A DeltaFIFO subtracts a key before it processes the key, and a RealFIFO afterwards. With atomic events, the whole
// list is one item.
func TestAFigureAboutTheInitialListShowsItsCount(t *testing.T) {
	const server = "server: soup@1 invoice@2 pie@3; ; start; "
	const pop = server + "reflector list; reflector replace; controller pop"
	for source, want := range map[string]string{
		"engines: classic; " + server + "reflector list":                    `populated false HasSynced false`,
		"engines: classic; " + server + "reflector list; reflector replace": `initialPopulationCount 3 HasSynced false`,
		"engines: classic; " + pop:                                          `initialPopulationCount 2 HasSynced waits`,
		"engines: classic; view: all; " + pop:                               `initialPopulationCount 2 HasSynced waits`,
		"engines: classic; " + pop + "; run until idle":                     `initialPopulationCount 0 HasSynced true`,
		"engines: ordered; " + pop:                                          `initialPopulationCount 3 HasSynced waits`,
		"engines: atomic; " + server + "reflector list; reflector replace":  `initialPopulationCount 1 HasSynced false`,
		"engines: classic; server: soup@1 invoice@2; ; start":               `initialPopulationCount 2 → 0 HasSynced true`,
	} {
		steps, _ := block(t, source)
		inPosts(t, source, func(where string, v View, step Step) {
			got := labelsIn(Draw(step, v), FIFOPart, footerPart)
			want := strings.ReplaceAll(want, "waits", v.Text("stage.fifo.waits"))
			if step.State.Seq == steps[len(steps)-1].State.Seq && !strings.Contains(got, want) {
				t.Errorf("%s: got %q, want %q", where, got, want)
			}
		})
	}
}

func TestAResyncWithinOneStepIsSeenInTheFIFO(t *testing.T) {
	const resync = "resync: 30s; ; create soup; create invoice; +30s"
	for source, want := range map[string]string{
		"engines: classic; " + resync:                              `Sync .*✓.*Sync .*✓|Sync ×2 ✓`,
		"engines: ordered; " + resync:                              `Sync .*✓.*Sync .*✓|Sync ×2 ✓`,
		"engines: atomic; " + resync:                               `SyncAll ✓`,
		"engines: classic; view: all; " + resync:                   `Sync .*✓`,
		"engines: classic; resync: 10s; ; create soup; +30s":       `^[^✓]*Sync [^✓]*✓[^✓]*$`,
		"engines: classic; " + resync + "; update soup":            `^[^✓]*$`,
		"engines: classic; resync: 30s; ; create soup; create pie": `^[^✓]*$`,
	} {
		steps, _ := block(t, source)
		inPosts(t, source, func(where string, v View, step Step) {
			if step.State.Seq != steps[len(steps)-1].State.Seq {
				return
			}
			m := motionOf(step, v)
			if got := labelsIn(m.still, FIFOPart); !regexp.MustCompile(want).MatchString(got) {
				t.Errorf("%s: got %q, want %s", where, got, want)
			}
			for _, fault := range m.GeometryFaults() {
				t.Errorf("%s: %s", where, fault)
			}
		})
	}
}

func TestARecordedDeltaFIFOHasItsCountDuringAPop(t *testing.T) {
	steps, plan := block(t, "engines: classic; server: soup@1 invoice@2 pie@3; ; start; reflector list; reflector replace; controller pop")
	popped := steps[len(steps)-1]
	// A recording has the Pop without the new count.
	recorded := Step{State: popped.Prev.Apart(), Prev: popped.Prev}
	for _, e := range popped.State.Recorder().Since(popped.Prev.Seq + 1) {
		if recorded.State.Apply(e); e.Op == trace.FIFOBegin {
			break
		}
	}
	got := labelsIn(Draw(recorded, postView(624, "en", plan, []Step{recorded})), FIFOPart)
	if recorded.State.FIFO.Left != 3 || !strings.Contains(got, "initialPopulationCount 2") {
		t.Errorf("the trace counts %d, and the FIFO shows %q", recorded.State.FIFO.Left, got)
	}
}

func TestARemovedObjectShowsItsLastStoredVersion(t *testing.T) {
	const source = "view: fifo; server: soup@1; ; start; run until idle; step gone {; update soup; delete soup; run until idle; }"
	steps, _ := block(t, source)
	inPosts(t, source, func(where string, v View, step Step) {
		got := labelsIn(Draw(step, v), StorePart)
		if step.State.Seq == steps[len(steps)-1].State.Seq && (strings.Contains(got, "@1") || !strings.Contains(got, "soup")) {
			t.Errorf("%s: the store has %q", where, got)
		}
	})
}
