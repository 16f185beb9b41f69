package sequence

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/wasm/draw"
)

func TestAChainFitsEveryWidth(t *testing.T) {
	long := strings.Repeat("kube-prometheus-stack-", 4)
	c := evidence.Chain{From: "12:00:00", To: "12:02:00", Total: "2 changes", Links: []evidence.Link{
		{Writer: "sync", Kind: "Secret", Name: "env", Change: "its content changes", Times: []float64{0, .5}},
		{Writer: long, Kind: "Deployment", Name: long, Change: long + "字段", Relation: long, Times: []float64{.1, .1, 1}},
	}}
	for _, width := range []float64{minWidth, writerAboveTo - 1, writerAboveTo, axisBesideFrom - 1, axisBesideFrom, 2 * maxChainWidth} {
		d := Draw(nil, width)
		d.AddChain(c)
		dots := map[draw.Ink]int{}
		for _, s := range d.Shapes {
			switch s.Kind {
			case draw.Circle:
				if dots[s.Fill]++; s.X-s.R < 0 || s.X+s.R > width {
					t.Errorf("at %v px, a dot is at %v", width, s.X)
				}
			case draw.Words:
				w := draw.TextWidth(s.Runs[0].Text, s.Size, s.Runs[0].Bold, false)
				left := s.X - w*map[draw.Anchor]float64{draw.Middle: .5, draw.End: 1}[s.Anchor]
				if left < 0 || left+w > width || s.Y > d.H || s.Size < 12 {
					t.Errorf("at %v px, %q is outside or too small", width, s.Runs[0].Text)
				}
			}
		}
		if dots[draw.Err] != 2 || dots[draw.Proc] != 2 || len(d.Rows) != 2 || d.Rows[0].Bottom >= d.Rows[1].Top {
			t.Errorf("at %v px: the dots are %v, and the rows %v", width, dots, d.Rows)
		}
	}
}
