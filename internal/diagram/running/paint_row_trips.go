package running

import (
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// showRowChanges draws the objects on their way from the API server to the handlers of the rows.
func (p tripPainter) showRowChanges() {
	var isTaken [maxRows + 1]bool // a later token needs the place before the handler
	namesOthers := false
	for _, c := range slices.Backward(p.g.plan.changes) {
		row, index := p.rowOf(c.informer)
		if p.g.now < c.leaves || row.y == 0 {
			continue
		}
		if index < 0 && !namesOthers {
			namesOthers = true
			kind := p.kindIn(p.informerOf(c.informer).Kind, row.cache.W*0.45, diagram.LabelSize)
			p.passText(othersNote, kind, pt(row.handler.Right(), row.name.Y), draw.End, draw.Text)
		}
		if index >= 0 && c.object != nil {
			p.showStored(c, &p.rowLayers[index])
		}
		done := share(p.g.now-c.leaves, c.takes)
		if done < 1 || c.verdict != "" && !isTaken[index+1] {
			p.showRowChange(c, row, done)
		}
		isTaken[index+1] = isTaken[index+1] || done > 0.6
	}
}

// showStored makes the object of a change glow in its cache.
func (p tripPainter) showStored(c *change, l *rowLayer) {
	cell, isDrawn := l.cells[c.object.key]
	if isDrawn && c.isJustStored(p.g.now) {
		p.passPulse(roleWritten, cell.look, c.serial, cell.at)
	}
}

func (c *change) isJustStored(now time.Duration) bool {
	return c.age(now) >= cacheLag && now < c.arrives()+pulseTime
}

func (p tripPainter) showRowChange(c *change, row rowPlaces, done float64) {
	way := p.toRow(row)
	if !c.isEcho && p.arrangement != tall {
		way = way[len(way)-1:]
	}
	if c.object == nil {
		p.showChange(roleEvent, c, along(append(way, pt(row.branchX, row.y)), done))
		return
	}
	l := p.onLongTrack(roleEvent, c.object, row.handler.X-p.watchX, c.takes, c.room)
	reach := l.width / 2
	l = p.versionLook(l, c)
	at := along(append(way, pt(row.handler.X-reach-3, row.y)), done)
	if done == 1 {
		p.showVerdict(c, pt(at.X-l.width/2-4, row.y), draw.End)
		l.style |= asPale
	} else if c.isEcho && c.room >= ampleRoom && at.Y == row.y {
		p.showEcho(c, pt(at.X-l.width/2-4, row.y))
	}
	p.passOnTrack(l, c.serial, at)
}

// showEcho says behind a token that the controller's own write has caused it.
func (p *painter) showEcho(c *change, at point) {
	const room = 76 // px
	message := "running.echo"
	if c.isProbable {
		message = "running.echo.probable"
	}
	if at.X >= room {
		p.pass(look{role: roleVerdict, text: message}, c.serial, at, func(canvas *draw.Canvas) {
			paintPlate(canvas, point{}, draw.End, canvas.Msg(message), draw.Text2)
		})
	}
}

// showVerdict says on a plate that a handler has enqueued nothing.
func (p *painter) showVerdict(c *change, at point, anchor draw.Anchor) {
	p.pass(look{role: roleVerdict, text: string(c.verdict)}, c.serial, at, func(canvas *draw.Canvas) {
		paintPlate(canvas, point{}, anchor, canvas.Msg("running.verdict."+string(c.verdict)), draw.Text2)
	})
}

// onLongTrack is inTrain for a track of some length.
func (p *painter) onLongTrack(r role, o *object, trackPx float64, takes, apart time.Duration) look {
	const smallest, step = 6, 6 // px
	return p.inTrain(r, o, p.token, max(smallest, step*math.Floor(trackPx*share(apart, takes)/step)), apart)
}

// passOnTrack draws a token in transit. It is a dot where its label would leave the graph.
func (p *painter) passOnTrack(l look, serial int, at point) {
	if at.X < l.width/2 || at.X > p.view.W-l.width/2 {
		l = l.asDot(gutter - 2)
	}
	p.passToken(l, serial, at)
}
