package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/text"
)

// store describes the Indexer's items.
func (d *description) store() {
	p := d.part(StorePart)
	title := "diagram.indexer"
	if d.v.Plan == Store {
		title = "diagram.items"
	}
	if d.recentFirst() {
		title += ".recent"
	}
	p.Add(d.title(StorePart, title))
	list := d.objects(StorePart, &d.s.Store, func(c *flow.Card, item state.Item) {
		c.Note = d.storeNote(item)
		c.KeepNote = d.v.Plan == Store && len(d.s.Index) > 0 // the note explains the index
		if item.Touched {
			c.Edge = draw.Err
			c.Dashed = true
			c.Status = d.say("diagram.mutated")
		}
		d.markLookup(c, item)
		showsFields := d.v.Plan == Store && d.renamer() == nil // their values can be names
		if d.v.Live != nil && !showsFields {
			d.markLiveObject(c, item)
		}
	})
	list.Column = d.v.Plan == Store && list.Total <= 4
	list.Cards = append(list.Cards, d.removed()...)
	if len(list.Cards) == 0 {
		p.Add(d.text("stage.store.empty"))
	}
	p.Add(list)
	if d.lookup.NoIndex {
		p.Add(d.lookupLine())
	}
	handlersRun := slices.ContainsFunc(d.s.Listeners, func(l state.Listener) bool { return l.Busy || len(l.Pending) > 0 })
	if (d.s.FIFO.Busy || handlersRun) && ListRemains(d.s) {
		p.Add(fault(rich(d.say("diagram.store.half"))...))
	}
	if d.v.Plan == Store && d.v.Live == nil {
		d.upstream(p)
	}
}

// markLookup shows whether the step's lookup examined an object, and whether it returned it.
func (d *description) markLookup(c *flow.Card, item state.Item) {
	verdict := "lookup.mismatch"
	if d.lookup.Returned(item.Key) {
		verdict = "lookup.match"
		c.Fill = draw.Lit
		c.Pinned = c.Pinned || len(d.lookup.Found) <= maxListed
	}
	if d.lookup.Tested(item.Key) {
		c.Status = cmp.Or(c.Status, d.say(verdict))
	}
	if labels := d.lookup.Labels(item); labels != "" {
		c.Note = draw.Plain(labels)
		c.KeepNote = d.v.Plan == Store
	}
}

// recentFirst reports whether the latest objects come first. Up to four objects keep their places.
func (d *description) recentFirst() bool { return d.v.Recent && len(d.s.Store.Items) > 4 }

// objects describes the objects in a place. If finish is not nil, it completes each card.
func (d *description) objects(place string, objects *state.Shelf, finish func(*flow.Card, state.Item)) *flow.List {
	list := &flow.List{Total: len(objects.Items), Unit: "diagram.objects"}
	n := list.Total
	if n > MaxNamed {
		n = sampled
	}
	items := slices.Clip(objects.Items[:n])
	if place == StorePart && d.recentFirst() {
		items = objects.Latest(n)
	}
	for _, key := range d.pinned {
		if item, ok := objects.Get(key); ok && !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	list.Cards = make([]flow.Card, len(items))
	for i, item := range items {
		list.Cards[i] = d.object("obj:"+place+":"+d.s.Text(item.Key), item)
		if finish != nil {
			finish(&list.Cards[i], item)
		}
	}
	return list
}

func (d *description) object(id string, item state.Item) flow.Card {
	c := d.card(id, item.Key)
	c.Stacked = true
	rv := cmp.Or(d.s.Recorder().Object(item.Object).RV, draw.Int(item.RV))
	isLong := len(c.Name)+len(rv) > 20
	if !d.v.Recent || !isLong { // on a real cluster, the name needs the room
		c.Version = d.version("@" + draw.Plain(rv))
	}
	return c
}

// storeNote returns an object's indexed field or node if the diagram is about indexes, or else what the step did to the object.
func (d *description) storeNote(item state.Item) string {
	rec := d.s.Recorder()
	now := rec.Object(item.Object)
	old := now
	existed := true
	if d.Prev != nil {
		var before state.Item
		before, existed = d.Prev.Store.Get(item.Key)
		old = rec.Object(before.Object)
	}
	isIndexed := d.v.Plan == FIFO && len(d.s.Index) > 0 && existed
	showsNode := d.v.Plan == Store || isIndexed || item.Touched
	fields := ""
	if d.v.Plan == Store && !item.Touched && len(d.s.Store.Items) <= MaxNamed {
		fields = fieldNote(d.s, item.Key, d.say)
	}
	switch {
	case existed && old.UID != now.UID:
		return d.say("stage.uid", "old", d.brief(old.UID), "new", d.brief(now.UID))
	case fields != "":
		return text.Visible(fields)
	case showsNode && now.Node != "":
		note := "nodeName: " + draw.Plain(now.Node)
		if old.Node != "" && old.Node != now.Node {
			note += d.say("join.list") + d.say("stage.was", "v", draw.Plain(old.Node))
		}
		return note
	case showsNode && strings.Contains(d.s.FIFO.Transform, "drop=.spec.nodeName"):
		served, _ := d.s.Server.Objects.Get(item.Key)
		if node := rec.Object(served.Object).Node; node != "" {
			return d.say("stage.dropped") + d.say("stage.dropped.was", "v", draw.Plain(node))
		}
		return d.say("stage.dropped")
	case !existed:
		return d.say("stage.new")
	case old.RV != now.RV:
		return d.say("stage.was", "v", "@"+draw.Plain(old.RV))
	}
	return ""
}

// removed returns the outlines of the first objects that this step removed.
func (d *description) removed() (ghosts []flow.Card) {
	const most = 4
	var seen []trace.ID
	for _, e := range d.events {
		if e.Op != trace.StoreDel || slices.Contains(seen, e.Key) {
			continue
		}
		item, existed := d.Prev.Store.Get(e.Key)
		_, exists := d.s.Store.Get(e.Key)
		hasRoom := len(ghosts) < most || d.isPinned(e.Key)
		if existed && !exists && hasRoom {
			c := d.object("", item)
			c.Part = "removed " + c.Key
			c.Status = d.say("stage.removed")
			c.Ghost = true
			ghosts = append(ghosts, c)
			seen = append(seen, e.Key)
		}
	}
	return ghosts
}

// upstream says what has not reached the Indexer, in a diagram without the parts before it.
func (d *description) upstream(p *flow.Part) {
	const most = 3
	fifo := &d.s.FIFO
	if fifo.Transform != "" {
		p.Add(flow.From(layout.Compact, d.transform()))
	}
	if waiting := d.inFIFO(most); waiting != "" {
		p.Add(d.forSubject(FIFOPart, layout.Compact, d.text("stage.store.fifo", "list", waiting)))
	}
	if n := d.s.Refl.InHand; n > 0 && !d.ended() {
		p.Add(d.forSubject(ReflectorPart, layout.Compact, d.text("stage.store.reflector", "n", draw.Number(n))))
	}
	log := d.s.Server.Log
	unread := slices.IndexFunc(log, func(e state.ServerEvent) bool { return e.RV > trace.Number(d.s.Refl.RV) })
	if unread < 0 || d.s.Refl.RV == "" {
		return
	}
	ahead := d.text("stage.ahead")
	for i, e := range log[unread:] {
		if i == most {
			ahead.Runs = append(ahead.Runs, draw.Regular(" …"))
			break
		}
		ahead.Runs = slices.Concat(ahead.Runs, []draw.Run{draw.Regular("  ")}, d.write(e))
	}
	p.Add(d.forSubject(ServerPart, layout.Compact, ahead))
}
