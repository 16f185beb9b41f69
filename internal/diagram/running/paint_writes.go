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
	diagram.PaintTrack(c, p.rail, p.toServer(p.column(p.columns-1))...)
	sign := pt(p.reconcile.X+p.pad+6, p.writeY)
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
			way := p.toServer(p.workerCard(w.holder.worker).X - min(p.nameWidth(w.object), p.widestInTransit())/2)
			l := p.inTrain(roleWrite, w.object, diagram.Length(way), w.arrives-w.leaves, w.room)
			p.passOnTrack(l, w.serial, along(way, share(now-w.leaves, w.arrives-w.leaves)))
			continue
		}
		if !isDeskTaken && now < w.echoed {
			p.showArrived(w)
		}
		isDeskTaken = true
	}
}

func (p *painter) showArrived(w *write) {
	l := p.fitted(roleWrite, w.object, p.token, p.widestInTransit())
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

// showWriteLabel names a write beside its track. It drops the parts at the end that do not fit.
func (p *painter) showWriteLabel(w *write) {
	const titleEms, separator = 6, " · "
	at := pt(p.reconcile.X+titleEms*p.title, p.writeY-p.token/2-p.pad/2-2)
	room := p.workerCard(0).X - at.X - p.pad
	if p.arrangement == tall {
		at, room = pt(p.reconcile.X+p.pad+2, p.reconcile.Bottom()-6), p.reconcile.W-2*p.pad-4
	}
	p.pass(look{role: roleLabel, size: writeLabel, text: w.label}, writeLabel, at, func(c *draw.Canvas) {
		label := draw.Plain(w.label)
		for strings.Contains(label, separator) && draw.TextWidth(label, p.note, false, false) > room {
			label = label[:strings.LastIndex(label, separator)]
		}
		c.Words(0, 0, p.note, draw.Start, draw.Text, draw.Regular(draw.Ellipsis(label, room, p.note, false, false)))
	})
}
