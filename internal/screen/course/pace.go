package course

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/start"
)

// Pace returns where the remote is within the screen. If a plan selects some of its steps, only those count.
func (co *Course) Pace() screen.Pace {
	pace := screen.Pace{IsOver: true}
	if paced, ok := co.Current().(screen.Paced); ok {
		pace = paced.Pace()
	} else if co.Detailed() { // a trace
		first, last, at := co.Mode().Span()
		_, _, now := co.Mode().Headline()
		pace = screen.Pace{Step: at - first, Now: now, IsOver: at == last}
	}
	at := co.PlanPlace()
	if at.Plan == nil || !co.ShowsStop(at.Stop()) {
		return pace
	}
	if last := at.Stop().Last; last > 0 && pace.Step >= last {
		pace.Next, pace.IsOver = "", true
	}
	first := at.Stop().Hash().Step
	if co.Hash.Page == corepath.TourPage {
		first *= 2 // see tour.Page.Pace
	}
	pace.Step = max(pace.Step-first, 0)
	return pace
}

// HasShownStop reports whether the screen has shown the last of the steps that a plan selects from it.
func (co *Course) HasShownStop() bool {
	at := co.PlanPlace()
	return at.Plan != nil && at.Stop().Last > 0 && co.Pace().IsOver
}

// Backward returns the link to the end of the previous stop of the plan, or "".
func (co *Course) Backward() string {
	at, ok := co.PlanPlace().By(-1)
	if !ok {
		return ""
	}
	h, s := at.Hash(), at.Stop()
	switch l := s.Lesson(); {
	case l != nil && l.Exercise() != nil:
	case l != nil && s.Last > 0:
		h.Step = s.Last
	case l != nil:
		h.Step = len(l.Items) - 1
	case h.Page == start.PageName:
		h.Step = start.Steps() - 1
	case h.Page == corepath.TourPage && s.Last == 0:
		h.Step = len(route.PageOf(h.Page).Steps) - 1
	}
	return co.Href(h)
}

// OpenNow opens a link at once, so that the caller can go on with its screen. It adds no history entry.
func (co *Course) OpenNow(h route.Hash) {
	co.Send(screen.Opened{Hash: co.Href(h)})
	co.Quiet = false
	co.Opening = false // so that the address bar is updated
}
