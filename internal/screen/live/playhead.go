package live

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/live/activity"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/scrubber"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// The playhead of live mode, and what is drawn and told of it.

// World returns the simulation, and Line its history. Both are nil until the informer starts.
func (l *Live) World() *sim.World     { return l.world }
func (l *Live) Line() *model.Timeline { return l.line }

// Sizer keeps the diagram's layout from tick to tick.
func (l *Live) Sizer() *pipeline.Sizer {
	if l.Following() {
		return l.following.replay.Sizer()
	}
	return &l.sizer
}

// Legend returns the colours and tags of the keys. They last for the whole watch, and a replay shares them.
// It is nil until the informer starts.
func (l *Live) Legend() *diagram.Legend {
	if l.graph == nil {
		return nil
	}
	return l.graph.Legend()
}

// Before returns the state before the step that is shown, or nil if the view is not paused.
func (l *Live) Before() *state.State {
	if !l.Frozen() {
		return nil
	}
	return l.before
}

// Detail adds to a view of the stepped diagram what the state does not hold.
func (l *Live) Detail(v *scene.View) {
	if l.world == nil {
		return
	}
	v.Detail.Base, v.Detail.Cap = l.world.Ladder()
	hasSlots := v.Layout == scene.Wide
	if f := l.following; f.replay != nil {
		f.replay.Detail(v, f.step, l.look())
		v.Options.Live.HasSlots = hasSlots
		return
	}
	v.Now = max(v.Now, l.Moment())
	v.Detail.Recent = true
	v.Options.Live = follow.Additions(l.log, l.list.latest(), l.look())
	v.Options.Live.HasSlots = hasSlots
	v.Prev = l.Before()
	if all := l.noted(); len(all) > 5 {
		a, b := all[len(all)-6], all[len(all)-1]
		v.Detail.Adds, v.Detail.Gets = float64(b.adds-a.adds)/5, float64(b.gets-a.gets)/5
	}
	if v.Layout == scene.Wide && v.Plan == scene.Workqueue {
		v.Layout = scene.Live
	}
	if s := l.State(); s != nil && l.Link.Token != "" {
		v.Detail.Pin, _ = s.Find(l.Link.Token)
	}
}

// State returns the state that is shown, or nil until the informer starts.
func (l *Live) State() *state.State {
	switch {
	case l.world == nil:
		return nil
	case l.frozen >= 0:
		return l.now
	}
	return l.line.Head()
}

// Moment returns the time that is shown, in ns since the informer started.
func (l *Live) Moment() int64 {
	switch {
	case l.world == nil:
		return 0
	case l.frozen >= 0:
		return l.frozenAt
	}
	return l.clock()
}

// Frozen reports whether the playhead stands while the World goes on, and AtFirst whether there
// is nothing before it.
func (l *Live) Frozen() bool { return l.frozen >= 0 }
func (l *Live) AtFirst() bool {
	first, _, at := l.Span()
	return l.line == nil || l.Frozen() && at <= first
}

// Step returns the step of the timeline that is shown, or at which a replay began.
func (l *Live) Step() int {
	if l.Frozen() {
		return l.frozen
	}
	return l.line.Last()
}

// Span returns the first step, the last step and the step that is shown.
func (l *Live) Span() (first, last, at int) {
	if l.line == nil {
		return 0, 0, 0
	}
	if f := l.following; f.replay != nil {
		return 1, len(f.replay.Steps), f.step + 1
	}
	line := l.line
	if l.frozen >= 0 {
		return line.First(), line.Last(), l.frozen
	}
	return line.First(), line.Last(), line.Last()
}

func (Next) apply(l *Live) {
	_, _, at := l.Span()
	Seek{at + 1}.apply(l)
}

func (Back) apply(l *Live) {
	_, _, at := l.Span()
	Seek{at - 1}.apply(l)
}

func (m Seek) apply(l *Live) {
	if l.Following() {
		l.following.playing = false
		l.showStep(m.Step - 1)
		return
	}
	l.seek(m.Step)
}

func (Toggle) apply(l *Live) {
	switch {
	case l.line == nil:
	case l.Following():
		l.togglePlay()
	case l.frozen >= 0:
		Resume{}.apply(l)
	default:
		l.seek(l.line.Last())
	}
}

func (Resume) apply(l *Live) {
	if !l.Frozen() {
		return
	}
	l.frozen, l.now, l.before = -1, nil, nil
	l.paused = nil
	l.stopFollowing()
	l.news, l.list = news{}, changeList{}
	l.ticked()
}

func (l *Live) seek(n int) {
	if l.line == nil {
		return
	}
	l.frozen = min(max(n, l.line.First()), l.line.Last())
	l.now = l.line.At(l.frozen)
	l.paused = nil
	l.before = l.line.At(l.frozen - 1)
	l.frozenAt = l.line.Step(l.frozen).At
	l.stopFollowing()
	l.news, l.list = news{}, changeList{}
	l.updateNews()
	l.updateList()
}

// areaLeft is where the curve of the scrubber begins, px.
const areaLeft = 116

func (m SeekAt) apply(l *Live) {
	x, width := m.X, m.Width
	if l.line == nil || width <= areaLeft {
		return
	}
	span := float64(scrubber.Span(len(l.samples))) * 1e9
	at := l.clock() - int64((1-(x-areaLeft)/(width-scrubber.AreaRight-areaLeft))*span)
	line := l.line
	n := line.Last()
	for n > line.First() && line.Step(n).At > at {
		n--
	}
	l.seek(n)
}

// Scrubber is the scrubber of live mode: the length of the queue over the last minutes.
func (l *Live) Scrubber(plan string, width, h float64) []draw.Shape {
	var data []int
	for _, s := range l.samples {
		data = append(data, s.queue)
	}
	length := l.queueLength(plan)
	ago := 0.0
	if l.frozen >= 0 {
		ago = float64(l.clock()-l.Moment()) / 1e9
	}
	return scrubber.Area(scrubber.AreaPlot{W: width, H: h, Left: areaLeft, Values: data, Now: length, Label: l.t("live.backlog"), Ago: ago, Text: l.t})
}

// queueLength returns the length of the queue as a plan draws it.
func (l *Live) queueLength(plan string) int {
	switch {
	case l.world == nil:
		return 0
	case l.ShowsGraph(plan):
		return l.shownGraph().Counts().Queued
	}
	return len(l.State().Queue)
}

// ScrubKey changes whenever the result of [Live.Scrubber] does.
type ScrubKey struct {
	samples, length, frozen int
	second                  int64
}

// ScrubKey returns the current key.
func (l *Live) ScrubKey(plan string) (k ScrubKey) {
	k.samples, k.frozen = l.sampled, l.frozen
	k.length = l.queueLength(plan)
	if l.frozen >= 0 {
		k.second = l.clock() / 1e9
	}
	return k
}

// Readings are the metrics of the last minutes, one a second, and where the playhead is.
func (l *Live) Readings() (all []state.Metrics, at, span int) {
	first, kept := l.meter.Readings()
	if len(kept) == 0 {
		return nil, 0, 0
	}
	all = append(slices.Clone(kept), l.meter.Now())
	at = len(all) - 1
	if l.frozen >= 0 {
		at = min(max(int(l.Moment()/1e9)-first, 0), at)
	}
	return all, at, max(len(all), 60)
}

// Filter leaves the keys that the reader searches for.
func (l *Live) Filter(s *state.State, all []trace.ID) []trace.ID {
	if l.Find == "" {
		return all
	}
	var out []trace.ID
	for _, id := range all {
		if strings.Contains(s.Name(id), l.Find) {
			out = append(out, id)
		}
	}
	return out
}

// Spoke returns the last known contact with the cluster (zero if there was none), its age at the
// instant that is shown, and whether the data is stale.
func (l *Live) Spoke() (at time.Time, ago time.Duration, away bool) {
	now := l.env.Now()
	if l.Frozen() {
		now = l.began.Add(time.Duration(l.Moment()))
	}
	if !l.spoke.After(now) {
		at = l.spoke
	}
	away = l.away != nil && !l.awayAt.After(now) || l.down != nil && !l.downAt.After(now)
	// The server's info is polled, so an event may be more recent.
	if event, ok := l.changes.Last(time.Duration(l.Moment())); ok && l.began.Add(event).After(at) && (l.away == nil || !away) {
		at = l.began.Add(event)
	}
	return at, now.Sub(at), away
}

// Fresh returns the ages of the last event and the last bookmark at the instant that is shown.
// Negative means never. The initial list does not count as an event.
func (l *Live) Fresh() (event, mark time.Duration, markRV string) {
	now := time.Duration(l.Moment())
	event = -1
	if at, ok := l.changes.Last(now); ok {
		event = now - at
	}
	for _, b := range slices.Backward(l.bookmarks) {
		if age := now - time.Duration(b.at); age >= 0 {
			return event, age, b.rv
		}
	}
	return event, -1, ""
}

// Busiest returns the objects that changed most often in the period before the instant that is shown.
func (l *Live) Busiest() (ranking []activity.Object, period time.Duration) {
	return l.changes.Busiest(time.Duration(l.Moment()))
}

// facts are what is told of the session; frozen, nothing that came later.
func (l *Live) facts() tell.Live {
	down, noticed, known := l.down, l.downAt, l.downAt
	if l.away != nil { // losing the server as well does not make the data any newer
		noticed, known = l.awayAt, l.spoke
		if known.IsZero() {
			known = noticed
		}
		if down == nil {
			down = l.away
		}
	}
	if l.frozen >= 0 && int64(noticed.Sub(l.began)) > l.Moment() {
		down = nil
	}
	return tell.Live{State: l.State(), Now: l.Moment(), Ready: l.Ready, Down: down, DownAt: known, Context: l.Info.Context, Version: l.Info.Version,
		Resource: l.Res.String(), Name: l.Res.Name, Namespace: l.Res.Namespace, Wide: l.ClusterWide(l.Res), TooMany: l.TooMany, Most: l.limit(),
		Loading: l.loading, Workers: l.Workers}
}

// Where is what the header says of the server.
func (l *Live) Where() string { return l.env.Teller().Where(l.facts()) }

// Headline returns the two parts of the line above the headline, and the headline.
func (l *Live) Headline() (kick, rest, line string) {
	facts := l.facts()
	kick, rest, line = l.env.Teller().LiveHeadline(facts)
	if f := l.following; f.replay != nil {
		line = f.replay.Caption(f.step, l.look())
		rest = l.t("live.follow.at", "rest", rest, "time", l.timeOfDay(time.Duration(l.Moment())))
	} else if isHealthy(facts) {
		line = l.newsLine()
	}
	if selector := l.Link.Selector; selector != "" && rest != "" {
		rest = l.t("live.selected", "rest", rest, "selector", tell.Middle(text.Visible(selector), 40))
	}
	return kick, rest, line
}

// Heard is what was said last; frozen it is what was called at the step that the reader went to.
func (l *Live) Heard() string {
	if l.frozen < 0 || l.line == nil {
		return l.env.Teller().Tell(l.voice.Said())
	}
	if f := l.following; f.replay != nil {
		return text.Plain(f.replay.Caption(f.step, l.look()))
	}
	m := tell.Moment{Line: l.line, Step: l.frozen, State: l.now, Live: true}
	return l.env.Teller().Frozen(m)
}
