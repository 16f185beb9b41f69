package stage_test

import (
	"io"
	"runtime"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestWhatEndsAPauseAtALine(t *testing.T) {
	for _, c := range []struct {
		msg  screen.Msg
		step int
	}{{stage.Proceed{}, 3}, {stage.Back{}, 2}, {stage.Seek{3}, 3}, {stage.Toggle{}, 4}, {stage.ChooseCode{route.OwnCode}, 3}, {stage.ShowSide{loopplay.StateTab}, 3}} {
		p := opened("#s=dirty-and-processing&step=3&line=Add:233", listingsResponse(t))
		if !p.Source.IsAtLine() {
			t.Fatal("the link does not pause at its line")
		}
		p.Update(noon, c.msg)
		if p.Hash.Line != "" || p.Head().Step != c.step || p.Canvas.IsAtLine() {
			t.Errorf("after %#v, the link is %s, want the whole step %d", c.msg, p.CurrentLink(), c.step)
		}
	}
}

func listingsResponse(t *testing.T) effect.Got {
	if runtime.GOOS == "js" {
		t.Skip("reading the module cache needs the go command")
	}
	if listingsFile == "" {
		listingsFile = extract.File(t.Context(), nil, io.Discard)
	}
	return effect.Got{What: stage.ListingsWhat, Code: 200, Body: []byte(listingsFile)}
}

var listingsFile string
