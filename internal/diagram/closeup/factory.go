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
	kinds         []string
	callers       map[string][]string // by kind; a handler counts as a caller
	needs         map[string]rowNeed  // by kind
	informerH     float64
	longestCaller draw.Run
}

// Sizes of the factory close-up, px.
const (
	factoryTitleH = 25.0
	spineW        = 32.0 // beside the track of a band that runs downwards
	trackY        = 35.0 // of the track above a row of objects, from the top of their box
	bandGap       = 6.0
)

// band is the place of one kind.
type band struct {
	kind                      string
	server, informer, callers layout.Rect
	serverExtra, cacheExtra   float64 // the height that a column of objects adds, px
	titleExtra                float64 // the height that a long kind adds to the titles, px
	callerPitch               float64
	isUpright                 bool // its track runs downwards
	callerForm                callerForm
}

// callerForm says how a caller's card shows its latest notification.
type callerForm int

const (
	tokenBeside  callerForm = iota // to the left of the caller's name and its call
	tokenBetween                   // below the name, and above the call
	dotBeside                      // like tokenBeside, but the token has no letters, because the cache has its name
)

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
	for _, names := range c.callers {
		for _, name := range names {
			if run := draw.Bold(s.nameLabel(name)); s.width(run) > s.width(c.longestCaller) {
				c.longestCaller = run
			}
		}
	}
	s.needWidth(s.tokenW + spineW + 3*pad)
	_, h = c.place(s, c.kinds, maxCallers, true, 0)
	w = 660 + 4*s.growth()
	for _, need := range c.needs { // zooming in must not take the room of a row
		w = max(w, min(5*need.w, 660+8*s.growth()))
	}
	return w, h
}

// shortestCallerText is the least room beside the token of a caller's card, px.
const shortestCallerText = 76.0

// maxCallers limits the rows of callers in a band.
const maxCallers = 8

// Widths in a band that runs to the right, px.
const (
	requestsW         = 84.0 // between the server and the informer
	narrowestInformer = 190.0
	narrowestCaller   = 126.0
)

// leastBandW returns the width of a band that runs to the right.
func leastBandW(s *sheet, form callerForm) (server, informer, callers, all float64) {
	server, informer, callers = max(100, s.tokenW), max(narrowestInformer, s.tokenW+16), narrowestCaller
	if form != dotBeside {
		callers = max(callers+24, s.tokenW+2*cardInset)
	}
	return server, informer, callers, 8 + server + requestsW + informer + spineW + callers + 1
}

// isUpright reports whether the bands run downwards. With isRoomy, they do so before a caller's token loses its name.
func isUpright(s *sheet, isRoomy bool) bool {
	form := dotBeside
	if isRoomy {
		form = tokenBetween
	}
	_, _, _, w := leastBandW(s, form)
	return s.isNarrow() || w > s.room.W
}

// kindsAbreast returns how many bands that run downwards fit side by side. The others stand below them.
func kindsAbreast(s *sheet) int {
	return max(1, int((s.room.W-10)/max(160, s.tokenW+spineW+bandGap+4)))
}

// setCallers chooses the form and the height of a band's cards, which are w px wide.
func (c *factory) setCallers(s *sheet, b *band, w float64, isRoomy bool) {
	beside := w - s.tokenW - cardMargins
	switch {
	case beside >= max(shortestCallerText, s.width(c.longestCaller)) || s.growth() == 0:
		b.callerForm = tokenBeside
	case isRoomy:
		b.callerForm = tokenBetween
		b.callerPitch = s.tokenH + 42 + s.wrappedH(w-cardMargins, c.longestCaller)
		return
	default:
		b.callerForm, beside = dotBeside, w-s.tokenH-cardMargins
	}
	b.callerPitch = max(s.tokenH+pad, 36+s.wrappedH(beside, c.longestCaller))
}

// place returns the bands of some kinds with at most some rows of callers, and their height. spare is added to each band.
// With isRoomy, objects and the lines of a caller's card stand above each other if their names do not fit in a row.
func (c *factory) place(s *sheet, kinds []string, rows int, isRoomy bool, spare float64) (bands []band, h float64) {
	w := s.room.W
	extraH := func(rowW float64, kinds ...string) (h float64) {
		for _, kind := range kinds {
			if isRoomy {
				h = max(h, c.needs[kind].extraH(s, rowW))
			}
		}
		return h + s.tokenH - usualTokenH
	}
	titleH := func(serverW, informerW float64, kinds ...string) (h float64) {
		for _, kind := range kinds {
			h = max(h, s.wrappedH(serverW, s.resourceName(kind)), s.wrappedH(informerW, draw.Bold(s.nameLabel(kind))))
		}
		return h
	}
	h = factoryTitleH
	abreast, storey := min(len(kinds), kindsAbreast(s)), 0.0
	for i, kind := range kinds {
		b := band{kind: kind, isUpright: isUpright(s, isRoomy)}
		callers := float64(min(rows, len(c.callers[kind])))
		if b.isUpright {
			if i > 0 && i%abreast == 0 {
				storey = h + pad
			}
			pitch := (w - 10) / float64(abreast)
			rowW := pitch - bandGap - spineW - 3
			c.setCallers(s, &b, rowW+7, isRoomy)
			b.serverExtra, b.titleExtra = extraH(rowW, kinds...), titleH(rowW, rowW, kinds...)
			b.cacheExtra = b.serverExtra
			extra := b.serverExtra + b.titleExtra
			b.server = layout.Rect{X: 8 + float64(i%abreast)*pitch, Y: storey + factoryTitleH, W: pitch - bandGap, H: 78 + extra}
			b.informer = layout.Rect{X: b.server.X, Y: b.server.Bottom() + 58, W: b.server.W, H: c.informerH + lineH + extra}
			b.callers = layout.Rect{X: b.server.X + spineW, Y: b.informer.Bottom() + 30, W: rowW + 7, H: callers * b.callerPitch}
			h = max(h, b.callers.Bottom())
			bands = append(bands, b)
			continue
		}
		serverW, informerW, callersW, leastW := leastBandW(s, tokenBetween)
		if leastW > w {
			serverW, informerW, callersW, leastW = leastBandW(s, dotBeside)
		}
		free := w - leastW
		more := min(free, max(0, s.tokenW+cardMargins+max(shortestCallerText, s.width(c.longestCaller))-callersW))
		free -= more
		serverW, informerW, callersW = serverW+0.22*free, informerW+0.56*free, callersW+more+0.22*free
		c.setCallers(s, &b, callersW, isRoomy)
		b.serverExtra, b.cacheExtra = extraH(serverW, kind), extraH(informerW-16, kind)
		b.titleExtra = titleH(serverW, informerW-16-statusW, kind)
		callersH, boxH := callers*b.callerPitch, c.informerH+b.titleExtra
		bandH := max(boxH+b.serverExtra, callersH)
		above := max(0, min(callersH/2-trackY, bandH-boxH-b.serverExtra))
		top := h + spare/2
		b.server = layout.Rect{X: 8, Y: top + above, W: serverW, H: boxH + b.serverExtra}
		b.informer = layout.Rect{X: b.server.Right() + requestsW, Y: top + above, W: informerW, H: boxH + b.cacheExtra}
		b.callers = layout.Rect{X: b.informer.Right() + spineW, Y: top + max(0, min(trackY+b.titleExtra-callersH/2, bandH-callersH)), W: callersW, H: callersH}
		h += bandH + bandGap + spare
		bands = append(bands, b)
	}
	return bands, h + 2
}

// arrange counts objects, and then leaves out callers and then kinds until the rest fits. It keeps the last kind that
// the step is about.
func (c *factory) arrange(s *sheet) (bands []band, h float64) {
	active := ""
	for _, e := range s.step.Events {
		if kind, what := factoryChange(s.state, e); what != "" {
			active = kind
		}
	}
	for n := len(c.kinds); n > 0; n-- {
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
	hidden := 0
	for _, entry := range s.state.Factory {
		if !slices.ContainsFunc(bands, func(b band) bool { return b.kind == entry.Type }) {
			hidden++
		}
	}
	if !bands[0].isUpright {
		c.paintBands(s, bands, h, hidden)
		return
	}
	for storey := range slices.Chunk(bands, kindsAbreast(s)) {
		c.paintBands(s, storey, h, hidden)
		hidden = 0
	}
}

// paintBands draws the bands that share their frames, and counts some hidden informers.
func (c *factory) paintBands(s *sheet, bands []band, h float64, hidden int) {
	first, last := bands[0], bands[len(bands)-1]
	around := layout.Insets{Top: factoryTitleH - 1, Left: 7, Right: 7, Bottom: bandGap}
	box := func(id string, r layout.Rect, look flow.Box) layout.Point {
		r = layout.Rect{X: r.X - around.Left, Y: r.Y - around.Top, W: r.W + around.Left + around.Right, H: r.H + around.Top + around.Bottom}
		if !first.isUpright {
			r.Y, r.H = 1, h-2
		}
		s.frame(r, look).ID = id
		if first.isUpright {
			r.X += spineW
		}
		return point(r.X+8, r.Y+13)
	}
	s.title(box("zone:server", first.server.Union(last.server), flow.ServerBox), first.server.W, "shared.server")
	at := box("", first.informer.Union(last.informer), flow.Box{Fill: draw.Plate, Edge: draw.Neutral})
	for _, b := range bands {
		o, entry := summary(s.state, b.kind)
		c.paintBand(s, b, o, entry)
	}
	name := "SharedInformerFactory"
	isCrowded := first.isUpright || hidden > 0
	if isCrowded && first.informer.W < 240 {
		name = s.Msg("view.factory")
	}
	s.label(at, draw.Start, draw.Bold(name))
	if hidden > 0 {
		s.label(point(last.informer.Right(), at.Y), draw.End, s.say("factory.informers.more", "n", draw.Number(hidden))...)
	}
	if first.isUpright {
		at.Y = first.callers.Y - 10
	}
	s.title(point(first.callers.X, at.Y), last.callers.Right()-first.callers.X, "shared.callers")
}
