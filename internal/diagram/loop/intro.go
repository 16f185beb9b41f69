package loop

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

// Intro simplifies the diagram for "Start here", which adds one part at a time. The zero value changes nothing.
type Intro struct {
	Kind string // the only kind whose watch is drawn; it also turns off versions, priorities and Go names

	// The parts that are not introduced yet. Their room stays free, and tokens pass it without a stop.
	NoWatch, NoInformer, NoQueue, NoReconcile bool

	// Pods names the objects of Kind that exist or are wanted, at most IntroPods. The others are drawn as missing.
	Pods []string

	// The labels of their owner, of the Reconcile box and of the write.
	Wants, Title, Write string
	// Earlier is drawn while tokens move, because a result must not appear before its token arrives.
	Result, Earlier IntroResult
}

// IntroResult holds the labels of the read and of the worker.
type IntroResult struct{ Read, Worker string }

// IntroPods is the number of objects that an Intro has room for, beside their owner.
const IntroPods = 4

// introMetrics have room for the name "web" on a token.
var introMetrics = metrics{token: 28, gutter: 30, size: minText, lineH: 15, titleSize: 15, titleH: 22, pad: 5, air: 4, drop: 32}

func (f *frame) isIntro() bool { return f.view.Intro.Kind != "" }

func (f *frame) sayIntro(key string, args ...string) string {
	return text.In(f.view.Lang, "start."+key, args...)
}

func (f *frame) introResult() IntroResult {
	if f.inMotion {
		return f.view.Intro.Earlier
	}
	return f.view.Intro.Result
}

// introDemand is the same in every step, so that no box moves when a part is added.
func (f *frame) introDemand() demand {
	d := demand{forIntro: true, queues: 1, lags: true, skipsQueue: f.view.Intro.NoQueue}
	d.keyW = introMetrics.introNameW()
	for i, r := range f.rows {
		if r.kind == f.view.Intro.Kind {
			d.kinds[i] = kindDemand{shown: true, watched: true, server: listDemand{cards: IntroPods, lines: 2, em: 7.5}, cache: listDemand{cards: IntroPods, lines: 1, em: 10}}
		}
	}
	return d
}

// introNameW returns the width of a token such as "web".
func (m *metrics) introNameW() float64 { return m.token + 2*tokenGap }

// paintCluster draws the API server as one list: the owner, and then its Pods.
func (p sourcePainter) paintCluster() {
	const ownerW = 100 // on a phone, px
	flow.ServerBox.Paint(&p.back, p.server)
	p.title(p.server.Inset(layout.Even(p.pad+2, 0)), line(draw.Bold(p.sayIntro("part.cluster"))))
	room := between(p.server.X+p.pad+ownerRoom, p.server.Y+p.titleH+2, p.server.Right(), p.server.Bottom()-2)
	owner := band(room, 0, 1+IntroPods)
	pods := room.Inset(layout.Insets{Top: owner.H})
	if p.vertical {
		owner.X, owner.W, owner.H = p.server.X+phoneIndent, ownerW, room.H
		pods = between(owner.Right(), room.Y, room.Right(), room.Bottom())
	}
	for _, r := range p.rows {
		if r.kind == p.view.Intro.Kind {
			p.paintObjects(r, p.podTokens(r), listDemand{cards: IntroPods - 1, lines: 2, tokenW: p.introNameW()}, pods)
		} else {
			p.paintObjects(r, p.serverTokens(r), listDemand{cards: 1, lines: 1, em: em(grey(p.view.Intro.Wants)), tokenW: p.introNameW()}, owner)
		}
	}
	p.paintOwners()
}

// podTokens returns the wanted and the surplus Pods. A missing one keeps its place.
func (p sourcePainter) podTokens(r *row) tokenList {
	names := slices.Clone(p.view.Intro.Pods)
	for _, it := range r.server.Server.Objects.Items {
		if name := p.rec.Text(it.Key); !slices.Contains(names, name) { // this step deletes it
			names = append(names, name)
		}
	}
	s := tokenList{place: placeOf(serverPlace, r.resource), component: r.resource, total: len(names), pinned: -1}
	s.key = func(i int) trace.ID {
		key, _ := p.rec.Lookup(names[i])
		return key
	}
	s.card = func(i int) card {
		c := card{Card: flow.Card{ID: Hit{"obj", r.resource, names[i]}.ID(), Name: "Pod"}}
		if it, exists := r.server.Server.Objects.Get(s.key(i)); exists {
			c.objectRef, c.owner = objectRef{r.resource, it.Key}, p.ownerOf(r, it)
			return c
		}
		c.Token.Key, c.Token.Ink, c.Token.Hollow = names[i], draw.Err, true
		c.notes, c.alarmed = []string{p.sayIntro("missing")}, true
		return c
	}
	return s
}

// paintIntroCache draws the title and the tokens of the informer, whose track is at y.
func (p sourcePainter) paintIntroCache(r *row, frame rect, y float64) {
	room := between(frame.X+p.pad+2+p.cacheIndent(), frame.Y, p.readX-p.token/2, frame.Bottom())
	p.title(room, line(draw.Bold(p.say("part.informer"))))
	s := p.objectTokens(r, cachePlace, r.informer, withAbsent(r.cache.Store.Items, nil), p.cacheCard)
	room = p.below(room.X-2, room.Right()+p.pad, y+p.pad, room.Bottom())
	used, _ := p.paintTokens(s, room, tokenGap, false, func(at point) []point { return []point{pt(at.X, y)} })
	words := room.Inset(layout.Insets{Top: cmp.Or(used, p.token) + p.pad})
	count := line(draw.Regular(p.sayIntro("state.cache", "n", draw.Number(s.total))))
	p.As(countID(s.place), func() { p.write(words, draw.Start, count) })
}
