package running

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// paintWriteTrack draws the track from the workers to the API server.
func (p *painter) paintWriteTrack(c *draw.Canvas) {
	diagram.PaintTrack(c, p.rail, p.toServer(0)...)
	sign := pt(p.strip.X+p.pad+6, p.writeY)
	paintChevron(c, sign, draw.Left)
	if p.arrangement == wide {
		paintSmall(c, pt(p.watchGap().X, p.writeY-p.token/2-4), draw.Middle, c.Msg("running.writes"))
	}
}

// showWrites draws the writes in transit, the last one that has arrived, and the label of the newest.
func (p *painter) showWrites() {
	now := p.g.now
	hasLabel, isDeskTaken := false, false
	for _, w := range slices.Backward(p.g.recorded.writes) {
		if now < w.leaves {
			continue
		}
		if !hasLabel {
			hasLabel = true
			p.showWriteLabel(w)
		}
		if now < w.arrives {
			way := p.toServer(w.holder.worker)
			l := p.onLongTrack(roleWrite, w.object, diagram.Length(way), w.arrives-w.leaves, w.room)
			at := along(way, share(now-w.leaves, w.arrives-w.leaves))
			if at.Y < p.strip.Y { // it passes the cards of other workers
				l = l.asDot(heapDot)
			}
			p.passOnTrack(l, w.serial, at)
			continue
		}
		if !isDeskTaken && now < w.echoed {
			p.showArrived(w)
		}
		isDeskTaken = true
	}
}

func (p *painter) showArrived(w *write) {
	l := p.lookIn(roleWrite, w.object, p.token, 2*p.desk.X-4)
	if p.g.now >= w.answered && w.verdict != "" {
		l.style = asPale
		ink := draw.Text2
		if w.verdict != Unchanged {
			l.style, ink = asFailed, draw.Err
		}
		at, anchor := pt(p.desk.X, p.desk.Y-p.token-4), draw.Middle
		if p.arrangement == tall {
			at, anchor = pt(p.server.Right()-p.pad, p.desk.Y), draw.End
		}
		p.pass(look{role: roleVerdict, text: string(w.verdict), n: w.status}, w.serial, at, func(c *draw.Canvas) {
			paintPlate(c, point{}, anchor, c.Msg("running.verdict."+string(w.verdict), "code", strconv.Itoa(w.status)), ink)
		})
	}
	p.passToken(l, w.serial, p.desk)
}

func (p *painter) writeLabelY() float64 { return p.strip.Y + p.note + p.pad/3 - 1 }

// showWriteLabel names a write above its track. It drops the parts at the end that do not fit.
func (p *painter) showWriteLabel(w *write) {
	const titleEms, separator = 5, " · "
	at := pt(p.strip.X+p.pad+2, p.writeLabelY())
	if p.titlesStrip {
		at.X += titleEms * p.title
	}
	room := p.cards.Centre().X - at.X - p.rail - p.pad
	p.pass(look{role: roleLabel, size: writeLabel, text: w.label}, writeLabel, at, func(c *draw.Canvas) {
		label := draw.Plain(w.label)
		for strings.Contains(label, separator) && draw.TextWidth(label, p.note, false, false) > room {
			label = label[:strings.LastIndex(label, separator)]
		}
		c.Words(0, 0, p.note, draw.Start, draw.Text, draw.FirstWords([]draw.Run{draw.Regular(label)}, p.note, room)...)
	})
}
