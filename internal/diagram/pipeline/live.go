package pipeline

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Live is what the Live view adds to a diagram. Such a diagram has no resource versions on its cards, and no line of calls.
type Live struct {
	Source string // says whether the API server is real
	// HasSlots keeps room free for the page's list of changes and for the settings of the workers.
	HasSlots bool
	Event    WatchEvent // drawn in the API server if there is no slot
	Followed trace.ID   // a key that is drawn and lit everywhere, or 0
	// LacksQueue says that the state is of one informer among several, so the workqueue's box must claim nothing.
	LacksQueue bool

	// Status returns the note and the colour of a version of an object at a time.
	Status func(object trace.ID, now int64) (note string, edge draw.Ink)
	// Events, if set, returns the events between two states, which the recorder may have dropped.
	Events func(prev, next *state.State) []trace.Event
	Names  *Renamer        // nil shows the real names
	Legend *diagram.Legend // keeps the colours for the whole watch; nil keeps them in the Sizer
}

// WatchEvent is an event as the API server's box shows it. The zero value is no event.
type WatchEvent struct {
	Type              int64
	Word, Key, Detail string
}

// Renamer replaces the names in a diagram.
type Renamer struct {
	Key   func(key string) string // it also gets "namespace/"
	Index func(name string) string
	Value func(index, value string) string
}

// The names of the slots that Live.HasSlots adds.
const (
	ChangesSlot  = "live-changes"
	SettingsSlot = "live-settings"
)

// The sizes of those slots, px.
const (
	changesW             = 204
	settingsW, settingsH = 470, 28
)

// liveWording returns say with the Live view's own messages, which start with "live.".
func liveWording(say func(key string, args ...string) string) func(key string, args ...string) string {
	return func(key string, args ...string) string {
		switch key {
		case "diagram.read", "diagram.read.none", "stage.refl.last", "stage.worker.blocked",
			"stage.note.running", "diagram.handler", "diagram.informer", "diagram.queue":
			key = "live." + key
		}
		return say(key, args...)
	}
}

func (d *description) renamer() *Renamer {
	if d.v.Live == nil {
		return nil
	}
	return d.v.Live.Names
}

func (r *Renamer) key(key string) string {
	if r == nil {
		return key
	}
	return r.Key(key)
}

func (r *Renamer) namespace(name string) string { return strings.TrimSuffix(r.key(name+"/"), "/") }

func (r *Renamer) index(name string) string {
	if r == nil {
		return name
	}
	return r.Index(name)
}

func (r *Renamer) value(index, value string) string {
	if r == nil {
		return value
	}
	return r.Value(index, value)
}

func (d *description) hasLiveSlots() bool { return d.v.Live != nil && d.v.Live.HasSlots }

// version returns the text that follows an object's name.
func (d *description) version(text string) string {
	if d.v.Live != nil {
		return ""
	}
	return text
}

// liveServer describes a real API server: a slot for the list of changes, or else one event.
func (d serverParts) liveServer(p *flow.Part) {
	live := d.v.Live
	p.Add(d.boxTitle(ServerPart, "loop.server"))
	source := &flow.Text{Runs: []draw.Run{draw.Inked(live.Source, draw.Text2)}, Inline: true}
	if live.HasSlots {
		p.Add(source)
		d.linkFault(p)
		p.Add(flow.Func(func(f *flow.Flow) {
			f.Ask(changesW, changesW, changesW)
			f.Space(4)
			r := f.Place(f.Room.W, flow.CardH)
			r.H = f.Room.Bottom() - r.Y
			paintSlot(f, ChangesSlot, r)
		}))
		return
	}
	if d.v.narrow() {
		p.Add(source)
	}
	p.Add(d.belowMainTrack(flow.Grid{List: d.liveEvent()}))
	if live.Followed != 0 {
		p.Subject = true
		p.Add(&flow.Text{Runs: []draw.Run{draw.Inked(draw.Plain(live.Event.Detail), draw.Text2)}})
	}
	if !d.v.narrow() {
		p.Add(flow.Func(separate), source)
	}
	d.linkFault(p)
}

func (d serverParts) liveEvent() *flow.List {
	e := d.v.Live.Event
	list := &flow.List{Place: ServerPart, Unit: "live.events"}
	if e.Key == "" {
		return list
	}
	c := flow.Card{ID: "obj:" + ServerPart + ":" + e.Key, Verb: e.Word, Pinned: true}
	c.Token = d.labelled(d.renamer().key(e.Key))
	c.Token.Crossed = e.Type == trace.WatchDeleted
	if d.v.Live.Followed != 0 {
		c.Fill = draw.Lit
	} else {
		c.Note = draw.Plain(e.Detail)
	}
	list.Cards = []flow.Card{c}
	list.Total = 1
	return list
}

// simulatedMark says that the workers are simulated, beside the room for their settings.
func (d queueParts) simulatedMark() []flow.Block {
	if d.v.Live == nil {
		return nil
	}
	mark := d.title("", "live.simulated")
	mark.Inline = true
	if !d.v.Live.HasSlots {
		return []flow.Block{mark}
	}
	return []flow.Block{mark, flow.Func(func(f *flow.Flow) {
		paintSlot(f, SettingsSlot, f.PlaceRight(min(settingsW, f.Room.W), settingsH))
	})}
}

func paintSlot(f *flow.Flow, name string, r layout.Rect) {
	if f.Canvas != nil {
		flow.PaintSlot(f.Canvas, name, r)
	}
}

// markLiveObject says on a cached object's card whether the object is new or being deleted.
func (d informerParts) markLiveObject(c *flow.Card, item state.Item) {
	c.Note, c.Edge = d.v.Live.Status(item.Object, d.Now)
	c.Note = draw.Plain(c.Note)
	c.KeepNote = true
}
