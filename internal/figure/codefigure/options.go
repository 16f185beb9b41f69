package codefigure

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// Place says where a picture has its listing.
type Place int

// The places, in the order in which Share offers them.
const (
	Nowhere Place = iota
	Below
	Beside
)

// Options asks for listings in an exported file.
type Options struct {
	Library *listing.Library
	Author  func(step int, lang string) upstream.Author
	Func    string // the function to show in the steps that run it
	Line    string // the line that an image shows, as listing.Step.Link names it
	Beside  bool   // the listing is beside the diagram, not below it

	// Controller returns the scenario's own code at a line. It can be nil.
	Controller func(at trace.Frame, lang string) (listing.Listing, bool)

	// Program is nil unless the steps are those of a recorded program.
	Program Program
}

// Program has the source of a recorded program.
type Program interface {
	// Listing returns the user's own code at a step.
	Listing(step int, lang string) listing.Listing
	// Walk returns the lines of client-go that a step runs, as far as they are known.
	Walk(step int) *walk.Walk
}

// Step returns the lines of step n of a timeline.
func (o *Options) Step(line *timeline.Timeline, n int, view, lang string) *listing.Step {
	var w *walk.Walk
	if o.Program != nil {
		w = o.Program.Walk(n)
	} else {
		w = stepview.Walk(line, n)
	}
	author := o.Author(n, lang)
	wanted := upstream.Find(o.Func)
	for i := range w.Calls {
		if slices.Contains(wanted, w.Calls[i].Func) {
			author.Func = o.Func
		}
	}
	return listing.NewStep(o.Library, w, view, author)
}

// Shows reports whether a step runs the chosen line or function. It is true if neither is chosen.
func (o *Options) Shows(s *listing.Step) bool {
	if o.Line != "" {
		return s.Find(o.Line) > 0
	}
	return o.Func == "" || slices.Contains(upstream.Find(o.Func), s.Func(0))
}
