package demo

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

const (
	// readingTime is the least time for which a sentence stays, unless the user acts.
	readingTime = 4 * time.Second
	// focusedReadingTime is shorter, so that the sentences keep up with a clicked or followed key.
	focusedReadingTime = 2500 * time.Millisecond

	// A sentence has to wait longer if it is minor, or is one of the last few.
	minorWait       = 1500 * time.Millisecond
	repeatWait      = 3 * time.Second
	recentSentences = 5
)

// narrator chooses the sentence to display.
type narrator struct {
	keys    map[string]*history
	current Sentence
	since   time.Duration // when current appeared
	recent  []string      // the IDs of the last sentences

	followed string
	clicked  click
	pending  *Sentence // about the clicked or followed key; it appears when current has been read
	stepping bool      // the next sentence appears at once
}

// click is a user's change on its way to the end of a reconcile.
type click struct {
	key   string
	stage running.Kind // the last of Changed, Queued and Started that the change has reached
	ahead int          // earlier changes of the key that have not reached the workqueue
}

func newNarrator() narrator { return narrator{keys: map[string]*history{}} }

func (n *narrator) history(key string) *history {
	if n.keys[key] == nil {
		n.keys[key] = &history{}
	}
	return n.keys[key]
}

// observe takes an event at the time when the graph shows it.
func (n *narrator) observe(h running.Happening) {
	n.advance(h.At - 1)
	key := n.history(h.Key)
	s := key.describe(h)
	if s.ID == "" {
		return
	}
	key.latest = s
	focus := cmp.Or(n.clicked.key, n.followed)
	switch {
	case h.At <= 0 && focus == "":
		n.open(s)
	case focus == "":
		n.offer(s)
	case focus == h.Key:
		n.offerFocused(s, h.Kind)
	}
}

// open chooses the sentence of the first frame: the last of the warm-up, or a merge just before it, because a merge
// is the first thing to learn about a workqueue.
func (n *narrator) open(s Sentence) {
	isAfterMerge := n.current.ID == merged && s.At-n.current.At < time.Second
	if isAfterMerge && s.ID != merged {
		return
	}
	n.recent = n.recent[:0]
	n.show(s, 0)
}

// offer shows a sentence now or never.
func (n *narrator) offer(s Sentence) {
	wait := readingTime
	if topics[s.ID].minor {
		wait += minorWait
	}
	if slices.Contains(n.recent, s.ID) {
		wait += repeatWait
	}
	isStep := n.stepping && s.ID != changed && s.ID != cached
	if isStep || s.At-n.since >= wait {
		n.show(s, s.At)
	}
}

// offerFocused shows a sentence about the clicked or followed key as soon as possible, unless a later one replaces it.
func (n *narrator) offerFocused(s Sentence, kind running.Kind) {
	isOnTopic := s.ID != cached // there is no time to read it before the Add
	if n.clicked.key != "" {
		isOnTopic = n.clicked.advance(kind)
	}
	// A graph without motion shows a change and its Add at the same time. The Add says more.
	isSameChange := n.current.ID == changed && n.current.At == s.At && isAdd(kind)
	switch {
	case n.stepping || isSameChange:
		n.show(s, s.At)
	case !isOnTopic:
	case s.At-n.since >= focusedReadingTime:
		n.show(s, s.At)
	default:
		n.pending = &s
	}
}

// advance takes the next event of the clicked key, and reports whether it concerns the user's change.
func (c *click) advance(kind running.Kind) bool {
	switch {
	case c.stage == running.Changed && isAdd(kind):
		if c.ahead > 0 {
			c.ahead--
			return false
		}
		c.stage = running.Queued
	case c.stage == running.Queued && kind == running.Started:
		c.stage = running.Started
	case c.stage == running.Started && endsReconcile(kind):
		*c = click{}
	default:
		return false
	}
	return true
}

func isAdd(k running.Kind) bool {
	return k == running.Queued || k == running.Merged || k == running.Dirtied
}

func endsReconcile(k running.Kind) bool { return k == running.Succeeded || k == running.Failed }

// advance shows the pending sentence if its time has come.
func (n *narrator) advance(now time.Duration) {
	if due := n.since + focusedReadingTime; n.pending != nil && due <= now {
		n.show(*n.pending, due)
	}
}

func (n *narrator) show(s Sentence, at time.Duration) {
	n.current = s
	n.since = at
	n.pending = nil
	n.stepping = false
	if len(n.recent) == recentSentences {
		n.recent = slices.Delete(n.recent, 0, 1)
	}
	n.recent = append(n.recent, s.ID)
}

// click takes a user's change, which is the last of so many writes of the key.
func (n *narrator) click(key string, writes int, now time.Duration) {
	inTransit := writes - n.history(key).adds
	n.clicked = click{key: key, stage: running.Changed, ahead: inTransit - 1}
	if inTransit == 0 { // a graph without motion shows the Add at once
		n.clicked.stage = running.Queued
		if n.history(key).latest.ID == started {
			n.clicked.stage = running.Started
		}
		n.show(n.history(key).latest, now)
		return
	}
	n.show(sentence(clicked, running.Happening{Key: key, At: now}), now)
}

func (n *narrator) follow(key string, now time.Duration) {
	n.followed = key
	if key != "" && key != n.clicked.key {
		n.clicked = click{}
		n.show(n.history(key).latest, now)
	}
}
