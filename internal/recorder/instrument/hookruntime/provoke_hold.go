package hookruntime

import (
	"io"
	"net/url"
	"sync"
	"time"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

const (
	// maxHold ends a hold whose key does not run again, as when the controller waits for its cache.
	maxHold = 2 * time.Second
	// maxHeldEvents is how far a watch is read ahead. Further events wait in the connection.
	maxHeldEvents = 1024

	releaseRerun, releaseLimit, releaseShutdown = 1, 2, 3
)

// A watchHold delays the events that arrive from one server while it lasts. An event waits only for the
// holds that had begun when it arrived, so a series of holds cannot starve an informer.
type watchHold struct {
	server   string
	released chan struct{}
	timer    *time.Timer
	events   int64
}

func (p *provoker) hold(f *injectedFault, server string) {
	f.server, f.released = server, make(chan struct{})
	f.timer = time.AfterFunc(p.holdLimit, func() {
		defer p.r.lock().unlock()
		p.release(f, releaseLimit)
	})
	p.holds[f] = true
}

// release ends a hold, unless it has ended.
func (p *provoker) release(f *injectedFault, reason int64) {
	if !p.holds[f] {
		return
	}
	delete(p.holds, f)
	f.timer.Stop()
	close(f.released)
	if reason == releaseLimit {
		f.site.spent[FaultStale].expired++
	}
	p.r.emit(traceEvent{op: opFaultRelease, part: &f.reconcile.queue.part, key: f.reconcile.key, cause: f.seq, a: reason, b: f.events})
}

func (p *provoker) shutDown(q *queueMirror) {
	for _, f := range sortedKeys(p.holds, func(a, b *injectedFault) bool { return a.seq < b.seq }) {
		if f.reconcile.queue == q {
			p.release(f, releaseShutdown)
		}
	}
}

// rerun adds the key during its reconcile, as a watch event can. Another goroutine does it, so that the
// call has the fault as its cause, and no line of the user's as its site.
func (p *provoker) rerun(f *injectedFault) {
	added := make(chan struct{})
	go func() {
		defer close(added)
		defer p.r.within(&workScope{seq: f.seq})()
		f.reconcile.addAgain()
	}()
	<-added
}

// heldEvent is an event with the holds that it must wait for.
type heldEvent struct {
	hook.StreamEvent
	holds []chan struct{}
}

func (p *provoker) Watch(u *url.URL, basePath string, read func() hook.StreamEvent) (next func() hook.StreamEvent, stop func()) {
	target := parseTarget(u, basePath)
	server := serverName(u, target.cluster)
	if isExempt(target.resource) || !p.isInformerOf(server) {
		return nil, nil
	}
	events, closed := make(chan heldEvent, maxHeldEvents), make(chan struct{})
	go func() {
		// A reconcile may be waiting for a new informer, whose initial events end with a bookmark.
		syncing := u.Query().Get("sendInitialEvents") == "true"
		for ended := false; !ended; {
			e := heldEvent{StreamEvent: read()}
			if !syncing {
				e.holds = p.holdsOf(server)
			}
			syncing, ended = syncing && e.Type != "BOOKMARK", e.Err != nil
			select {
			case events <- e:
			case <-closed:
				return
			}
		}
	}()
	next = func() hook.StreamEvent {
		var e heldEvent
		select {
		case e = <-events:
		case <-closed:
			return hook.StreamEvent{Err: io.EOF}
		}
		for _, released := range e.holds {
			select {
			case <-released:
			case <-closed:
				return hook.StreamEvent{Err: io.EOF}
			}
		}
		return e.StreamEvent
	}
	var once sync.Once
	return next, func() { once.Do(func() { close(closed) }) }
}

// isInformerOf reports whether the caller is an informer, and not a test's own watch, of an allowed server.
func (p *provoker) isInformerOf(server string) bool {
	defer p.r.lock().unlock()
	return p.r.peekScope().informer != nil && p.allows(server)
}

// holdsOf counts an event that has arrived, and returns the holds that it must wait for.
func (p *provoker) holdsOf(server string) (holds []chan struct{}) {
	defer p.r.lock().unlock()
	for f := range p.holds {
		if f.server == server {
			f.events++
			holds = append(holds, f.released)
		}
	}
	return holds
}
