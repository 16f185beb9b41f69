package scene

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Promises of the work queue are looked at through a lens: which of them does not hold now,
// of which key, and where do its copies stand?

// PromisesOf are those of the work queue that s has.
func PromisesOf(s *state.State) []trace.Promise {
	if s.Priorities() {
		return []trace.Promise{trace.OneEntry, trace.LockedStays, trace.OnlyRises}
	}
	return pipeline.QueuePromises
}

// Warning is a habit that breaks no promise and still hurts: its message with the values.
type Warning struct {
	Key  string
	Args []string
}

// maxWarnings bounds Warnings; the first few keys say it for all.
const maxWarnings = 3

// Warnings lists forgotten calls: a Forget that never came after the last failure, and a
// Done that never came before the next Get. Of a program that has ended nothing is missed.
func Warnings(s *state.State) (out []Warning) {
	if s.Crash != "" {
		return nil
	}
	busy := map[trace.ID]bool{}
	for _, w := range s.Workers {
		if w.Busy {
			busy[w.Key] = true
		}
	}
	waiting := map[trace.ID]bool{}
	for _, w := range s.Heap {
		waiting[w.Key] = true
	}
	for i := range s.Keys {
		k := &s.Keys[i]
		if len(out) == maxWarnings {
			break
		}
		if k.Failures > 0 && k.Bits == 0 && !waiting[k.ID] {
			out = append(out, Warning{"warn.forget", []string{"key", draw.Plain(s.Name(k.ID)), "n", draw.Int(k.Failures)}})
		}
		if k.Bits&trace.Processing != 0 && !busy[k.ID] {
			out = append(out, Warning{"warn.done", []string{"key", draw.Plain(s.Name(k.ID)), "worker", s.Recorder().ActorName(k.Actor)}})
		}
	}
	return out
}
