package loopview

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/wasm/draw"
)

// describeRead returns a read's call and its result.
func (f *frame) describeRead(e *trace.Event) (call, result string) {
	kind := label(f.rec, f.rec.ComponentOf(e.Part))
	list := e.Op == trace.CacheList || uncached(f.rec, e) && strings.HasSuffix(f.rec.Text(e.Val), "List")
	switch call = "Get " + keyName(f.rec, e.Key) + ": "; {
	case e.Op == trace.CacheWait && e.A == 0:
		return "", f.say("blocked", "kind", kind)
	case e.Op == trace.CacheWait:
		return call, "Timeout"
	case list:
		return "List " + kind + ": ", draw.Int(e.A)
	case e.Op == trace.Annotation && e.B != 200:
		return call, statusText(e.B)
	case e.A == 0:
		return call, "NotFound"
	}
	return call, version(e.A)
}

// paintRead draws the arrow from the cache that a controller read last, or from the API server, to the
// point to. It returns whether the label fitted to the left of limit.
func (p *painter) paintRead(c *controller, area rect, to point, limit float64) (labelled bool) {
	component := p.rec.ComponentOf(c.lastRead.Part)
	i := slices.IndexFunc(p.rows, func(r *row) bool { return r.informer == component || r.resource == component })
	if c.lastRead.Op == trace.None || i < 0 {
		return false
	}
	panel, direct := p.lanes[i].informer, c.lastRead.Op == trace.Annotation
	y := area.y - p.size(33, 21)
	var r route
	switch low := panel.bottom() - p.size(8, 5); {
	case p.vertical && direct:
		r, y = route{{13, p.server.bottom()}, {13, 294}}, 294
	case p.vertical:
		r, y = route{{panel.x, low}, {panel.x - 3, low}, {panel.x - 3, 294}}, 294
	case direct:
		r = route{{p.server.right(), y}}
	case i == len(p.rows)-1:
		x := min(max(to.x, panel.x+p.size(14, 9)), panel.right()-p.size(14, 9))
		r = route{{x, panel.bottom()}, {x, y}}
	default: // around the informers below
		x := panel.right() + p.size(9, 5)
		r = route{{panel.right(), low}, {x, low}, {x, y}}
	}
	kind := p.rows[i].kind
	subject := p.about(workerPart, "") || !direct && p.about(cachePart, kind) || direct && p.aboutObject(kind, keyName(p.rec, c.lastRead.Key))
	first := len(p.Out)
	p.arrow(append(r, point{to.x, y}, to), p.inkIf(subject, draw.Neutral))
	p.Out[first].Dash = [2]float64{6, 3}

	call, result := p.describeRead(&c.lastRead)
	runs, size := []draw.Run{draw.Regular(call), draw.Bold(result)}, p.size(15, minText)
	if labelled = to.x+10+draw.Width(runs, size) <= limit; labelled {
		p.Words(to.x+10, area.y-p.size(8, 5), size, draw.Start, p.inkIf(subject, draw.Text), runs...)
	}
	if subject {
		p.keepLoud(first)
	}
	return labelled
}

// paintWrites draws the arrows from the workers back to the API server, and labels the chosen write.
func (p *painter) paintWrites() {
	y, left := p.h-p.size(13, 9), p.server.right()
	tail := route{{left + 1, y}}
	if p.vertical {
		left, tail = 7, route{{7, y}, {7, p.server.bottom() + 1}}
	}
	writer := p.controllerIndex(controllerOf(p.Analysis, p.Analysis.Writes[p.write].Reconcile))
	var routes []route
	for i, a := range p.anchors {
		r := append(route{a.exit, {a.exit.x, y}}, tail...)
		routes = append(routes, r)
		p.legs = append(p.legs, leg{op: trace.WriteSend, component: p.controllers[i].id, route: r, badge: point{left + p.size(36, 18), y}})
		p.arrow(r, draw.Neutral)
	}
	if len(routes) == 0 {
		return
	}
	subject := p.about(writePart, "")
	for i := range p.controllers {
		if wait := p.throttled(&p.controllers[i]); wait != "" && (subject || writer < 0) {
			p.emphasise(subject, part{what: writePart}, func() {
				p.arrow(routes[i][:2], p.inkIf(subject, draw.Neutral))
				p.paintWriteLabel(routes[i][1], subject, draw.Regular(p.say("throttled.where")+" "), draw.Run{Text: wait, Bold: true, Ink: p.inkIf(subject, draw.Text)})
			})
			return
		}
	}
	if writer < 0 {
		p.paintWriteLabel(routes[0][1], false, draw.Inked(p.say("writes"), draw.Text3))
		return
	}
	call, outcome, effect := p.describeWrite(p.language, p.write)
	if p.writes > 1 {
		call = draw.Number(p.writes) + "× " + call
	}
	if effect == analysis.NoResponse && p.components[p.controllers[writer].id].terminating {
		outcome = "context canceled"
	}
	ink := p.inkIf(subject, draw.Text)
	if effect == analysis.Rejected && !subject {
		ink = draw.Err
	}
	p.emphasise(subject, part{what: writePart}, func() {
		if subject || p.asked {
			p.arrow(routes[writer], ink)
		}
		p.paintWriteLabel(routes[writer][1], subject, draw.Run{Text: call + ": ", Mono: !p.small}, draw.Run{Text: outcome, Bold: true, Ink: ink})
	})
}

// paintWriteLabel writes on a plate to the right of the arrow's corner, or as far right as it fits.
func (p *painter) paintWriteLabel(corner point, subject bool, runs ...draw.Run) {
	left, right, pad := p.server.right()+p.size(50, 28), p.w, p.size(10, 5)
	if p.vertical {
		left = 36
	} else if p.omitted() != "" {
		right = p.w * .62
	}
	runs, size := draw.Fit(runs, p.size(15, minText), right-left-2*pad)
	w, h := draw.Width(runs, size)+2*pad, p.size(28, 20)
	at := rect{min(corner.x+8, right-w), corner.y - h/2, w, h}
	if plate := p.box(at, 5, draw.Bg, draw.None, 0); subject {
		plate.Fill = draw.Lit
		p.outline(plate)
	}
	p.Words(at.x+pad, corner.y+size*.34, size, draw.Start, draw.Text, runs...)
}
