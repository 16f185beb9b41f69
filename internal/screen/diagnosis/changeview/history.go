package changeview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Sizes of the chart, in pixels.
const (
	chartHeight = 104
	chartTop    = 10
	chartBottom = 72 // the lowest level
	axisY       = 86
	charWidth   = 7.3
	maxLevels   = 5 // values that get a level and a label each
)

// Each writer has a shape as well as a colour: a circle, a square, a triangle or a diamond.
var (
	markers = []string{"m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0", "m-4.5-4.5h9v9h-9z", "m0-6l6 10h-12z", "m0-6l6 6l-6 6l-6-6z"}
	symbols = []string{"●", "■", "▲", "◆"}
)

const (
	writerColours = 3   // besides red
	maxStyled     = 500 // writers; later ones share a style
)

// styleOf returns a writer's class and its index in markers, which are the same in the graph and the chart.
// The writers that a warning blames are red, and differ in shape.
func (v view) styleOf(writer string) (class string, shape int) {
	var blamed []string
	for i := range v.summary.Findings {
		if f := &v.summary.Findings[i]; isFault(f) {
			blamed = append(blamed, slices.DeleteFunc(slices.Clone(f.Writers), func(name string) bool { return slices.Contains(blamed, name) })...)
		}
	}
	if i := slices.Index(blamed, writer); i >= 0 {
		return "fault", i % len(markers)
	}
	i := max(0, slices.Index(v.writers, writer))
	return "writer" + strconv.Itoa(i%writerColours), i % len(markers)
}

// leaf returns the last part of a path.
func (v view) leaf(path string) string {
	parts := changes.SplitPath(v.Path(path))
	if len(parts) < 3 {
		return v.Path(path)
	}
	return "…" + strings.Trim(parts[len(parts)-1], "[]")
}

// history charts the values of one field of the selected object.
func (v view) history(box *dom.Node) {
	h := v.summary.History
	if h == nil || len(h.Fields) == 0 {
		return
	}
	path, _ := v.shownField()
	samples := h.Samples[path]
	if len(samples) == 0 {
		return
	}
	var writers []string
	for _, s := range samples {
		writers = append(writers, s.Writer)
	}
	slices.Sort(writers)
	writers = slices.Compact(writers)
	bar := box.Add("div.v-bar", "")
	bar.Add("h2", v.Say("view.history", "field", v.Path(path), "object", h.Object.Kind+" "+h.Object.Name))
	for _, name := range writers {
		class, shape := v.styleOf(name)
		bar.Add("b.c-legend "+class, symbols[shape]+" "+v.Label(name))
	}
	v.chart(box.Add("svg.c-chart", ""), samples)
	if len(h.Fields) == 1 {
		return
	}
	fields := box.Add("div.v-bar", "").Set("role", "group").Set("aria-label", v.Say("view.fields"))
	for _, f := range h.Fields {
		button(fields, "v-tool", v.leaf(f.Name)+" ×"+strconv.Itoa(f.N), "field", f.Name).Set("title", v.Path(f.Name)).Flag("aria-pressed", f.Name == path)
	}
}

// levelsOf returns the distinct values from the lowest to the highest: by size if they are numbers, and
// otherwise by first appearance.
func levelsOf(samples []changes.Sample) (levels []string) {
	numeric := true
	for _, s := range samples {
		if !slices.Contains(levels, s.Value) {
			levels = append(levels, s.Value)
			_, err := strconv.ParseFloat(s.Value, 64)
			numeric = numeric && (err == nil || s.Value == "")
		}
	}
	if numeric {
		slices.SortFunc(levels, func(a, b string) int {
			x, _ := strconv.ParseFloat(a, 64)
			y, _ := strconv.ParseFloat(b, 64)
			return cmp.Compare(x, y)
		})
	}
	return levels
}

func (v view) chart(svg *dom.Node, samples []changes.Sample) {
	width, levels := cmp.Or(v.width, defaultWidth), levelsOf(samples)
	svg.Set("width", "100%").Set("height", strconv.Itoa(chartHeight)).Set("aria-hidden", "true") // the diff has the same content
	y := func(value string) float64 {
		if len(levels) == 1 {
			return (chartTop + chartBottom) / 2
		}
		return chartBottom - (chartBottom-chartTop)*float64(slices.Index(levels, value))/float64(len(levels)-1)
	}
	left := 0.0
	for i, value := range levels {
		if len(levels) <= maxLevels || i == 0 || i == len(levels)-1 {
			label := shorten(text.Visible(cmp.Or(value, "–")), int(min(width/4/charWidth, 28)))
			left = max(left, float64(len([]rune(label)))*charWidth+16)
			svg.Add("text.value", label).Set("y", fmt.Sprintf("%.0f", y(value)+4))
		}
	}
	first, last := samples[0].At, samples[len(samples)-1].At
	// Times from managedFields have whole seconds, so they would put several changes in one place.
	timed := last.After(first) && slices.ContainsFunc(samples, func(s changes.Sample) bool { return s.At.Nanosecond() != 0 })
	x := func(i int) float64 {
		share := float64(i) / float64(max(len(samples)-1, 1))
		if timed {
			share = float64(samples[i].At.Sub(first)) / float64(last.Sub(first))
		}
		return left + 6 + share*(width-left-16)
	}
	line := fmt.Sprintf("M%.1f %.1f", x(0), y(samples[0].Value))
	for i, s := range samples {
		line += fmt.Sprintf("H%.1fV%.1f", x(i), y(s.Value))
	}
	svg.Add("path.steps", "").Set("d", line+fmt.Sprintf("M%.0f %dH%.0f", left, axisY, width))
	svg.Add("text", changes.Time(first)).Set("x", fmt.Sprintf("%.0f", left)).Set("y", strconv.Itoa(chartHeight-3))
	svg.Add("text.end", changes.Time(last)).Set("x", fmt.Sprint(width)).Set("y", strconv.Itoa(chartHeight-3))
	all, at := v.listed()
	for i, s := range samples {
		class, style := v.styleOf(s.Writer)
		class = "path.marker " + class
		if at >= 0 && all[at].To == s.Version {
			class += " chosen"
		}
		marker := svg.Add(class, "").Set("d", fmt.Sprintf("M%.1f %.1f%s", x(i), y(s.Value), markers[style]))
		if slices.ContainsFunc(v.summary.History.Changes, func(c changes.Change) bool { return c.To == s.Version }) {
			marker.Set("data-act", "change").Set("data-value", s.Version)
		}
	}
}
