package calls

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// settle lets every actor do what is due now.
const settle = "run idle"

// workqueue offers to add a key that a worker holds, which only makes it dirty.
func (o *offer) workqueue() {
	s := o.State
	second := o.keys[1]
	for _, w := range slices.Backward(s.Workers) {
		if w.Busy && s.Text(w.Key) != o.keys[0] {
			second = s.Text(w.Key)
		}
	}
	o.call("Add", o.keys[0], o.wake()...)
	if len(s.Heap) > 0 {
		o.wait()
	}
	if len(s.Heap) == 0 || o.ownKey != "" {
		o.call("Add", second, o.wake()...)
	}
	o.workers()
	o.wait()
}

// wake returns the command that lets a blocked Get or waitingLoop react, if there is one.
func (o *offer) wake() []string {
	isBlocked := func(w state.Worker) bool { return w.Blocked }
	if o.world.Config().Channels || slices.ContainsFunc(o.State.Workers, isBlocked) {
		return []string{settle}
	}
	return nil
}

// togglePause offers Resume on a paused queue, and Pause on any other.
func (o *offer) togglePause() {
	verb, more := "Pause", []string(nil)
	if o.State.Paused {
		verb, more = "Resume", o.wake()
	}
	if !o.proposes(verb) {
		o.add(verb+"()", append([]string{verb}, more...)...)
	}
}

// workers offers the next call of each worker. A figure without workers gets its first.
func (o *offer) workers() {
	get := "Get"
	if o.usesVerb("GetWithPriority") {
		get = "GetWithPriority"
	}
	if len(o.State.Workers) == 0 && o.world.Cluster() == nil {
		o.add("W1: "+get, "set workers 1", "W1 "+get)
	}
	for _, w := range o.State.Workers {
		switch {
		case w.Busy && o.isAbout("Done"):
			o.workerCall(w.Name, "Done")
		case w.Busy: // authored offers Fail and Succeed
		case !w.Blocked && !w.Over:
			o.workerCall(w.Name, get)
		}
	}
}

// hasFailed reports whether the rate limiter counts failures of a key.
func (o *offer) hasFailed(key string) bool {
	for _, k := range o.State.Keys {
		if k.Failures > 0 && o.State.Text(k.ID) == key {
			return true
		}
	}
	return false
}

// wait offers to advance the clock to the next delayed key, or to the end of a reconcile or a handler.
func (o *offer) wait() {
	var soonest time.Duration
	for _, a := range o.world.Actors() {
		in := time.Duration(a.At - o.world.Now())
		isWatch := a.Name == "reflector" && (o.State.Refl.Open || a.What == "watch")
		isHeartbeat := a.Name == "delay" && len(o.State.Heap) == 0
		isDull := isWatch || isHeartbeat
		if a.What == "" || in <= 0 || isDull {
			continue
		}
		if soonest == 0 || in < soonest {
			soonest = in
		}
	}
	if soonest > 0 {
		o.add("+"+tell.Wait(soonest), "+"+soonest.String()+" "+settle)
	}
}

// delays returns the keys in the heap, a delay that ends before all of them, and one that ends after them.
func (o *offer) delays() (delayed []string, soon, late time.Duration) {
	s := o.State
	soon, late = 2*time.Second, 5*time.Second
	for i, w := range s.Sorted() {
		delayed = append(delayed, s.Text(w.Key))
		left := time.Duration(w.Due - o.world.Now())
		late = left.Truncate(time.Second) + 2*time.Second
		if i == 0 {
			soon = max((left / 2).Truncate(time.Millisecond), time.Millisecond)
		}
	}
	if soon > time.Second {
		soon = soon.Truncate(time.Second)
	}
	return delayed, soon, late
}

func (o *offer) addAfter(key string, delay time.Duration) {
	o.add("AddAfter "+o.argument(key)+" "+tell.Wait(delay), "AddAfter "+key+" "+delay.String(), "release delay", settle)
}

// heap offers a new key that rises to the root, and a shorter delay for the latest key.
func (o *offer) heap() {
	delayed, soon, late := o.delays()
	added := o.absent(delayed)
	o.addAfter(added, soon)
	if o.ownKey != "" {
		o.addAfter(o.ownKey, soon)
	}
	if len(delayed) > 1 {
		o.addAfter(delayed[len(delayed)-1], soon)
	} else {
		o.addAfter(o.absent(append(delayed, added)), late)
	}
	o.wait()
}

// limiter offers failures of two keys, which have their own backoffs and share the bucket.
func (o *offer) limiter() {
	if slices.ContainsFunc(o.State.Workers, func(w state.Worker) bool { return w.Busy }) {
		o.workerCalls("fail")
		o.workerCalls("ok")
	} else {
		o.call("AddRateLimited", o.keys[0])
		o.call("AddRateLimited", o.keys[1])
	}
	if i := slices.IndexFunc(o.keys, o.hasFailed); i >= 0 {
		o.call("Forget", o.keys[i])
	}
	o.wait()
}
