// Package votes keeps the results of classes in the presenter's browser. They are counts: the presenter cannot
// tell who has voted, or whether two ballots are from one attendee.
package votes

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

const (
	// Key names the results in the browser's storage.
	Key = "informerscope.votes"
	// Format is the version of what is stored there.
	Format = 1
	// MaxClasses limits the classes that are kept. The oldest makes room.
	MaxClasses = 50
	// maxBreak is how long a class can rest. After that, the next step begins another class.
	maxBreak = time.Hour
	// touchEvery limits how often a step without votes is stored.
	touchEvery = time.Minute
)

// Tally is one vote on a question. The question and its options are markup, in the presenter's language.
type Tally struct {
	// Question identifies the question, so that its step can be opened again.
	Question string   `json:"question"`
	Text     string   `json:"text"`
	Stop     string   `json:"stop"` // the name of the plan's stop, or the title of the screen
	InQuiz   bool     `json:"inQuiz,omitempty"`
	Options  []Option `json:"options"` // in the order in which they were shown
	// Round counts the votes on this question in the class, from 1. The quiz counts its own.
	Round int `json:"round"`
	// Vote identifies the vote. See [Log.Begin].
	Vote string `json:"vote"`
	// IsFinal is true once the class has seen the votes or the answer.
	IsFinal bool `json:"isFinal,omitempty"`
	// Ballots is what a restarted server needs to continue the vote. Only the server reads it.
	Ballots string `json:"ballots,omitempty"`
}

// Result is a tally with its class.
type Result struct {
	Tally       Tally
	Class       int    // its number
	File, Title string // of its plan
}

// Option is an answer with its votes.
type Option struct {
	Text    string `json:"text"`
	Votes   int    `json:"votes"`
	IsRight bool   `json:"isRight,omitempty"`
}

// Count returns the right votes, and all votes.
func (t Tally) Count() (right, all int) {
	for _, o := range t.Options {
		if all += o.Votes; o.IsRight {
			right += o.Votes
		}
	}
	return right, all
}

// Class has the results of one class.
type Class struct {
	Number  int     `json:"number,omitempty"` // one more than that of the class before
	File    string  `json:"file,omitempty"`   // of its plan
	Title   string  `json:"title,omitempty"`
	Started int64   `json:"started"` // in Unix seconds
	Active  int64   `json:"active"`  // the time of the last step or vote; 0 if the presenter has ended the class
	Tallies []Tally `json:"tallies,omitempty"`
}

// HardestFirst returns the tallies by their share of right votes. Among equals, more wrong votes come first.
func HardestFirst(tallies []Tally) []Tally {
	sorted := slices.Clone(tallies)
	listsort.Stable(sorted, func(a, b Tally) int {
		aRight, aAll := a.Count()
		bRight, bAll := b.Count()
		return cmp.Or(cmp.Compare(aRight*bAll, bRight*aAll), cmp.Compare(bAll-bRight, aAll-aRight))
	})
	return sorted
}

// stored is the format in the browser's storage.
type stored struct {
	Format  int     `json:"format"`
	Classes []Class `json:"classes"` // oldest first
}

// Log is the results of all classes.
type Log struct {
	*screen.Context
	classes []Class
	stored  screen.Stored // the text of classes
}

// Classes returns the classes, oldest first. Another tab can have added to them.
func (l *Log) Classes() []Class {
	if text, isChanged := l.stored.Read(l.Context, Key); isChanged {
		var s stored
		l.classes = nil
		if json.Unmarshal([]byte(text), &s) == nil && s.Format == Format {
			l.classes = s.Classes
		}
	}
	return l.classes
}

func (l *Log) store() {
	text, _ := json.Marshal(stored{Format, l.classes}) // of strings and numbers
	l.stored.Write(l.Context, Key, string(text))
}

// Current returns the class that is going on, or nil. file names its plan, and is "" outside a plan.
func (l *Log) Current(file string) *Class {
	classes := l.Classes()
	if len(classes) == 0 {
		return nil
	}
	last := &classes[len(classes)-1]
	hasOtherPlan := file != "" && last.File != "" && file != last.File
	if hasOtherPlan || l.Now.Sub(time.Unix(last.Active, 0)) > maxBreak {
		return nil
	}
	return last
}

// Touch notes that the presenter has taken a step. It begins a class if none is going on.
func (l *Log) Touch(file, title string) *Class {
	c := l.Current(file)
	isNew := c == nil
	if isNew {
		number := l.Number(file)
		for _, over := range l.classes {
			for i := range over.Tallies {
				over.Tallies[i].Ballots = ""
			}
		}
		l.classes = slices.DeleteFunc(l.classes, func(c Class) bool { return len(c.Tallies) == 0 })
		l.classes = append(l.classes[max(0, len(l.classes)+1-MaxClasses):], Class{Number: number, Started: l.Now.Unix()})
		c = &l.classes[len(l.classes)-1]
	}
	if isNew || l.Now.Sub(time.Unix(c.Active, 0)) >= touchEvery {
		c.File, c.Title, c.Active = cmp.Or(file, c.File), cmp.Or(title, c.Title), l.Now.Unix()
		l.store()
	}
	return c
}

// End makes the next step begin another class.
func (l *Log) End() {
	if c := l.Current(""); c != nil {
		c.Active = 0
		l.store()
	}
}

// WasEnded reports whether the presenter has ended the last class.
func (l *Log) WasEnded() bool {
	classes := l.Classes()
	return len(classes) > 0 && classes[len(classes)-1].Active == 0
}

// Number returns the number of the class that is going on, or else of the one that the next step begins.
func (l *Log) Number(file string) int {
	if c := l.Current(file); c != nil {
		return max(c.Number, 1) // a release has stored classes without numbers
	}
	if len(l.classes) == 0 {
		return 1
	}
	return max(l.classes[len(l.classes)-1].Number, 1) + 1
}

// Begin returns the name of the vote on a question that has just opened. That name starts with subject. A vote that was
// left before the class saw the votes or the answer goes on.
func (l *Log) Begin(file, subject string) string {
	if l.Current(file) != nil {
		for _, t := range l.Touch(file, "").Tallies { // so that the class does not end during the vote
			if !t.IsFinal && strings.HasPrefix(t.Vote, subject) {
				return t.Vote
			}
		}
	}
	return subject + strconv.FormatInt(l.Now.UnixNano(), 36)
}

// find returns the tally of a vote, or nil.
func (l *Log) find(vote string) *Tally {
	for _, c := range l.Classes() {
		if i := slices.IndexFunc(c.Tallies, func(t Tally) bool { return t.Vote == vote }); i >= 0 {
			return &c.Tallies[i]
		}
	}
	return nil
}

// Ballots returns the [Tally.Ballots] of a vote, or "".
func (l *Log) Ballots(vote string) string {
	if t := l.find(vote); t != nil {
		return t.Ballots
	}
	return ""
}

// Close notes that the class has seen the answer of a vote.
func (l *Log) Close(vote string) {
	if t := l.find(vote); t != nil && !t.IsFinal {
		t.IsFinal = true
		l.store()
	}
}

// Record stores the current state of a vote. A vote without any ballots is no result.
func (l *Log) Record(r Result) {
	t := r.Tally
	if _, all := t.Count(); all == 0 {
		return
	}
	was := l.find(t.Vote)
	if was == nil {
		if r.Class != l.Number(r.File) { // it is from another browser's class, or from one that is no longer kept
			return
		}
		c := l.Touch(r.File, r.Title)
		t.Round = 1
		for _, other := range c.Tallies {
			if other.Question == t.Question && other.InQuiz == t.InQuiz {
				t.Round = other.Round + 1
			}
		}
		c.Tallies = append(c.Tallies, t)
		l.store()
		return
	}
	t.Round, t.IsFinal = was.Round, t.IsFinal || was.IsFinal
	hasSameWords := t.Text == was.Text && t.Stop == was.Stop
	hasSameState := t.IsFinal == was.IsFinal && t.Ballots == was.Ballots
	if !hasSameWords || !hasSameState || !slices.Equal(t.Options, was.Options) {
		*was = t
		l.store()
	}
}
