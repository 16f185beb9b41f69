package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

func TestNextSwapPausesAtEachComparison(t *testing.T) {
	const first, second = "d 1 s  <  a 5 s: swap", "d 1 s  <  b 3 s: swap"
	p := opened("#s=inside-the-heap&step=4")
	for i, c := range []struct {
		press screen.Msg
		step  int
		says  string
	}{
		{stage.NextSwap{}, 4, first},
		{screen.Key{Name: "w"}, 4, second},
		{stage.Back{}, 4, first},
		{stage.Proceed{}, 4, ""},
		{stage.NextSwap{}, 5, "e 2 s  <  b 3 s: swap"},
		{stage.NextSwap{}, 5, "e 2 s  >  d 1 s: no swap"},
		{stage.NextSwap{}, 5, ""},
		{stage.NextSwap{}, 6, ""},
		{stage.NextSwap{}, 6, ""}, // a question opens
		{stage.NextSwap{}, 6, ""}, // and waits
		{stage.Proceed{}, 7, ""},
		{stage.NextSwap{}, 7, "a 500 ms  <  e 2 s: swap"},
		{stage.Seek{N: 7}, 7, ""},
	} {
		p.Update(noon, c.press)
		pic, _ := p.Canvas.Picture()
		if says := diagram.StopText(pic.Shapes); p.Head().Step != c.step || says != c.says {
			t.Fatalf("press %d: step %d says %q, want step %d and %q", i, p.Head().Step, says, c.step, c.says)
		}
	}
	if opened("#s=inside-the-heap&step=4&view=heap").Transport.OffersSwaps() {
		t.Error("the view heap offers swaps")
	}
}
