package pipeline

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// block returns the steps of a post's code block. Semicolons separate its lines.
func block(t *testing.T, source string) (steps []Step, plan string) {
	t.Helper()
	l := parsed(t, "block.iq", strings.ReplaceAll(source, "; ", "\n")+"\n")
	return stepsOf(t, l, l.Engines[len(l.Engines)-1]), l.View
}

func hasLabel(shapes []draw.Shape, text string) bool {
	return slices.ContainsFunc(shapes, func(s draw.Shape) bool { return label(s) == text })
}

func TestOnlyAFigureThatUsesTheOverlapDrawsIt(t *testing.T) {
	for source, want := range map[string]bool{
		"AddAfter soup 5s; +5s W1 Get; W1 Done":               false,
		"create soup; W1 Get; W1 fail":                        false,
		"Add soup; W1 Get; Add soup":                          true,
		"Add soup; W1 Get; step both {; Add soup; W1 Done; }": true,
	} {
		steps, plan := block(t, source)
		for room := range rooms {
			v := viewIn(room, plan, steps)
			for n, step := range steps {
				d := Draw(step, v)
				if isDrawn := d.queue.BothW > 0; isDrawn != want || hasLabel(d.Shapes, v.Text("diagram.both")) != want {
					t.Errorf("%s, step %d at %v px: the overlap is drawn: %v", source, n, v.W, isDrawn)
				}
			}
		}
	}
}

func TestTheOverlapAppearsForAReadersCall(t *testing.T) {
	steps, plan := block(t, "Add soup; W1 Get; Add soup")
	figure, call := steps[:3], steps[3]
	for room := range rooms {
		v := viewIn(room, plan, figure)
		v.Sizer = v.Sizer.Branch(call.State.Recorder(), call)
		m := motionOf(call, v)
		if !slices.ContainsFunc(m.still.Items, func(item Item) bool { return item.Place == BothPart }) {
			t.Errorf("at %v px, soup is not in both sets", v.W)
		}
		if faults := append(m.GeometryFaults(), m.truthFault()); faults[0] != "" {
			t.Errorf("at %v px: %s", v.W, faults[0])
		}
	}
}

// The track to the Indexer goes straight down, and only the notes of the lanes stand between the two.
func TestTheIndexerIsRightBelowTheTrack(t *testing.T) {
	const writes = "create soup n1; create invoice n2; "
	for _, source := range []string{
		writes + "update soup",
		writes + "W1 Get; W2 Get; update soup; W1 fail",
		"indexes: byNode=.spec.nodeName; ; " + writes + "W1 Get",
		"indexes: byNode=.spec.nodeName; ; " + writes + "delete soup",
		"resync: 30s; handlers: h1=observe h2=observe; ; " + writes + "+30s",
	} {
		steps, plan := block(t, source)
		for room := range rooms {
			v := viewIn(room, plan, steps)
			if v.narrow() { // the main track itself passes the Indexer
				continue
			}
			v.H = v.Sizer.Height(v)
			d := Draw(steps[len(steps)-1], v)
			way := route(d, d, d.stops[FIFOPart], d.stops[StorePart])
			turnsBack := false
			for i := 1; i < len(way); i++ {
				turnsBack = turnsBack || way[i].X < way[i-1].X && way[i].Y < d.Parts[StorePart].Y
			}
			if way == nil || turnsBack {
				t.Errorf("%s at %v px: the way to the Indexer is %v", source, v.W, way)
			}
			if gap := d.Parts[StorePart].Y - d.Parts[FIFOPart].Bottom(); gap > metricsOf(v).gap {
				t.Errorf("%s at %v px: %v px are empty above the Indexer", source, v.W, gap)
			}
		}
	}
}
