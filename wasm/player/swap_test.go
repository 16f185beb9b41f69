package player

import (
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
)

func TestNextSwapPausesAtEachComparison(t *testing.T) {
	const first, second = "d 1 s  <  a 5 s: swap", "d 1 s  <  b 3 s: swap"
	p := opened("#s=inside-the-heap&step=4")
	for i, c := range []struct {
		press Msg
		step  int
		says  string
	}{
		{NextSwap{}, 4, first},
		{Key{Name: "w"}, 4, second},
		{Back{}, 4, first},
		{Next{}, 4, ""},
		{NextSwap{}, 5, "e 2 s  <  b 3 s: swap"},
		{NextSwap{}, 5, "e 2 s  >  d 1 s: no swap"},
		{NextSwap{}, 5, ""},
		{NextSwap{}, 6, ""},
		{NextSwap{}, 6, ""}, // a question opens
		{NextSwap{}, 7, "a 500 ms  <  e 2 s: swap"},
		{Seek{7}, 7, ""},
	} {
		p.Update(noon, c.press)
		pic, _ := p.Picture()
		if says := diagram.StopText(pic.Shapes); p.Head.Step != c.step || says != c.says {
			t.Fatalf("press %d: step %d says %q, want step %d and %q", i, p.Head.Step, says, c.step, c.says)
		}
	}
	if OffersSwaps(opened("#s=inside-the-heap&step=4&view=heap")) {
		t.Error("the view heap offers swaps")
	}
}
