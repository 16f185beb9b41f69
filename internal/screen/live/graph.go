package live

import (
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/feed"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/text"
)

// ShowsGraph reports whether a plan is drawn as the running graph. A replay and the close-ups use the stepped diagram.
func (l *Live) ShowsGraph(plan string) bool {
	return l.graph != nil && plan == scene.All && !l.Following()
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
}

// advanceGraph brings the graph to the simulation's time.
func (l *Live) advanceGraph() {
	motion := running.Full
	switch {
	case l.env.Still():
		motion = running.None
	case l.sparse:
		motion = running.Sparse
	}
	if motion != l.motion {
		l.motion = motion
		l.graph.SetMotion(motion)
	}
	l.graph.Advance(time.Duration(l.world.Now()))
}

// noteOwners gives the graph the owners of some objects, before the informer gets them.
func (l *Live) noteOwners(a feed.Answer) {
	if a.Obj != nil {
		l.graph.Own(a.Obj.Key(), a.Obj.Owner)
	}
	for _, o := range a.List {
		l.graph.Own(o.Key(), o.Owner)
	}
}

// noteWorkers gives the graph the settings of the workers.
func (l *Live) noteWorkers() {
	l.graph.SetWorkers(time.Duration(l.world.Now()), l.Workers, l.knob("duration").After)
}

// isStopped reports whether the graph shows one state, and not the passing time.
func (l *Live) isStopped() bool { return l.Frozen() || l.TooMany > 0 }

// shownGraph returns the running graph, or that of the state at which the view stands.
func (l *Live) shownGraph() *running.Graph {
	if !l.isStopped() {
		return l.graph
	}
	if l.paused == nil {
		l.paused = l.graph.Paused(l.State(), time.Duration(l.Moment()))
	}
	return l.paused
}

// graphMoves reports whether the graph changes with time.
func (l *Live) graphMoves() bool { return l.graph != nil && !l.isStopped() && l.graph.Moving() }

// NeedsFrames reports whether the host must draw the graph between the ticks.
func (l *Live) NeedsFrames() bool { return l.graphMoves() && !l.awaitsWatch && !l.env.Still() }

// Frame returns the graph at a size. The next call overwrites the result. The informer must have started.
func (l *Live) Frame(w, h float64) diagram.Frame { return l.shownGraph().Frame(l.graphView(w, h)) }

// Snapshot draws the state that is shown, with no tokens in transit. It visits every object.
func (l *Live) Snapshot(w, h float64) []draw.Shape {
	return l.graph.Paused(l.State(), time.Duration(l.Moment())).Frame(l.graphView(w, h)).Shapes
}

func (l *Live) graphView(w, h float64) running.View {
	t := l.env.Teller()
	v := running.View{W: w, H: h, Lang: t.Lang, Text: t.Say, Live: true}
	v.Source = t.Say("live.source." + l.Info.Source)
	_, _, v.Cut = l.Spoke()
	if id, found := l.State().Find(l.Link.Token); found {
		v.Followed = l.State().Text(id)
	}
	return v
}

// GraphKey changes if the graph can have changed without a new event.
type GraphKey struct {
	at      int64
	workers int
	cut     bool
}

// GraphKey returns the current key, which is never the zero value.
func (l *Live) GraphKey() GraphKey {
	k := GraphKey{at: -1, workers: l.Workers}
	_, _, k.cut = l.Spoke()
	if l.graphMoves() {
		k.at = l.Moment()
	}
	return k
}

// Tooltips returns a text for each ID that starts with "key:", and "" for the others.
func (l *Live) Tooltips(ids []string) []string {
	texts := make([]string, len(ids))
	for i, id := range ids {
		if key, isKey := strings.CutPrefix(id, "key:"); isKey {
			texts[i] = l.tooltip(key)
		}
	}
	return texts
}

// tooltip names a key and says where the graph shows it, which can be seconds behind the tables.
func (l *Live) tooltip(key string) string {
	place := l.shownGraph().Where(key)
	facts := []string{text.Visible(key)}
	worker := "W" + strconv.Itoa(place.Worker)
	if place.Cached {
		facts = append(facts, l.t("live.card.cached"))
	}
	switch {
	case place.Position > 0:
		facts = append(facts, l.t("card.queue", "n", draw.Number(place.Position)))
	case place.Worker > 0 && place.Dirty:
		facts = append(facts, l.t("card.both", "worker", worker))
	case place.Worker > 0:
		facts = append(facts, l.t("card.processing", "worker", worker))
	}
	if place.Delayed {
		facts = append(facts, l.t("live.card.delayed"))
	}
	if place.Failures > 0 {
		facts = append(facts, l.t("card.failures", "n", strconv.Itoa(place.Failures)))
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
func HasSlots(w, h float64) bool {
	changes, _ := running.Slots(running.View{W: w, H: h, Live: true})
	return changes.W > 0
}
