package trial

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

const (
	// warmUp is how long before the run the Pods are created. An informer lists them then, so that the graph starts at
	// rest, unless the run is about that list.
	warmUp = 10 * time.Second
	never  = time.Duration(math.MaxInt64)
)

// RegisterIndex is the line of Go that gives an informer the index of the runs.
const RegisterIndex = `informer.AddIndexers(cache.Indexers{"byNode": podNode})`

// Run is a controller that reconciles the changes of a script. It depends only on the script and on whether the
// part is on. The script can get more changes, at the present time or later.
type Run struct {
	parts
	script  *Script
	world   *sim.World
	heap    *machine.Delay[string]
	limiter *machine.Exponential[string]
	poller  *poller // nil if there is an informer

	sent  int                      // changes of the script
	busy  []*reconcile             // by worker; nil is idle
	tasks map[uint64]*running.Task // by the event of its Get
	meter meter

	pending []int // the versions of the objects that wait for a controller without a workqueue
}

type reconcile struct {
	*running.Task
	key  string
	ends time.Duration
}

// NewRun returns a run at time 0.
func NewRun(s *Script, isOn bool) *Run {
	config := sim.Config{Engine: sim.Newest(), Cluster: true, Workers: []string{}, Handlers: []string{"h1=observe"}}
	if isOn || s.Part != running.IndexPart {
		config.Indexes = []string{"byNode=.spec.nodeName"}
	}
	world, err := sim.New(config)
	if err != nil {
		panic("trial: " + err.Error()) // the configuration is constant
	}
	rec, keyer := world.Recorder(), machine.KeyDefault[string]()
	r := &Run{script: s, world: world, tasks: map[uint64]*running.Task{}, meter: newMeter()}
	r.parts = partsOf(s, isOn, rec.AddPart("tour queue", "queue"))
	r.heap = machine.NewDelay(rec.AddPart("tour heap", "heap"), keyer)
	r.limiter = machine.NewExponential(int64(r.backoff), int64(maxBackoff), rec.AddPart("tour limiter", "limiter"), keyer)
	r.busy = make([]*reconcile, s.workers)
	for _, key := range s.Pods {
		r.do(sim.Command{Verb: "create", Name: key, Node: nodeOf(key)})
	}
	if s.Part == running.InformerPart {
		world.AdvanceTo(int64(warmUp))
		r.startController(isOn)
		return r
	}
	r.do(sim.Command{Verb: "start"})
	world.AdvanceTo(int64(warmUp))
	return r
}

// startController starts with an informer, whose handler gets every listed Pod, or with a polling loop.
func (r *Run) startController(hasInformer bool) {
	if !hasInformer {
		r.poller = &poller{tap: r.world.Recorder().AddPart("tour poller", "reflector"), seen: map[string]string{}}
		return
	}
	r.do(sim.Command{Verb: "start"})
	for _, key := range r.script.Pods {
		r.notify(key)
	}
	r.start()
}

// do runs a command, and everything that follows from it without delay.
func (r *Run) do(c sim.Command) {
	err := r.world.Do(c)
	if err == nil {
		err = r.world.Run("idle")
	}
	if err != nil {
		panic("trial: " + err.Error()) // the commands name only the script's Pods
	}
}

// Pods returns the keys of the Pods. The result is read only.
func (r *Run) Pods() []string { return r.script.Pods }

// Now returns the time since the start.
func (r *Run) Now() time.Duration { return time.Duration(r.world.Now()) - warmUp }

// Next returns the time of the next event. ok is false at the end of the run.
func (r *Run) Next() (at time.Duration, ok bool) {
	at = r.pollDue()
	if r.sent < len(r.script.Changes) {
		at = min(at, r.script.Changes[r.sent].At)
	}
	if due, isWaiting := r.heap.Next(); isWaiting {
		at = min(at, time.Duration(due)-warmUp)
	}
	for _, w := range r.busy {
		if w != nil {
			at = min(at, w.ends)
		}
	}
	return at, at != never
}

// AdvanceTo runs everything that is due until t. Changes come last at each time, so a click has the same effect
// in a replay.
func (r *Run) AdvanceTo(t time.Duration) {
	for at, ok := r.Next(); ok && at <= t; at, ok = r.Next() {
		r.world.AdvanceTo(int64(warmUp + at))
		r.world.Recorder().At = r.world.Now() // the World sets it only for its own events
		r.finishDue()
		r.retryDue()
		if r.pollDue() <= at {
			r.poll()
		}
		r.start()
		if changes := r.script.Changes[r.sent:]; len(changes) > 0 && changes[0].At <= at {
			r.change(changes[0].Key)
			r.start()
		}
		r.meter.settled(len(r.pending))
	}
	r.world.AdvanceTo(int64(warmUp + t))
}

// change updates a Pod. An informer tells the controller at once.
func (r *Run) change(key string) {
	r.sent++
	r.do(sim.Command{Verb: "update", Name: key})
	r.meter.changed(key, r.Now())
	if r.poller != nil {
		r.poller.isQuiet = false
		return
	}
	r.notify(key)
}

// notify passes a new or changed Pod on for a reconcile.
func (r *Run) notify(key string) {
	if r.isDirect {
		r.pending = append(r.pending, r.meter.version(key))
	}
	r.queue.Add(key)
}

// actAs attributes the next events to a worker.
func (r *Run) actAs(worker int) {
	rec := r.world.Recorder()
	rec.Actor = rec.ActorID("W" + strconv.Itoa(worker+1))
}

// start gives a key to each idle worker.
func (r *Run) start() {
	for i := range r.busy {
		if r.busy[i] != nil {
			continue
		}
		r.actAs(i)
		key, got := r.queue.TryGet()
		if got != machine.GotKey {
			return
		}
		task := &running.Task{Version: r.meter.version(key)}
		if r.isDirect { // it has the object that it was given, not the one in the cache
			task.Version, r.pending = r.pending[0], r.pending[1:]
		}
		task.Takes = r.script.takes(key, task.Version)
		r.tasks[r.world.Recorder().Len()] = task
		if r.script.Part == running.IndexPart {
			r.lookUp(nodeOf(key), task)
			task.Takes += time.Duration(len(task.Visited)) * r.script.perVisit
		}
		overlaps := slices.ContainsFunc(r.busy, func(other *reconcile) bool { return other != nil && other.key == key })
		r.busy[i] = &reconcile{Task: task, key: key, ends: r.Now() + task.Takes}
		r.meter.started(r.busy[i], r.Now(), overlaps)
	}
}

// lookUp asks the Indexer for the Pods on a node. Without the index, it lists all Pods and checks each.
func (r *Run) lookUp(node string, task *running.Task) {
	query := sim.Command{Verb: "List"}
	if len(r.world.Config().Indexes) > 0 {
		query = sim.Command{Verb: "ByIndex", Text: "byNode " + node}
	}
	rec := r.world.Recorder()
	from := rec.Len() + 1
	r.do(query)
	task.Node = node
	for e := range rec.Range(from, rec.Len()) {
		if e.Op != trace.IndexResult {
			continue
		}
		for _, ref := range rec.Refs(&e) {
			task.Visited = append(task.Visited, rec.Text(ref.Key))
		}
	}
	slices.Sort(task.Visited)
	task.Found = slices.DeleteFunc(slices.Clone(task.Visited), func(key string) bool { return nodeOf(key) != node })
}

// finishDue ends reconciles as a controller does: Forget or AddRateLimited, and then Done.
func (r *Run) finishDue() {
	now := r.world.Now()
	for i, w := range r.busy {
		if w == nil || w.ends > r.Now() {
			continue
		}
		r.actAs(i)
		hasFailed := w.key == r.script.Subject && r.Now() < r.script.outage
		if !hasFailed {
			r.limiter.Forget(w.key)
		} else if r.heap.AddAfter(now, w.key, r.limiter.When(now, w.key), false) == machine.PlacedNow {
			r.queue.Add(w.key)
		}
		r.queue.Done(w.key)
		r.busy[i] = nil
		r.meter.finished(w, hasFailed)
	}
}

func (r *Run) retryDue() {
	for key, ok := r.heap.Expire(r.world.Now()); ok; key, ok = r.heap.Expire(r.world.Now()) {
		r.queue.Add(key)
	}
}
