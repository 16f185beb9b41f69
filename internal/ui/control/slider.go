package control

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The ids of the labels of the workers' settings, which several screens have.
const (
	Workers       = "live.workers"
	ReconcileTime = "live.duration"
	FailureRate   = "live.failure"
)

// Slider returns a slider below its label and its value. input is a [Range].
func Slider(label, value string, input *dom.Node) *dom.Node {
	input.Aria("valuetext", value)
	return dom.Label().Class("slider").Body(dom.Span().Text(label), dom.B().Aria("hidden", true).Text(value), input)
}

// Range returns the input of a slider with evenly spaced values.
func Range(least, most, step, value any) *dom.Node {
	return dom.Input().Type("range").Min(least).Max(most).Step(step).Value(value)
}

// Setting is a slider that offers a few values, for a setting whose change is a command. It shows each value that
// the user drags over, but reports only the one at which the user lets go.
type Setting[V float64 | int | time.Duration] struct {
	Act     string // the data-act attribute of the input
	Label   string
	Values  []V // sorted
	Current V   // offered too, because a link or a script can set any value
	Format  func(V) string
	Choose  func(V) dom.Msg
}

// View returns the slider with its label and its value.
func (s Setting[V]) View() *dom.Node {
	values := s.Values
	at, isOffered := slices.BinarySearch(values, s.Current)
	if !isOffered {
		values = slices.Insert(slices.Clone(values), at, s.Current)
	}
	valueAt := func(position string) V {
		i, _ := strconv.Atoi(position)
		return values[min(max(i, 0), len(values)-1)]
	}
	input := Range(0, len(values)-1, 1, at).DataSet("act", s.Act)
	input.OnInput(func(e dom.Event) dom.Msg {
		shown := e.Source.Get("previousElementSibling").Get("firstChild")
		shown.Set("nodeValue", s.Format(valueAt(e.Source.Get("value").String())))
		return nil
	})
	input.OnChange(dom.Typed(func(position string) dom.Msg { return s.Choose(valueAt(position)) }))
	return Slider(s.Label, s.Format(s.Current), input)
}

// Percent returns a share between 0 and 1 as the value of a slider.
func Percent(share float64) string { return strconv.FormatFloat(share*100, 'g', 6, 64) + "%" }

// Duration returns a reconcile time as the value of a slider.
func Duration(d time.Duration) string {
	if d < time.Second {
		return decimal(float64(d)/float64(time.Millisecond)) + " ms"
	}
	return decimal(d.Seconds()) + " s"
}

func decimal(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }
