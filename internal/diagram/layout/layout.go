// Package layout places the parts of a diagram in rows and columns.
//
// Widths go down the tree and heights come up. A part reports its height at each level of detail, and
// knows nothing of its position. Fit gives each part as much detail as the room allows.
package layout

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/text/listsort"
)

// Level is how much detail a part shows. A higher level shows more.
type Level int

// The levels of detail.
const (
	Count    Level = iota // one row of tokens or dots, and the label of the subject
	OneLine               // one line of labels
	TwoLines              // and so on
	ThreeLines
	FiveLines
	EightLines
	Compact // every item with its label
	Plain   // every item with its note
	Names   // explanations too
	Cards   // a row for each card
)

// Widths are the widths that a part asks for, in px.
type Widths struct {
	Floor float64 // below this, it is unreadable
	Whole float64 // below this, it has to break or leave out a label
	Want  float64 // more than this adds little
}

// Max returns the widths that satisfy both w and other.
func (w Widths) Max(other Widths) Widths {
	return Widths{max(w.Floor, other.Floor), max(w.Whole, other.Whole), max(w.Want, other.Want)}
}

func (w Widths) plus(other Widths) Widths {
	return Widths{w.Floor + other.Floor, w.Whole + other.Whole, w.Want + other.Want}
}

// fairShare returns the most that any of some widths can get so that all fit in a room. It sorts widths.
func fairShare(widths []float64, room float64) float64 {
	listsort.Stable(widths, cmp.Compare)
	for len(widths) > 1 && widths[0] <= room/float64(len(widths)) {
		room -= widths[0]
		widths = widths[1:]
	}
	return room / float64(max(1, len(widths)))
}

// Content is a part that can be measured.
type Content interface {
	Widths() Widths
	Height(width float64, level Level) float64
}

// Node is a part, or a grid of other nodes.
type Node struct {
	Name    string
	Content Content // nil for a grid
	Subject bool    // it gets its detail before the others
	First   bool    // it gets one line even before the subject

	Cells      [][]*Node // rows of equal length
	GapX, GapY float64

	Pad    Insets
	Short  bool // it takes no spare height
	Narrow bool // it takes no spare width
	// SmallFirst applies to a whole tree. If not all parts can have whole labels, those that lack least get them.
	// Otherwise all lack the same share.
	SmallFirst bool

	// Fit sets these.
	Rect  Rect
	Level Level

	columnWidths []Widths           // nil until they are measured
	heights      [Cards + 1]float64 // of Content; 0 until it is measured
}

// Row returns nodes side by side. It leaves out nil nodes, and returns nil if none remain.
func Row(gap float64, nodes ...*Node) *Node {
	row := withoutNil(nodes)
	if len(row) == 0 {
		return nil
	}
	return &Node{Cells: [][]*Node{row}, GapX: gap}
}

// Column is like Row, from top to bottom.
func Column(gap float64, nodes ...*Node) *Node {
	nodes = withoutNil(nodes)
	if len(nodes) == 0 {
		return nil
	}
	rows := make([][]*Node, len(nodes))
	for i := range rows {
		rows[i] = nodes[i : i+1]
	}
	return &Node{Cells: rows, GapY: gap}
}

func withoutNil(nodes []*Node) []*Node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n *Node) bool { return n == nil })
}

// Walk visits n and its descendants, parents first.
func (n *Node) Walk(visit func(*Node)) {
	visit(n)
	for _, row := range n.Cells {
		for _, cell := range row {
			cell.Walk(visit)
		}
	}
}

// Find returns the node with a name among n and its descendants, or nil.
func (n *Node) Find(name string) (found *Node) {
	n.Walk(func(other *Node) {
		if other.Name == name {
			found = other
		}
	})
	return found
}

// SameShape reports whether two trees have the same parts in the same rows and columns.
func (n *Node) SameShape(other *Node) bool {
	sameRow := func(a, b []*Node) bool { return slices.EqualFunc(a, b, (*Node).SameShape) }
	return n.Name == other.Name && slices.EqualFunc(n.Cells, other.Cells, sameRow)
}

// Inner returns the node's rectangle without its padding.
func (n *Node) Inner() Rect { return n.Rect.Inset(n.Pad) }

// Fit places the tree in a room of w×h px. Every part gets at least the level least, and the tree grows
// taller than h if that is necessary. Call it once for a tree.
func (n *Node) Fit(w, h float64, least Level) {
	n.setWidth(0, w, n.SmallFirst)
	var first []*Node
	subjects := make([]*Node, 0, 16)
	others := make([]*Node, 0, 16)
	n.Walk(func(part *Node) {
		part.Level = least
		if part.First {
			first = append(first, part)
		}
		if part.Content != nil && part.Subject {
			subjects = append(subjects, part)
		} else if part.Content != nil {
			others = append(others, part)
		}
	})
	h = max(h, n.height())
	n.raise(first, OneLine, h)
	n.raise(subjects, ThreeLines, h)
	n.raise(others, OneLine, h)
	n.raise(subjects, Compact, h)
	n.raise(append(subjects, others...), Cards, h)
	n.setHeight(0, h)
}

// Shrink takes the spare height out of a tree that Fit has placed.
func (n *Node) Shrink() { n.setHeight(0, n.height()) }

// raise gives the parts more detail in turn, up to a level, as long as the tree fits in the height h.
func (n *Node) raise(parts []*Node, most Level, h float64) {
	for level := OneLine; level <= most; level++ {
		for _, part := range parts {
			before := part.Level
			if before >= level {
				continue
			}
			heightBefore := part.height()
			part.Level = level
			if part.height() > heightBefore && n.height() > h {
				part.Level = before
			}
		}
	}
}
