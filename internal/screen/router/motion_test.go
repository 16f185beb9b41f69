package router_test

import (
	"reflect"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestAStepPlaysInLayers(t *testing.T) {
	p := animated("#s=first-light&predict=0&step=1", laptopWindow)
	for _, m := range []screen.Msg{stage.Proceed{}, stage.Back{}} {
		passing := 0
		for _, e := range p.Update(noon, m) {
			move, _ := e.(effect.Move)
			for ms := 0.0; ms < move.Ms; ms += 50 {
				f := move.Layers(ms)
				passing += len(f.Passing)
				if !reflect.DeepEqual(f.Shapes, move.Frame(ms)) {
					t.Fatalf("%T: the layers differ from the frame at %v ms", m, ms)
				}
			}
		}
		if passing == 0 {
			t.Errorf("%T: no token was in transit", m)
		}
	}
}
