package player

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/internal/viewname"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/still"
)

// Picture is what the stage shows when nothing moves: shapes, their size in stage pixels, and
// what it is called.
type Picture struct {
	Shapes []draw.Shape
	W, H   float64
	Title  string
}

// drawn is a picture that was built, with what it follows from.
type drawn struct {
	key pictureKey
	Picture
	step diagram.Picture // without the last trip and the keys of another branch
}

// pictureKey is all that a picture follows from. Pages without one have the zero key.
type pictureKey struct {
	page        string
	now, before *state.State
	seq         uint64 // a live state grows
	keys        int    // and forgets
	at          int64
	layout      scene.Layout
	plan        string
	focus       string
	dress       string
	prefs       Prefs
	pin         trace.ID
	adds, gets  float64
	other       *model.Branch // the future that was left
	otherAt     int
	engines     string // side by side
	step, part  int    // of them
	boxW, boxH  float64
	reduced     bool
	lookups     bool
	loop        *loop.Diagram
	subject     subject
	controls    pipeline.Controls
	graph       live.GraphKey
	line        lineMoment
	swap        int
}

func (p *Player) pictureKey() pictureKey {
	s := p.Shown()
	if s == nil {
		return pictureKey{}
	}
	v := p.view(s)
	k := pictureKey{page: p.Hash.Page, now: s, before: v.Prev, seq: s.Seq, keys: len(s.Keys), at: v.Now, layout: v.Layout, plan: v.Plan,
		focus: v.Focus, dress: p.chosen() + " " + p.Lang(), prefs: p.Prefs, pin: v.Detail.Pin,
		boxW: p.Window.BoxW, boxH: p.Window.BoxH, reduced: p.still(), loop: p.shownLoop(), subject: p.subject(), controls: v.Options.Controls}
	if v.Layout == scene.Live { // no other layout shows a rate
		k.adds, k.gets = v.Detail.Adds, v.Detail.Gets
	}
	if l := liveGraph(p); l != nil {
		k.at, k.graph = 0, l.GraphKey()
	} else if p.Hash.Page == "live" && !p.LiveScreen().Moving() {
		k.at = 0 // what does not move does not depend on the time
	}
	k.lookups = v.Options.Lookups
	k.other, k.otherAt, _ = p.other()
	k.line, k.swap = momentOf(p), swapOf(p)
	if engines := p.Compared(); engines != nil {
		k.engines, k.step, k.part = strings.Join(engines, ","), p.Head.Step, p.Head.Part
	}
	return k
}

// Picture is what the stage shows when nothing moves; ok is false where there is none.
func (p *Player) Picture() (pic Picture, ok bool) {
	k := p.pictureKey()
	if k.page == "" {
		return Picture{}, false
	}
	return p.draw(k).Picture, true
}

// draw builds the picture of a key, which is that of now, once.
func (p *Player) draw(k pictureKey) drawn {
	for i, d := range p.drawn {
		if d.key == k {
			p.drawn[0], p.drawn[i] = d, p.drawn[0]
			return d
		}
	}
	d := drawn{key: k}
	if l := liveGraph(p); l != nil {
		d.W, d.H = live.GraphSize(k.boxW, k.boxH, p.Unit())
		d.Shapes = l.Snapshot(d.W, d.H)
	} else if p.Compared() != nil {
		d.Shapes, d.W, d.H = p.comparison(p.Rivals())
	} else if k.line.isInside {
		d.step = drawSpan(p, k.line.Moment, k.line.Moment)
		d.Shapes, d.W, d.H = d.step.Shapes, d.step.W, d.step.H
	} else {
		step := p.stepView(p.Shown(), k.subject)
		step.Built = k.loop
		d.step = step.Draw()
		d.Shapes, d.W, d.H = d.step.Shapes, d.step.W, d.step.H
		if k.swap > 0 {
			d.Shapes = d.step.Between(0, k.swap).Shapes
		} else if p.still() && step.Line != nil {
			d.Shapes = d.step.Still()
		}
		d.Shapes = p.ghosts(d.Shapes, step.View)
	}
	d.Title = p.Spoken()
	p.drawn[1], p.drawn[0] = p.drawn[0], d
	return d
}

// Spoken is the text of the picture for those who do not see it.
func (p *Player) Spoken() string {
	if p.Head == nil || p.Head.Lesson == nil || p.Hash.Page != "lesson" && p.Hash.Page != "edit" {
		return ""
	}
	return plain(p.tale())
}

// Plan is which part of the machinery is shown.
func (p *Player) Plan() string {
	plan := cmp.Or(p.Hash.View, p.mode().plan())
	if p.showsLoop() {
		return loop.Plan
	} else if p.hasLoop() {
		plan = cmp.Or(p.Hash.View, scene.All)
	}
	if s := p.Shown(); s != nil && s.Structure.Name != "" {
		return cmp.Or(viewname.OfStructure(s.Structure.Name), plan)
	}
	if s := p.Shown(); plan == scene.Tree && s != nil && s.Priorities() { // it has no array
		return scene.Heap
	}
	return plan
}

// narrowStage is the width, in px, below which a stage shows the embed's composition.
const narrowStage = 640

// view is how a state is seen: in this layout and language, at this moment.
func (p *Player) view(s *state.State) scene.View {
	v := scene.View{Plan: p.Plan(), Text: p.plainT, Focus: p.Focus(), Now: s.At}
	v.Layout = p.layoutFor(v.Plan)
	p.mode().detail(&v)
	if v.Plan != loop.Plan && p.Compared() == nil {
		if p.Hash.Token != "" { // the inspected key is a token, also among dots
			v.Detail.Pin, _ = s.Find(p.Hash.Token)
		}
		v.Subject = p.subject().named
		v.Options = p.diagramOptions(v)
	}
	return v
}

// layoutFor returns the layout in which the stage draws a plan.
func (p *Player) layoutFor(plan string) scene.Layout {
	switch {
	case p.Layout() == "embed", p.Sideways():
		return scene.Embed
	case p.Layout() == "phone":
		return scene.Phone
	case plan == loop.Plan && p.Window.BoxW > 0 && p.Window.BoxW < loop.MinWideW:
		return scene.Embed
	case plan == loop.Plan, p.Hash.Page == "live", p.Window.BoxW == 0:
	case plan != scene.All && p.Window.BoxW < narrowStage:
		return scene.Embed // beside the column of a narrow window its type is half as large again
	}
	return scene.Wide
}

// Focus is the token the headline names: the one that was picked, or else what the step's last
// event is about.
func (p *Player) Focus() string {
	if d := p.shownLoop(); d != nil {
		return loop.Hit{Kind: "key", Component: d.Why.Controller, Key: p.Shown().Text(d.Why.Key)}.ID()
	}
	if id, ok := p.KeyCalled(p.Hash.Token); ok {
		return scene.KeyID(p.Shown(), id)
	}
	if p.Hash.Token != "" {
		return "key:" + p.Hash.Token // it is not there yet
	}
	if p.Hash.Page == "live" || p.Head == nil || p.Head.First() {
		return ""
	}
	if name, named := strings.CutPrefix(strings.TrimPrefix(p.Head.Line.Step(p.Head.Step).Subject, "!"), "key "); named && p.Head.Part == 0 {
		name, _, _ = strings.Cut(name, ",")
		if id, ok := p.KeyCalled(name); ok {
			return scene.KeyID(p.Shown(), id)
		}
	}
	for _, e := range slices.Backward(p.Head.Events()) {
		if e.Key != 0 {
			return scene.KeyID(p.Head.Now, e.Key)
		}
	}
	return ""
}

// PictureSVG is the moment as a document of its own, in the colours that are shown.
func (p *Player) PictureSVG() (svg string, w, h float64) {
	stageH := p.Window.BoxH
	p.Window.BoxH = 0 // a file is as high as its contents
	p.Tools.exporting = true
	pic, _ := p.Picture()
	p.Window.BoxH, p.Tools.exporting = stageH, false
	pic, desc := withSharedSource(p, pic)
	return still.SVG(pic.Shapes, still.Options{W: pic.W, H: pic.H, Margin: scene.Margin, Title: p.Title(), Desc: desc, Theme: p.pictureTheme(), Bg: true}), pic.W, pic.H
}

// pictureTheme is the theme of still.Options that has the colours shown.
func (p *Player) pictureTheme() string {
	switch pal := p.Palette(); {
	case pal.Two():
		return "hc"
	case pal == draw.Dark():
		return "dark"
	}
	return "light"
}

// Title is what the moment is called, and About what it is about, in a sentence.
func (p *Player) Title() string { return p.mode().title() }
func (p *Player) About() string { return p.mode().about() }

// Zones are those of the picture by their numbers.
func (p *Player) Zones() (all []string) {
	pic, _ := p.Picture()
	return keyboard.Zones(pic.Shapes)
}
