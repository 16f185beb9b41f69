// Package corepath defines the one reading order of the course. The path begins with "Start here" and the
// tour, goes around the control loop, looks inside the workqueue and the informer, shows common bugs, and ends with
// a recap and the lab. Every other lesson is a branch, and its after: header says where it leaves the path.
package corepath

import (
	"slices"
	"strings"
	"time"

	_ "github.com/informerscope/informerscope/internal/screen/course/builtincourse" // for scenarios.Index
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
)

// Stages returns the groups of lessons between the tour and the recap. A title is the message core.ID.
func Stages() []scenarios.Part { return scenarios.CorePath() }

// Lessons returns the lessons of the path in order, without the stops that are pages.
func Lessons() (all []*scenarios.Lesson) {
	for _, s := range Stages() {
		all = append(all, s.Lessons...)
	}
	return all
}

// Stop is a place on the path: a lesson, or a page whose messages are PAGE.title and PAGE.about.
type Stop struct {
	Lesson *scenarios.Lesson
	Page   string
}

// The values of the URL parameter p for the tour and the last two stops.
const (
	TourPage  = "tour"
	RecapPage = "recap"
	LabPage   = "lab"
)

// The stops that are not lessons.
var (
	Start = Stop{Page: start.PageName}
	Tour  = Stop{Page: TourPage}
	Recap = Stop{Page: RecapPage}
	Lab   = Stop{Page: LabPage}
)

// Opening returns the first screen of a class plan. The tour explains the parts of the workqueue.
func Opening(plan *scenarios.Path) Stop {
	if plan.ID == "queue" {
		return Tour
	}
	return Start
}

// firstLesson is the position of the lesson that follows Start and Tour.
const firstLesson = 3

// Stops returns the whole path in order.
func Stops() []Stop {
	all := []Stop{Start, Tour}
	for _, l := range Lessons() {
		all = append(all, Stop{Lesson: l})
	}
	return append(all, Recap, Lab)
}

// StopAt returns the stop with a position from 1 to Length. Unlike Stops, it parses at most one lesson.
func StopAt(position int) Stop {
	for _, page := range []Stop{Start, Tour, Recap, Lab} {
		if page.Position() == position {
			return page
		}
	}
	return Stop{Lesson: scenarios.Find(scenarios.Index().CorePath[position-firstLesson].ID)}
}

// Position returns the stop's number, where Start is 1. It returns 0 if the stop is not on the path.
func (s Stop) Position() int {
	if s.Lesson != nil {
		return Position(s.Lesson)
	}
	switch s {
	case Start:
		return 1
	case Tour:
		return 2
	case Recap:
		return Length() - 1
	case Lab:
		return Length()
	}
	return 0
}

// Length returns the number of stops: the lessons, Start, Tour, Recap and Lab.
func Length() int { return len(scenarios.Index().CorePath) + 4 }

// Position returns a lesson's number on the path, where "Start here" is 1. It returns 0 for a
// branch, for a user's own scenario and for nil.
func Position(l *scenarios.Lesson) int {
	if l == nil {
		return 0
	}
	index := scenarios.Index()
	i := slices.Index(index.CorePath, index.Find(l.ID))
	if i < 0 || !l.Ours() {
		return 0
	}
	return i + firstLesson
}

// OwnNumber returns the number that stands before a lesson's title. Only a user's own lesson has one,
// because the course's numbers, such as 7.3, would be mistaken for positions on the path.
func OwnNumber(l *scenarios.Lesson) string {
	if scenarios.Find(l.ID) != nil {
		return ""
	}
	return l.Number
}

// Next returns the lesson after l on the path, or nil if l is the last one or is not on the path.
func Next(l *scenarios.Lesson) *scenarios.Lesson {
	if n := Position(l); n > 0 {
		return StopAt(n + 1).Lesson
	}
	return nil
}

// Branches returns the lessons off the path that name l as a prerequisite.
func Branches(l *scenarios.Lesson) (branches []*scenarios.Lesson) {
	index := scenarios.Index()
	for _, other := range index.InOrder {
		if slices.Contains(other.After, l.Number) && !slices.Contains(index.CorePath, other) {
			branches = append(branches, scenarios.Find(other.ID))
		}
	}
	return branches
}

// The pace of a reader who studies alone. These are assumptions, not measurements.
const (
	wordsPerMinute = 150
	perStep        = 5 * time.Second  // to look at the picture
	perDecision    = 20 * time.Second // to choose an answer, or to try an action
)

// The results of Estimate for "Start here", the tour and the recap.
const (
	StartMinutes = 9
	TourMinutes  = 5
	RecapMinutes = 2
)

// Estimate returns the minutes, rounded up, that a reader needs for English texts, steps and decisions.
func Estimate(texts []string, steps, decisions int) int {
	words := len(strings.Fields(strings.Join(texts, " ")))
	d := time.Duration(words)*time.Minute/wordsPerMinute + time.Duration(steps)*perStep + time.Duration(decisions)*perDecision
	return int((d + time.Minute - 1) / time.Minute)
}

// Minutes returns the Estimate for a lesson in which the reader answers every question and tries
// every action.
func Minutes(l *scenarios.Lesson) int {
	texts, decisions := []string{l.Title, l.Question}, 0
	for _, it := range l.Items {
		texts = append(texts, l.Said("en", it.Beat, l.Engines[len(l.Engines)-1]))
		if g := it.Gate; g != nil {
			texts = append(append(texts, g.Question, l.Why("en", g.ID, 0)), g.Options...)
			decisions++
		}
	}
	for _, a := range Actions(l) {
		texts = append(texts, a.Label(), a.Caption())
		decisions++
	}
	return Estimate(texts, len(l.Items), decisions)
}

// TotalMinutes returns the Estimate for the path up to the lab.
func TotalMinutes() int {
	total := StartMinutes + TourMinutes + RecapMinutes
	for _, l := range Lessons() {
		total += Minutes(l)
	}
	return total
}
