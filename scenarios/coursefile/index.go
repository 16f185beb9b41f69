package coursefile

import (
	"slices"
	"strings"
)

// Summary has the facts about a built-in lesson that are known without parsing its steps.
type Summary struct {
	File       string
	ID, Number string
	After      []string // the numbers of its prerequisites
	Questions  []string // their ids
	Section    Section  // in English
	Part       string   // the id of its part of the course
	Place      string   // such as "2.3"
}

// Summarize reads a built-in lesson up to its course section. Unlike the parser, it accepts only the standard
// spelling of each line. A test in package scenarios checks that both agree.
func Summarize(file string, lines []string, section Section) *Summary {
	s := &Summary{File: file, Section: section}
	for _, line := range lines {
		first, rest, _ := strings.Cut(line, " ")
		switch first {
		case "id:":
			s.ID = rest
		case "number:":
			s.Number = rest
		case "after:":
			s.After = strings.Fields(rest)
		case "?":
			id, _, _ := strings.Cut(rest, " ")
			s.Questions = append(s.Questions, id)
		}
	}
	return s
}

// Group is a part of the course or a stage of the core path.
type Group struct {
	ID      string
	Lessons []*Summary
}

// Index is the course's table of contents. It is read-only.
type Index struct {
	ByNumber []*Summary
	InOrder  []*Summary // the lessons of Parts
	CorePath []*Summary // the lessons of Stages
	Parts    []Group
	Stages   []Group
	Plans    []string // the ids of the class plans
}

// Find returns the lesson with that id, number or place, or nil.
func (x Index) Find(name string) *Summary {
	for _, s := range x.ByNumber {
		hasName := s.ID == name || strings.EqualFold(s.Number, name) || s.Place == name
		if name != "" && hasName {
			return s
		}
	}
	return nil
}

// Position returns the index in InOrder of the lesson that Find returns, or -1.
func (x Index) Position(name string) int { return slices.Index(x.InOrder, x.Find(name)) }

// PartIndex returns the index in Parts of the part with that id, or -1.
func (x Index) PartIndex(id string) int {
	return slices.IndexFunc(x.Parts, func(part Group) bool { return part.ID == id })
}

// PartEndingWith returns the id of the part whose last lesson has that id, or "".
func (x Index) PartEndingWith(id string) string {
	for _, part := range x.Parts {
		if part.Lessons[len(part.Lessons)-1].ID == id {
			return part.ID
		}
	}
	return ""
}
