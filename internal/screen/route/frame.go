package route

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// Frame is what an author says of how a moment is shown in a page of his own. The zero Frame is the
// page as it is for everybody.
type Frame struct {
	From, To int    // from, to: the steps between which it plays; 0 is the beginning, or the end
	Loop     bool   // loop=1: and begins again
	Autoplay bool   // autoplay=1: plays at once, unless nothing is to move
	Markers  bool   // pause=markers: stops where the lesson does
	SkipIdle bool   // skipidle=1: time in which nothing happens passes at once
	Controls string // "steps" has no calls; "mini" is back, play and step; "none" is none; "" all
	Narrate  string // "overlay" lays the sentence over the picture, "off" leaves it to the host page; "" above
	Motion   string // "none" moves nothing
	ReadOnly bool   // readonly=1: the host page cannot act, and the reader finds no what-if
	At       string // t: the moment to stand at, "2m30s", where no step is named
}

// frameKey is a parameter of Frame: what it is called, what it may say, and where that is kept. A flag says 1.
type frameKey struct {
	name   string
	values []string
	text   func(*Frame) *string
	flag   func(*Frame) *bool
	number func(*Frame) *int
	check  func(value string) bool
	want   string // what is wanted, where check says no
}

// take reads the parameter from a link; false is a value that it cannot have, beside what it can.
func (k frameKey) take(f *Frame, value string) (want string, ok bool) {
	switch {
	case k.number != nil:
		n, err := strconv.Atoi(value)
		if err != nil || n < 0 {
			return "0", false
		}
		*k.number(f) = n
	case k.flag != nil:
		on := k.values[0]
		if value != on && value != "0" && value != "" {
			return on, false
		}
		*k.flag(f) = value == on
	case k.check != nil:
		if !k.check(value) {
			return k.want, false
		}
		*k.text(f) = value
	case !slices.Contains(k.values, value):
		return strings.Join(k.values, ", "), false
	case value != k.values[0]: // the first is what is so anyway
		*k.text(f) = value
	}
	return "", true
}

// say is the value for a link; "" leaves it out.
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
	{name: "controls", values: []string{"full", "steps", "mini", "none"}, text: func(f *Frame) *string { return &f.Controls }},
	{name: "narrate", values: []string{"above", "overlay", "off"}, text: func(f *Frame) *string { return &f.Narrate }},
	{name: "motion", values: []string{"auto", "none"}, text: func(f *Frame) *string { return &f.Motion }},
	{name: "readonly", values: []string{"1"}, flag: func(f *Frame) *bool { return &f.ReadOnly }},
	{name: "t", text: func(f *Frame) *string { return &f.At }, want: "2m30s", check: func(v string) bool { _, err := time.ParseDuration(v); return err == nil }},
}
