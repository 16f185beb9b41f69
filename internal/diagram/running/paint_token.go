package running

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// style is the state that a token shows.
type style uint16

const (
	asKey style = 1 << iota
	asDeletion
	asGone
	asFailed
	asPale
	asRequest
	asMarked
	asLocked
)

// pulseTime is how long a token glows after a write or a merged Add.
const pulseTime = 700 * time.Millisecond

// labelled returns the look of a token with its label.
func (p *painter) labelled(r role, o *object, size float64) look {
	return look{role: r, object: o, size: size, width: p.g.objects.widthsOf(o).at(size), owner: o.owner}
}

// dot returns the look of a token without a label.
func dot(r role, o *object, size float64) look {
	size = min(size, diagram.SmallToken-2)
	return look{role: r, object: o, size: size, width: size, owner: o.owner}
}

// lookIn returns the look of a token with its label, or a dot if the size or the room is too small for that.
func (p *painter) lookIn(r role, o *object, size, room float64) look {
	if size < diagram.SmallToken {
		return dot(r, o, size)
	}
	if l := p.labelled(r, o, size); l.width <= room {
		return l
	}
	return dot(r, o, largestDot)
}

func (l look) hasLabel() bool { return l.size >= diagram.SmallToken }

// asDot returns the look without its label.
func (l look) asDot(size float64) look {
	l.size = min(l.size, size)
	l.width = l.size
	return l
}

// tokenOf returns the token of a look. l.n is the count on its badge.
func (p *painter) tokenOf(l look) diagram.Token {
	has := func(s style) bool { return l.style&s != 0 }
	t := diagram.Token{Key: l.object.key}
	if l.hasLabel() {
		t = *p.g.objects.tokenOf(l.object)
	}
	t.Ink, t.Count = cmp.Or(l.owner, l.object.owner).ink(), l.n
	t.Real = diagram.Real{IsReal: p.isReal(), HasState: l.hasState && !has(asDeletion|asGone), State: l.state}
	t.IsKey, t.Request, t.Failed = has(asKey), has(asRequest), has(asFailed)
	if !p.has(QueuePart) { // a notification carries the whole object
		t.IsKey, t.Request = false, false
	}
	t.Crossed, t.Hollow, t.Busy = has(asDeletion|asGone), has(asGone), has(asLocked)
	return t
}

// isReal reports whether the objects are those of a cluster, and the workers are simulated.
func (p *painter) isReal() bool { return p.view.Live && !p.hasWrites }

// versionLook gives the token of a change the state and the colour of its version.
func (p *painter) versionLook(l look, c *change) look {
	if c.deletes {
		l.style = asDeletion
	}
	l.owner = cmp.Or(c.owner, l.owner)
	p.addState(&l, c.facts)
	return l
}

func (p *painter) passToken(l look, serial int, at point) {
	if l.object.key == p.view.Marked {
		l.style |= asMarked
		isInTransit := l.role == roleEvent || l.role == roleTrip // it gets its label back in a moment
		p.namesMarked = p.namesMarked || l.hasLabel() || isInTransit
	}
	p.pass(l, serial, at, func(c *draw.Canvas) { p.paintToken(c, l, point{}) })
}

// passPulse makes the token of a look glow.
func (p *painter) passPulse(r role, l look, serial int, at point) {
	l.role, l.n = r, 0
	p.pass(l, serial, at, func(c *draw.Canvas) { p.tokenOf(l).PaintPulse(c, point{}, l.size) })
}

// ringApart is the distance of the ring around a marked or followed token, px.
const ringApart = 2.5

// showMarked rings the marked object in the API server or in a chain, so that it has a ring even while nothing else shows its key.
func (p *painter) showMarked() {
	o := p.g.objects.byKey[p.view.Marked]
	var l look
	var at point
	switch {
	case o == nil:
	case p.isChain:
		cell := p.table.cells[o.key]
		l, at = cell.look, cell.at
		p.namesMarked = l.object != nil // its row has the name
	case p.pods > 0:
		l, at = p.servedLook(o), p.servedAt(o)
		p.namesMarked = l.hasLabel() || p.showInRoster(o)
	}
	if l.object == nil {
		return
	}
	l.role = roleFocus
	p.pass(l, 0, at, func(c *draw.Canvas) { p.tokenOf(l).PaintOutline(c, point{}, l.size, ringApart, draw.Text) })
}

// showInRoster writes the label of a Pod in place of its owner's name in the API server, and reports whether it fits.
func (p *painter) showInRoster(o *object) bool {
	if p.serverRoster == nil {
		return false
	}
	for _, row := range p.serverRoster.rows {
		name := draw.Bold(p.labelOf(o))
		if textWidth(diagram.LabelSize, name) > row.nameBox.W {
			name.Bold = false
		}
		if row.members[0].owner != o.owner || len(row.lines) > 1 || textWidth(diagram.LabelSize, name) > row.nameBox.W {
			continue
		}
		p.pass(look{role: roleLabel, size: markedName, object: o}, markedName, point{}, func(c *draw.Canvas) {
			paintRect(c, row.nameBox.Inset(layout.Even(-1, 0)), 0, draw.Plate, draw.None)
			row.paintLine(c, 0, name)
		})
		return true
	}
	return false
}

// markedSerial is part of the stamp of a layer that rings the marked key.
func (p *painter) markedSerial() int {
	if o := p.g.objects.byKey[p.view.Marked]; o != nil {
		return o.serial
	}
	return 0
}

// paintKey draws a key in such a layer.
func (p *painter) paintKey(c *draw.Canvas, l look, at point) {
	if l.object.key == p.view.Marked {
		l.style |= asMarked
	}
	p.paintToken(c, l, at)
}

// paleAlpha is the opacity of a token that is done, or that stands back for another.
const paleAlpha = 0.28

// paintToken draws an object or its key.
func (p *painter) paintToken(c *draw.Canvas, l look, at point) {
	t := p.tokenOf(l)
	if l.style&asMarked != 0 || t.Key == p.view.Followed {
		apart := ringApart
		if l.role == roleDelayed && t.Label != "" {
			apart += ringRoom / 2
		}
		t.PaintOutline(c, at, l.size, apart, draw.Text)
	}
	first := len(c.Out)
	t.Paint(c, at, l.size)
	if p.isChain && t.Ink == draw.Neutral {
		c.Out[first].Part = diagram.UnownedMark
	}
	isResting := l.role == roleResting
	if !isResting && t.Label != "" && c.Out[first].Stroke == draw.None {
		setApart(&c.Out[first])
	}
	isBadge := func(s draw.Shape) bool { return s.Kind != draw.Words }
	if i := slices.IndexFunc(c.Out[first+1:], isBadge); i >= 0 && t.Label != "" && c.Out[first+1+i].Stroke == draw.None {
		setApart(&c.Out[first+1+i])
	}
	isUnfollowed := p.view.Followed != "" && t.Key != p.view.Followed
	if l.style&asPale == 0 && !isUnfollowed {
		return
	}
	body := c.Out[first]
	c.Out[first].Alpha = paleAlpha
	if t.Label != "" {
		for i := first + 1; i < len(c.Out) && c.Out[i].Kind == draw.Words; i++ {
			c.Out[i].Fill = draw.Text2
		}
		body.Fill = draw.Plate // so that no track shows through
		body.Stroke = draw.None
		c.Out = slices.Insert(c.Out, first, body)
	}
}

// setApart gives a shape an edge, so that it does not blend with a token below it.
func setApart(s *draw.Shape) {
	s.Stroke = draw.Bg
	s.StrokeWidth = 1
}
