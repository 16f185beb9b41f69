package running

import (
	"maps"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/wasm/draw"
)

// palette gives each revision of a chain its colour. A paused graph and a playback share the live graph's.
type palette struct {
	neutral *owner
	groups  map[string]*owner      // only for the names of children
	byTop   map[string][]*revision // by the key of the top owner
	users   [draw.TokenColours]int // the revisions that are drawn in each colour
	round   int                    // of counting those
	byOwner map[*owner]*revision
	sweptAt time.Duration
}

type revision struct {
	owner
	alias string // its first name, if a child has taken over the colour of its owner
	isTop bool   // a top owner has asked for it first
	round int    // in which it was last drawn
	used  time.Duration
}

func (r *revision) isUnclaimed() bool { return r.isTop && r.alias == "" && r.name != "" }

// chainColours leaves out the last colour, which is too close to the red of a failure.
const chainColours = draw.TokenColours - 1

func newPalette() *palette {
	return &palette{
		neutral: &owner{isNeutral: true}, groups: map[string]*owner{},
		byTop: map[string][]*revision{}, byOwner: map[*owner]*revision{},
	}
}

func (p *palette) groupOf(name string) *owner {
	if p.groups[name] == nil {
		p.groups[name] = &owner{}
	}
	return p.groups[name]
}

// colourOf returns the colour of a top owner, or of one of its own children. A revision without Pods gets no new colour.
func (p *palette) colourOf(top string, f *Facts, isTop bool) *owner {
	name, siblings := "", p.byTop[top]
	if f.namesRevision() {
		name = f.Group
	}
	isOwnRevision := !isTop && name != "" && f.Counts != "" // such as a ReplicaSet
	at := slices.IndexFunc(siblings, func(r *revision) bool { return r.name == name || name != "" && r.alias == name })
	switch {
	case at >= 0:
		return &siblings[at].owner
	case isOwnRevision && f.isScaledToZero():
		return p.neutral
	case isOwnRevision && len(siblings) == 1 && siblings[0].isUnclaimed():
		siblings[0].alias, siblings[0].name = siblings[0].name, name // a Deployment can arrive before its ReplicaSet, and must keep its colour
		return &siblings[0].owner
	}
	r := &revision{isTop: isTop, round: p.round, used: p.sweptAt}
	r.owner = owner{namespace: namespaceOf(top), name: name, colour: p.freeColour(top, siblings)}
	p.users[r.colour]++
	p.byTop[top], p.byOwner[&r.owner] = append(siblings, r), r
	return &r.owner
}

// freeColour returns the least used colour that differs from those of the owner's other revisions.
func (p *palette) freeColour(top string, siblings []*revision) int {
	const (
		reddish   = 1
		earlier   = 2
		perUser   = 4
		resembled = 6
		drawn     = 1 << 20
	)
	var against [chainColours]int
	least := slices.Min(p.users[:chainColours])
	for colour := range against {
		against[colour] = perUser * min(2, p.users[colour]-least)
		if isReddish(colour) {
			against[colour] += reddish
		}
		for _, other := range siblings {
			switch isDrawn := other.round == p.round; {
			case colour == other.colour && isDrawn:
				against[colour] += drawn
			case colour == other.colour:
				against[colour] += earlier
			case isDrawn && resembles(colour, other.colour):
				against[colour] += resembled
			}
		}
	}
	colour := diagram.UsualColour(top) % chainColours
	for best := slices.Min(against[:]); against[colour] != best; {
		colour = (colour + 1) % chainColours
	}
	return colour
}

func (p *palette) startCount() {
	p.round++
	clear(p.users[:])
}

// count notes that a colour is drawn.
func (p *palette) count(o *owner, now time.Duration) {
	if r := p.byOwner[o]; r != nil && r.round != p.round {
		r.round, r.used = p.round, max(r.used, now)
		p.users[r.colour]++
	}
}

// sweep forgets the revisions that the history no longer has, once a minute.
func (p *palette) sweep(now time.Duration) {
	if now-p.sweptAt < time.Minute {
		return
	}
	p.sweptAt = now
	clear(p.groups)
	isOld := func(r *revision) bool { return r.round != p.round && now-r.used > keepDeleted }
	maps.DeleteFunc(p.byOwner, func(_ *owner, r *revision) bool { return isOld(r) })
	for top, all := range p.byTop {
		if p.byTop[top] = slices.DeleteFunc(all, isOld); len(p.byTop[top]) == 0 {
			delete(p.byTop, top)
		}
	}
}
