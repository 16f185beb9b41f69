// Package drafts keeps the texts that a user has written, in storage that all tabs share.
//
// Each draft has its own key, so tabs that save at the same moment do not write the same record. Typing changes a draft
// in place. Anything else that replaces the text begins another draft, and so does typing in a draft that another tab
// has changed.
package drafts

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// Limit is the number of drafts in a [List]. The one that was saved longest ago makes room.
const Limit = 20

// Draft is a text with what belongs to it. Browsers store these fields, so their names cannot change.
type Draft struct {
	Text string `json:"text"`
	With string `json:"with,omitempty"` // a scenario's translation, or the state of a playground
	Of   string `json:"of,omitempty"`   // the built-in controller that the text was typed in
}

func (d Draft) isBlank() bool { return strings.TrimSpace(d.Text) == "" && d.With == "" }

// entry is a stored draft.
type entry struct {
	Draft
	Saved int64 `json:"saved"` // in Unix milliseconds
}

// slot is one key of the storage. It is free if its draft is blank.
type slot struct {
	entry
	key    string
	stored screen.Stored
}

// List is the drafts of one editor, as one tab sees them.
type List struct {
	*screen.Context
	slots [Limit]slot

	open    Draft   // what the tab shows
	own     *slot   // where this tab last saw that draft, or nil
	isTyped bool    // this tab wrote it there
	deleted []entry // since the menu was opened
}

// Keys returns the storage keys of the list with a name.
func Keys(name string) (keys []string) {
	for n := range Limit {
		keys = append(keys, name+".drafts."+strconv.Itoa(n))
	}
	return keys
}

// New returns the list with a name.
func New(c *screen.Context, name string) *List {
	l := &List{Context: c}
	for n, key := range Keys(name) {
		l.slots[n].key = key
	}
	return l
}

// all returns the slots with their current drafts, newest first. The free ones come last.
func (l *List) all() (slots []*slot) {
	for n := range l.slots {
		s := &l.slots[n]
		if text, isChanged := s.stored.Read(l.Context, s.key); isChanged {
			s.entry = entry{}
			_ = json.Unmarshal([]byte(text), &s.entry) // a slot without a draft is free
		}
		slots = append(slots, s)
	}
	listsort.Stable(slots, func(a, b *slot) int { return cmp.Compare(b.Saved, a.Saved) })
	return slots
}

func (l *List) find(matches func(*slot) bool) *slot {
	for _, s := range l.all() {
		if !s.isBlank() && matches(s) {
			return s
		}
	}
	return nil
}

func (l *List) slotOf(d Draft) *slot { return l.find(func(s *slot) bool { return s.Draft == d }) }

// At returns the draft under a storage key. ok is false if this list has none there.
func (l *List) At(key string) (d Draft, ok bool) {
	if s := l.find(func(s *slot) bool { return s.key == key }); s != nil {
		return s.Draft, true
	}
	return Draft{}, false
}

// WithText returns the newest draft that has a text, or the zero Draft.
func (l *List) WithText(text string) Draft {
	if s := l.find(func(s *slot) bool { return s.Text == text }); s != nil {
		return s.Draft
	}
	return Draft{}
}

// Current returns the draft that the tab shows.
func (l *List) Current() Draft { return l.open }

// Key returns the storage key of that draft, or "" if it is not stored.
func (l *List) Key() string {
	if l.own == nil || l.find(func(s *slot) bool { return s == l.own && s.Draft == l.open }) == nil {
		return ""
	}
	return l.own.key
}

// Open says that the tab shows another draft. It stores nothing.
func (l *List) Open(d Draft) { l.open, l.own, l.isTyped = d, l.slotOf(d), false }

// Detach makes the next Save leave the stored draft as it is.
func (l *List) Detach() { l.own, l.isTyped = nil, false }

// Add stores a draft, unless the list has it.
func (l *List) Add(d Draft) {
	if !d.isBlank() && l.slotOf(d) == nil {
		l.write(l.spare(), d)
	}
}

// Save stores an edit of the open draft. A blank draft is not stored.
func (l *List) Save(d Draft) {
	if d == l.open {
		return
	}
	continues := l.Key() != "" && !isReplaced(l.open.Text, d.Text)
	l.open = d
	switch {
	case continues && d.isBlank(): // the user has erased the last letters
		l.free(l.own)
		l.Detach()
	case continues:
		l.write(l.own, d)
		l.isTyped = true
	case d.isBlank(), l.slotOf(d) != nil: // typing that passes through another draft's text must not take that draft over
		l.Detach()
	default:
		l.own, l.isTyped = l.spare(), true
		l.write(l.own, d)
	}
}

// Rescue stores the text that was typed in this tab again if another tab has written over it. A deleted draft stays
// deleted. It reports whether the draft has moved.
func (l *List) Rescue() bool {
	if !l.isTyped || l.Key() != "" {
		return false
	}
	isDeleted := l.own.isBlank()
	if !isDeleted {
		l.Add(l.open)
	}
	l.Open(l.open) // once for each edit, so that tabs cannot displace each other for ever
	return !isDeleted
}

// spare returns the first free slot, or else the oldest.
func (l *List) spare() *slot {
	slots := l.all()
	if n := slices.IndexFunc(slots, func(s *slot) bool { return s.isBlank() }); n >= 0 {
		return slots[n]
	}
	return slots[Limit-1]
}

func (l *List) write(s *slot, d Draft) {
	// The order must hold within one millisecond, and after the clock was set back.
	s.entry = entry{d, max(l.Now.UnixMilli(), l.all()[0].Saved+1)}
	text, _ := json.Marshal(s.entry) // of strings and a number
	s.stored.Write(l.Context, s.key, string(text))
}

func (l *List) free(s *slot) {
	s.entry = entry{}
	s.stored.Write(l.Context, s.key, "")
}

// maxCorrection is how many bytes one edit can remove from even the shortest draft, as an input method does.
const maxCorrection = 8

// isReplaced reports whether one edit has removed most of a text, as pasting over all of it does.
func isReplaced(before, after string) bool {
	shorter := min(len(before), len(after))
	start, end := 0, 0 // the lengths of what has stayed at both ends
	for start < shorter && before[start] == after[start] {
		start++
	}
	for start+end < shorter && before[len(before)-1-end] == after[len(after)-1-end] {
		end++
	}
	removed := len(before) - start - end
	return removed > max(len(before)/2, maxCorrection)
}
