package player

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
)

// Completed reports whether the reader has completed a stop of the core path.
// The type is internal to this module, and its API can change.
func (p *Player) Completed(s corepath.Stop) bool {
	switch s {
	case corepath.Start:
		return p.Progress().Start
	case corepath.Recap:
		return p.Progress().Recap
	case corepath.Lab:
		return p.Progress().Lab
	}
	return p.Progress().Has(s.Lesson.ID)
}

// coreDone returns whether each stop of the core path is completed, starting with "Start here".
func (p *Player) coreDone() (done []bool) {
	for _, s := range corepath.Stops() {
		done = append(done, p.Completed(s))
	}
	return done
}

// ToggleLabDone marks the lab as completed, or removes the mark.
type ToggleLabDone struct{}

func (ToggleLabDone) do(p *Player) {
	p.Progress().Lab = !p.Progress().Lab
	p.keepProgress()
}

// openedRecap completes the recap if it is shown.
func (p *Player) openedRecap() {
	if p.Hash.Page == corepath.RecapPage && !p.InRoom() && !p.Progress().Recap {
		p.Progress().Recap = true
		p.keepProgress()
	}
}

// CoreScore returns the number of completed stops on the core path.
func (p *Player) CoreScore() int {
	return len(slices.DeleteFunc(p.coreDone(), func(done bool) bool { return !done }))
}

// Continue returns the stop of the core path after the furthest completed lesson. After the last lesson, it
// returns the first stop that is not completed. The link is "" if the path is complete.
func (p *Player) Continue() (link, title string) {
	done := p.coreDone()
	recap := corepath.Recap.Position() - 1
	next := 0
	for i := range recap {
		if done[i] {
			next = i + 1
		}
	}
	if next == recap {
		next = slices.Index(done, false)
	}
	if next < 0 {
		return "", ""
	}
	return p.stopLink(corepath.Stops()[next])
}

func (p *Player) stopLink(s corepath.Stop) (link, title string) {
	if s.Lesson != nil {
		return p.lessonLink(s.Lesson)
	}
	return p.Link(Hash{Page: s.Page}), p.T(s.Page + ".title")
}

// afterStop returns what follows the stop of the core path with that position.
func (p *Player) afterStop(position int) (link, title string) {
	if position == corepath.Length() {
		return p.Link(Hash{Page: "course"}), p.T("core.choose")
	}
	return p.stopLink(corepath.Stops()[position])
}

func (p *Player) lessonLink(l *scenarios.Lesson) (link, title string) {
	return p.Link(Hash{Page: "lesson", Lesson: l.ID}), p.lessonTitle(l)
}

// afterStart returns what follows "Start here": the first stop of the class plan, or of the core path.
func (p *Player) afterStart() (link, title string) {
	to := Hash{Page: "lesson", Lesson: starthere.Onward}
	if plan := scenarios.PathNamed(p.Hash.Of); plan != nil {
		to = StopHash(plan.Stops[0], plan.ID)
	}
	if to.Lesson == starthere.Onward {
		to.Step = starthere.OnwardStep
	}
	return p.Link(to), p.lessonTitle(scenarios.Find(to.Lesson))
}

// afterLesson returns what follows a lesson outside a class plan. A branch leads back to the core path.
// If at most the lab remains, or in a classroom, which has no progress, it leads to the next branch.
func (p *Player) afterLesson(l *scenarios.Lesson) (link, title string) {
	if n := corepath.Position(l); n > 0 {
		return p.afterStop(n)
	}
	link, title = p.Continue()
	lab, _ := p.stopLink(corepath.Lab)
	lessonsRemain := link != "" && link != lab
	if lessonsRemain && l.Ours() && !p.InRoom() {
		return link, title
	}
	for next := scenarios.Next(l); next != nil; next = scenarios.Next(next) {
		if corepath.Position(next) == 0 {
			return p.lessonLink(next)
		}
	}
	return "", ""
}

// English looks up a message in English, whatever the reader's language.
func (p *Player) English(key string, args ...string) string { return p.env.Text("en", key, args...) }
