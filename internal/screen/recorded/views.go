package recorded

import (
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/replayer"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// switchView goes from the graph to the steps or back, and keeps the moment.
type switchView struct{}

// canPlay reports whether the file is a trace of a cluster. A lesson's trace can have parts that the graph lacks.
func (p *Page) canPlay() bool {
	rec, source := files.TraceOf(p.Files.File())
	return rec != nil && source != trace.Source{} && !p.Files.File().HasComponents()
}

// chooseView writes the view into the link. By default, a link that has any option of the steps opens them.
func (p *Page) chooseView() {
	h := p.Hash
	plain := route.Hash{Page: h.Page, File: h.File, Src: h.Src, Packed: h.Packed, Lang: h.Lang, Theme: h.Theme}
	plain.Frame.Motion = h.Frame.Motion
	plain.Present = h.Present
	isSmallSlide := h.Present && h.Embed // only the steps are scaled to a frame
	switch shown := route.Own(h, route.TraceShow); {
	case !p.canPlay():
		route.SetOwn(&p.Hash, route.TraceShow, "")
	case shown == "" && (h.Embed || !p.PrefersGraph):
	case h == plain || shown == route.TraceGraph && !isSmallSlide:
		route.SetOwn(&p.Hash, route.TraceShow, route.TraceGraph)
	default: // so that a reload at step 0 stays in the steps
		route.SetOwn(&p.Hash, route.TraceShow, route.TraceSteps)
	}
}

func (p *Page) openGraph() {
	f := p.Files.File()
	rec, source := files.TraceOf(f)
	player := p.newPlayer(rec, files.IsCutOff(f))
	p.graph = &graph{Controls: replayer.New(&p.Context, player, source.Kind), app: &p.Context}
	at, err := quantity.Duration(p.Hash.Frame.At)
	switch {
	case p.handedOver > 0 && player.Source().IsChain: // it plays other events than the steps have
		player.Seek(time.Duration(rec.Event(p.handedOver).At))
	case p.handedOver > 0:
		player.SeekEvent(analysis.Seq(p.handedOver))
	case err == nil:
		player.Seek(at)
	case p.IsStill(): // the start is an empty graph
		player.SeekEvent(firstReconcile(player.Source().Analysis.Rec))
	}
	startsItself := p.Hash.Frame.Autoplay || err != nil && !p.Hash.Embed
	if startsItself && !p.IsStill() {
		player.Play()
	}
}

// newPlayer returns the player of a trace, with whatever the Live view has saved in it.
func (p *Page) newPlayer(rec *trace.Recorder, isCutOff bool) *replay.Player {
	saved, err := replay.Saved(rec)
	if saved != nil {
		return replay.New(*saved, replay.Opening(saved.Analysis, nil))
	}
	if err != nil {
		p.Say(tell.Message("history.damaged", "why", text.Visible(err.Error())), false)
	}
	return replayer.NewPlayer(rec, replay.Source{IsCutOff: isCutOff})
}

// shownEvent returns the last event of the file's own trace that the graph shows.
func (p *Page) shownEvent() uint64 {
	player := p.graph.Player
	if !player.Source().IsChain {
		return uint64(player.Seq())
	}
	rec, _ := files.TraceOf(p.Files.File())
	return uint64(sort.Search(int(rec.Len()), func(i int) bool { return time.Duration(rec.Event(uint64(i+1)).At) > player.Now() }))
}

func firstReconcile(rec *trace.Recorder) analysis.Seq {
	for e := range rec.Range(1, rec.Len()) {
		if e.Op == trace.QueueGet {
			return analysis.Seq(e.Seq)
		}
	}
	return 0
}

func (p *Page) openSteps(rec *trace.Recorder) {
	p.SetHead(stage.NewTrace(rec))
	step, line := p.Hash.Step, p.Head().Line
	if p.handedOver > 0 {
		step = sort.Search(line.Last(), func(n int) bool { return line.Step(n).End >= p.handedOver })
		p.Opening = false // so that the address bar gets the step
	}
	p.Head().Seek(step)
}

func (p *Page) switchView() {
	h := p.Hash.Elsewhere()
	h.Page, h.File, h.Src, h.Packed = p.Hash.Page, p.Hash.File, p.Hash.Src, p.Hash.Packed
	if p.graph != nil {
		p.handedOver = p.shownEvent()
		route.SetOwn(&h, route.TraceShow, route.TraceSteps)
	} else {
		p.handedOver = p.Head().Now.Seq
		route.SetOwn(&h, route.TraceShow, route.TraceGraph)
	}
	p.Opening = true // the address bar already has the new link
	p.Visit(h)
}

// Link implements [screen.Screen]. A paused graph writes its time.
func (p *Page) Link(h *route.Hash) {
	if p.graph == nil {
		p.Story.Link(h)
		return
	}
	h.Frame.At = ""
	if player := p.graph.Player; !player.IsPlaying() {
		h.Frame.At = (player.Now() + time.Microsecond - 1).Truncate(time.Microsecond).String()
	}
}

// Key implements [screen.Keyed].
func (p *Page) Key(name string) screen.Msg {
	if p.graph == nil {
		return nil
	}
	if name == "Escape" && !p.graph.IsClipping() && p.graph.Player.Source().Selected != "" {
		return selectRow{}
	}
	return p.graph.Key(name)
}

// SlideKey implements [screen.Slide].
func (*Page) SlideKey(name string) screen.Msg {
	return map[string]screen.Msg{"PageDown": stage.Next{}, "PageUp": stage.Back{}}[name]
}
