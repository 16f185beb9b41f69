package stage_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

// A step forwards builds its picture once: what moved there ends as the picture that is shown.
func TestThePictureOfAStepIsBuiltOnce(t *testing.T) {
	p := opened("#", router.Started{})
	p.Update(noon, screen.Opened{Hash: "#s=dirty-and-processing&predict=0"})
	built := func() *draw.Shape { pic, _ := p.Canvas.Picture(); return &pic.Shapes[0] }
	was := built()
	p.Update(noon, stage.Proceed{})
	moved := &p.Canvas.LastDrawn()[0]
	if moved == was {
		t.Fatal("the step has the picture of the step before")
	}
	p.Update(noon, stage.Arrived{})
	if built() != moved {
		t.Error("the picture was built again when what moved had arrived")
	}
	p.Update(noon, router.Language{To: "zh"})
	if built() == moved {
		t.Error("another language is shown in the picture from before")
	}
}
