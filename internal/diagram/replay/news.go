package replay

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// A player that follows a busy controller is always some seconds behind, and has no time left for trips. A user who
// types kubectl apply would wait, and then see little. So the player skips ahead to news: a change from outside the
// controller that is no routine.

const (
	// routine is how long after a change from outside another one of the same object is no news.
	routine = 10 * time.Second
	// newsWait is how much playing time news can wait.
	newsWait = time.Second / 2
	// oneCommand is the time in which the changes of kubectl count as one.
	oneCommand = 2 * time.Second
)

// findNews returns the first request after an event that is news, or 0. The last news keeps its time to play.
func (p *Player) findNews(after analysis.Seq) analysis.CauseID {
	a := p.src.Analysis
	first, _ := slices.BinarySearchFunc(a.Causes, after+1, func(c analysis.Cause, seq analysis.Seq) int { return int(c.Seq) - int(seq) })
	for id := analysis.CauseID(first); int(id) < len(a.Causes); id++ {
		since := unlimited
		if p.news != 0 {
			since = p.timeOf(a.Causes[id].Seq) - p.timeOf(a.Causes[p.news].Seq)
		}
		if since < oneCommand || !p.isFromOutside(id) {
			continue
		}
		if strings.HasPrefix(a.TriggerOf(id).Manager, "kubectl") || since >= followDelay && !p.isRoutine(id) {
			return id
		}
	}
	return 0
}

func (p *Player) isFromOutside(id analysis.CauseID) bool {
	a := p.src.Analysis
	if a.Keys[a.Causes[id].Key].Controller != p.cast.controller {
		return false
	}
	source := a.TriggerOf(id).Source
	return source != analysis.UnknownSource && source != analysis.OwnWrite
}

func (p *Player) isRoutine(id analysis.CauseID) bool {
	a := p.src.Analysis
	cause := &a.Causes[id]
	call := &a.Calls[cause.Call]
	for _, earlier := range slices.Backward(a.Keys[cause.Key].Causes) {
		other := &a.Calls[a.Causes[earlier].Call]
		if p.timeOf(cause.Seq)-p.timeOf(a.Causes[earlier].Seq) > routine {
			break
		}
		isSameObject := other.Listener == call.Listener && other.Object == call.Object
		if earlier < id && isSameObject && p.isFromOutside(earlier) {
			return true
		}
	}
	return false
}

// skipToNews notes the news after an event, and jumps to it if it would have to wait.
func (p *Player) skipToNews(after analysis.Seq) {
	a, news := p.src.Analysis, p.findNews(after)
	if news == 0 {
		return
	}
	p.news = news
	change := a.Changes[a.Link(news).Change].Seq
	planned := slices.IndexFunc(p.marks, func(m mark) bool { return m.seq == change })
	isInTime := planned >= 0 && p.marks[planned].played <= p.played+running.WatchTime+newsWait
	if change > p.seq && !isInTime {
		p.skipTo(change)
	}
}

// shownNews returns the last news if its key has reached the queue, or else 0.
func (p *Player) shownNews() analysis.CauseID {
	if ready := p.src.Analysis.Causes[p.news].Ready; p.mode == following && ready != 0 && ready <= p.seq {
		return p.news
	}
	return 0
}
