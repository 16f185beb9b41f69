package loop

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

// paintReads draws the arrow from the cache to Reconcile, and another from the API server if the last
// read went there.
func (p *painter) paintReads() {
	c := &p.controllers[max(p.controllerIndex(p.why.Controller), 0)]
	component, last, read := p.rec.ComponentOf(c.lastRead.Part), -1, -1
	for i, r := range p.rows {
		if r.informer != 0 {
			last = i
		}
		if c.lastRead.Op != trace.None && (r.informer == component || r.resource == component) {
			read = i
		}
	}
	size, subject := p.size(15, minText), p.about(workerPart, "")
	label := []draw.Run{draw.Inked(p.say("reads"), draw.Text2)}
	if read >= 0 && c.lastRead.Op == trace.Annotation {
		r, y := p.rows[read], p.reconcile.y+p.size(26, 20)
		way := p.toSource(p.home(r), y, 10)
		slices.Reverse(way)
		p.arrow(way, p.inkIf(subject || p.aboutObject(r.kind, keyName(p.rec, c.lastRead.Key)), draw.Neutral))
		if !p.vertical {
			p.Words(p.reconcile.x-12, y-7, size, draw.End, draw.Text, label...)
		}
		read = -1
	}
	if last < 0 {
		return
	}
	box, top := p.lanes[last].informer, p.reconcile.y-2
	x, anchor := box.x+p.size(28, 16), draw.Start
	way, at, room := route{{x, box.bottom()}, {x, top}}, x+12, p.queue.centre().x-x-24
	if read >= 0 && read != last { // around the informers below
		box = p.lanes[read].informer
		x = box.right() + p.size(9, 6)
		way = route{{box.right(), box.bottom() - 8}, {x, box.bottom() - 8}, {x, top}}
		at, anchor, room = x-10, draw.End, x-10-p.reconcile.x
	}
	subject = read >= 0 && (subject || p.about(cachePart, p.rows[read].kind))
	if read >= 0 {
		call, result := p.describeRead(&c.lastRead)
		runs := []draw.Run{draw.Regular(call), draw.Bold(result)}
		if c.readLabelled = draw.Width(runs, size) <= room; c.readLabelled {
			label = runs
		}
	}
	p.arrow(way, p.inkIf(subject, draw.Neutral))
	p.Words(at, (p.queue.bottom()+top)/2+size*.36, size, anchor, draw.Text, label...)
}

// writeLine returns the room at the bottom of Reconcile that names the write.
func (l *layout) writeLine() rect {
	pad, h := l.size(12, 5), l.size(min(l.reconcile.h*.24, 32), 21)
	return rect{l.reconcile.x + pad, l.reconcile.bottom() - h - l.size(8, 4), l.reconcile.w - 2*pad, h}
}

// paintWrites draws the arrow from Reconcile back to the API server, and names the chosen write.
func (p *painter) paintWrites() {
	line, write, target := p.writeLine(), &p.Analysis.Writes[p.write], p.server
	writer, subject := p.controllerIndex(controllerOf(p.Analysis, write.Reconcile)), p.about(writePart, "")
	var runs []draw.Run
	if writer >= 0 {
		runs = p.writeLabel(&p.controllers[writer])
		resource := p.rec.ComponentOf(p.rec.Event(uint64(write.Sent)).Part)
		if i := slices.IndexFunc(p.rows, func(r *row) bool { return r.resource == resource }); i >= 0 {
			target = p.home(p.rows[i])
		}
	}
	y, size := line.centre().y, p.size(15, minText)
	way, name, badge := p.toSource(target, y, 0), point{p.reconcile.x - 12, y - 9}, point{p.reconcile.x - p.size(40, 30), y + 6}
	if p.vertical {
		name, badge = point{p.w - 28, p.manager.y - 4}, point{p.w - 7, p.queue.bottom()}
	}
	ink := draw.Neutral
	if writer >= 0 && (subject || p.asked) {
		ink = p.inkIf(subject, draw.Text)
	}
	for i := range p.controllers {
		c := &p.controllers[i]
		p.legs = append(p.legs, leg{op: trace.WriteSend, component: c.id, route: way, badge: badge})
		if wait := p.throttled(c); wait != "" && (subject || writer < 0) {
			runs, ink = []draw.Run{draw.Regular(p.say("throttled.where") + " "), {Text: wait, Bold: true, Ink: p.inkIf(subject, draw.Text)}}, draw.Neutral
		}
	}
	p.arrow(way, ink)
	p.Words(name.x, name.y, size, draw.End, draw.Text2, draw.Regular(p.say("writes")))
	if runs == nil {
		return
	}
	p.emphasise(subject, part{what: writePart}, func() {
		pad := p.size(10, 5)
		runs, size := p.Fit(runs, p.size(17, 14), line.w-2*pad)
		line.w = min(line.w, draw.Width(runs, size)+pad)
		if plate := p.box(line, 5, draw.Plate, draw.None, 0); subject {
			plate.Fill = draw.Lit
			p.outline(plate)
		}
		p.Words(line.x+pad, y+size*.34, size, draw.Start, draw.Text, runs...)
	})
}

// writeLabel returns the chosen write's call and its outcome.
func (p *painter) writeLabel(writer *controller) []draw.Run {
	call, outcome, effect := p.describeWrite(p.language, p.write)
	if p.writes > 1 {
		call = draw.Number(p.writes) + "× " + call
	}
	if isEarlier := p.writes == 0; isEarlier && !p.simulated { // the cause of the reconcile that is drawn above it
		sender := &p.Analysis.Reconciles[p.Analysis.Writes[p.write].Reconcile]
		call = p.say("reconcile", "n", draw.Number(int(sender.Number))) + " · " + call
	}
	if len(p.controllers) > 1 {
		call = label(p.rec, writer.id) + " · " + call
	}
	if effect == analysis.NoResponse && p.components[writer.id].terminating {
		outcome = "context canceled"
	}
	ink := draw.Text
	if effect == analysis.Rejected {
		ink = draw.Err
	}
	return []draw.Run{draw.Regular(call + ": "), {Text: outcome, Bold: true, Ink: ink}}
}
