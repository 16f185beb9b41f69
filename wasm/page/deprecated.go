package page

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
)

const Newest = player.Newest

// Deprecated: Use [player.Hash].
type Hash = player.Hash

// Deprecated: Use [player.Live].
type Live = player.Live

// Deprecated: Use [player.Playhead].
type Player = player.Playhead

// Deprecated: Use [player.Speeds].
var Speeds = player.Speeds

// Deprecated: Use [player.NewLesson].
func NewLesson(l *scenarios.Lesson, engine string, step int) (*Player, error) {
	return player.NewLesson(l, engine, step)
}

// Deprecated: Use [player.NewTrace].
func NewTrace(rec *trace.Recorder) *Player { return player.NewTrace(rec) }

// Deprecated: Use [player.NewWhatIf].
func NewWhatIf(l *scenarios.Lesson, engine string, step int) (*Player, error) {
	return player.NewWhatIf(l, engine, step)
}

// Deprecated: Use [player.Parse].
func Parse(hash string) (h Hash, problems []tell.Problem) { return player.Parse(hash) }
