// Package trial runs the same changes with one part of a controller switched off or on, and measures both runs.
//
// The API server and the informer are those of core/sim, and the workqueue is that of core/machine. standin.go and
// poll.go have what takes the place of a part that is off.
package trial

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// MaxClicks is how many changes a reader can add to a script. It also limits a queue without its dirty set, which
// never holds more keys than there are changes.
const MaxClicks = 40

// Change is an update of a Pod, at a time since the start of the run.
type Change struct {
	At  time.Duration
	Key string
}

// Script is everything that both runs have in common.
type Script struct {
	Part    running.Part
	Pods    []string
	Subject string   // the Pod that shows the difference
	Changes []Change // in the order of their times
	// Telling is a time at which the two runs differ clearly.
	Telling time.Duration

	workers  int
	takes    func(key string, version int) time.Duration
	perVisit time.Duration // a lookup adds this for each object
	outage   time.Duration // the subject's reconciles fail until then
	clicks   int
}

// Click adds a change after all others at its time. It reports false if the script has its MaxClicks.
func (s *Script) Click(c Change) bool {
	if s.IsFull() {
		return false
	}
	at := len(s.Changes)
	for at > 0 && s.Changes[at-1].At > c.At {
		at--
	}
	s.Changes = slices.Insert(s.Changes, at, c)
	s.clicks++
	return true
}

// IsFull reports whether the script takes no more clicks.
func (s *Script) IsFull() bool { return s.clicks >= MaxClicks }

// Each reconcile is slow enough to be watched, and the changes are far enough apart for their tokens.
const (
	firstChange = 200 * time.Millisecond
	changeGap   = 600 * time.Millisecond
)

var (
	fewPods  = []string{"api", "cart", "db", "web"}
	manyPods = []string{"api", "cart", "db", "dns", "job", "log", "pay", "web"}
)

// nodeOf spreads the Pods over four nodes, but not in the order of their names.
func nodeOf(key string) string {
	return "node-" + strconv.Itoa([...]int{1, 2, 3, 4, 3, 1, 4, 2}[slices.Index(manyPods, key)])
}

// NewScript returns the changes that show what a part prevents. The seed varies their times and their Pods.
func NewScript(part running.Part, seed uint64) *Script {
	w := writer{Script: &Script{Part: part, Pods: fewPods, workers: 1}, rand: machine.Rand(seed), at: firstChange}
	switch part {
	case running.InformerPart:
		w.rareChanges()
	case running.QueuePart:
		w.slowObject()
	case running.DirtyPart:
		w.busyKey()
	case running.ProcessingPart:
		w.changeDuringReconcile()
	case running.HeapPart:
		w.failingKey()
	case running.IndexPart:
		w.lookups()
	}
	return w.Script
}

// writer appends changes to a script.
type writer struct {
	*Script
	rand machine.Rand
	at   time.Duration // of the next change
}

// change adds a change, and then waits for a gap and up to 100 ms more.
func (w *writer) change(key string, gap time.Duration) {
	w.Changes = append(w.Changes, Change{w.at, key})
	w.at += gap + time.Duration(w.rand.Below(11))*10*time.Millisecond
}

// others returns the Pods but the subject in a random order.
func (w *writer) others() []string {
	keys := slices.DeleteFunc(slices.Clone(w.Pods), func(key string) bool { return key == w.Subject })
	for i := range keys {
		j := w.rand.Below(int64(i + 1))
		keys[i], keys[j] = keys[j], keys[i]
	}
	return keys
}

// rareChanges changes Pods soon after every other poll. The first is one that has left the lane after the first list.
func (w *writer) rareChanges() {
	const takes, afterPoll = 700 * time.Millisecond, 200 * time.Millisecond
	w.Subject, w.at = w.Pods[0], pollPeriod+afterPoll
	w.takes = func(string, int) time.Duration { return takes }
	w.change(w.Subject, 2*pollPeriod)
	w.Telling = w.at + takes/2
	w.change(w.others()[0], 0)
}

func (w *writer) slowObject() {
	const slow, quick = 8 * time.Second, 1600 * time.Millisecond
	w.Subject = "db"
	w.takes = slowFor("db", slow, quick)
	w.change("db", time.Second)
	for _, key := range w.others() {
		w.change(key, quick)
	}
	w.Telling = w.at
}

// busyKey changes web many times while the worker has db. A change of the worker's own key belongs to the next stop.
func (w *writer) busyKey() {
	const slow, quick = 7 * time.Second, 2 * time.Second
	w.Subject = "cart" // its colour is far from that of web
	w.takes = slowFor("db", slow, quick)
	w.change("db", changeGap)
	for range 7 {
		w.change("web", changeGap)
	}
	w.change("cart", changeGap)
	w.Telling = w.at
}

// slowFor returns the durations of reconciles if only one Pod is slow.
func slowFor(slowKey string, slow, quick time.Duration) func(string, int) time.Duration {
	return func(key string, _ int) time.Duration {
		if key == slowKey {
			return slow
		}
		return quick
	}
}

// changeDuringReconcile changes the subject twice in a row. The reconcile of the first change is the slower one.
func (w *writer) changeDuringReconcile() {
	const slow, quick = 5500 * time.Millisecond, 2500 * time.Millisecond
	w.Subject, w.workers = "web", 2
	w.takes = func(_ string, version int) time.Duration {
		if version%2 == 0 {
			return slow
		}
		return quick
	}
	for range 2 {
		w.change("web", 1200*time.Millisecond)
		w.Telling = w.at + quick/2
		w.change("web", slow+quick-500*time.Millisecond)
	}
}

func (w *writer) failingKey() {
	const takes = 1500 * time.Millisecond
	w.Subject, w.outage = "db", 17*time.Second
	w.takes = func(string, int) time.Duration { return takes }
	w.change("db", 6*time.Second)
	for _, key := range w.others()[:2] {
		w.change(key, 5*time.Second)
	}
	w.Telling = w.outage - takes
}

// lookups makes each reconcile look up the Pods on the node of its own Pod.
func (w *writer) lookups() {
	const takes = time.Second
	w.Pods, w.perVisit = manyPods, 400*time.Millisecond
	w.takes = func(string, int) time.Duration { return takes }
	scan := takes + time.Duration(len(w.Pods))*w.perVisit
	for _, key := range w.others()[:4] {
		w.Telling = w.at + scan - 100*time.Millisecond
		w.change(key, scan+changeGap)
	}
}
