package home

import (
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

// slider is one setting of the simulation. Its name is that of its input, its link parameter and its messages.
type slider struct {
	name string
	unit string // follows the number in a link
	sign string // can follow it too
	get  func(demo.Settings) float64
	set  func(*demo.Settings, float64)
}

const milliseconds = "ms"

// sliders starts with the API server's slider. The others belong to Reconcile.
var sliders = [...]slider{
	{
		name: "changes",
		sign: "/s",
		get:  func(s demo.Settings) float64 { return math.Round(s.Changes*100) / 100 },
		set:  func(s *demo.Settings, v float64) { s.Changes = v },
	},
	{
		name: "workers",
		get:  func(s demo.Settings) float64 { return float64(s.Workers) },
		set:  func(s *demo.Settings, v float64) { s.Workers = int(math.Round(v)) },
	},
	{
		name: "takes",
		unit: milliseconds,
		get:  func(s demo.Settings) float64 { return float64(s.Takes.Milliseconds()) },
		set:  func(s *demo.Settings, v float64) { s.Takes = time.Duration(v) * time.Millisecond },
	},
	{
		name: "fail",
		sign: "%",
		get:  func(s demo.Settings) float64 { return math.Round(s.Failing * 100) },
		set:  func(s *demo.Settings, v float64) { s.Failing = math.Round(v) / 100 },
	},
}

// read sets the slider to the valid value that is nearest to text. It changes nothing if text is not a number.
func (s slider) read(into *demo.Settings, text string) (isNumber, isExact bool) {
	v, err := strconv.ParseFloat(strings.TrimSuffix(text, s.sign), 64)
	if err != nil && s.unit == milliseconds {
		var d time.Duration
		d, err = time.ParseDuration(text)
		v = float64(d.Milliseconds())
	}
	if err != nil || math.IsNaN(v) {
		return false, false
	}
	s.set(into, min(max(v, s.get(demo.Min)), s.get(demo.Max)))
	return true, s.get(*into) == v
}

func (s slider) number(of demo.Settings) string { return strconv.FormatFloat(s.get(of), 'f', -1, 64) }

func (s slider) inLink(of demo.Settings) string { return s.number(of) + s.unit }
