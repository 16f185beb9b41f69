package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// factory draws a band for each kind: its objects on the API server, its one informer, and that informer's callers.
type factory struct {
	kinds     []string
	callers   map[string][]string // by kind; a handler counts as a caller
	needs     map[string]rowNeed  // by kind
	informerH float64
}

// Sizes of the factory close-up, px.
const (
	callerPitch     = 36.0
	tallCallerPitch = 68.0 // with the caller's name above its token, and its call below
	factoryTitleH   = 25.0
	spineW          = 32.0 // beside the track of a band that runs downwards
	trackY          = 35.0 // of the track above a row of objects, from the top of their box
	bandGap         = 6.0
)

// band is the place of one kind.
type band struct {
	kind                      string
	server, informer, callers layout.Rect
	serverExtra, cacheExtra   float64 // the height that a column of objects adds, px
	callerPitch               float64
}

func (*factory) exists(s *state.State) bool {
	return s.Recorder().HasPart("reflector") && s.Recorder().HasPart("server")
}

// summary returns what a state has of any kind, and its entry in the factory. Either can be empty.
func summary(s *state.State, kind string) (o state.OtherKind, entry state.FactoryEntry) {
	for _, e := range s.Factory {
		if e.Type == kind {
			entry = e
		}
	}
	if other := s.Other(kind); other != nil {
		o = *other
	} else if kind == s.Kind() {
		o = state.OtherKind{Server: s.Server.Objects, Cache: s.Store, Lists: s.Refl.Lists, Watches: s.Refl.Watches, Handlers: s.Listeners}
		entry.Started = s.Refl.State != ""
	}
	return o, entry
}

func (c *factory) measure(chapter []*sheet) (w, h float64) {
	c.callers, c.informerH = map[string][]string{}, 82
	c.needs = map[string]rowNeed{}
	c.kinds = []string{chapter[0].state.Kind()}
	for _, s := range chapter {
		for _, entry := range s.state.Factory {
			c.kinds = withItem(c.kinds, entry.Type)
			for _, actor := range entry.Callers {
				c.callers[entry.Type] = withItem(c.callers[entry.Type], s.state.Recorder().ActorName(actor))
			}
			if entry.Resync != 0 || entry.Custom {
				c.informerH = 96
			}
		}
		for _, kind := range c.kinds {
			o, _ := summary(s.state, kind)
			need := c.needs[kind]
			need.add(s, versionsOn(s.state, o.Server))
			need.add(s, versionsOn(s.state, o.Cache))
			c.needs[kind] = need
			for _, l := range o.Handlers {
				c.callers[kind] = withItem(c.callers[kind], l.Name)
			}
		}
	}
	s := chapter[len(chapter)-1]
	o, entry := summary(s.state, c.kinds[0])
	isUnused := entry.Type == "" && !entry.Started && o.Handlers == nil && len(o.Server.Items) == 0
	if isUnused && len(c.kinds) > 1 { // the scenario has a kind, even if it asks only for others
		c.kinds = c.kinds[1:]
	}
	_, h = c.place(s, c.kinds, maxCallers, true, 0)
	w = 660 + 4*s.growth()
	for _, need := range c.needs { // zooming in must not take the room of a row
		w = max(w, min(5*need.w, 660+8*s.growth()))
	}
	return w, h + s.legendHeight(w)
}

// callerWidth returns the width of a card that has any caller's name beside any token.
func (c *factory) callerWidth(s *sheet) float64 {
	textW := shortestCallerText
	for _, names := range c.callers {
		for _, name := range names {
			textW = max(textW, s.width(draw.Bold(name)))
		}
	}
	return s.tokenW + cardMargins + textW
}

// shortestCallerText is the least room beside the token of a caller's card, px.
const shortestCallerText = 76.0

// maxCallers limits the rows of callers in a band.
const maxCallers = 8

// place returns the bands of some kinds with at most some rows of callers, and their height. spare is added to each band.
// With hasColumns, objects and the lines of a caller's card stand in a column if their names do not fit in a row.
func (c *factory) place(s *sheet, kinds []string, rows int, hasColumns bool, spare float64) (bands []band, h float64) {
	const narrowestInformer = 200
	w := s.room.W
	informerW := w*0.55 - 126
	growth := max(0, min(s.growth(), (informerW-narrowestInformer)/2)) // of the server and of the callers
	extraH := func(rowW float64, kinds ...string) (h float64) {
		for _, kind := range kinds {
			if hasColumns && s.growth() > 0 {
				h = max(h, c.needs[kind].extraH(rowW))
			}
		}
		return h
	}
	h = factoryTitleH
	for i, kind := range kinds {
		b := band{kind: kind, callerPitch: callerPitch}
		if hasColumns && s.isNarrow() && c.callerWidth(s) > (w-10)/float64(len(kinds))-bandGap-spineW+4 {
			b.callerPitch = tallCallerPitch
		}
		callersH := b.callerPitch * float64(min(rows, len(c.callers[kind])))
		if s.isNarrow() {
			pitch := (w - 10) / float64(len(kinds))
			b.serverExtra = extraH(pitch-bandGap-spineW-3, kinds...)
			b.cacheExtra = b.serverExtra
			b.server = layout.Rect{X: 8 + float64(i)*pitch, Y: factoryTitleH, W: pitch - bandGap, H: 78 + b.serverExtra}
			b.informer = layout.Rect{X: b.server.X, Y: b.server.Bottom() + 58, W: b.server.W, H: c.informerH + lineH + b.cacheExtra}
			b.callers = layout.Rect{X: b.server.X + spineW, Y: b.informer.Bottom() + 30, W: b.server.W - spineW + 4, H: callersH}
			h = max(h, b.callers.Bottom())
		} else {
			serverW := w*0.2 - 12 + growth
			b.serverExtra = extraH(serverW, kind)
			bandH := max(c.informerH+b.serverExtra, callersH)
			above := max(0, min(callersH/2-trackY, bandH-c.informerH-b.serverExtra))
			top := h + spare/2
			b.server = layout.Rect{X: 8, Y: top + above, W: serverW, H: c.informerH + b.serverExtra}
			b.informer = layout.Rect{X: w*0.2 + 80 + growth, Y: top + above, W: informerW - 2*growth, H: c.informerH}
			b.callers = layout.Rect{X: w*0.75 - growth, Y: top + max(0, trackY-callersH/2), W: w*0.25 - 1 + growth, H: callersH}
			h += bandH + bandGap + spare
		}
		bands = append(bands, b)
	}
	return bands, h + 2
}

// arrange shortens names, and then leaves out callers and then kinds until the rest fits. It keeps the last kind that the step is about.
func (c *factory) arrange(s *sheet) (bands []band, h float64) {
	active := ""
	for _, e := range s.step.Events {
		if kind, what := factoryChange(s.state, e); what != "" {
			active = kind
		}
	}
	most := len(c.kinds)
	if s.isNarrow() {
		most = min(most, max(1, int(s.room.W/165)))
	}
	for n := most; n > 0; n-- {
		kinds := slices.Clone(c.kinds[:n])
		if slices.Contains(c.kinds[n:], active) {
			kinds[n-1] = active
		}
		if _, h = c.place(s, kinds, maxCallers, true, 0); h <= s.room.H {
			return c.place(s, kinds, maxCallers, true, s.spare(h, n))
		}
		for rows := maxCallers; rows >= 2; rows-- {
			if bands, h = c.place(s, kinds, rows, false, 0); h <= s.room.H {
				return c.place(s, kinds, rows, false, s.spare(h, n))
			}
		}
	}
	return bands, h
}

func (c *factory) paint(s *sheet) {
	bands, h := c.arrange(s)
	first, last := bands[0], bands[len(bands)-1]
	around := layout.Insets{Top: factoryTitleH - 1, Left: 7, Right: 7, Bottom: bandGap}
	box := func(id string, r layout.Rect, look flow.Box) layout.Point {
		r = layout.Rect{X: r.X - around.Left, Y: r.Y - around.Top, W: r.W + around.Left + around.Right, H: r.H + around.Top + around.Bottom}
		if !s.isNarrow() {
			r.Y, r.H = 1, h-2
		}
		s.frame(r, look).ID = id
		if s.isNarrow() {
			r.X += spineW
		}
		return point(r.X+8, r.Y+13)
	}
	s.title(box("zone:server", first.server.Union(last.server), flow.ServerBox), first.server.W, "shared.server")
	at := box("", first.informer.Union(last.informer), flow.Box{Fill: draw.Plate, Edge: draw.Neutral})
	hidden := len(s.state.Factory)
	for _, b := range bands {
		o, entry := summary(s.state, b.kind)
		c.paintBand(s, b, o, entry)
		if entry.Type != "" {
			hidden--
		}
	}
	name := "SharedInformerFactory"
	isCrowded := s.isNarrow() || hidden > 0
	if isCrowded && first.informer.W < 240 {
		name = s.Msg("view.factory")
	}
	s.label(at, draw.Start, s.room.W, draw.Bold(name))
	if hidden > 0 {
		s.label(point(last.informer.Right(), at.Y), draw.End, s.room.W, s.say("factory.informers.more", "n", draw.Number(hidden))...)
	}
	if s.isNarrow() {
		at.Y = first.callers.Y - 10
	}
	s.title(point(first.callers.X, at.Y), last.callers.Right()-first.callers.X, "shared.callers")
	s.legendBelow(h)
}
