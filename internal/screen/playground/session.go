package playground

import (
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// NewSession starts a playground with an API server, an informer that has listed, and workers that wait
// for commands.
func NewSession(engine string, s settings.Settings) (*timeline.Session, error) {
	l, err := settings.Lesson(s, engine)
	if err != nil {
		return nil, err
	}
	w, err := sim.New(l.Config(engine))
	if err != nil {
		return nil, err
	}
	for _, c := range l.Server {
		if err := w.Do(c); err != nil {
			return nil, err
		}
	}
	begin := []string{"auto off", "start", "run until idle"}
	if s.Cold {
		begin = begin[:1]
	}
	for _, line := range begin {
		c, err := sim.ParseCommand(line)
		if err == nil {
			err = w.Do(c)
		}
		if err != nil {
			return nil, err
		}
	}
	if s.Reconciled && len(l.Workers) > 0 {
		if err := reconcile(w, l.Workers[0]); err != nil {
			return nil, err
		}
	}
	line := timeline.New(w.Recorder(), w.Recorder().Len(), func(s *state.State) {
		for _, name := range l.Workers {
			s.AddWorker(name)
		}
	})
	return timeline.NewSession(w, line, []sim.Point{w.Point()}, false), nil
}

// reconcile lets a worker process every key in the queue.
func reconcile(w *sim.World, worker string) error {
	queued := len(timeline.New(w.Recorder(), w.Recorder().Len(), nil).Head().Queue)
	for range queued {
		for _, verb := range []string{"Get", "ok"} {
			if err := w.Do(sim.Command{Verb: verb, Actor: worker}); err != nil {
				return err
			}
		}
	}
	return nil
}

// Replay gives the commands of another World's steps to a session. What makes no sense here,
// such as a call by a worker who is not there, is passed over and returned. A queue without priorities is
// asked without.
func Replay(s *timeline.Session, steps [][]sim.Timed) (passed []string) {
	for _, part := range route.Lines(route.Asked(steps, sim.PriorityQueue)) { // as they were meant
		l, err := sim.ParseLine(part)
		if err == nil {
			l.Command = l.Command.On(s.Branch().World.Config().Queue)
			_, err = s.Do(s.Branch().Last(), l)
		}
		if err != nil {
			passed = append(passed, part)
		}
	}
	return passed
}
