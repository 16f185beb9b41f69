package linecheck

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
)

// CompareQueue plays every scenario of a queue on the simulator and on an oracle of package versions.
func (c *Checker) CompareQueue(queue string, serve func(t *testing.T, in io.Reader, out io.Writer)) {
	for _, l := range Scenarios(c.t) {
		if versions.Skipped(l, queue) != "" {
			continue
		}
		for _, engine := range l.Engines {
			if engine != "workqueue" && len(l.Config(engine).Workers) == 0 {
				continue // the oracle has no queue
			}
			c.t.Run(l.ID+","+engine, func(t *testing.T) {
				run, steps, err := versions.Play(l.On(queue), engine)
				check(t, err)
				run.Lesson = withLateWrites(run.Lesson)
				log := &Log{}
				log.Start()
				defer log.Stop()
				oracle := versions.Connect(versions.Newest(), queue, func(in io.Reader, out io.Writer) {
					serve(t, &stepReader{Reader: in, log: log}, out)
				})
				defer oracle.Close()
				// Other tests compare the states. Here, a difference only helps to explain a wrong path.
				check(t, oracle.Compare(t.Logf, run, steps, versions.Seen{}))
				c.CompareRun(run, log)
			})
		}
	}
}

// withLateWrites moves an update behind the queue calls that follow it at the same instant. The simulator
// makes those calls before the watch event arrives, but an oracle delivers the event at once.
func withLateWrites(l *scenarios.Lesson) *scenarios.Lesson {
	moved := *l
	moved.Items = slices.Clone(l.Items)
	for n, item := range l.Items {
		calls := slices.Clone(item.Calls)
		for i := 1; i < len(calls); i++ {
			write, next := calls[i-1], calls[i]
			sameInstant := write.Wait == 0 && next.Wait == 0
			if sameInstant && write.Command.Verb == "update" && slices.Contains([]string{"AddAfter", "Done"}, next.Command.Verb) {
				calls[i-1], calls[i] = next, write
			}
		}
		moved.Items[n].Calls = calls
	}
	return &moved
}

// CompareRun compares the steps of a run with a log that has a period for each. Real goroutines do not wait
// for the steps, so a call can fall anywhere between two steps after which every actor is idle.
func (c *Checker) CompareRun(run *scenarios.Run, log *Log) {
	line := timeline.Played(run)
	played := min(log.period, len(run.Steps)) // an oracle ends early at a hold that it cannot follow
	from := 0
	for to := range played {
		if !run.Steps[to].Rest && to < played-1 {
			continue
		}
		for n := from; n <= to; n++ {
			c.Compare(fmt.Sprintf("%s on %s, step %d", run.Lesson.ID, run.Setting(), n), log, from, to, stepview.Walk(line, n))
		}
		from = to + 1
	}
}

// stepReader passes commands to an oracle, and starts a new period after the last command of each step.
type stepReader struct {
	io.Reader
	log      *Log
	stepEnds bool
}

func (r *stepReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if isResponse := bytes.HasPrefix(p[:n], []byte("=")); isResponse {
		return n, err
	}
	if r.stepEnds {
		r.log.Next()
	}
	r.stepEnds = bytes.HasPrefix(p[:n], []byte("do verb=catch-up"))
	return n, err
}
