package running

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// reasonsOf returns the ways to say why a row is marked, the longest first. The last has all that must be said.
func (p *painter) reasonsOf(c *draw.Canvas, f *family) [][]draw.Run {
	isHeld := f.top() != nil && f.top().facts.IsHeld() // which explains the wait
	if f.condition == changing && f.age > 0 && !isHeld {
		reason := cmp.Or(draw.Plain(f.cause.facts.Reason), c.Msg("running.state.notReady"))
		waiting := c.Msg("running.row.waiting", "age", AgeWords(p.view.Text, f.age))
		return [][]draw.Run{{{Text: waiting, Ink: draw.Proc, Bold: true}, draw.Inked(reason, draw.Proc)}}
	}
	if f.condition < stuck {
		if words := p.changeOf(c, f); words != "" {
			return [][]draw.Run{{{Text: words, Ink: draw.Proc, Bold: f.condition == changing}}}
		}
		return nil
	}
	reason, age := draw.Plain(f.cause.facts.Reason), AgeWords(p.view.Text, f.age)
	if f.cause.facts.State == health.Deleting {
		reason = cmp.Or(reason, "Terminating")
	}
	var essential []draw.Run
	switch {
	case f.condition == stuck && reason == "":
		essential = []draw.Run{{Text: c.Msg("running.row.stuck", "age", age), Ink: draw.Text, Bold: true}}
	case f.condition == stuck:
		essential = []draw.Run{{Text: c.Msg("running.row.stuck.because", "age", age), Ink: draw.Text, Bold: true}, draw.Inked(reason, draw.Text)}
	default:
		essential = []draw.Run{{Text: cmp.Or(reason, c.Msg("running.state.failing")), Ink: draw.Err, Bold: true}}
		if f.age > 0 {
			essential = append(essential, draw.Inked(" · "+age, draw.Err))
		}
	}
	if f.cause.row == 0 {
		return [][]draw.Run{essential}
	}
	return [][]draw.Run{append(slices.Clone(essential), draw.Inked(" · "+p.nameInRow(f.cause), draw.Text2)), essential}
}

// changeOf says what is happening to a family that neither fails nor is stuck. It is "" if there is nothing to say.
func (p *painter) changeOf(c *draw.Canvas, f *family) string {
	top := f.top()
	switch {
	case top == nil && p.key.troubles[0] != "": // the informer cannot know
		return ""
	case top == nil:
		return c.Msg("running.row.absent")
	case !top.cached:
		return c.Msg("running.deleted")
	case top.facts.State == health.Deleting:
		return c.Msg("running.state.deleting")
	case f.cause != nil && f.cause.facts.Reason == "Unschedulable": // only a new Node can let the change go on
		return f.cause.facts.Reason
	}
	// The highest workload that is changing explains what happens to the objects below it.
	for _, o := range f.notable {
		isScaled := p.hasNews(o) && o.wanted != o.facts.Wanted
		switch {
		case o.isRevision():
		case o.facts.Rolling && !o.facts.IsHeld():
			return c.Msg(rolloutMessage(o))
		case isScaled:
			return c.Msg("running.row.scaled", "from", draw.Number(o.wanted), "to", draw.Number(o.facts.Wanted))
		case p.hasNews(o) && o.facts.IsComplete():
			return c.Msg(rolloutMessage(o))
		case o.facts.isFailedPod() && !p.hasNews(o): // an evicted Pod stays for days
		case o.facts.Evicted && o.facts.Node != "":
			return c.Msg("running.note.evicted", "node", p.name(o.facts.Node))
		}
	}
	switch {
	case top.facts.Reason != "": // such as a Job that is running, or a paused rollout
		return draw.Plain(top.facts.Reason)
	case f.condition == quiet:
		return ""
	case f.cause == nil, f.cause.facts.State == health.Ready, f.cause.facts.Outdated:
		return c.Msg("running.row.changed")
	}
	return cmp.Or(draw.Plain(f.cause.facts.Reason), c.Msg("running.state."+StateName(f.cause.facts.State)))
}

// countOf returns the counts of a workload, such as "5/6", or "".
func countOf(c *draw.Canvas, f *Facts) string {
	if f.Counts == "" || f.Counts == health.Active && f.Have == 0 {
		return ""
	}
	return c.Msg("running.note."+string(f.Counts)+".short", "have", draw.Number(f.Have), "wanted", draw.Number(f.Wanted))
}

// foldWords counts the families without a row. It calls them ready only if each says so itself.
func (p *painter) foldWords(c *draw.Canvas) string {
	var counts [failing + 1]int
	total, areReady := 0, true
	for _, f := range p.g.chain.families {
		if p.table.rows[f.key] == nil {
			total++
			counts[f.condition]++
			areReady = areReady && f.top() != nil && f.top().facts.State == health.Ready
		}
	}
	if others := p.g.chain.byKey[Unowned]; others != nil && p.table.rows[Unowned] == nil {
		areReady = areReady && len(others.notable) == 0
	}
	var parts []string
	for level := failing; level > quiet; level-- {
		if counts[level] > 0 {
			name := [...]string{changing: "changing", stuck: "stuck", failing: "failing"}[level]
			parts = append(parts, c.Msg("running.fold."+name, "count", draw.Number(counts[level])))
		}
	}
	switch count := draw.Number(total); {
	case total == 0: // only the objects without a top owner are left
		return p.unownedWords(c)
	case len(parts) > 0:
		return c.Msg("running.fold.some", "count", count, "list", strings.Join(parts, c.Msg("join.list")))
	case areReady:
		return c.Msg("running.fold.ready", "n", count)
	default:
		return c.Msg("running.fold", "count", count)
	}
}

func (p *painter) unownedWords(c *draw.Canvas) string {
	// Without an owner's cache, nothing says whose the objects are.
	if slices.ContainsFunc(p.key.troubles[:len(p.rows)-1], func(trouble string) bool { return trouble != "" }) {
		return c.Msg("running.row.others")
	}
	return c.Msg("running.row.unowned", "kind", draw.Plain(p.g.chain.rows[0].Kind))
}
