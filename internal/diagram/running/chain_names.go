package running

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/wasm/draw"
)

// nameForm is how much of its name a token of a chain shows. All tokens of a row have the same form.
type nameForm int

const (
	wholeName nameForm = iota
	ownerAndSuffix
	onlySuffix
	onlyTag
)

// tokenIn returns an object's token with as much of its name as fits in some room.
func (p *painter) tokenIn(o *object, room float64) diagram.Token {
	t := o.names.Token(o.key)
	if o.row == 0 { // it is a key, or not in a chain
		return t.Fit(diagram.SmallToken, room)
	}
	for _, label := range childLabels(o) {
		if named := t.WithLabel(label); named.Width(diagram.SmallToken) <= room {
			return named
		}
	}
	return t
}

// widthOf returns the width of a token of a chain with a form of its name.
func (p *painter) widthOf(o *object, form nameForm) float64 {
	rooms := [...]float64{wholeName: 164, ownerAndSuffix: liveNameW, onlySuffix: 92, onlyTag: 92}
	switch {
	case o.row == 0: // the other rows rely on its name
		return p.tokenIn(o, rooms[form]).Width(diagram.SmallToken)
	case form == onlyTag:
		return diagram.SmallToken
	}
	named := diagram.Token{}.WithLabel(childLabels(o)[form])
	return p.tokenIn(o, min(named.Width(diagram.SmallToken), rooms[wholeName])).Width(diagram.SmallToken)
}

// childLabels returns the forms of a child's name. The row above has the owner's name, so the short ones keep only
// what the owner has added to it.
func childLabels(o *object) [onlyTag]string {
	const kept, shortName = 5, 8 // characters; the first is all of a generated suffix
	name := draw.Plain(o.key[strings.LastIndexByte(o.key, '/')+1:])
	dash := strings.LastIndexByte(name, '-')
	suffix := []rune(name[dash+1:])
	switch {
	case dash < 0 || len(name) <= shortName:
		return [...]string{name, name, name}
	case len(suffix) < kept: // an ordinal
		return [...]string{name, name, "…" + name[dash:]}
	case len(suffix) == kept: // a Pod
		return [...]string{name, "…" + string(suffix), "…" + string(suffix)}
	case withoutNumber(string(suffix)) == "": // the Jobs of a CronJob differ in their last digits
		end := "…" + string(suffix[len(suffix)-4:])
		return [...]string{name, name[:dash+1] + end, end}
	}
	return [...]string{name, name[:dash+1] + string(suffix[:3]) + "…", string(suffix[:kept]) + "…"}
}
