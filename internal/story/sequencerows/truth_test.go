package sequencerows_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/kube/keyname"
	"github.com/informerscope/informerscope/internal/story/sequencerows"
)

// drawn is a chart with the events of its rows.
type drawn struct {
	sequence.Chart
	rec     *trace.Recorder
	sources []sequencerows.Source
	omitted int
	end     uint64
}

func (r run) draw(c sequencerows.Choice, step, last int) drawn {
	story, rec := r.Line.Story(last), r.Run.Recorder
	v := sequencerows.View{Step: step, Legend: r.Line.Sizer(step).Legend(rec)}
	d := drawn{Chart: story.Chart(c, v), rec: rec, end: r.Line.Step(last).End}
	d.sources, d.omitted = story.Sources(c, v)
	return d
}

// replay folds each component's events with package state, which the graphs draw.
type replay struct {
	rec    *trace.Recorder
	states []*state.State
	seq    uint64
}

func newReplay(rec *trace.Recorder) *replay {
	r := &replay{rec: rec}
	for range rec.Components() {
		r.states = append(r.states, state.New(rec))
	}
	return r
}

// At returns a component after an event, which must not be before that of an earlier call.
func (r *replay) At(id trace.ComponentID, seq uint64) *state.State {
	for r.seq < seq {
		r.seq++
		e := r.rec.Event(r.seq)
		r.states[r.rec.ComponentOf(e.Part)].Apply(e)
	}
	return r.states[id]
}

// everyLane is so wide that no party shares a lane.
var everyLane = sequencerows.Choice{Lang: "en", Width: 1e4, Lanes: "client server reflector cache handler queue worker"}

func TestAChartIsTrueOfItsTrace(t *testing.T) {
	seen := map[string]int{}
	for _, r := range allRuns(t) {
		for _, last := range []int{r.Last() / 3, r.Last()} {
			for _, c := range []sequencerows.Choice{everyLane, {Lang: "en", Width: 624}, {Lang: "en", Width: 332}} {
				d := r.draw(c, last/2, last)
				for _, problem := range slices.Concat(d.checkArrows(seen), d.checkCounts(), d.checkBars(c == everyLane, seen)) {
					t.Errorf("%s\nup to step %d at %v px: %s", r.name, last, c.Width, problem)
					break
				}
				if most := max(4, int(c.Width/100)); len(d.Lanes) > most || len(d.Rows) > sequencerows.MaxRows {
					t.Errorf("%s: %d lanes and %d rows at %v px", r.name, len(d.Lanes), len(d.Rows), c.Width)
				}
			}
		}
	}
	for _, kind := range []string{"slanted", "lost", "pending", "stale read", "fresh read", "processing", "blocked", "dirty", "delayed", "stale"} {
		if seen[kind] < 20 {
			t.Errorf("only %d cases of %q were checked", seen[kind], kind)
		}
	}
}

// words has what the arrow of each op can say.
var words = map[trace.Op]string{
	trace.QueueAdd: "Add", trace.QueueFetch: "Add", trace.QueueRaise: "Add", trace.QueueDropped: "Add", trace.QueueGet: "Get", trace.QueueBlocked: "Get blocks",
	trace.QueueOver: "Get → shut down", trace.QueueDone: "Done", trace.QueueStray: "Done", trace.QueueShut: "ShutDown", trace.LimitForget: "Forget",
	trace.LimitWhen: "AddRateLimited", trace.HeapAdd: "AddAfter", trace.HeapEarlier: "AddAfter", trace.HeapIgnored: "AddAfter", trace.HeapNow: "AddAfter",
	trace.HeapSend: "AddAfter", trace.Enqueue: "Add", trace.ReconcileEnd: "error|Error|Requeue|panic", trace.ServerPut: "create|update|delete", trace.ServerDel: "delete|last finalizer",
	trace.WriteSend: "Create|Update|Patch|Apply|Delete", trace.CacheGet: "Get", trace.WorkerRead: "Get", trace.CacheList: "List", trace.CacheWait: "",
	trace.IndexLookup: "Index|List", trace.StoreTouch: "changes the cached", trace.Annotation: "Get|List", trace.HandlerAdd: "AddEventHandler",
	trace.ReflList: "LIST", trace.ReflWatch: "WATCH", trace.ReflPage: "object|page", trace.ReflListed: "", trace.ReflWatchUp: "", trace.ReflClosed: "closes",
	trace.ReflEvent: "ADDED|MODIFIED|DELETED|BOOKMARK|4|5", trace.StorePut: "store|skip|ADDED|MODIFIED", trace.StoreDel: "remove|skip the removal|DELETED",
	trace.NoteTake: "OnAdd|OnUpdate|OnDelete", trace.DirectCall: "", trace.QueuePause: "Pause", trace.QueueResume: "Resume",
}

var unfilled = regexp.MustCompile(`sequence\.|\{\w+\}`)

func (d drawn) checkArrows(seen map[string]int) (problems []string) {
	system, previous := newReplay(d.rec), uint64(0)
	for i, row := range d.Rows {
		from, label := d.sources[i], draw.TextOf(row.Label)
		fail := func(format string, args ...any) {
			problems = append(problems, fmt.Sprintf("row %d, %q: ", i, label)+fmt.Sprintf(format, args...))
		}
		if from.First <= previous || i > 0 && row.Step < d.Rows[i-1].Step {
			fail("event %d of step %d is out of order", from.First, row.Step)
		}
		previous = max(previous, from.Last)
		if all := label + draw.TextOf(row.Reply) + draw.TextOf(row.Note); unfilled.MatchString(all) && row.Kind != sequence.Caption {
			fail("a message is missing in %q", all)
		}
		if row.Kind == sequence.Lost || row.Kind == sequence.Pending {
			seen[map[sequence.Kind]string{sequence.Lost: "lost", sequence.Pending: "pending"}[row.Kind]]++
			if d.isDelivered(d.rec.Event(from.Sent)) {
				fail("it arrives")
			}
			continue
		}
		if row.Kind >= sequence.Note {
			continue
		}
		e := d.rec.Event(from.First)
		expected, isArrow := words[e.Op]
		if !isArrow || !slices.ContainsFunc(strings.Split(expected, "|"), func(word string) bool { return strings.Contains(label, word) }) {
			fail("it stands for %s", d.rec.Line(e))
		}
		if name := d.rec.ActorName(e.Actor); e.Op == trace.QueueGet && !strings.HasPrefix(d.Lanes[row.To].Name, name) && !strings.HasPrefix(label, name) {
			fail("it does not go to %s", name)
		}
		if key := keyname.Short(d.rec.Text(e.Key)); e.Op == trace.QueueGet && !strings.Contains(label, key[max(0, len(key)-5):]) {
			fail("it does not name %s", key)
		}
		if row.Sent != nil {
			seen["slanted"]++
			sent := d.rec.Event(from.Sent)
			if *row.Sent >= sequence.At(i) || sent.Key != e.Key || e.Op != trace.NoteTake && e.Op != trace.StoreDel && sent.A != e.A {
				fail("%s did not send it", d.rec.Line(sent))
			}
		}
		if e.Op == trace.CacheGet || e.Op == trace.WorkerRead {
			informer, reply := d.rec.ComponentOf(e.Part), draw.TextOf(row.Reply)
			item, _ := system.At(d.rec.ResourceOf(informer), e.Seq).Server.Objects.Get(e.Key)
			stored := trace.Number(d.rec.Object(item.Object).RV)
			isStale, says := stored != e.A, strings.HasSuffix(reply, "stale")
			seen[map[bool]string{true: "stale read", false: "fresh read"}[isStale]]++
			isExact := d.rec.Components()[informer].Selector == "" && !strings.Contains(reply, "not synced")
			if says && !isStale || isStale && isExact && !says || e.A != 0 && !strings.HasPrefix(reply, "@"+strconv.FormatInt(e.A, 10)) {
				fail("it returns %q, but it read %d and the API server has %d", reply, e.A, stored)
			}
		}
	}
	return problems
}

// isDelivered reports whether a watch of the program that ran at the time delivers a change.
func (d drawn) isDelivered(change trace.Event) bool {
	isStreaming := false
	for e := range d.rec.Range(change.Seq, d.end) {
		switch {
		case e.Op == trace.Restart:
			return false
		case e.Op == trace.ReflState:
			isStreaming = d.rec.Text(e.Val) == "WatchListing"
		case e.Op == trace.ReflEvent && !isStreaming && e.Key == change.Key && e.A == change.A:
			return true
		}
	}
	return false
}

// checkCounts checks that each call is in a row or a fold, and that each fold has a number.
func (d drawn) checkCounts() (problems []string) {
	calls := []trace.Op{trace.QueueAdd, trace.QueueGet, trace.QueueDone, trace.QueueStray, trace.QueueDropped, trace.QueueShut, trace.HeapAdd, trace.HeapDue,
		trace.LimitWhen, trace.ServerPut, trace.ServerDel, trace.WriteSend, trace.WriteDone, trace.CacheGet, trace.CacheList, trace.WorkerRead,
		trace.ReflList, trace.ReflWatch, trace.ReflListed, trace.ReflClosed, trace.ReflEvent, trace.Restart, trace.Crash}
	for e := range d.rec.Range(1, d.end) {
		isDrawn := func(seq uint64) bool {
			return slices.ContainsFunc(d.sources, func(s sequencerows.Source) bool { return s.First <= seq && seq <= s.Last })
		}
		if !slices.Contains(calls, e.Op) || isDrawn(e.Seq) {
			continue
		}
		// Without a Reflector's lane, a watch event's arrow is drawn where the cache stores it.
		isStored := false
		for later := range d.rec.Range(e.Seq, d.end) {
			isSame := later.Key == e.Key && (later.Op == trace.StorePut && later.A == e.A || later.Op == trace.StoreDel)
			isStored = isStored || e.Op == trace.ReflEvent && isSame && isDrawn(later.Seq)
		}
		if !isStored {
			problems = append(problems, "no row has "+d.rec.Line(e))
		}
	}
	for i, row := range d.Rows {
		label, count := draw.TextOf(row.Label), strconv.Itoa(d.sources[i].Count)
		isBanner := strings.HasPrefix(label, "The program ")
		needsCount := row.Kind == sequence.Fold && !isBanner || d.sources[i].Count > 1
		if needsCount && !strings.Contains(label, count) {
			problems = append(problems, fmt.Sprintf("%q does not count its %s rows", label, count))
		}
	}
	return problems
}

// statesAt counts the keys or workers that are in each state after an event. A State knows only the latest key of
// a worker, so unlisted counts the other keys that are processing.
func (d drawn) statesAt(system *replay, seq uint64, isAlive []bool) (counts [sequence.Stale + 1]int, unlisted int) {
	for id, c := range d.rec.Components() {
		if !isAlive[id] {
			continue
		}
		s := system.At(trace.ComponentID(id), seq)
		counts[sequence.Delayed] += len(s.Heap)
		if s.Paused {
			counts[sequence.Paused]++
		}
		for _, k := range s.Keys {
			if k.Bits&trace.Dirty != 0 {
				counts[sequence.Dirty]++
			}
			if k.Bits&trace.Processing != 0 && !slices.ContainsFunc(s.Workers, func(w state.Worker) bool { return w.Busy && w.Key == k.ID }) {
				unlisted++
			}
		}
		for _, w := range s.Workers {
			if w.Busy {
				counts[sequence.Held]++
			}
			if w.Blocked {
				counts[sequence.Blocked]++
			}
		}
		server := system.At(d.rec.ResourceOf(trace.ComponentID(id)), seq).Server.Objects
		if c.Kind == trace.ControllerComponent || c.Kind == trace.ResourceComponent || !s.FIFO.Synced {
			continue
		}
		if len(server.Items) != len(s.Store.Items) || slices.ContainsFunc(server.Items, func(item state.Item) bool {
			cached, _ := s.Store.Get(item.Key)
			return d.rec.Object(cached.Object).RV != d.rec.Object(item.Object).RV
		}) {
			counts[sequence.Stale]++
		}
	}
	return counts, unlisted
}

// checkBars compares the bars below each row with the state after it. If isWhole, every state must have its bar.
func (d drawn) checkBars(isWhole bool, seen map[string]int) (problems []string) {
	system, isLoop := newReplay(d.rec), len(d.rec.Components()) > 1
	isAlive, next := make([]bool, len(d.rec.Components())), uint64(1)
	hasSelector := slices.ContainsFunc(d.rec.Components(), func(c trace.Component) bool { return c.Selector != "" })
	for i, from := range d.sources {
		for ; next <= from.Last; next++ {
			e := d.rec.Event(next)
			isAlive[d.rec.ComponentOf(e.Part)] = e.Op != trace.Restart || !isLoop
		}
		if from.Last < from.First { // a wait or a caption has no event
			continue
		}
		var bars [sequence.Stale + 1]int
		for _, b := range d.Bars {
			isWorkers := b.State > sequence.Blocked || d.Lanes[b.Lane].Role == sequence.Worker
			if isWorkers && b.From <= sequence.At(i) && sequence.At(i) < b.To {
				bars[b.State]++
				seen[strings.TrimSuffix(b.Name, " (one or more)")]++
			}
		}
		counts, unlisted := d.statesAt(system, from.Last, isAlive)
		for of, n := range counts {
			of, most := sequence.State(of), n
			if of == sequence.Held {
				most += unlisted
			}
			if of == sequence.Blocked && isLoop { // there, it is a read that waits for a cache
				continue
			}
			// A cache has no bar for a change that it stores in the next row, or for objects outside its selector.
			isStoredNext := i+1 < len(d.Rows) && d.Rows[i].Kind != sequence.Event && d.Rows[i+1].Kind == sequence.Event
			isExempt := of == sequence.Stale && (hasSelector || isStoredNext)
			hasLane := slices.ContainsFunc(d.Lanes, func(l sequence.Lane) bool { return l.Role == roleOf[of] })
			if bars[of] > most || isWhole && hasLane && n > 0 && bars[of] == 0 && !isExempt && d.Rows[i].Kind != sequence.Fold {
				problems = append(problems, fmt.Sprintf("below row %d, %q, are %d bars of state %d, but %d are in it", i, draw.TextOf(d.Rows[i].Label), bars[of], of, n))
			}
		}
	}
	return problems
}

var roleOf = map[sequence.State]sequence.Role{sequence.Held: sequence.Worker, sequence.Blocked: sequence.Worker, sequence.Dirty: sequence.Queue,
	sequence.Delayed: sequence.Queue, sequence.Paused: sequence.Queue, sequence.Stale: sequence.Cache}
