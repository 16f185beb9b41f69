package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// The parts of a bar, from left to right.
const (
	readyPart = iota
	olderPart
	unreadyPart
	failingPart
	barParts
)

// crowd is the counts of many objects.
type crowd struct {
	parts        [barParts]int
	ready, total int
	saysReady    bool    // every object says whether it is ready
	failure      *object // the first
}

func crowdOf(members []*object) crowd {
	counted := crowd{saysReady: true}
	for _, o := range members {
		if !o.cached {
			continue
		}
		part := readyPart
		switch state := o.facts.State; {
		case state == health.Failing:
			part = failingPart
			if counted.failure == nil {
				counted.failure = o
			}
		case state == health.NotReady || state == health.Deleting:
			part = unreadyPart
		case o.isOlder():
			part = olderPart
		}
		counted.parts[part]++
		counted.total++
		if o.facts.State == health.Ready {
			counted.ready++
		}
		counted.saysReady = counted.saysReady && o.facts.State != health.Unknown && o.facts.State != health.Finished
	}
	return counted
}

// paintMany draws many objects as a bar with their counts, after the marker of one that fails. It returns its end.
func (p *painter) paintMany(c *draw.Canvas, members []*object, area rect) (end point) {
	const shortestBar, longestBar, barH = 14, 150, 10 // px
	counted := crowdOf(members)
	end = pt(area.X, math.Round(area.Y+p.table.pitch/2))
	if size := p.table.marker(); counted.failure != nil {
		p.paintCell(c, counted.failure, size, pt(end.X+size/2, end.Y))
		end.X += size + labelInset
	}
	ready, total := draw.Number(counted.ready), draw.Number(counted.total)
	forms := [][]draw.Run{{draw.Regular(total)}}
	if counted.saysReady && members[0].owner.top != Unowned {
		forms = [][]draw.Run{
			{draw.Regular(c.Msg("running.note.replicas", "have", ready, "wanted", total))},
			{draw.Regular(ready + "/" + total)},
			forms[0],
		}
	}
	room := area.Right() - end.X
	words := longestIn(room-3*shortestBar, diagram.LabelSize, forms[:max(1, len(forms)-1)]...)
	words = longestIn(room-shortestBar-labelInset, diagram.LabelSize, words, forms[len(forms)-1])
	wordsW := textWidth(diagram.LabelSize, words...)
	if barW := min(longestBar, room-wordsW-labelInset); barW >= shortestBar {
		counted.paint(c, rect{X: end.X, Y: end.Y - barH/2, W: math.Floor(barW), H: barH}, p.g.chain.colourOf(members[0].owner.top, false).ink())
		end.X += barW + labelInset
	}
	if end.X+wordsW <= area.Right() {
		c.Words(end.X, end.Y+4.5, diagram.LabelSize, draw.Start, draw.Text2, words...)
		end.X += wordsW + labelInset
	}
	return end
}

// paint draws the bar. Each part that has an object is wide enough to be seen.
func (counted crowd) paint(c *draw.Canvas, bar rect, ink draw.Ink) {
	const least = 3 // px
	spare := bar.W
	for _, n := range counted.parts {
		spare -= least * float64(min(n, 1))
	}
	for part, n := range counted.parts {
		if n == 0 {
			continue
		}
		bar.W = least + spare*float64(n)/float64(counted.total)
		switch part {
		case readyPart:
			paintRect(c, bar, 1, ink, draw.None)
		case olderPart:
			paintRect(c, bar, 1, draw.Neutral, draw.None).FillAlpha = olderAlpha
		case unreadyPart:
			paintRect(c, bar, 1, draw.Plate, ink).Dash = [2]float64{2, 2}
		case failingPart:
			paintRect(c, bar, 1, draw.Err, draw.None)
		}
		bar.X += bar.W
	}
}
