// Package picturetext describes a diagram in words, for golden files. It leaves out coordinates, so that a
// box can move or grow without a change to the description.
package picturetext

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/testing/goldentext"
)

// outside is the zone of a label that no named box contains.
const outside = "outside"

// Label is a text in a diagram.
type Label struct {
	Zone string // of the smallest named box around the text, or outside
	Text string // followed by the colours and strokes that carry meaning, as in "p1 {dashed err}"
	row  float64
}

// plainInks are the colours that say nothing about an object's state.
var plainInks = []draw.Ink{draw.None, draw.Bg, draw.Panel, draw.Text, draw.Text2, draw.Text3, draw.Line, draw.Line2,
	draw.Neutral, draw.Body, draw.BodyEdge, draw.Plate}

// Labels returns the texts of a diagram from top to bottom and from left to right.
func Labels(shapes []draw.Shape) []Label {
	words := slices.DeleteFunc(slices.Clone(shapes), func(s draw.Shape) bool { return s.Kind != draw.Words })
	slices.SortStableFunc(words, func(a, b draw.Shape) int { return cmp.Or(cmp.Compare(a.Y, b.Y), cmp.Compare(a.X, b.X)) })
	zones, styles := namedBoxes(shapes), map[string][]string{}
	for _, s := range shapes {
		if s.ID != "" && s.Kind != draw.Words {
			styles[s.ID] = append(styles[s.ID], style(s)...)
		}
	}
	var labels []Label
	for _, s := range words {
		label := Label{Zone: outside, row: s.Y}
		if i := smallestAround(zones, s); i >= 0 {
			label.Zone = zones[i].Zone
		}
		for _, run := range s.Runs {
			label.Text += run.Text
		}
		label.Text = strings.Join(strings.Fields(label.Text), " ")
		marks := append(style(s), styles[s.ID]...)
		delete(styles, s.ID) // only an object's first label shows its style
		if slices.Sort(marks); len(marks) > 0 {
			label.Text += " {" + strings.Join(slices.Compact(marks), " ") + "}"
		}
		labels = append(labels, label)
	}
	return labels
}

// Zones returns the labels of each zone. A bar separates the labels of a row, and a slash separates rows.
// Rows outside the zones are unrelated, so each is named by its first word.
func Zones(shapes []draw.Shape) goldentext.Facts {
	zones, rows := goldentext.Facts{}, map[string]float64{}
	outsideNames := map[float64]string{} // by row
	for _, label := range Labels(shapes) {
		if label.Zone == outside {
			word, _, _ := strings.Cut(label.Text, " ")
			outsideNames[label.row] = cmp.Or(outsideNames[label.row], outside+" ("+word+")")
			label.Zone = outsideNames[label.row]
		}
		if row, ok := rows[label.Zone]; ok && row == label.row {
			zones[label.Zone] += " | "
		} else if ok {
			zones[label.Zone] += " / "
		}
		zones[label.Zone] += label.Text
		rows[label.Zone] = label.row
	}
	return zones
}

func style(s draw.Shape) (marks []string) {
	for _, ink := range []draw.Ink{s.Fill, s.Stroke} {
		if !slices.Contains(plainInks, ink) {
			marks = append(marks, ink.String())
		}
	}
	if s.Dash != [2]float64{} {
		marks = append(marks, "dashed")
	}
	if s.Hatch != draw.None {
		marks = append(marks, "hatched")
	}
	return marks
}

// namedBoxes returns the rectangles that have a zone's ID or a zone's title, with that name in Zone.
func namedBoxes(shapes []draw.Shape) []draw.Shape {
	boxes := slices.DeleteFunc(slices.Clone(shapes), func(s draw.Shape) bool { return s.Kind != draw.Rect })
	for i := range boxes {
		if name, ok := strings.CutPrefix(boxes[i].ID, "zone:"); ok {
			boxes[i].Zone = name
		}
	}
	for _, s := range shapes {
		if s.Kind != draw.Words || s.Zone == "" {
			continue
		}
		if i := smallestAround(boxes, s); i >= 0 && boxes[i].Zone == "" {
			boxes[i].Zone = s.Zone
		}
	}
	return slices.DeleteFunc(boxes, func(s draw.Shape) bool { return s.Zone == "" })
}

// smallestAround returns the index of the smallest box that contains the anchor of a text, or -1.
func smallestAround(boxes []draw.Shape, text draw.Shape) int {
	smallest := -1
	for i, box := range boxes {
		inColumn := box.X <= text.X && text.X <= box.X+box.W
		inRow := box.Y <= text.Y && text.Y <= box.Y+box.H
		isSmaller := smallest < 0 || box.W*box.H < boxes[smallest].W*boxes[smallest].H
		if inColumn && inRow && isSmaller {
			smallest = i
		}
	}
	return smallest
}
