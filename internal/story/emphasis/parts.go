package emphasis

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// style is how a part is emphasised.
type style uint8

const (
	region style = iota // an outline
	token               // a ring
	label               // an outline and a highlighted background
)

// keyless stands for the key of a delta that has none, such as ReplacedAll.
const keyless = "list"

// part is something in a diagram that can be a subject.
type part struct {
	name           string // as a scenario spells it, such as "store p1"
	style          style
	first, last    int // indexes of its shapes
	x0, y0, x1, y1 float64
	framed         bool // a box of its own encloses it
}

// parts lists the parts of a diagram in the order in which they are painted.
type parts []*part

func findParts(shapes []draw.Shape) (all parts) {
	known := map[string]*part{}
	for i := range shapes {
		s := &shapes[i]
		name, style := partOf(s)
		if name == "" || s.Piece == draw.Focus {
			continue
		}
		key := name
		if style == token {
			key += s.ID // a key can be drawn twice
		}
		x0, y0, x1, y1 := s.Bounds()
		p := known[key]
		if p == nil {
			p = &part{name: name, style: style, first: i, x0: x0, y0: y0, x1: x1, y1: y1, framed: s.Kind == draw.Rect}
			known[key], all = p, append(all, p)
		}
		if p.last = i; style == region { // a single line of text needs a background
			p.style = region
			if i == p.first && s.Kind == draw.Words {
				p.style = label
			}
		}
		p.framed = p.framed && p.x0 <= x0 && p.y0 <= y0 && x1 <= p.x1 && y1 <= p.y1
		p.x0, p.y0, p.x1, p.y1 = min(p.x0, x0), min(p.y0, y0), max(p.x1, x1), max(p.y1, y1)
	}
	return all
}

// partOf returns the name of the part that a shape belongs to, or "".
func partOf(s *draw.Shape) (string, style) {
	kind, rest, _ := strings.Cut(s.ID, ":")
	switch kind {
	case "key":
		return "key " + strings.TrimRight(rest, "+"), token
	case "ticket":
		return "heap " + rest, token
	case "delta":
		key, _, _ := strings.Cut(rest, "@")
		return "fifo " + cmp.Or(key, keyless), token
	case "obj":
		if where, key, _ := strings.Cut(rest, ":"); where == "server" || where == "store" {
			return where + " " + key, token
		}
	case "lookup", "emptied":
		return "index " + rest, token
	case "base":
		return "worker " + rest, label
	case "broken":
		return "error", label
	}
	switch what, which, _ := strings.Cut(s.Part, " "); {
	case what == "heap" && which != "": // a note beside a delayed key
		return "", region
	case what == diagram.BoxMark, what == diagram.TrackMark, what == diagram.SignMark:
		return "", region
	case what == "removed": // the outline of an object that left the store
		return "store " + which, token
	case what == "key":
		return s.Part, token
	case what == "failures", what == "read", what == "bucket", what == "worker", what == "counter", what == "adds", what == "index":
		return s.Part, label
	case what != "":
		return s.Part, region
	case s.ID == "zone:handlers":
		return "counter handlers", region
	case kind == "zone":
		return rest, region
	}
	return "", region
}

// named returns the parts that a scenario means by a name. "handler" and "worker" mean all of them,
// and a key may lack its namespace.
func (all parts) named(name string) (found parts) {
	what, which, _ := strings.Cut(name, " ")
	for _, p := range all {
		pWhat, pWhich, _ := strings.Cut(p.name, " ")
		if pWhat != what {
			continue
		}
		text, _, _ := strings.Cut(pWhich, "#") // keys that print alike are numbered
		every := which == "" && (what == "handler" || what == "worker")
		if index, value, _ := strings.Cut(pWhich, "="); what == "index" && which != "" {
			every = index == which || value == which
			text = "" // a value has no namespace to leave out
		}
		if every || pWhich == which || which != "" && (text == which || strings.HasSuffix(text, "/"+which)) {
			found = append(found, p)
		}
	}
	return found
}

// around lists where a part would be if the layout had room for it, nearest first.
var around = map[string][]string{
	"key": {"queue"}, "worker": {"processing"}, "read": {"store"}, "failures": {"heap"}, "bucket": {"heap"},
	"dirty": {"queue"}, "adds": {"queue"}, "index": {"store"}, "lookup": {"store"}, "synced": {"fifo"}, "heap": {"queue"},
}

// nearest returns the parts with a name or, if they are not drawn, the zone that stands for them.
func (all parts) nearest(name string, s stepState) parts {
	what, which, _ := strings.Cut(name, " ")
	names := []string{name, what}
	if what == "key" {
		names = append(names, "heap "+which, s.zoneOfKey(which))
	}
	for _, name := range append(names, around[what]...) {
		if found := all.named(name); found != nil {
			return found
		}
		if name == "handler" {
			name = "handlers"
		}
		if found := all.named("counter " + name); found != nil {
			return found
		}
	}
	return nil
}
