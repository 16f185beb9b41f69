package stage_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/wasm/player"
)

// A step forwards builds its picture once: what moved there ends as the picture that is shown.
func TestThePictureOfAStepIsBuiltOnce(t *testing.T) {
	p := opened("#", player.Started{})
	p.Update(noon, player.Opened{Hash: "#s=dirty-and-processing&predict=0"})
	built := func() *draw.Shape { pic, _ := p.Picture(); return &pic.Shapes[0] }
	was := built()
	p.Update(noon, player.Next{})
	moved := &routerOf(p).Canvas.LastDrawn()[0]
	if moved == was {
		t.Fatal("the step has the picture of the step before")
	}
	p.Update(noon, player.Arrived{})
	if built() != moved {
		t.Error("the picture was built again when what moved had arrived")
	}
	p.Update(noon, player.Language{To: "zh"})
	if built() == moved {
		t.Error("another language is shown in the picture from before")
	}
}
