package loop

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// demand is what the fullest of some frames need. The frames have the same parts.
type demand struct {
	kinds      [MaxInformers]kindDemand // by row
	queues     int
	workqueues [MaxControllers]queueDemand
	forIntro   bool
	skipsQueue bool // it is not introduced yet, so the track runs straight
	channel    bool
	footer     bool    // some components are only counted
	lags       bool    // a watch has a status or pending events
	handlerEm  float64 // the width of the widest label of a handler
	twoLines   bool    // a token has its name on two lines

	// The widest token of a key, name of a worker, and title of a workqueue, px.
	keyW, workerW, queueTitleW float64
	bothW, processingW         float64 // of those titles, px
}

// queueDemand describes the workqueue of one controller.
type queueDemand struct {
	keys, delayed int // in the lane, and in the heap
	workers       int
	holdsDirty    bool // a key is added while a worker holds it
}

type kindDemand struct {
	shown, watched, external bool
	server, cache            listDemand
	handlers                 int
}

// listDemand describes the cards of one place.
type listDemand struct {
	cards, lines int
	em, kindEm   float64 // the widths of the widest line and of the kind
	valueEm      float64 // of the widest value of a field
	tokenW       float64 // of the widest token, px
}

// Limits on what a card asks for.
const (
	maxCardLines = 4
	maxLineEm    = 15
	maxLabelled  = 8  // cards in one place
	maxRows      = 16 // of workers
	measuredKeys = 32 // of a controller, besides those that are drawn
)

func em(runs ...draw.Run) float64 { return min(draw.Width(runs, 1), maxLineEm) }

func (d *demand) include(f *frame) {
	if f.isIntro() {
		*d = f.introDemand()
		return
	}
	d.queues = len(f.controllers)
	d.channel = f.hasChannel()
	d.footer = d.footer || f.omitted() != ""
	for i, r := range f.rows {
		k := &d.kinds[i]
		k.shown = k.shown || f.drawsKind(r)
		k.watched = f.drawsInformer(r)
		k.external = r.external
		k.handlers = max(k.handlers, len(r.handlers))
		d.includeList(f, &k.server, f.serverTokens(r), r.kind)
		d.includeList(f, &k.cache, f.cacheTokens(r), r.kind)
		d.lags = d.lags || f.watchStatus(r) != "" || len(f.components[r.informer].pending) > 1
		for j := range r.handlers {
			if h := &r.handlers[j]; f.describesHandlers(r) {
				d.handlerEm = max(d.handlerEm, em(draw.Bold(h.title(r.kind))), em(draw.Regular(f.predicates(h))))
			}
		}
	}
	for i := range f.controllers {
		d.workqueues[i].include(&f.controllers[i])
		d.includeNames(f, &f.controllers[i])
	}
}

// includeNames makes room for the names in a controller's workqueue.
func (d *demand) includeNames(f *frame, c *controller) {
	keys := f.Analysis.Controllers[f.Analysis.ControllerOf(c.id)].Keys
	for _, key := range keys[:min(len(keys), measuredKeys)] { // a key can come and go within a step
		d.measure(f, &d.keyW, f.Analysis.Keys[key].Name)
	}
	for _, key := range c.Queue[:min(len(c.Queue), maxLabelled)] {
		d.measure(f, &d.keyW, key)
	}
	for _, wait := range c.Heap[:min(len(c.Heap), heapKeys)] {
		d.measure(f, &d.keyW, wait.Key)
	}
	if c.id == f.why.Controller {
		d.measure(f, &d.keyW, f.why.Key)
	}
	for _, w := range c.workers() {
		d.measure(f, &d.keyW, w.Key)
		d.workerW = max(d.workerW, draw.TextWidth(f.name(w.Name), minText, true, false))
	}
	if len(f.controllers) > 1 {
		d.queueTitleW = max(d.queueTitleW, draw.TextWidth(f.nameOf(c.id), minText, true, false))
	}
	d.processingW = draw.Width(f.partName(diagram.ProcessingTitle), minText)
	d.bothW = draw.Width(f.partName(diagram.BothTitle), minText)
}

// measure raises widest to the width of a key's token.
func (d *demand) measure(f *frame, widest *float64, key trace.ID) {
	if key == 0 {
		return
	}
	t := f.Legend().Token(f.rec.Text(key))
	w, folded := t.Width(diagram.SmallToken), t.Width(diagram.TwoLineToken(minText))
	if w-folded > diagram.SmallToken {
		d.twoLines, w = true, folded
	}
	*widest = max(*widest, w)
}

func (d *queueDemand) include(c *controller) {
	d.keys = max(d.keys, min(len(c.Queue), maxLabelled+1))
	d.workers = max(d.workers, min(len(c.workers()), maxRows))
	d.delayed = max(d.delayed, min(len(c.Heap), heapKeys))
	if c.usedHeap {
		d.delayed = max(d.delayed, 1)
	}
	d.holdsDirty = d.holdsDirty || c.heldDirty || c.heldCount() > 0
}

// hasPartsOf reports whether the demand's layout has a place for every part of a frame with the same rows.
func (d *demand) hasPartsOf(f *frame) bool {
	for i, r := range f.rows {
		if f.drawsInformer(r) && !d.kinds[i].watched {
			return false
		}
	}
	return len(f.controllers) <= d.queues && (d.channel || !f.hasChannel())
}

func (d *demand) includeList(f *frame, list *listDemand, s tokenList, kind string) {
	const sampled = 4
	list.cards = max(list.cards, min(s.total, maxLabelled+1))
	list.kindEm = draw.TextWidth(f.name(kind), 1, true, false)
	list.em = max(list.em, em(draw.Regular(kind)))
	for i := range min(s.total, maxLabelled) {
		d.measure(f, &list.tokenW, s.key(i))
	}
	if s.pinned >= 0 {
		d.measure(f, &list.tokenW, s.key(s.pinned))
	}
	for i := range min(s.total, sampled) {
		c := s.card(i)
		list.lines = max(list.lines, min(1+len(c.notes), maxCardLines))
		list.em = max(list.em, em(c.title()...))
		for _, note := range c.notes[:min(len(c.notes), maxCardLines-1)] {
			_, value, _ := strings.Cut(note, ": ")
			list.valueEm = max(list.valueEm, em(draw.Regular(value)))
			list.em = max(list.em, em(draw.Regular(fitField(note, maxLineEm*minText))))
		}
	}
}

// need is the size of a part for package layout. Each level of detail adds a step to its height.
type need struct {
	widths  layout.Widths
	lineH   float64
	heights func(width float64) (least, full float64)
}

func (n need) Widths() layout.Widths { return n.widths }

func (n need) Height(width float64, level layout.Level) float64 {
	least, full := n.heights(width)
	if level == layout.Cards {
		return max(least, full)
	}
	step := max(n.lineH, (full-least)/float64(layout.Cards))
	return max(least, min(least+step*float64(level), full))
}

// wrappingPart returns a part that is readable at the width floor, has all its labels at the width whole, and whose
// heights depend on its width.
func (m *metrics) wrappingPart(floor, whole float64, heights func(width float64) (least, full float64)) *layout.Node {
	whole = max(floor, whole)
	return &layout.Node{Content: need{layout.Widths{Floor: floor, Whole: whole, Want: whole}, m.lineH, heights}}
}

// sizedPart is like wrappingPart, with the same heights at every width.
func (m *metrics) sizedPart(floor, whole, least, full float64) *layout.Node {
	return m.wrappingPart(floor, whole, func(float64) (float64, float64) { return least, full })
}

// tokenRows returns how many rows n tokens of the width w need in a room, and how many of those rows are worth a
// taller diagram. A crowd needs one row for a name and one for its dots.
func (m *metrics) tokenRows(n int, w, room, gap float64) (least, all int) {
	const mostForced = 3
	abreast := max(1, int((room+gap)/(max(w, m.token)+gap)))
	all = max(1, (n+abreast-1)/abreast)
	if n > maxLabelled {
		all = min(all, 2)
	}
	if w < longName {
		return 1, all
	}
	if hasDotsBeside := room >= w+2*dotsW; all > mostForced && hasDotsBeside { // a third row would not save them from being dots
		return 2, all
	}
	return min(all, mostForced), all
}
