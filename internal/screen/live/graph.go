package live

import (
	"cmp"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/text"
)

// ShowsGraph reports whether a plan is drawn as the running graph. A replay and the close-ups use the stepped diagram.
func (p *playhead) ShowsGraph(plan string) bool {
	return p.graph != nil && plan == pipeline.All && !p.Following()
}

// Animate moves the graph to the present, for the next frame. Sparse says that the host draws without WebGL.
type Animate struct{ Sparse bool }

func (m Animate) apply(l *Live) {
	l.quiet = true
	l.sparse = m.Sparse
	if l.world != nil && !l.isBehind { // the ticks work off a backlog, and the frames stay short
		l.advance()
		l.advanceGraph()
	}
	l.tickPlayback()
}

// advanceGraph brings the graph to the simulation's time.
func (p *playhead) advanceGraph() {
	motion := running.Full
	switch {
	case p.env.Still():
		motion = running.None
	case p.sparse:
		motion = running.Sparse
	}
	if motion != p.motion {
		p.motion = motion
		p.graph.SetMotion(motion)
	}
	p.graph.Advance(time.Duration(p.world.Now()))
}

// noteOwners gives the graph the owners of some objects, before the informer gets them.
func (c *client) noteOwners(a feed.Answer) {
	if a.Obj != nil {
		c.graph.Own(a.Obj.Key(), c.notes.Group(a.Obj))
	}
	for _, o := range a.List {
		c.graph.Own(o.Key(), c.notes.Group(o))
	}
}

// noteWorkers gives the graph the settings of the workers.
func (l *Live) noteWorkers() {
	l.graph.SetWorkers(time.Duration(l.world.Now()), l.Workers, l.knob("duration").After)
	l.graph.SetFailures(l.canFail())
}

func (l *Live) canFail() bool { return l.Failing > 0 || l.retries }

// canvas draws the running graph and the scrubber.
type canvas struct {
	shared
	paused *running.Graph // of the state at which the view stands; nil until it is drawn
	// awaitsWatch is true if an idle watch has ended. The ticks are enough to show whether it reopens.
	awaitsWatch bool
}

// isStopped reports whether the graph shows one state, and not the passing time.
func (c *canvas) isStopped() bool { return c.Frozen() || c.live.TooMany > 0 }

// shownGraph returns the running graph, or that of the state at which the view stands.
func (c *canvas) shownGraph() *running.Graph {
	if !c.isStopped() {
		return c.graph
	}
	if c.paused == nil {
		c.paused = c.pausedGraph()
	}
	return c.paused
}

func (c *canvas) pausedGraph() *running.Graph {
	states := c.states()
	return c.graph.Paused(states[0], time.Duration(c.Moment()), states[1:]...)
}

// graphMoves reports whether the graph changes with time.
func (c *canvas) graphMoves() bool {
	if c.hasPlayback() {
		return c.playbackMoves()
	}
	return c.graph != nil && !c.isStopped() && c.graph.Moving()
}

// NeedsFrames reports whether the host must draw the graph between the ticks.
func (c *canvas) NeedsFrames() bool {
	onlyWaits := c.awaitsWatch && !c.hasPlayback()
	return c.graphMoves() && !onlyWaits && !c.env.Still()
}

// Frame returns the graph at a size. The next call overwrites the result. The informer must have started.
func (c *canvas) Frame(w, h float64) diagram.Frame {
	v := c.graphView(w, h)
	if c.hasPlayback() {
		c.playback.player.SetLabel(v.Source)
		c.playback.player.Select(v.Selected)
		return c.playback.player.Frame(replay.View{W: w, H: h, Lang: v.Lang, Marked: cmp.Or(v.Marked, v.Followed)})
	}
	return c.shownGraph().Frame(v)
}

// Snapshot draws the state that is shown, with no tokens in transit. It visits every object.
func (c *canvas) Snapshot(w, h float64) []draw.Shape {
	return c.pausedGraph().Frame(c.graphView(w, h)).Shapes
}

func (c *canvas) graphView(w, h float64) running.View {
	t := c.env.Teller()
	v := running.View{W: w, H: h, Lang: t.Lang, Text: t.Say, Live: true}
	v.Source = t.Say("live.source." + c.live.Info.Source)
	_, _, v.Cut = c.live.Spoke()
	v.Troubles, v.Now = c.live.rowTroubles(), c.clusterTime()
	v.Selected = c.live.selectedRow()
	of, key := c.log.Find(c.live.Link.Token)
	s := c.states()[of.Index]
	if id, found := s.Find(key); found && c.live.isChain() { // its owners and its children must not turn pale
		v.Marked = of.Prefix() + s.Text(id)
	} else if found {
		v.Followed = s.Text(id)
	}
	return v
}

// GraphKey changes if the graph can have changed without a new event.
type GraphKey struct {
	at        int64
	workers   int
	cut       bool
	troubles  [running.MaxChain]string
	player    *replay.Player
	isPlaying bool
	selected  string
	canFail   bool
	rows      int
}

// GraphKey returns the current key, which is never the zero value.
func (c *canvas) GraphKey() GraphKey {
	k := GraphKey{at: -1, workers: c.live.Workers, troubles: c.live.rowTroubles()}
	_, _, k.cut = c.live.Spoke()
	k.selected, k.canFail = c.live.selectedRow(), c.live.canFail()
	if p := c.playback.player; p != nil {
		k.at, k.player, k.isPlaying = int64(p.Played()), p, p.IsPlaying()
	} else if c.graphMoves() {
		k.at = c.Moment()
	} else if c.graph != nil && !c.isStopped() { // a row gets stuck, or stops being news
		k.rows = c.graph.Stamp(c.clusterTime())
	}
	return k
}

// Tooltips returns a text for each ID that starts with "key:", and "" for the others.
func (c *canvas) Tooltips(ids []string) []string {
	texts := make([]string, len(ids))
	for i, id := range ids {
		if key, isKey := strings.CutPrefix(id, "key:"); isKey {
			texts[i] = c.tooltip(key)
		}
	}
	return texts
}

// tooltip names a key and says where the graph shows it, which can be seconds behind the tables.
func (c *canvas) tooltip(key string) string {
	if c.playbackMoves() {
		return text.Visible(key)
	}
	place := c.shownGraph().Where(key)
	facts := []string{text.Visible(key)}
	if state := c.live.words().State(c.shownGraph().FactsOf(key)); state != "" {
		facts = append(facts, text.Visible(state))
	}
	worker := "W" + strconv.Itoa(place.Worker)
	if place.Cached {
		facts = append(facts, c.t("live.card.cached"))
	}
	switch {
	case place.Position > 0:
		facts = append(facts, c.t("card.queue", "n", draw.Number(place.Position)))
	case place.Worker > 0 && place.Dirty:
		facts = append(facts, c.t("card.both", "worker", worker))
	case place.Worker > 0:
		facts = append(facts, c.t("card.processing", "worker", worker))
	}
	if place.Delayed {
		facts = append(facts, c.t("live.card.delayed"))
	}
	if place.Failures > 0 {
		facts = append(facts, c.t("live.card.retries", "n", strconv.Itoa(place.Failures)))
	}
	return strings.Join(facts, " · ")
}

// The sizes of the graph, px. On a stage beyond them, the graph is scaled.
const (
	usualW, usualH     = 1318, 500
	compactW, compactH = 600, 230
	tallW, tallH       = 300, 540
)

// GraphSize returns the size at which to draw the graph on a stage. unit is the scale of the page around it.
func GraphSize(stageW, stageH, unit float64) (w, h float64) {
	const margins = 2 * scene.Margin
	if stageW <= 0 || stageH <= 0 {
		return usualW, usualH
	}
	fit := func(w, h float64) float64 { return min(stageW/(w+margins), stageH/(h+margins)) }
	wanted := max(unit, fit(usualW, usualH))
	largest := max(fit(compactW, compactH), fit(tallW, tallH))
	scale := min(wanted, largest)
	return math.Round(stageW/scale - margins), math.Round(stageH/scale - margins)
}

// HasSlots reports whether a graph of a size has room for the list of changes and the settings.
func HasSlots(w, h float64) bool { return running.HasSlots(w, h) }
