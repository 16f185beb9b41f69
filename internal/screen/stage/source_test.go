package stage_test

import (
	"io"
	"runtime"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/wasm/player"
)

func TestWhatEndsAPauseAtALine(t *testing.T) {
	for _, c := range []struct {
		msg  player.Msg
		step int
	}{{player.Next{}, 3}, {player.Back{}, 2}, {player.Seek{3}, 3}, {player.Toggle{}, 4}, {player.ChooseCode{player.OwnCode}, 3}, {player.ShowSide{loopplay.StateTab}, 3}} {
		p := opened("#s=dirty-and-processing&step=3&line=Add:233", listingsResponse(t))
		if !routerOf(p).Source.IsAtLine() {
			t.Fatal("the link does not pause at its line")
		}
		p.Update(noon, c.msg)
		if p.Hash.Line != "" || p.Head.Step != c.step || routerOf(p).Canvas.IsAtLine() {
			t.Errorf("after %#v, the link is %s, want the whole step %d", c.msg, routerOf(p).CurrentLink(), c.step)
		}
	}
}

func listingsResponse(t *testing.T) player.Got {
	if runtime.GOOS == "js" {
		t.Skip("reading the module cache needs the go command")
	}
	if listingsFile == "" {
		listingsFile = extract.File(t.Context(), nil, io.Discard)
	}
	return player.Got{What: stage.ListingsWhat, Code: 200, Body: []byte(listingsFile)}
}

var listingsFile string
