package standalone

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// WideFrom is the width from which a preview has its wide layout, px. The app should keep that layout.
const WideFrom = wideFrom

// Screen makes a figure the preview of one of the web app's screens, which replaces it when the reader acts.
type Screen struct {
	Height  string // of the app's iframe, as a CSS length
	Sliders []Slider
	Switch  string // labels a switch between the figure's two steps; there is none if it is ""
}

// Slider sets a parameter of the app's link.
type Slider struct {
	Parameter, Label string
	Values, Texts    []string // for the link, and for the reader
	At               int      // an index of Values
}

// The measures of web/standalone-screen.css, px.
const inputRow, sliderWidth, sliderGap = 48, 130, 16

// inputs adds the sliders and the switch.
func (s *Screen) inputs(main *dom.Node) {
	main.Set("data-app-height", s.Height)
	row := main.Add("div", "").Set("id", "inputs")
	for _, slider := range s.Sliders {
		label := row.Add("label", "")
		label.Add("span", slider.Label)
		label.Add("b", slider.Texts[slider.At]).Set("aria-hidden", "true")
		choices, _ := json.Marshal([][]string{slider.Values, slider.Texts}) // strings always have an encoding
		input := label.Add("input", "").Set("type", "range").Set("name", slider.Parameter).Set("data-choices", string(choices))
		input.Set("max", strconv.Itoa(len(slider.Values)-1)).Set("value", strconv.Itoa(slider.At)).Set("aria-valuetext", slider.Texts[slider.At])
	}
	if s.Switch != "" {
		addButton(row, "switch", s.Switch).Set("role", "switch")
	}
}

// inputsHeight returns the height of the sliders and the switch in a column of some width.
func (s *Screen) inputsHeight(width float64) float64 {
	if s == nil {
		return 0
	}
	inputs := len(s.Sliders)
	if s.Switch != "" {
		inputs++
	}
	columns := max(1, int((width+sliderGap)/(sliderWidth+sliderGap)))
	return inputRow * float64((inputs+columns-1)/columns)
}

// clips returns the data of the steps' clips in one layout, for web/player/screen.js.
func (d *Doc) clips(layout string) string {
	var all []any
	for _, step := range d.Steps {
		f := step.Wide
		if layout == narrowLayout {
			f = step.Narrow
		}
		if f.Clip != nil {
			all = append(all, f.Clip.Data(f.W, f.H, layout+strconv.Itoa(len(all))+"-", ""))
		}
	}
	if all == nil {
		return ""
	}
	data, _ := json.Marshal(all) // it is plain data, and the result has no "<"
	return `<script type="application/json" id="clips-` + layout + `">` + string(data) + "</script>"
}

// NewPreview returns a step of a screen's preview. link is the fragment that opens the app in the same state.
func NewPreview(id, caption, link string, wide, narrow Figure) Step {
	var spans []text.Span
	for i, line := range strings.Split(caption, "\n") {
		if i > 0 {
			spans = append(spans, text.Span{Text: "\n"})
		}
		spans = append(spans, Spans(line)...)
	}
	wide.Label, narrow.Label = text.Plain(caption), text.Plain(caption)
	return Step{ID: id, Caption: spans, AppLink: link, Wide: wide, Narrow: narrow}
}

// Sampled returns a graph in continuous time, which plays for some time and rests on its last frame. It calls frame
// with increasing times.
func Sampled(w, h float64, length time.Duration, frame func(at time.Duration) diagram.Frame) Figure {
	var last diagram.Frame
	f := Figure{W: w, H: h}
	f.Clip = animation.Sample(int(length.Milliseconds()), func(ms int) diagram.Frame {
		last = frame(time.Duration(ms) * time.Millisecond)
		return last
	})
	f.Shapes = slices.Clone(last.Shapes)
	return f
}
