package demo

import (
	"math"
	"strconv"
	"strings"
	"time"
)

// Slider is one setting of the simulation. Its name is that of its input, its link parameter and its messages.
type Slider struct {
	Name string
	unit string // follows the number in a link
	sign string // can follow it too
	get  func(Settings) float64
	set  func(*Settings, float64)
}

const milliseconds = "ms"

// Sliders starts with the API server's slider. The others belong to Reconcile.
var Sliders = [...]Slider{
	{
		Name: "changes",
		sign: "/s",
		get:  func(s Settings) float64 { return math.Round(s.Changes*100) / 100 },
		set:  func(s *Settings, v float64) { s.Changes = v },
	},
	{
		Name: "workers",
		get:  func(s Settings) float64 { return float64(s.Workers) },
		set:  func(s *Settings, v float64) { s.Workers = int(math.Round(v)) },
	},
	{
		Name: "takes",
		unit: milliseconds,
		get:  func(s Settings) float64 { return float64(s.Takes.Milliseconds()) },
		set:  func(s *Settings, v float64) { s.Takes = time.Duration(v) * time.Millisecond },
	},
	{
		Name: "fail",
		sign: "%",
		get:  func(s Settings) float64 { return math.Round(s.Failing * 100) },
		set:  func(s *Settings, v float64) { s.Failing = math.Round(v) / 100 },
	},
}

// Read sets the slider to the valid value that is nearest to text. It changes nothing if text is not a number.
func (s Slider) Read(into *Settings, text string) (isNumber, isExact bool) {
	v, err := strconv.ParseFloat(strings.TrimSuffix(text, s.sign), 64)
	if err != nil && s.unit == milliseconds {
		var d time.Duration
		d, err = time.ParseDuration(text)
		v = float64(d.Milliseconds())
	}
	if err != nil || math.IsNaN(v) {
		return false, false
	}
	s.set(into, min(max(v, s.get(Min)), s.get(Max)))
	return true, s.get(*into) == v
}

// Number returns the value of the slider, without its unit.
func (s Slider) Number(of Settings) string { return strconv.FormatFloat(s.get(of), 'f', -1, 64) }

func (s Slider) inLink(of Settings) string { return s.Number(of) + s.unit }
