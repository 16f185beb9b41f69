package running

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// showTour draws what changes in the tour besides the tokens: the counts, the remark, the results and the lookup.
func (p *painter) showTour() {
	if !p.has(QueuePart) {
		p.showPendingCount()
	} else {
		p.showQueueLabels()
	}
	if r := p.remark(); r != p.said {
		p.said, p.saidWords = r, r.words(p.view.Text)
	}
	if p.namesTasks() {
		p.showCardNames()
	}
	switch p.part {
	case InformerPart:
		p.showRequests()
	case ProcessingPart:
		p.passLabel(resultsRow, len(p.g.tour.results), point{}, p.paintResults)
	case HeapPart:
		p.showAttempts()
		return
	case IndexPart:
		p.showLookup()
	}
	p.pass(look{role: roleLabel, size: tourRemark, text: p.saidWords}, tourRemark, point{}, p.paintRemark)
}

func (p *painter) showPendingCount() {
	at := pt(p.sets.Lane.X+p.pad, p.laneLabelY())
	p.pass(look{role: roleLabel, size: queueCount, n: p.line.drawn, width: float64(p.line.scale)}, queueCount, at, func(c *draw.Canvas) {
		x := textWidth(p.label, c.Say(draw.Text, p.label, p.pendingTitle())...) + 8
		paintSmall(c, pt(x, 0), draw.Start, draw.Number(p.line.drawn))
		if p.line.scale > 1 {
			paintSmall(c, pt(0, p.sets.Lane.H+lineH+2), draw.Start, c.Msg("diagram.scale", "n", draw.Number(p.line.scale)))
		}
	})
}

func (r remark) ink() draw.Ink {
	if r.isTrouble {
		return draw.Err
	}
	return draw.Text
}

func (p *painter) paintRemark(c *draw.Canvas) {
	if p.saidWords == "" {
		return
	}
	const leading = 1.2
	area, size := p.remarkArea, p.title
	if p.arrangement == wide && p.hasShortInformer {
		size += 4
	}
	size = max(diagram.LabelSize, min(size, math.Floor(area.H/2/leading)))
	lines := draw.Wrap(p.saidWords, area.W, area.W, size, true, max(1, int(area.H/(leading*size))))
	for i, line := range lines {
		y := area.Centre().Y + (float64(i)-float64(len(lines)-1)/2)*leading*size + size/3
		c.Words(area.X, y, size, draw.Start, p.said.ink(), draw.Bold(line))
	}
}

// showCardNames writes on each card the key of its worker, or the version that the worker has read.
func (p *painter) showCardNames() {
	workers := p.g.queue.workers
	for i := range p.ownRows() {
		name := "W" + strconv.Itoa(i+1)
		hasKey := i < len(workers) && workers[i].key != nil
		isBusy := hasKey && (p.lacks(HeapPart) || !p.isOnItsWay(workers[i].key)) // as for its bar
		switch {
		case isBusy && p.part == ProcessingPart:
			name += ": " + versionName(workers[i].task.Version)
		case isBusy:
			name += ": " + workers[i].key.key
		}
		p.pass(look{role: roleCard, text: name}, i, point{}, func(c *draw.Canvas) {
			card := p.workerCard(i)
			bar := card.Bar()
			c.Words(card.Centre().X, bar.Y-(bar.X-card.X), card.TextSize, draw.Middle, draw.Text, draw.Bold(name))
		})
	}
}

func versionName(n int) string { return "v" + strconv.Itoa(n) }

// paintResults lists the versions whose results were written, oldest first.
func (p *painter) paintResults(c *draw.Canvas) {
	t := p.g.tour
	chips := make([]chip, len(t.results))
	for i, a := range t.results {
		chips[i] = chip{versionName(a.version), a.staleFor > 0}
	}
	p.paintChips(c, c.Msg("running.tour.results", "key", t.Subject), chips)
}

// chip is an item in the row of results.
type chip struct {
	words     string
	isTrouble bool
}

func (c chip) width() float64 {
	return math.Ceil(textWidth(diagram.LabelSize, draw.Bold(c.words))) + 10
}

// paintChips writes a label and the latest chips that fit behind it.
func (p *painter) paintChips(c *draw.Canvas, name string, chips []chip) {
	const gap, ellipsisW = 4, 14
	area, label := p.resultsArea, draw.Inked(name, draw.Text2)
	y := area.Centre().Y
	c.Words(area.X, y+p.label/3, p.label, draw.Start, draw.Text2, label)
	x := area.X + textWidth(p.label, label) + p.pad
	first, room := len(chips), area.Right()-x-ellipsisW
	for first > 0 && chips[first-1].width() <= room {
		first--
		room -= chips[first].width() + gap
	}
	if first > 0 {
		paintSmall(c, pt(x, y+4), draw.Start, "…")
		x += ellipsisW
	}
	for _, item := range chips[first:] {
		box := rect{X: x, Y: y - 11, W: item.width(), H: 22}
		ink, fill, edge := draw.Text, draw.Plate, draw.Neutral
		if item.isTrouble {
			ink, fill, edge = draw.Bg, draw.Err, draw.Err
		}
		paintRect(c, box, 4, fill, edge)
		c.Words(box.Centre().X, y+4.5, diagram.LabelSize, draw.Middle, ink, draw.Bold(item.words))
		x += box.W + gap
	}
}

// showAttempts counts the subject's failures, and shows how the worker has spent its time.
func (p *painter) showAttempts() {
	p.passLabel(resultsRow, len(p.g.tour.finished), point{}, p.paintAttempts)
	if len(p.g.tour.finished) == 0 {
		return
	}
	percent := p.g.busyPercent()
	p.passLabel(tourRemark, percent, point{}, func(c *draw.Canvas) {
		area := p.resultsArea
		paintSmall(c, pt(area.Right(), area.Centre().Y+4), draw.End, c.Msg("running.tour.busy", "percent", strconv.Itoa(percent)))
	})
}

// paintAttempts draws each finished reconcile as a bar on a time axis.
func (p *painter) paintAttempts(c *draw.Canvas) {
	const labelEms, busyW, barH = 6.4, 62, 16
	all, area := p.g.tour.finished, p.resultsArea
	y := area.Centre().Y
	c.Words(area.X, y+p.title/3, p.title, draw.Start, p.said.ink(), draw.Bold(p.saidWords))
	left, right := area.X+labelEms*p.title+p.pad, area.Right()-busyW-p.pad
	c.Line(left, y, right, y, draw.Neutral, 1.2)
	paintChevron(c, pt(right-3, y), draw.Right)
	for _, a := range all {
		start := all[0].from
		span := max(p.g.tour.Span, all[len(all)-1].to-start)
		x := func(t time.Duration) float64 { return left + share(t-start, span)*(right-left-10) }
		bar := between(x(a.from), y-barH/2, x(a.to)-1, y+barH/2)
		paintRect(c, bar, 2, a.object.owner.ink(), draw.None)
		if a.hasFailed {
			c.Words(bar.Centre().X, y+4.5, diagram.LabelSize, draw.Middle, draw.Bg, draw.Bold("!"))
		}
	}
}

// showLookup numbers the objects that the latest lookup has visited, and rings those that it has found.
func (p *painter) showLookup() {
	visited := p.g.visited()
	if len(visited) == 0 {
		return
	}
	task := p.g.tour.lookup.task
	if row, isIndexed := p.valueRows[task.Node]; isIndexed {
		p.pass(look{role: roleLabel, size: indexRow, text: task.Node}, indexRow, point{}, func(c *draw.Canvas) {
			paintRect(c, row.Inset(layout.Even(-3, 0)), 5, draw.None, draw.Text).StrokeWidth = 2
		})
	}
	for i, key := range visited {
		o := p.g.objects.byKey[key]
		l := p.lookInCache(roleVisited, o)
		l.n = i + 1
		if slices.Contains(task.Found, key) {
			l.style = asMarked
		}
		p.pass(l, o.serial, p.cell(o), func(c *draw.Canvas) { p.paintVisit(c, l) })
	}
}

func (p *painter) paintVisit(c *draw.Canvas, l look) {
	ink := draw.Neutral
	if l.style&asMarked != 0 {
		ink = draw.Text
		p.tokenOf(l).PaintOutline(c, point{}, l.size, ringApart, draw.Text)
	}
	at := pt(l.width/2+1, -l.size/2+2)
	c.Disc(at.X, at.Y, diagram.BadgeReach+1, ink, draw.Bg, 1)
	c.Words(at.X, at.Y+4.3, diagram.LabelSize, draw.Middle, draw.Bg, draw.Bold(strconv.Itoa(l.n))).Key = l.object.key
}
