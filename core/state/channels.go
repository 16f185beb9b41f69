package state

import (
	"cmp"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Heartbeat is the period of waitingLoop's ticker, ns. client-go calls it maxWait.
const Heartbeat = int64(10 * time.Second)

// Channels is what a scenario with "channels: on" adds to the state.
type Channels struct {
	On       bool
	Sent     []Wait     // the entries in waitingForAddCh, oldest first
	Woke     trace.Case // what last woke waitingLoop; "" before the first time
	WokeAt   int64      // ns
	NextBeat int64      // when the next heartbeat is due, ns
}

// Ring returns the notifications in the listener's ring buffer, pendingNotifications.
// The oldest pending notification is not among them, because pop holds it.
func (l *Listener) Ring() []Note { return l.Pending[min(1, len(l.Pending)):] }

// initialRingSize is the number of slots that client-go gives a new listener.
const initialRingSize = 1024

// RingPosition returns the slot of the ring buffer that pop reads next, and the number of slots.
func (l *Listener) RingPosition() (read, size int) {
	return l.ringRead, initialRingSize << l.ringDoubled
}

func (l *Listener) push(n Note) {
	if _, size := l.RingPosition(); len(l.Ring()) == size {
		l.ringRead = 0
		l.ringDoubled++
	}
	l.Pending = append(l.Pending, n)
}

func (l *Listener) take() {
	if read, size := l.RingPosition(); len(l.Ring()) > 0 {
		l.ringRead = (read + 1) % size
	}
	l.Hand, l.Busy = l.Pending[0], true
	l.Pending = l.Pending[1:]
}

func (s *State) channels(e *trace.Event) {
	c := &s.Channels
	switch e.Op {
	case trace.Channels:
		*c = Channels{On: true, NextBeat: e.At + Heartbeat}
	case trace.HeapSend:
		s.key(e.Key)
		c.Sent = append(c.Sent, Wait{Key: e.Key, Due: e.Due(), Since: e.At})
	case trace.HeapReceive:
		c.Sent = c.Sent[min(1, len(c.Sent)):]
		s.key(e.Key).due = e.Case() == trace.CaseReady
	case trace.HeapWake:
		c.Woke = s.rec.Case(*e)
		c.WokeAt = e.At
		c.NextBeat = e.Due()
	}
}

func (s *State) channelView(name string) string {
	var out []string
	switch name {
	case "chan":
		for _, w := range s.Channels.Sent {
			out = append(out, s.Name(w.Key)+"@"+Duration(w.Due))
		}
		return list(out)
	case "ring":
		for _, l := range s.Listeners {
			if n := len(l.Ring()); n > 0 {
				out = append(out, l.Name+":"+strconv.Itoa(n))
			}
		}
		return set(out)
	}
	return cmp.Or(string(s.Channels.Woke), "none")
}

func (r restater) channels() {
	c := &r.s.Channels
	if !c.On {
		return
	}
	r.emit(max(0, c.NextBeat-Heartbeat), trace.Event{Op: trace.Channels})
	if c.Woke != "" {
		r.note(c.WokeAt, trace.Event{Op: trace.HeapWake, A: c.NextBeat}, string(c.Woke))
	}
	for _, w := range c.Sent {
		r.emit(w.Since, trace.Event{Op: trace.HeapSend, Key: w.Key, A: w.Due})
	}
}
