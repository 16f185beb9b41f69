package scene_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/scenarios"
)

// The check that a handler's clock names in bold is the one that calls it: in the lesson of resync
// periods each handler's next call comes at that time and at no other.
func TestTheClockNamesTheCheckThatCalls(t *testing.T) {
	run, err := scenarios.Find("S23").Run("atomic")
	if err != nil {
		t.Fatal(err)
	}
	s := state.New(run.Recorder)
	named := map[string]string{}                                         // by handler, the last time in its line
	lastTime := regexp.MustCompile(`resync every.* at (\d\w*(?: s\b)?)`) // the line can wrap
	calls := 0
	for _, step := range run.Steps {
		called := map[string]bool{} // in this step: only its first call is named by the picture before
		for s.Seq < step.To {
			e := run.Recorder.Event(s.Seq + 1)
			if s.Apply(e); e.Op != trace.NoteTake {
				continue
			}
			name := run.Recorder.Parts()[e.Part].Name
			if at := draw.Exact(e.At); named[name] != "" && !called[name] {
				if calls++; named[name] != at {
					t.Errorf("%s is called at %s, and its clock had named %s", name, at, named[name])
				}
			}
			called[name] = true
		}
		for _, l := range s.Listeners {
			alone := s.Clone()
			alone.Listeners = []state.Listener{l}
			labels := strings.Join(diagramLabels(alone, scene.View{Plan: pipeline.FIFO, Now: step.At}), " ")
			if match := lastTime.FindStringSubmatch(labels); l.Synced && match != nil {
				named[l.Name] = match[1]
			}
		}
	}
	if calls < 6 {
		t.Errorf("%d calls were looked at", calls)
	}
}
