package stills

import (
	"encoding/json"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/webapp/assets"
)

func TestHomePreviewIsSmallAndNarrated(t *testing.T) {
	const maxGzipped = 30_000 // 24 ms at 10 Mbit/s
	for _, size := range demo.Sizes {
		v := recordHome(homeEnv(size, "zh"), running.Full, homeMs)
		data, err := json.Marshal(v)
		if n := len(assets.Gzip(data)); err != nil || n > maxGzipped {
			t.Errorf("%s has %d bytes with gzip, want at most %d: %v", size.Name, n, maxGzipped, err)
		}
		if len(v.Sentences) < 4 || len(v.Counters) < 40 {
			t.Errorf("%s has only %d sentences and %d counters", size.Name, len(v.Sentences), len(v.Counters))
		}
	}
}
