package scene_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// A call is shown in the step that made it; a step without a call shows none of before.
func TestOnlyCallsOfThisStepAreHandled(t *testing.T) {
	p := s04()
	v := scene.View{Plan: pipeline.All, Text: text.For("en").Text}
	said := func() bool { return strings.Contains(draw.Lines(scene.Build(p.s, v)), "✓ #note:") }
	if !said() {
		t.Error("without a step before, the last call is not shown")
	}
	v.Prev = p.s
	if said() {
		t.Error("a step in which no handler was called shows an older call")
	}
}
