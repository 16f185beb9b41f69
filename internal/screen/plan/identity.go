package plan

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
)

// This file gives the stops of a teacher's plan, and their questions, identities that outlast a save.

// stopPrefix starts the id of a stop. That id is also the folder in the name of the stop's scenario.
const stopPrefix = "stop-"

// signs are the ways to know a stop in a later version of its plan, surest first.
var signs = []func(a, b *Stop) bool{
	func(a, b *Stop) bool { return a.Name == b.Name && a.hasScreenOf(b) },
	(*Stop).hasScreenOf, // it was renamed
	func(a, b *Stop) bool { return a.Name == b.Name && a.sharesQuestion(b) },
	(*Stop).sharesQuestion, // it was renamed and edited
	func(a, b *Stop) bool { return a.Name == b.Name },
}

// Identify gives an id to each stop that has none. A stop that was in the earlier version of the plan keeps its id from
// there, although it may have been moved, renamed or edited. earlier can be nil.
func (p *Plan) Identify(earlier *Plan) {
	var unmatched []*Stop
	if earlier != nil {
		unmatched = slices.Clone(earlier.Stops)
	}
	for _, isSame := range signs {
		for _, s := range p.Stops {
			if i := slices.IndexFunc(unmatched, func(was *Stop) bool { return s.ID == "" && isSame(s, was) }); i >= 0 {
				s.setID(unmatched[i].ID)
				unmatched = slices.Delete(unmatched, i, i+1)
			}
		}
	}
	// A new id follows from the name, so a stop that is cut in one save and pasted in the next gets its id back.
	for _, s := range p.Stops {
		for try := 0; s.ID == ""; try++ {
			id := stopPrefix + strconv.FormatUint(uint64(scenarios.Lot(try, s.Name)), 36)
			if p.IndexOf(id) < 0 && earlier.IndexOf(id) < 0 {
				s.setID(id)
			}
		}
	}
}

// IndexOf returns the index of the stop with an id, or -1. p can be nil.
func (p *Plan) IndexOf(id string) int {
	if p == nil {
		return -1
	}
	return slices.IndexFunc(p.Stops, func(s *Stop) bool { return s.ID == id })
}

func (s *Stop) setID(id string) {
	if s.ID = id; s.File != nil {
		s.File.Name, s.own = id+"/"+s.File.Name, nil
	}
}

// MarshalJSON stores the stop's scenario under the name that its author gave it. [Decode] adds the stop's id again.
func (s Stop) MarshalJSON() ([]byte, error) {
	type fields Stop
	if s.File != nil {
		s.File = &File{Name: FileName(s.File.Name), Text: s.File.Text, Prose: s.File.Prose}
	}
	return json.Marshal(fields(s))
}

// FileName returns the name of a scenario without the id of its stop.
func FileName(name string) string {
	_, name = cutStop(name)
	return name
}

// cutStop splits the name of a stop's scenario. id is "" for any other name.
func cutStop(name string) (id, file string) {
	if id, file, ok := strings.Cut(name, "/"); ok && strings.HasPrefix(id, stopPrefix) {
		return id, file
	}
	return "", name
}

// script returns the stop's own scenario without the title that its name gives it, or "".
func (s *Stop) script() string {
	if s.File == nil {
		return ""
	}
	return strings.TrimPrefix(s.File.Text, s.titleLine())
}

func (s *Stop) titleLine() string { return "title: " + s.Name + "\n" }

func (s *Stop) hasScreenOf(other *Stop) bool {
	return s.Link == other.Link && s.script() == other.script()
}

func (s *Stop) sharesQuestion(other *Stop) bool {
	for _, q := range s.Questions() {
		for _, o := range other.Questions() {
			if q.Gate.ID == o.Gate.ID && q.Gate.Question == o.Gate.Question {
				return true
			}
		}
	}
	return false
}

// Key identifies a question whatever its wording and its step: by its id, and by its built-in lesson, its stop or its
// file. Unlike [Question.ID], it says nothing about the answer.
func (q Question) Key() string {
	if q.Lesson.Ours() {
		return q.ID()
	}
	stop, file := cutStop(q.Lesson.File)
	return cmp.Or(stop, file) + "/" + q.Gate.ID
}

// KeyOf is [Question.Key] for a question that is asked at the stop. Two stops can show one built-in lesson.
func (s *Stop) KeyOf(q Question) string {
	if s.File != nil || s.ID == "" {
		return q.Key()
	}
	return q.Key() + "/" + s.ID
}

// IsNamed reports whether a name is the question's Key, or the ID under which a release has stored it.
func (q Question) IsNamed(name string) bool { return name == q.Key() || name == q.ID() }

// SameStep returns the step of an edited scenario that corresponds to a step of its earlier version. That step is past
// the questions that were answered, and before the others. If isAsking is true, it is at the same open question.
func SameStep(was, now *scenarios.Lesson, step int, isAsking bool) int {
	same, next := step, len(now.Items)
	for n, item := range now.Items {
		if item.Gate == nil {
			continue
		}
		earlier := slices.IndexFunc(was.Items, func(it scenarios.Item) bool { return it.Gate != nil && it.Gate.ID == item.Gate.ID })
		switch {
		case isAsking && earlier == step+1:
			return n - 1
		case earlier >= 0 && earlier <= step:
			same, next = n+step-earlier, len(now.Items)
		default:
			next = min(next, n)
		}
	}
	return min(same, next-1)
}
