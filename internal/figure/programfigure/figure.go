// Package programfigure draws the steps of a recorded program beside its source, with the diagrams, the captions and the
// player of the lessons.
package programfigure

import (
	"errors"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/program/steps"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing/release"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// Figure is a recorded program that is ready to be drawn.
type Figure struct {
	// Film has the steps of all scenes.
	Film *film.Film

	recording       *program.Recording
	program         *steps.Program
	scenes          map[*steps.Scene]*film.Film
	told            map[*steps.Scene]*timeline.Timeline // see toldLine
	release         *release.Release                    // of the program's client-go; nil if the listings do not apply to it
	onPage, inImage []excerpt                           // by step
	last            int                                 // the last step that is drawn
}

// New returns the figure of a recording.
func New(recording *program.Recording) (*Figure, error) {
	p := steps.Of(recording, standalone.MaxSteps)
	if len(p.Steps) == 0 && p.Undrawn != nil {
		return nil, errors.New(undrawn(p))
	} else if len(p.Steps) == 0 {
		return nil, program.ErrNothingToDraw
	}
	f := &Figure{recording: recording, program: p, scenes: map[*steps.Scene]*film.Film{}, told: map[*steps.Scene]*timeline.Timeline{}, last: len(p.Steps) - 1}
	shown := recording.SourcesThatRan()
	f.onPage, f.inImage = excerpts(p.Steps, shown, pageRows), excerpts(p.Steps, shown, imageRows)
	title := "program"
	if file := f.onPage[0].file; file != nil {
		title = file.title
	}
	for _, s := range p.Scenes {
		f.scenes[s], f.told[s] = f.sceneFilm(s, title), f.toldLine(s)
	}
	f.release = release.Known(f.clientGo())
	f.Film = film.Directed(f.Scene(0), f)
	return f, nil
}

func undrawn(p *steps.Program) string {
	return "a figure cannot draw the program's cache." + strings.Join(p.Undrawn, " or cache.") +
		"; it draws a workqueue, a rate limiter, a Store, an Indexer, a FIFO, a Reflector and an informer"
}

func (f *Figure) sceneFilm(s *steps.Scene, title string) *film.Film {
	lesson := &scenarios.Lesson{ID: title, View: s.View, Show: s.Show, Workers: s.Workers, Engines: []string{"workqueue"}}
	run := &scenarios.Run{Lesson: lesson, Recorder: s.Trace}
	for n, step := range f.program.Steps {
		lesson.Items = append(lesson.Items, scenarios.Item{})
		if step.Scene == s {
			lesson.Items[n] = scenarios.Item{View: step.View, Subject: step.Subject}
		}
		run.Steps = append(run.Steps, scenarios.Step{Label: step.Label, To: s.Ends[n], At: step.At})
	}
	return &film.Film{Lesson: lesson, Run: run, Line: timeline.Played(run)}
}

// Saved returns the content of a file from which program.Parse and New make the same figure.
func (f *Figure) Saved() ([]byte, error) { return f.recording.Saved(f.program.Used) }

// Steps returns Film.
func (f *Figure) Steps() *film.Film { return f.Film }

// Scene implements film.Director.
func (f *Figure) Scene(n int) *film.Film { return f.scenes[f.program.Steps[n].Scene] }

// Adjust implements film.Director.
func (f *Figure) Adjust(of *film.Film, v *scene.View) {
	for s, shown := range f.scenes {
		if shown != of {
			continue
		}
		v.Detail.Base, v.Detail.Cap, v.Detail.HoldsSeveral = s.Base, s.Cap, true
		v.Text = reworded(s, v.Text)
	}
}

// reworded returns say with a scene's own messages.
func reworded(s *steps.Scene, say tell.Say) tell.Say {
	return func(key string, args ...string) string {
		own, isReplaced := s.Wording[key]
		switch {
		case !isReplaced:
			return say(key, args...)
		case own.ID == "":
			return ""
		}
		return say(own.ID, slices.Concat(prepared(own.Values, plainSentence), args)...)
	}
}

// ViewsInstead returns the views of the first scene that a view cannot draw, or nil if it draws something of each.
func (f *Figure) ViewsInstead(view string) []string {
	for _, s := range f.program.Scenes {
		if views := s.Views(); !slices.Contains(views, view) {
			return views
		}
	}
	return nil
}

// EndAt makes an earlier step the last one that the figure shows, so that its caption says so.
func (f *Figure) EndAt(n int) { f.last = n }

func (f *Figure) isCut() bool { return f.program.IsCut || f.last < len(f.program.Steps)-1 }

// Cover returns the step for a single image: the last of those that have the most items.
func (f *Figure) Cover() (cover int) {
	most := 0
	for n := range f.program.Steps {
		s := f.Scene(n).Line.At(n)
		totals := s.Totals()
		items := len(s.Store.Items) + len(s.Queue) + len(s.Heap) + len(totals.Processing) + totals.Failing + len(s.FIFO.Tape)
		for _, queued := range s.FIFO.Trays {
			items += len(queued.Deltas)
		}
		if items >= most {
			cover, most = n, items
		}
	}
	return cover
}

// Notices returns what the author should know about the figure.
func (f *Figure) Notices(lang string) (notices []string) {
	if f.isCut() {
		notices = append(notices, f.cutNotice(lang))
	}
	if f.program.Undrawn != nil {
		notices = append(notices, f.undrawnNotice(lang))
	}
	if notice := f.versionNotice(); notice != "" {
		notices = append(notices, notice)
	}
	return notices
}
