package route

import (
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// BuiltIn returns the lesson or the gallery's figure that the parameter s names, or nil.
func BuiltIn(id string) *scenarios.Lesson {
	if f, isFigure := catalog.Find(id); isFigure {
		return f.Scenario()
	}
	return scenarios.Find(id)
}

// BuiltInSource returns the text of a result of BuiltIn, for an author to edit.
func BuiltInSource(l *scenarios.Lesson, lang string) (string, error) {
	if f, isFigure := catalog.Find(l.ID); isFigure {
		return f.Source(lang)
	}
	return scenarios.Files(l.ID + ".iq")
}

// IsFigure reports whether the link plays one of the gallery's figures.
func (h Hash) IsFigure() bool {
	_, found := catalog.Find(h.Lesson)
	return found && !h.File && h.isLesson()
}

// PlaygroundHash returns the link to a new playground with client-go's queue and rate limiter.
// A link that names no limiter gets per-key backoff alone, so this one names it.
func PlaygroundHash() Hash { return Hash{Page: "play", Set: settings.ClientGo().String()} }

// KeptLive names the last link to the Live view in the tab's storage. web/viewer/diagnosis.js reads it too.
const KeptLive = "informerscope.live"

// Resolve is like Parse, but fills in what a short or an older link leaves out.
func Resolve(link string) (Hash, []tell.Problem) {
	h, problems := Parse(link)
	if l := scenarios.Find(h.Lesson); l != nil && !h.File && h.Lesson == l.Place() {
		h.Lesson = l.ID // a position in the course can change
	}
	if h.isHome() && h.Step > 0 { // released links name a step of "Start here" this way
		h.Page = "start"
	}
	if h.isLesson() && h.Lesson == "" && !h.File {
		h.Lesson = scenarios.Index().ByNumber[0].ID
	}
	return h, problems
}

// SetDisplay copies the user's display settings from another link.
func SetDisplay(h *Hash, from Hash) {
	h.Lang = from.Lang
	h.Theme = from.Theme
	h.Embed = from.Embed
	h.Code = from.Code
	h.Side = from.Side
	h.Speed = from.Speed
	h.Predict = from.Predict
	h.Present = from.Present
	h.Frame = from.Frame
}
