package stepview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Plan returns the part of the graph that draws a state. chosen is the user's choice, or "" for the usual part. line and
// s can be nil.
func Plan(line *timeline.Timeline, s *state.State, chosen, usual string) string {
	if line != nil && line.IsLoop() {
		return loop.Plan
	}
	if line != nil && line.Source().IsLoop() { // one of its pipelines is open
		usual = pipeline.All
	}
	plan := cmp.Or(chosen, usual)
	switch {
	case s == nil:
		return plan
	case s.Structure.Name != "":
		return cmp.Or(viewname.OfStructure(s.Structure.Name), plan)
	case plan == pipeline.Tree && s.Priorities(): // it has no array
		return pipeline.Heap
	}
	return plan
}

// Keys finds a key by the name that a user sees. See tell.Listing.
type Keys interface {
	Find(s *state.State, name string) (trace.ID, bool)
}

// Focus returns the token that a caption names: the selected key, or else the key that a step or its part is about. line
// is nil if s has no steps.
func Focus(line *timeline.Timeline, n, part int, s *state.State, selected string, keys Keys) string {
	if id, ok := keys.Find(s, selected); ok {
		return pipeline.KeyID(s, id)
	}
	if selected != "" {
		return "key:" + selected // it is not there yet
	}
	if line == nil || n == line.First() {
		return ""
	}
	subject := strings.TrimPrefix(line.Step(n).Subject, "!")
	if name, named := strings.CutPrefix(subject, "key "); named && part == 0 {
		name, _, _ = strings.Cut(name, ",")
		if id, ok := keys.Find(s, name); ok {
			return pipeline.KeyID(s, id)
		}
	}
	if part > len(line.Parts(n)) { // only a compared engine has that part
		return ""
	}
	for _, e := range slices.Backward(line.PartEvents(n, part)) {
		if e.Key != 0 {
			return pipeline.KeyID(s, e.Key)
		}
	}
	return ""
}

// LoopInColumn gives a view of the step's control loop the width of a post's column, and the height of its contents.
func (s Step) LoopInColumn(v loop.View) loop.View {
	const wideH, narrowH = 310, 520 // px; the default heights suit a 16:9 iframe and a phone's screen
	v.W, _ = loop.Size(v.Layout)
	v.H = wideH
	if v.Layout == scene.Phone {
		v.W, v.H = diagram.PhoneW, narrowH
	}
	m := s.Line.Source().Loop(s.N, 0)
	v.Crop = loop.ContentHeight(m, s.Selection.Apply(m, v))
	return v
}
