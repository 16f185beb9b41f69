package demo

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

const (
	// readingTime is how long a sentence stays, unless its key moves on or the user acts.
	readingTime = 3 * time.Second
	// A key that stays for less than glanceTime is only passing through, so its sentence is skipped.
	glanceTime = 1200 * time.Millisecond
	// The narrator turns to another key only if that key stays for restTime.
	restTime = 2 * time.Second
	// After storyTime, a key that is always busy gives way to the others.
	storyTime = 8 * time.Second

	// A sentence has to wait longer if it is minor, or is one of the last few.
	minorWait       = 1500 * time.Millisecond
	repeatWait      = 3 * time.Second
	recentSentences = 5
)

// narrator chooses the sentence to display. If the key of that sentence moves on, the next sentence says where to.
type narrator struct {
	keys       map[string]*history
	current    Sentence
	since      time.Duration // when current appeared
	keySince   time.Duration // when the sentences turned to its key
	outdatedAt time.Duration // when its key moved on, or never
	recent     []string      // the IDs of the last sentences

	followed string
	clicked  click
	stepping bool // the next sentence appears at once
}

// click is a user's change on its way to the end of a reconcile.
type click struct {
	key   string
	stage running.Kind // the last of Changed, Queued and Started that the change has reached
	ahead int          // earlier changes of the key that have not reached the workqueue
}

func newNarrator() narrator { return narrator{keys: map[string]*history{}, outdatedAt: never} }

func (n *narrator) history(key string) *history {
	if n.keys[key] == nil {
		n.keys[key] = &history{}
	}
	return n.keys[key]
}

// observe takes an event at the time when the graph shows it.
func (n *narrator) observe(h running.Happening) {
	key := n.history(h.Key)
	s := key.describe(h)
	if s.ID == "" {
		return
	}
	key.latest = s
	focus := cmp.Or(n.clicked.key, n.followed)
	if focus != "" && focus != h.Key {
		return
	}
	if n.clicked.key != "" {
		n.clicked.advance(h.Kind)
	}
	isInInformer := h.Kind == running.Changed || h.Kind == running.Cached
	awaitsClick := n.current.ID == clicked && n.clicked.key != "" && n.clicked.stage == running.Changed
	awaitsChange := n.current.ID == changed && h.At > n.current.At && h.At < n.current.At+restTime
	switch {
	case h.At <= 0 && focus == "": // the first frame has the last sentence of the warm-up
		n.recent = n.recent[:0]
		n.show(s, 0)
	case n.stepping && (focus != "" || !isInInformer):
		n.show(s, s.At)
	case awaitsClick, awaitsChange: // the change is still on its way
	case h.Kind == running.Cached: // there is no time to read about the cache before the Add
	case !isInInformer && (h.Key == n.current.Key || focus != ""):
		n.keepUp(s, h)
	case h.Stays >= restTime && n.isDue(s):
		n.show(s, s.At)
	}
}

// keepUp replaces a sentence whose key has moved on. It skips events for at most glanceTime, and never the end of
// a reconcile.
func (n *narrator) keepUp(s Sentence, h running.Happening) {
	awaitsAdd := n.current.ID == changed || n.current.ID == clicked
	if h.Kind == running.Merged && s.At-n.since < glanceTime && !awaitsAdd {
		return // a merge moves nothing, so the current sentence is still true
	}
	n.outdatedAt = min(n.outdatedAt, s.At)
	isResult := endsReconcile(h.Kind) || h.Kind == running.Requeued
	if isResult || s.At+h.Stays-n.outdatedAt >= glanceTime {
		n.show(s, s.At)
	}
}

// isDue reports whether the current sentence has been there long enough to give way to s.
func (n *narrator) isDue(s Sentence) bool {
	switch {
	case endsStory(s): // the reader would look for a token that has gone
		return false
	case s.Key != n.current.Key && s.At-n.keySince >= storyTime:
		return s.At-n.since >= restTime
	case n.outdatedAt != never: // its sequel is about to come
		return false
	case endsStory(n.current) && s.Key == n.current.Key:
		return s.At-n.since >= glanceTime
	case endsStory(n.current):
		return s.At-n.since >= restTime
	}
	wait := readingTime
	if topics[s.ID].minor {
		wait += minorWait
	}
	if slices.Contains(n.recent, s.ID) {
		wait += repeatWait
	}
	return s.At-n.since >= wait
}

func endsStory(s Sentence) bool { return s.ID == succeeded || s.ID == recovered }

// advance takes the next event of the clicked key.
func (c *click) advance(kind running.Kind) {
	switch {
	case c.stage == running.Changed && isAdd(kind) && c.ahead > 0:
		c.ahead--
	case c.stage == running.Changed && isAdd(kind):
		c.stage = running.Queued
	case c.stage == running.Queued && kind == running.Started:
		c.stage = running.Started
	case c.stage == running.Started && endsReconcile(kind):
		*c = click{}
	}
}

func isAdd(k running.Kind) bool {
	return k == running.Queued || k == running.Merged || k == running.Dirtied
}

func endsReconcile(k running.Kind) bool { return k == running.Succeeded || k == running.Failed }

func (n *narrator) show(s Sentence, at time.Duration) {
	if s.Key != n.current.Key {
		n.keySince = at
	}
	n.current = s
	n.since = at
	n.outdatedAt = never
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
