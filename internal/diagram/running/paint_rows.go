package running

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// The IDs of what a user can select in the graph of a recording.
const (
	InformerID = "zone:informer:" // a trace.ComponentID follows
	OthersID   = "zone:informers"
	CloseID    = "zone:close"
)

// rowOf returns the places of an informer, and its index, which is -1 if it has no row of its own.
func (p *painter) rowOf(informer trace.ComponentID) (rowPlaces, int) {
	if p.isChain {
		i := max(0, p.g.chain.rowOf(informer))
		return p.rows[i], i
	}
	for i, r := range p.rows {
		if p.g.recorded.Informers[i].ID == informer {
			return r, i
		}
	}
	return p.others, -1
}

func (p *painter) informerOf(id trace.ComponentID) Informer {
	all := p.g.recorded.Informers
	if i := slices.IndexFunc(all, func(inf Informer) bool { return inf.ID == id }); i >= 0 {
		return all[i]
	}
	return Informer{}
}

// paintRows draws the track, the handler and the empty cache of each informer.
func (p *painter) paintRows(c *draw.Canvas) {
	const noteW = 76 // px, for "cut off" or the scale of the dots
	r := p.g.recorded
	title := pt(p.informer.X+p.pad+2, p.titleLine(p.informer).Y-1)
	beside := p.paintTitle(c, title, "running.informers")
	if len(p.rows) == 0 {
		paintSmall(c, p.informer.Centre(), draw.Middle, c.Msg("running.informers.none"))
		return
	}
	p.paintShapeLegend(c, beside.X, pt(p.informer.Right()-p.pad, title.Y))
	isCut := func(inf Informer) bool { return slices.Contains(r.cut, inf.ID) }
	for i, row := range p.rows {
		inf := r.Informers[i]
		diagram.PaintTrack(c, p.rail, pt(row.branchX, row.y), pt(row.branchX, row.cache.Y))
		name := p.kindIn(inf.Kind, row.cache.W-noteW, p.label)
		p.paintRow(c, row, draw.Bold(name), inf, isCut(inf))
		paintRect(c, row.cache, 8, draw.Plate, draw.Line)
		p.paintTarget(c, row, InformerID+strconv.Itoa(int(inf.ID)))
	}
	if others := r.Informers[len(p.rows):]; len(others) > 0 {
		all := Informer{HasIdleHandler: slices.ContainsFunc(others, func(inf Informer) bool { return inf.HasIdleHandler })}
		if slices.ContainsFunc(others, func(inf Informer) bool { return inf.Handler != "" }) {
			all.Handler = "…"
		}
		count := draw.Run{Text: c.Msg("running.informers.more", "n", draw.Number(len(others))), Ink: draw.Text2, Size: p.note}
		p.paintRow(c, p.others, count, all, slices.ContainsFunc(others, isCut))
		p.paintTarget(c, p.others, OthersID)
	}
}

func (p *painter) paintTarget(c *draw.Canvas, row rowPlaces, id string) {
	paintRect(c, between(row.name.X, row.name.Y-p.label, row.handler.Right(), row.cache.Bottom()), 0, draw.None, draw.None).ID = id
}

func (p *painter) paintRow(c *draw.Canvas, row rowPlaces, name draw.Run, inf Informer, isCut bool) {
	handler := inf.Handler
	diagram.PaintTrack(c, p.rail, append(p.toRow(row), row.handler.Centre())...)
	runs := []draw.Run{name}
	sign := pt(p.informer.X+p.pad+6, row.y)
	if isCut {
		paintCross(c, sign, p.token/3)
		runs = append(runs, draw.Run{Text: " " + c.Msg("running.watch.cut"), Ink: draw.Err, Bold: true})
	} else {
		paintChevron(c, sign, draw.Right)
	}
	if !p.view.IsClip {
		runs = append(runs, draw.Inked(" ›", draw.Text2))
	}
	c.Words(row.name.X, row.name.Y, p.label, draw.Start, draw.Text, runs...)
	if handler != "" && !p.g.recorded.HasNoQueue {
		diagram.PaintTrack(c, p.rail, p.fromRow(row)...)
	}
	box, ink := paintRect(c, row.handler, 8, draw.Plate, draw.Line), draw.Text
	if handler == "" {
		box.Dash = [2]float64{3, 3}
		handler, ink = c.Msg("running.handler.none"), draw.Text2
		if inf.HasIdleHandler {
			handler = c.Msg("running.handler.idle")
		}
	}
	label := firstThatFits(row.handler.W-2, p.name(handler), "Handler")
	c.Words(row.handler.Centre().X, row.y+4.5, diagram.LabelSize, draw.Middle, ink, draw.Regular(label))
}

// paintOpened names an opened informer, and offers the way back to the rows. It returns where the name ends.
func (p *painter) paintOpened(c *draw.Canvas) point {
	at, room := p.titleLine(p.informer), p.informer.W-90
	if p.arrangement == tall {
		at, room = pt(p.server.Centre().X, p.titleLine(p.server).Y), p.server.W/2-24
	}
	name := draw.Bold(p.kindIn(p.informerOf(p.g.recorded.Opened).Kind, room, p.title))
	if !p.view.IsClip {
		name.Text = "‹ " + name.Text
	}
	c.Words(at.X, at.Y, p.title, draw.Start, draw.Text, name)
	w := textWidth(p.title, name)
	paintRect(c, rect{X: at.X - 4, Y: at.Y - p.title - 2, W: w + 8, H: p.title + 10}, 0, draw.None, draw.None).ID = CloseID
	return pt(at.X+w+10, at.Y)
}
