package route

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// Frame holds the options with which an author embeds the app. The zero value is the normal app.
type Frame struct {
	From, To int    // from, to: the steps between which it plays; 0 is the beginning, or the end
	Loop     bool   // loop=1: restarts at the end
	Autoplay bool   // autoplay=1: plays on load, unless animations are off
	Markers  bool   // pause=markers: stops where the lesson does
	SkipIdle bool   // skipidle=1: idle time is not animated
	Controls string // "steps" has no calls; "mini" is back, play and step; "none" is none; "" all
	Narrate  string // the caption is "above" the picture, an "overlay" or "off"; "" is the layout's own place
	Motion   string // "none" moves nothing
	ReadOnly bool   // readonly=1: the host page cannot act, and the reader finds no what-if
	At       string // t: the time to open at, such as "2m30s", unless the link has a step
}

// frameKey is the link parameter for a field of Frame. A flag has one value, which turns it on.
type frameKey struct {
	name   string
	values []string
	text   func(*Frame) *string
	flag   func(*Frame) *bool
	number func(*Frame) *int
	isTime bool
}

var atStart = regexp.MustCompile(`^`)

// take stores a link's value in f. If the value is invalid, it returns what is expected and an error.
func (k frameKey) take(f *Frame, value string) (want string, err error) {
	switch {
	case k.number != nil:
		n, err := quantity.Count(value)
		if err != nil || n < 0 {
			return "0", cmp.Or(err, quantity.ErrRange)
		}
		*k.number(f) = n
	case k.flag != nil:
		on := k.values[0]
		if value != on && value != "0" && value != "" {
			return on, quantity.ErrSyntax
		}
		*k.flag(f) = value == on
	case k.isTime:
		if _, err := quantity.Duration(value); err != nil {
			return "2m30s", err
		}
		*k.text(f), _ = quantity.Respell(value, atStart)
	case !slices.Contains(k.values, value):
		return strings.Join(k.values, ", "), quantity.ErrSyntax
	case value != k.values[0]: // the first value is the default
		*k.text(f) = value
	}
	return "", nil
}

// say returns the value for a link, or "" to omit the parameter.
func (k frameKey) say(f Frame) string {
	switch {
	case k.number != nil:
		if n := *k.number(&f); n > 0 {
			return strconv.Itoa(n)
		}
	case k.flag != nil:
		if *k.flag(&f) {
			return k.values[0]
		}
	default:
		return *k.text(&f)
	}
	return ""
}

var frameKeys = []frameKey{
	{name: "from", number: func(f *Frame) *int { return &f.From }},
	{name: "to", number: func(f *Frame) *int { return &f.To }},
	{name: "loop", values: []string{"1"}, flag: func(f *Frame) *bool { return &f.Loop }},
	{name: "autoplay", values: []string{"1"}, flag: func(f *Frame) *bool { return &f.Autoplay }},
	{name: "pause", values: []string{"markers"}, flag: func(f *Frame) *bool { return &f.Markers }},
	{name: "skipidle", values: []string{"1"}, flag: func(f *Frame) *bool { return &f.SkipIdle }},
	{name: "controls", values: []string{"auto", "full", "steps", "mini", "none"}, text: func(f *Frame) *string { return &f.Controls }},
	{name: "narrate", values: []string{"auto", "above", "overlay", "off"}, text: func(f *Frame) *string { return &f.Narrate }},
	{name: "motion", values: []string{"auto", "none"}, text: func(f *Frame) *string { return &f.Motion }},
	{name: "readonly", values: []string{"1"}, flag: func(f *Frame) *bool { return &f.ReadOnly }},
	{name: "t", text: func(f *Frame) *string { return &f.At }, isTime: true},
}

// HasAllControls reports whether the link removes none of an embed's controls.
func (f Frame) HasAllControls() bool { return f.Controls == "" || f.OpensCalls() }

// OpensCalls reports whether a figure starts with its buttons for calls open.
func (f Frame) OpensCalls() bool { return f.Controls == "full" }
