package steps

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
)

// tellPause explains a step in which a pause matters. e is the step's last event, and the scene has its effect.
// Other steps keep their captions.
func (s *Scene) tellPause(step Step, e fact) Step {
	var own Message
	isPaused, queued := s.state.Paused, len(s.state.Queue)
	switch {
	case e.op == trace.QueuePause, e.op == trace.QueueResume:
		own = s.pauseCaption(e)
	case e.op == trace.QueueOver && queued > 0: // only a pause keeps keys from Get
		own = say("paused.over", "actor", e.actor, "n", strconv.Itoa(queued))
	case !isPaused:
	case e.op == trace.QueueBlocked:
		own = say("paused.blocked", "actor", e.actor)
	case e.op == trace.QueueShut && s.state.Waits:
		own = say("paused.drain")
	case e.op == trace.QueueShut && queued > 0:
		own = say("paused.shut", "n", strconv.Itoa(queued))
	case e.op == trace.QueueShut:
		own = say("paused.shut.empty")
	case e.op.Bits() && e.after&^e.before&trace.Queued != 0: // the key has joined the queue
		step.After = append(step.After, say("paused.queued"))
	}
	if own.ID != "" {
		step.Before, step.OwnCaption = []Message{own}, true
	}
	return step
}

// pauseCaption describes a call of Pause or Resume.
func (s *Scene) pauseCaption(e fact) Message {
	id := "Resume"
	if e.op == trace.QueuePause {
		id = "Pause"
	}
	queued, blocked := len(s.state.Queue), s.blockedWorkers()
	switch {
	case e.after != 0:
		return say(id + ".again")
	case s.state.Shut && queued == 0:
		return say(id + ".over")
	case s.state.Shut:
		return say(id+".shut", "n", strconv.Itoa(queued))
	case e.op == trace.QueuePause:
		return say(id)
	case queued == 0:
		return say("Resume.empty")
	case blocked != nil:
		return say("Resume.wakes").about(blocked...)
	}
	return say(id, "n", strconv.Itoa(queued))
}

func (s *Scene) blockedWorkers() (names []string) {
	for _, w := range s.state.Workers {
		if w.Blocked {
			names = append(names, w.Name)
		}
	}
	slices.Sort(names)
	return names
}
