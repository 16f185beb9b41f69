package viewer

import (
	"bytes"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// BenchmarkSeek measures a jump in a recording of one million events, up to the view that the page receives.
func BenchmarkSeek(b *testing.B) {
	var data bytes.Buffer
	if err := synthetic.Write(&data, 1_000_000); err != nil {
		b.Fatal(err)
	}
	u := open(nil, data.Bytes())
	u.send("fit", "")
	for _, tab := range []string{loopTab, pipelineTab} {
		u.send("tab", tab)
		seek := func(position int) {
			u.send("slider", strconv.Itoa(position))
			u.view().AppendJSON(nil)
		}
		seek(sliderSteps) // builds the checkpoints
		b.Run(tab, func(b *testing.B) {
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				seek(i * 617 % sliderSteps)
			}
		})
	}
}
