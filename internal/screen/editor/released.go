package editor

import (
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// Released is the model with the methods of player.Editor, whose Running has another signature.
type Released Model

// Running reports whether a long run is in progress.
func (r *Released) Running() bool { return r.runner.current != nil }

// Warnings returns the lines that are valid, but probably do not do what the author expects.
func (r *Released) Warnings(lang string) []*scenarios.Error { return (*Model)(r).Warnings(lang) }

// Translation and Link have fields of [Model] under the names that player.Player.EditorScreen has released.
type (
	Translation struct {
		Text, Template, Source string
		Visible, Fetching      bool
		Status                 tell.Saying
	}
	Link struct{ TooLong, TextOnly bool }
)

// SetOlderNames fills in the fields of m that have those names.
func SetOlderNames(m *Model) {
	m.Problems = m.Marks
	m.Results = m.Ran
	m.Status = m.Said
	m.Link = Link{TooLong: m.Long, TextOnly: m.Alone}
	m.Translation = Translation{
		Text: m.Prose, Template: m.translation.template, Source: m.translation.source,
		Visible: m.Beside, Fetching: m.Asks, Status: m.Lacks,
	}
}
