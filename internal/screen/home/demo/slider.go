package demo

import (
	"math"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// Slider is one setting of the simulation. Its name is that of its input, its link parameter and its messages.
type Slider struct {
	Name string
	unit string // follows the number in a link
	read func(text string) (float64, error)
	get  func(Settings) float64
	set  func(*Settings, float64)
}

func readMilliseconds(text string) (float64, error) {
	d, err := quantity.DurationIn(text, time.Millisecond)
	return float64(d.Milliseconds()), err
}

// Sliders starts with the API server's slider. The others belong to Reconcile.
var Sliders = [...]Slider{
	{
		Name: "changes",
		read: quantity.Rate,
		get:  func(s Settings) float64 { return math.Round(s.Changes*100) / 100 },
		set:  func(s *Settings, v float64) { s.Changes = v },
	},
	{
		Name: "workers",
		read: quantity.Decimal,
		get:  func(s Settings) float64 { return float64(s.Workers) },
		set:  func(s *Settings, v float64) { s.Workers = int(math.Round(v)) },
	},
	{
		Name: "takes",
		unit: "ms",
		read: readMilliseconds,
		get:  func(s Settings) float64 { return float64(s.Takes.Milliseconds()) },
		set:  func(s *Settings, v float64) { s.Takes = time.Duration(v) * time.Millisecond },
	},
	{
		Name: "fail",
		read: quantity.Percent,
		get:  func(s Settings) float64 { return math.Round(s.Failing * 100) },
		set:  func(s *Settings, v float64) { s.Failing = math.Round(v) / 100 },
	},
}

// Read sets the slider to the valid value that is nearest to text. It changes nothing if text is not a number.
func (s Slider) Read(into *Settings, text string) (isExact bool, err error) {
	v, err := s.read(text)
	if err != nil {
		return false, err
	}
	s.set(into, min(max(v, s.get(Min)), s.get(Max)))
	return s.get(*into) == v, nil
}

// Number returns the value of the slider, without its unit.
func (s Slider) Number(of Settings) string { return strconv.FormatFloat(s.get(of), 'f', -1, 64) }

func (s Slider) inLink(of Settings) string { return s.Number(of) + s.unit }

// Stops returns the settings at each position of the slider, which include the current ones.
func (s Slider) Stops(current Settings) (stops []Settings) {
	least, step := s.get(Min), s.get(Steps)
	for i := range int(math.Round((s.get(Max)-least)/step)) + 1 {
		stop, value := current, least+float64(i)*step
		if isOther := math.Abs(value-s.get(current)) > step/2; isOther {
			s.set(&stop, value)
		}
		stops = append(stops, stop)
	}
	return stops
}
