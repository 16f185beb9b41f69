package stills

import (
	"encoding/json"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

func TestHomePreviewIsNarrated(t *testing.T) {
	for _, size := range demo.Sizes {
		v := recordHome(homeEnv(size, "zh"), running.Full, homeMs)
		if _, err := json.Marshal(v); err != nil {
			t.Errorf("%s: %v", size.Name, err)
		}
		if len(v.Sentences) < 4 || len(v.Counters) < 12 {
			t.Errorf("%s has only %d sentences and %d counters", size.Name, len(v.Sentences), len(v.Counters))
		}
	}
}
