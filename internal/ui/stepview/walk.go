package stepview

import (
	"github.com/informerscope/informerscope/internal/upstream/walk"
	"github.com/informerscope/informerscope/wasm/model"
)

// Walk returns the lines that the real libraries run in step n of a timeline.
func Walk(line *model.Timeline, n int) *walk.Walk {
	return walk.Of(line.At(n-1), line.Events(n))
}
