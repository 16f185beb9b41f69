package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// Limits that keep the cost of a diagram independent of the number of items.
const (
	MaxNamed  = 60   // a list of up to this many items can be drawn whole
	sampled   = 16   // of a longer list, this many items are described
	maxEvents = 2048 // of a step, the last this many are read
)

// description is the contents of every part at one step.
type description struct {
	Step
	s      *state.State
	v      View
	m      metrics
	style  flow.Style
	events []trace.Event
	parts  map[string]*flow.Part
	unused map[string]bool // parts that are drawn only if another step of the chapter uses them

	namespace    string          // left out of every key
	subjects     map[string]bool // the parts that the step is about
	pinned       []trace.ID      // the keys that it is about
	lookup       closeup.Lookup
	keys         state.Totals
	limiter      string     // the message that names the rate limiter
	handlerNames []string   // of the parts in handlerParts
	callsLine    flow.Block // nil if the step called nothing
	held         []heldKey
	spec         workqueue.Spec
	sets         *workqueue.Places // set when the step is painted, if its layout has the sets
	rows         []int             // of those places; see shownRows
	legend       *diagram.Legend
	fits         map[string]fitted // by part
}

func describe(step Step, v View, namespace string) *description {
	d := newDescription(step, v)
	d.namespace = namespace
	d.findSubject()
	d.keys = d.s.Totals()
	d.held = queueParts{d}.heldKeys()
	d.spec = queueParts{d}.queueSpec()
	for _, row := range partTable {
		if hasPlan(row.plans, d.v.Plan) {
			row.describe(d)
		}
	}
	return d
}

func newDescription(step Step, v View) *description {
	if !hasPlan(boxedPlans+" "+OnlyFIFO+" "+OnlySets, v.Plan) {
		v.Plan = Workqueue
	}
	s := step.State
	d := &description{Step: step, s: s, v: v, parts: map[string]*flow.Part{}, unused: map[string]bool{}, subjects: map[string]bool{}}
	d.fits = map[string]fitted{}
	d.legend = v.legend(s)
	if d.m = metricsOf(v); step.inMotion() {
		d.m, d.style = step.motion.last.m, step.motion.last.style
	} else {
		d.measureKeys()
	}
	d.style = flow.Style{
		Token: d.m.token, Widest: d.style.Widest, Size: v.TextSize, Say: Wording(s, v.Text), Links: v.Links, InMotion: step.inMotion(),
	}
	if v.Text == nil {
		d.style.Say = func(key string, _ ...string) string { return key }
	}
	d.Now = max(d.Now, s.At)
	if d.ended() {
		d.Now = s.CrashedAt
	}
	if v.Live != nil {
		d.style.Say = liveWording(d.style.Say)
	}
	if v.Live != nil && v.Live.Events != nil {
		d.events = v.Live.Events(d.Prev, s)
	} else if d.Prev != nil {
		rec := s.Recorder()
		last := min(s.Seq, rec.Len())
		for seq := max(d.Prev.Seq+1, rec.Oldest(), last+1-min(last, maxEvents)); seq <= last; seq++ {
			d.events = append(d.events, rec.Event(seq))
		}
	}
	if slices.ContainsFunc(d.events, func(e trace.Event) bool { return e.Op == trace.Restart }) {
		d.Prev = d.Prev.Restarted() // the new process has removed nothing
	}
	d.limiter = limiterMessage(s, v)
	d.v.Base = cmp.Or(v.Base, defaultBase)
	d.v.Cap = cmp.Or(v.Cap, defaultCap)
	if l := s.FastSlow; l.Valid() {
		d.v.Base, d.v.Cap = int64(l.Fast), int64(l.Slow)
	}
	return d
}

// part starts the contents of a part.
func (d *description) part(name string) *flow.Part {
	p := &flow.Part{Style: &d.style, Zone: name, Subject: d.subjects[name]}
	if name == WorkersPart || name == workerListPart {
		p.Zone = ProcessingPart
	}
	d.parts[name] = p
	return p
}

// isHandMade reports whether a program has connected a Reflector to its own FIFO or store. It can lack either.
func (d *description) isHandMade() bool { return d.s.Structure.Name != "" }

// ended reports whether the process has exited.
func (d *description) ended() bool { return d.s.Crash != "" }

func (d *description) say(key string, args ...string) string { return d.style.Say(key, args...) }

func (d *description) text(key string, args ...string) *flow.Text {
	return &flow.Text{Runs: flow.Rich(d.say(key, args...))}
}

// tells reports whether the diagram has the small print about a topic.
func (d *description) tells(topic diagram.Topics) bool { return !d.v.Sizer.Omitted.Has(topic) }

// noteFields writes the fields that the scenario changes on the card of an object's version.
func (d *description) noteFields(c *flow.Card, object trace.ID) {
	if note := d.v.Sizer.Fields.Changed(d.s.Recorder().Object(object)); note != "" {
		c.Note, c.KeepNote = note, true
	}
}

// extra returns an explanation that is the first thing to go if room is short.
func (d *description) extra(key string, args ...string) flow.Block {
	return flow.From(layout.Names, d.text(key, args...))
}

// fact returns a line that goes only when items have to be counted.
func (d *description) fact(key string, args ...string) flow.Block {
	return flow.From(layout.Compact, d.text(key, args...))
}

// title returns the title of a zone. What follows two spaces in the message is left out if room is short.
func (d *description) title(zone, key string, args ...string) *flow.Text {
	name, gloss, found := strings.Cut(d.say(key, args...), "  ")
	t := &flow.Text{Runs: flow.Rich(name), Zone: zone}
	if found {
		t.Gloss = flow.Rich("  " + gloss)
	}
	return t
}

// fault returns a line that starts with a red cross.
func fault(runs ...draw.Run) *flow.Text {
	return &flow.Text{Runs: append([]draw.Run{{Text: "✕ ", Bold: true, Ink: draw.Err}}, runs...)}
}

// sample returns the positions of the items to describe in a list of n: the first ones, and the first
// with each pinned key.
func (d *description) sample(n int, find func(key trace.ID) int) []int {
	first := n
	if n > MaxNamed {
		first = sampled
	}
	return d.firstAndPinned(first, n, find)
}

func (d *description) firstAndPinned(first, n int, find func(key trace.ID) int) []int {
	positions := make([]int, min(first, n))
	for i := range positions {
		positions[i] = i
	}
	if first >= n {
		return positions
	}
	for _, key := range d.pinned {
		if i := find(key); i >= first {
			positions = append(positions, i)
		}
	}
	slices.Sort(positions)
	return slices.Compact(positions)
}

// card returns the card of an object.
func (d *description) card(id string, key trace.ID) flow.Card {
	return d.cardWith(d.token(key), id, key)
}

// queueKey returns the card of a key in the workqueue.
func (d *description) queueKey(id string, key trace.ID) flow.Card {
	return d.cardWith(d.queueToken(key), id, key)
}

func (d *description) cardWith(token diagram.Token, id string, key trace.ID) flow.Card {
	c := flow.Card{ID: id, Token: token, Focus: id != "" && id == d.v.Focus, Pinned: d.isPinned(key)}
	if d.v.Live != nil && key != 0 && key == d.v.Live.Followed {
		c.Fill = draw.Lit
	}
	return c
}

// bareKey returns the card of an informer's key without its object.
func (d *description) bareKey(id string, key trace.ID) flow.Card {
	c := d.card(id, key)
	c.Token.IsKey = true
	return c
}

// titlesBeside reports whether titles stand beside their lanes, which saves height on a phone.
func (d *description) titlesBeside() bool { return d.v.narrow() && hasPlan(informerPlans, d.v.Plan) }

// titled returns a block that draws a list, with a title above or beside it.
func (d *description) titled(title *flow.Text, list *flow.List, block flow.Block) flow.Block {
	const alignedW = 84
	if !d.titlesBeside() {
		return flow.Sequence(flow.Heading(title), block)
	}
	aligned := *title
	aligned.MinW = alignedW
	list.Title = &aligned
	return block
}

// station returns a lane of the Informer with its title.
func (d *description) station(title *flow.Text, list *flow.List) flow.Block {
	switch {
	case d.titlesBeside() && d.v.Plan == All:
		return flow.Sequence(flow.AtMost(layout.Compact), flow.ShortLane{List: list, Heading: title, Tokens: 3})
	case d.v.narrow():
		return flow.ShortLane{List: list, Heading: title, Tokens: 4}
	}
	return d.titled(title, list, flow.Lane{List: list})
}

// pinOnce leaves only the last card of each key pinned, so that a busy key cannot overflow its part.
func pinOnce(cards []flow.Card) {
	var seen []string
	for i := len(cards) - 1; i >= 0; i-- {
		if c := &cards[i]; c.Pinned {
			c.Pinned = !slices.Contains(seen, c.Token.Key)
			seen = append(seen, c.Token.Key)
		}
	}
}
