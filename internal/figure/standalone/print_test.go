package standalone

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// crowdedStep returns a step that adds the key kN to a crowd of dots, with a motion and a mark.
func crowdedStep(n int) Step {
	const dots = 500
	shapes := make([]draw.Shape, dots+n+1)
	for i := range shapes {
		shapes[i] = draw.Shape{Key: "k" + strconv.Itoa(i-dots), X: float64(i), W: 1, H: 1, Fill: draw.TokenInk(i)}
	}
	f := Figure{Shapes: shapes, W: 600, H: 10, Moves: []diagram.Move{{Kind: diagram.Hold, DurMs: 300, Shapes: shapes[:dots+n]}}}
	f.Marks = slices.Values([]Mark{{Shapes: []draw.Shape{shapes[0], {Y: float64(n), W: 2, H: 2, Fill: draw.Lit}}}})
	return Step{Number: n, Caption: Spans("The next key is `k" + strconv.Itoa(n+1) + "`."), Wide: f, Narrow: f}
}

func TestALongFileKeepsMarkupInsteadOfShapes(t *testing.T) {
	const steps = 40
	newDoc := func() *Doc {
		return &Doc{Lang: "en", Source: &Source{}, Rest: &Rest{Step: steps - 1, Autoplay: true}}
	}
	added, whole := newDoc(), newDoc()
	for n := range steps {
		added.Add(crowdedStep(n))
		whole.Steps = append(whole.Steps, crowdedStep(n))
		held := 0
		for _, s := range added.Steps {
			held += s.Wide.countShapes() + s.Narrow.countShapes()
		}
		if held > maxHeldShapes {
			t.Fatalf("%d steps hold %d shapes, want at most %d", n+1, held, maxHeldShapes)
		}
	}
	if added.Steps[0].Wide.Shapes != nil {
		t.Error("the file is too short to drop any shapes")
	}
	files := added.Files("a")
	if !reflect.DeepEqual(files, whole.Files("a")) {
		t.Error("the files differ from those of a Doc that keeps its shapes")
	}
	if !strings.Contains(string(files[0].Data), `<span data-key=\"k1\"`) {
		t.Error("the first caption does not colour a key that only later steps draw")
	}
}

func TestAPlayDropsThePressesThatItWillNotMake(t *testing.T) {
	var state func(key string) *State
	state = func(key string) *State {
		press := func() (Result, bool) { return Result{Step: crowdedStep(0), Then: state(key + "+")}, true }
		return &State{Key: key, Calls: []Call{{Commands: "Add a", Press: press}}}
	}
	p := &Play{IsContinued: true}
	p.Start(state("first"))
	p.Start(state("second"))
	p.Compute(1)
	var kept []string
	for _, s := range p.states {
		if s.Calls[0].Press != nil {
			kept = append(kept, s.Key)
		}
	}
	if !slices.Equal(kept, []string{"second"}) {
		t.Errorf("the states %q keep their press, want only the one that is still to come", kept)
	}
}

func TestARunningAppMakesTheFirstPressToo(t *testing.T) {
	for _, c := range []struct {
		play    Play
		results int
	}{
		{Play{IsContinued: true}, 1},
		{Play{IsContinued: true, AppIsRunning: true}, 0},
		{Play{AppIsRunning: true}, 1}, // the figure is for another app, or for none
	} {
		press := func() (Result, bool) { return Result{Step: crowdedStep(0), Then: &State{Key: "after"}}, true }
		c.play.Start(&State{Calls: []Call{{Commands: "Add a", Press: press}}})
		if c.play.finish(); c.play.Len() != c.results {
			t.Errorf("continued: %v, running: %v: %d results, want %d", c.play.IsContinued, c.play.AppIsRunning, c.play.Len(), c.results)
		}
	}
}
