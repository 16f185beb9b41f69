package pipeline

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// handlers describes a row for each listener: the calls of this step, the running call and the backlog.
func (d *description) handlers() {
	p := d.part(HandlersPart)
	var listeners []*state.Listener
	for i := range d.s.Listeners {
		l := &d.s.Listeners[i]
		before, existed := d.listenerBefore(l)
		wasActive := existed && (!before.Gone || before.Busy)
		if !l.Gone || l.Busy || wasActive {
			listeners = append(listeners, l)
		}
	}
	title := d.title(HandlersPart, "diagram.listeners")
	switch len(listeners) {
	case 0:
		d.unused[HandlersPart] = true
		p.Add(title, d.text("diagram.handlers", "n", "0"))
	case 1:
		d.onlyHandler = "handler " + listeners[0].Name
		p.Add(flow.Named(d.onlyHandler, d.listener(listeners[0], true)...))
	default:
		group := &flow.Group{Total: len(listeners), Unit: "diagram.handlers"}
		for i, l := range listeners {
			if named := d.names("handler " + l.Name); named || i < MaxNamed {
				row := flow.Named("handler "+l.Name, flow.Panel(d.listener(l, false)...))
				group.Rows = append(group.Rows, flow.Row{Block: row, Pinned: named})
			}
		}
		p.Add(flow.From(layout.Names, title), group)
	}
}

func (d *description) listenerBefore(l *state.Listener) (state.Listener, bool) {
	if d.Prev != nil {
		for _, before := range d.Prev.Listeners {
			if before.Part == l.Part && before.Name == l.Name {
				return before, true
			}
		}
	}
	return state.Listener{}, false
}

func (d *description) listener(l *state.Listener, alone bool) []flow.Block {
	before, _ := d.listenerBefore(l)
	name := d.title(HandlersPart, "diagram.handler", "name", d.brief(handlerName(l.Name)))
	blocks := []flow.Block{name}
	inline := func(level layout.Level, t *flow.Text) {
		t.Inline = true
		blocks = append(blocks, flow.From(level, t))
	}
	calls := d.notifications(l, l.Handled-before.Handled)
	totals := d.text("stage.handler.short", "n", draw.Number(len(l.Pending)), "k", draw.Number(l.Handled))
	switch {
	case l.Gone:
		inline(layout.Count, d.text("stage.handler.removed"))
		if !before.Gone && len(before.Pending) > 0 {
			inline(layout.Count, d.text("stage.handler.dropped", "n", draw.Number(len(before.Pending))))
		}
	case slices.ContainsFunc(d.events, func(e trace.Event) bool { return e.Discards() && e.Part == l.Part }):
		inline(layout.Count, d.text("stage.handler.discarded"))
	case calls.Total == 0:
		inline(layout.OneLine, totals)
	default:
		inline(layout.Plain, totals)
	}
	if !alone && !l.Gone {
		level := layout.Plain
		if !l.Synced || !before.Synced {
			level = layout.Compact
		}
		inline(level, &flow.Text{Runs: rich("`HasSynced` " + strconv.FormatBool(l.Synced))})
	}
	if d.s.Channels.On && !l.Gone {
		blocks = append(blocks, d.listenerChannels(l, calls))
	} else {
		blocks = append(blocks, calls)
	}
	if d.s.Refl.State == "Stopped" { // no resync is due any more
		return blocks
	}
	if resync := d.resync(l); resync != nil {
		inline(layout.TwoLines, resync)
	}
	getsResync := d.s.Refl.CheckEvery > 0 && l.Period > 0 && !l.Gone
	if getsResync && d.v.Plan != All {
		blocks = append(blocks, flow.Essential(d.resyncClock(l)))
	}
	return blocks
}

// notifications lists what a handler finished in this step, what it is running and what is pending.
func (d *description) notifications(l *state.Listener, finished int) *flow.List {
	if d.Prev == nil {
		finished = min(finished, 1)
	}
	list := &flow.List{Total: max(finished, 0) + len(l.Pending), Unit: "diagram.calls", Beside: true}
	ids := map[string]int{}
	add := func(n state.Note, status string) *flow.Card {
		id := "note:" + l.Name + ":" + d.s.Text(n.Key) + "@" + draw.Int(n.RV) + ":" + strconv.Itoa(int(n.Kind)) + ":" + draw.Int(n.Old)
		c := d.card(numbered(ids, id), n.Key)
		c.Verb = MethodName(n)
		c.Version = "@" + draw.Int(n.RV)
		c.Status = status
		if n.Kind == trace.NoteUpdate {
			c.Version = " " + draw.Int(n.Old) + "→" + draw.Int(n.RV)
		}
		if d.v.Recent {
			c.Version = ""
		}
		if n.Kind == trace.NoteDelete && n.Flags&trace.NoteUnknown != 0 {
			c.Verb += " tombstone"
			c.Edge = draw.Err
			c.Dashed = true
		}
		c.Pinned = c.Pinned && !l.Busy
		list.Cards = append(list.Cards, c)
		return &list.Cards[len(list.Cards)-1]
	}
	for _, n := range d.finishedCalls(l, min(finished, sampled)) {
		add(n, "✓").Fill = draw.Panel
	}
	if l.Busy {
		list.Total++
		running := add(l.Hand, d.say("stage.note.running"))
		running.Fill = cmp.Or(running.Fill, draw.Body)
		running.Pinned = true
	}
	find := func(key trace.ID) int {
		return slices.IndexFunc(l.Pending, func(n state.Note) bool { return n.Key == key })
	}
	for _, i := range d.sample(len(l.Pending), find) {
		add(l.Pending[i], "")
	}
	pinOnce(list.Cards)
	return list
}

// finishedCalls returns a handler's last n calls that have returned, oldest first.
func (d *description) finishedCalls(l *state.Listener, n int) (notes []state.Note) {
	running := l.Busy
	for i := len(d.s.Calls) - 1; i >= 0 && len(notes) < n; i-- {
		if call := d.s.Calls[i]; call.Handler == l.Name {
			if !running {
				notes = append(notes, call.Note)
			}
			running = false
		}
	}
	slices.Reverse(notes)
	return notes
}

// resync says when a handler gets its next resync. It returns nil if no handler asked for one.
func (d *description) resync(l *state.Listener) *flow.Text {
	switch {
	case l.Gone || !slices.ContainsFunc(d.s.Listeners, func(l state.Listener) bool { return l.Asked != 0 }):
		return nil
	case l.Period == 0 && l.Asked == 0:
		return d.text("stage.resync.none")
	case l.Period == 0:
		return d.text("stage.resync.never", "asked", draw.Exact(l.Asked))
	}
	key := "stage.resync"
	if l.Period != l.Asked {
		key = "stage.resync.raised"
	}
	message := d.say(key, "asked", draw.Exact(l.Asked), "t", draw.Exact(l.Period), "due", draw.Exact(l.Due))
	if check := d.resyncCheck(l); check != l.Due && !d.Asked {
		message += d.say("diagram.resync.check", "t", draw.Exact(check))
	}
	return &flow.Text{Runs: rich(message)}
}

// resyncCheck returns the time of the informer's first check at which a handler is due, ns.
func (d *description) resyncCheck(l *state.Listener) int64 {
	next, every := d.s.Refl.CheckAt, d.s.Refl.CheckEvery
	if every <= 0 {
		return l.Due
	}
	return next + (max(0, l.Due-next)+every-1)/every*every
}

func (d *description) resyncClock(l *state.Listener) clockGauge {
	clock := clockGauge{ID: "clock:" + l.Name, Now: d.Now, Next: d.s.Refl.CheckAt, Every: d.s.Refl.CheckEvery, Due: l.Due}
	if !d.Asked {
		clock.Resync = d.resyncCheck(l)
	}
	return clock
}

// MethodName returns the handler method that a notification calls.
func MethodName(n state.Note) string {
	switch n.Kind {
	case trace.NoteUpdate:
		return "OnUpdate"
	case trace.NoteDelete:
		return "OnDelete"
	}
	return "OnAdd"
}
