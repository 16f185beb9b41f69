package trial

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// queue is what the workers need of a workqueue.
type queue interface {
	Add(key string) machine.Wake
	TryGet() (string, machine.Got)
	Done(key string) machine.Wake
}

// The backoff is much longer than client-go's, so that a key stays in the delay heap long enough to be seen.
const (
	firstBackoff = 2 * time.Second
	maxBackoff   = 16 * time.Second
)

// parts is the controller of one run.
type parts struct {
	queue   queue
	backoff time.Duration // after the first failure
	// isDirect is true if there is no workqueue. The only worker is then the event handler, or the polling loop.
	isDirect bool
}

// partsOf returns client-go's parts, or a stand-in for the one that is off. Run.lookUp has that of the index, and
// poll.go that of the informer.
func partsOf(s *Script, isOn bool, tap trace.Tap) parts {
	p := parts{queue: machine.NewQueue(tap, machine.KeyDefault[string]()), backoff: firstBackoff}
	switch {
	case s.Part == running.InformerPart, s.Part == running.QueuePart && !isOn:
		// An informer keeps every notification, and calls a handler for one at a time.
		p.queue, p.isDirect = &list{tap: tap}, true
	case isOn:
	case s.Part == running.DirtyPart: // with one worker, a processing set would make no difference
		p.queue = &list{tap: tap}
	case s.Part == running.ProcessingPart:
		p.queue = &list{tap: tap, hasDirtySet: true}
	case s.Part == running.HeapPart:
		p.backoff = 0
	}
	return p
}

// list is a queue that does not know which keys the workers have. Its events describe one entry, not one key.
type list struct {
	tap         trace.Tap
	keys        []string
	hasDirtySet bool
}

const waiting = trace.Queued | trace.Dirty

func (l *list) Add(key string) machine.Wake {
	if l.hasDirtySet && slices.Contains(l.keys, key) {
		l.emit(trace.QueueAdd, key, waiting, waiting)
		return 0
	}
	l.keys = append(l.keys, key)
	l.emit(trace.QueueAdd, key, 0, waiting)
	return machine.WakeGetter
}

func (l *list) TryGet() (string, machine.Got) {
	if len(l.keys) == 0 {
		return "", machine.GotNothing
	}
	key := l.keys[0]
	l.keys = l.keys[1:]
	l.emit(trace.QueueGet, key, waiting, trace.Processing)
	return key, machine.GotKey
}

func (l *list) Done(key string) machine.Wake {
	l.emit(trace.QueueDone, key, trace.Processing, 0)
	return 0
}

func (l *list) emit(op trace.Op, key string, before, after uint8) {
	l.tap.Begin()
	l.tap.Bits(op, l.tap.Intern(key), before, after)
}
