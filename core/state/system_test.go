package state_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
)

func savedSegments(t testing.TB, numbers ...int) (text string) {
	data, err := os.ReadFile("../trace/testdata/format2.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range numbers {
		text += `{"format"` + strings.Split(string(data), `{"format"`)[n]
	}
	return text
}

func readSystem(t testing.TB, text string) *state.System {
	f, err := trace.ReadFile(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return state.NewSystem(f.Recorder)
}

func replayTo(rec *trace.Recorder, seq uint64) *state.State {
	s := state.New(rec)
	for e := range rec.Range(1, seq) {
		s.Apply(e)
	}
	return s
}

// contents prints what a projection must preserve.
func contents(s *state.State) string {
	text := s.Line("q", "d", "p", "heap", "rq", "F", "S", "I", "pend", "resync", "rv", "synced", "panic")
	for _, w := range s.Workers {
		text += fmt.Sprintln(" ", w.Name, s.Text(w.Key), w.Busy, w.Blocked, w.Over, w.Read, w.ReadRV, w.Priority, w.Result)
	}
	return text + fmt.Sprintln(s.Shut, s.Bucket, s.Refl.State, s.Refl.Open, len(s.Refl.Collected.Items), s.Server.RV, len(s.Server.Objects.Items), len(s.FIFO.Out))
}

func TestFormat1FileWithSeveralQueues(t *testing.T) {
	const file = `{"format":"informerscope-trace","version":1}
{"def":"part","id":1,"name":"a","kind":"queue"}
{"def":"part","id":2,"name":"b","kind":"queue priority"}
{"def":"part","id":3,"name":"a-limiter","kind":"limiter"}
{"def":"text","id":1,"text":"x"}
{"seq":1,"op":"queue.add","part":1,"key":1,"after":3}
{"seq":2,"op":"queue.get","part":1,"key":1,"before":3,"after":4}
{"seq":3,"op":"limiter.when","part":3,"key":1,"b":1}
{"seq":4,"op":"queue.add","part":2,"key":1,"after":3}
{"seq":5,"op":"queue.get","part":2,"key":1,"before":3,"after":4}
{"seq":6,"op":"queue.done","part":2,"key":1,"before":4}
`
	system := readSystem(t, file)
	if a, b := system.At(1, 6).Line("p", "rq"), system.At(2, 6).Line("p", "rq"); a != "p={x}  rq={x:1}" || b != "p={}  rq={}" || system.Priorities(1) || !system.Priorities(2) {
		t.Errorf("a is %s and b is %s", a, b)
	}
	if restarted := readSystem(t, file+`{"def":"part","id":4,"name":"world","kind":"world"}`); restarted.Recorder().FormatVersion() != 1 {
		t.Error("a simulation was split into components")
	}
}

func TestSnapshotsRepairGapsAndAreOtherwiseIgnored(t *testing.T) {
	for _, c := range []struct {
		segments []int
		adds     int64
	}{{[]int{1, 2, 3}, 2}, {[]int{1, 3}, 1}, {[]int{2, 3}, 1}, {[]int{3}, 0}} {
		system := readSystem(t, savedSegments(t, c.segments...))
		rec := system.Recorder()
		end := rec.Len()
		if got, m := system.At(3, end).Line("q", "d", "p"), system.Metrics(3, end); got != "q=[db]  d={db}  p={}" || m.Depth != 1 || m.Adds != c.adds {
			t.Errorf("segments %v: %s, depth %d, %d adds", c.segments, got, m.Depth, m.Adds)
		}
		if !system.Complete(3, end) || system.Complete(1, end) || !system.Complete(1, end-2) {
			t.Errorf("segments %v: only the informer should be incomplete, after its own gap", c.segments)
		}
		for seq := range end + 1 {
			for _, controller := range []trace.ComponentID{2, 3} {
				for _, radius := range []int{0, 2} {
					p := system.Project(1, controller, seq, radius)
					s := replayTo(p.Recorder, p.Local(seq))
					got, want := s.Line("q", "d", "p")+s.Line("F", "S"), system.At(controller, seq).Line("q", "d", "p")+system.At(1, seq).Line("F", "S")
					if got != want || s.Priorities() != (controller == 2) || seq+1 < p.From || seq > p.To {
						t.Fatalf("segments %v, controller %d, event %d in %d to %d: %s, want %s", c.segments, controller, seq, p.From, p.To, got, want)
					}
				}
			}
		}
	}
}

func TestProjectionIsAFormat1TraceWithSteps(t *testing.T) {
	p := readSystem(t, savedSegments(t, 1)).Project(1, 2, 0, 0)
	text := p.Recorder.WriteText()
	for want, present := range map[string]bool{"h1.begin": true, "h2.": false, "audit": false, `what="W1 queue.get shop/web"`: true,
		`what="queue.add`: false, "worker.read by=W1 key=shop/web-1 rv=11": true} {
		if strings.Contains(text, want) != present {
			t.Errorf("presence of %q should be %v in:\n%s", want, present, text)
		}
	}
	if local := p.Local(21); p.Recorder.FormatVersion() != 1 || p.Recorder.Event(local).Op != trace.QueueGet || p.Source(local) != 21 {
		t.Errorf("format %d; event 21 maps to %d and back to %d", p.Recorder.FormatVersion(), local, p.Source(local))
	}
}

func TestProjectionRebuildsTheStateOfLessons(t *testing.T) {
	for _, lesson := range scenarios.InOrder() {
		for _, engine := range lesson.Engines {
			run, err := lesson.Run(engine)
			if err != nil {
				t.Fatal(err)
			}
			rec := run.Recorder
			if len(rec.Components()) > 1 || rec.Len() > 2000 {
				continue
			}
			system := state.NewSystem(rec)
			for seq := uint64(1); seq <= rec.Len(); seq += 1 + rec.Len()/40 {
				p := system.Project(0, 0, seq, 3)
				if got, want := contents(replayTo(p.Recorder, p.Local(p.To))), contents(replayTo(rec, p.To)); got != want {
					t.Errorf("%s on %s, events %d to %d:\n%swant:\n%s", lesson.ID, engine, p.From, p.To, got, want)
					break
				}
			}
		}
	}
}

// The expected values come from replaying each queue's events from the start, without checkpoints.
func TestSeekingAGrowingTraceMatchesReplay(t *testing.T) {
	random, rec := rand.New(rand.NewPCG(1, 2)), trace.New(0)
	system := state.NewSystem(rec)
	var queues [2]*machine.Priority[string]
	for i := range queues {
		c := rec.AddComponent(trace.Component{Kind: trace.ControllerComponent})
		queues[i] = machine.NewPriority(rec.AddPartTo(c, "queue", trace.PriorityKind), machine.KeyDefault[string]())
	}
	for n := range 24000 {
		rec.At += 1e6
		i, key := random.IntN(2), fmt.Sprint("k", random.IntN(12))
		switch q := queues[i]; random.IntN(6) {
		case 0:
			q.TryGet()
		case 1, 2:
			q.Done(key)
		case 3:
			q.Expire(rec.At)
		default:
			q.Add(rec.At, key, random.IntN(2+i*n/400), random.Int64N(3)*1e8)
		}
		if n%200 != 199 {
			continue
		}
		c, seq := trace.ComponentID(i+1), 1+random.Uint64N(rec.Len())
		want, metrics := state.New(rec), state.NewPriorityMetrics()
		for e := range rec.Range(1, seq) {
			if metrics.Advance(e.At); rec.ComponentOf(e.Part) == c {
				want.Apply(e)
				metrics.Apply(e)
			}
		}
		p := system.Project(0, c, seq, 1+random.IntN(30))
		for name, got := range map[string]*state.State{"At": system.At(c, seq), "Project": replayTo(p.Recorder, p.Local(seq))} {
			if contents(got) != contents(want) {
				t.Fatalf("%s of queue %d at event %d:\n%swant:\n%s", name, c, seq, contents(got), contents(want))
			}
		}
		if got := system.Metrics(c, seq); !reflect.DeepEqual(got, metrics.Reading()) {
			t.Fatalf("metrics of queue %d at event %d:\n%+v\nwant:\n%+v", c, seq, got, metrics.Reading())
		}
	}
}

func TestSystemTreatsDroppedEventsAsAGap(t *testing.T) {
	rec := trace.New(4)
	q, system := machine.NewQueue(rec.AddPart("queue", "queue"), machine.KeyDefault[int]()), state.NewSystem(rec)
	for key := range 20 {
		if q.Add(key); key < 10 && (!system.Complete(0, rec.Len()) || len(system.At(0, rec.Len()).Queue) != key+1) {
			t.Fatalf("a system that keeps up lost key %d", key)
		}
	}
	if got := system.At(0, 20); system.Complete(0, 20) || len(got.Queue) != 14 {
		t.Errorf("after dropping 6 events: %s", got.Line("q"))
	}
}

func FuzzReplayWhatParses(f *testing.F) {
	f.Add(savedSegments(f, 1, 3), uint8(30))
	f.Add(savedSegments(f, 2), uint8(5))
	f.Fuzz(func(t *testing.T, text string, at uint8) { replayEverything(t, text, uint64(at)) })
}

// Random rows are nearly always valid, so they reach contradictory states that mutated bytes rarely do.
func TestContradictoryEventsReplay(t *testing.T) {
	start := savedSegments(t, 1)
	for seed := range uint64(100) {
		random, text := rand.New(rand.NewPCG(seed, 0)), start
		for n := random.IntN; len(text) < len(start)+6000; {
			if op := trace.Op(1 + n(150)); op.String() != "unknown" && !op.Lists() {
				text += fmt.Sprintf("[%d,1,%d,%d,%d,%d,%d,%d,%d,%d,%d,%d]\n", op, n(9), n(3), n(4), n(9), n(2), n(3), n(8), n(2), n(2), n(6))
			}
		}
		if !replayEverything(t, text, random.Uint64N(200)) {
			t.Fatalf("seed %d did not parse", seed)
		}
	}
}

func replayEverything(t *testing.T, text string, seq uint64) (parsed bool) {
	file, err := trace.ReadFile(strings.NewReader(text))
	if err != nil {
		return false
	}
	rec := file.Recorder
	trace.NewChecker(rec).Follow()
	system, traces := state.NewSystem(rec), []*trace.Recorder{rec}
	for c := range trace.ComponentID(5) {
		contents(system.At(c, rec.Len()))
		system.Metrics(c, seq)
		p := system.Project(1, c, seq, int(c))
		contents(replayTo(p.Recorder, p.Recorder.Len()))
		traces = append(traces, p.Recorder)
	}
	for _, r := range traces[:2] {
		var out bytes.Buffer
		if err := r.WriteJSON(&out); err != nil {
			t.Fatal(err)
		}
		if back := readSystem(t, out.String()).Recorder(); back.WriteText() != r.WriteText() {
			t.Fatalf("read back:\n%s\nwant:\n%s", back.WriteText(), r.WriteText())
		}
	}
	return true
}
