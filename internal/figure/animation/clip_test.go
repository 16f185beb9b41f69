package animation

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/text"
)

// smilNode plays the subset of SMIL that Clip.SVG writes.
type smilNode struct {
	Href      string     `xml:"href,attr"`
	Transform string     `xml:"transform,attr"`
	Width     string     `xml:"width,attr"`
	Dashes    string     `xml:"stroke-dasharray,attr"`
	Begin     string     `xml:"begin,attr"`
	Dur       string     `xml:"dur,attr"`
	Values    string     `xml:"values,attr"`
	KeyTimes  string     `xml:"keyTimes,attr"`
	Shown     *smilNode  `xml:"set"`
	Motion    *smilNode  `xml:"animateTransform"`
	Growth    *smilNode  `xml:"animate"`
	Children  []smilNode `xml:",any"`
}

// phase is from 0 to 1 while an animation element is active.
func (n *smilNode) phase(ms int) float64 {
	begin, _ := time.ParseDuration(strings.TrimPrefix(n.Begin, "t.begin+"))
	dur, _ := time.ParseDuration(n.Dur)
	return float64(time.Duration(ms)*time.Millisecond-begin) / float64(dur)
}

func pair(s string) (a, b float64) {
	_, _ = fmt.Sscan(strings.Trim(strings.TrimPrefix(s, "translate"), "()"), &a, &b) // b is optional
	return a, b
}

func (n *smilNode) valueAt(ms int, base string) (a, b float64) {
	if n == nil {
		return pair(base)
	}
	values, times := strings.Split(n.Values, ";"), strings.Split(n.KeyTimes, ";")
	for i := 0; ; i++ {
		from, to := pair(times[i] + " " + times[i+1])
		if share := (n.phase(ms) - from) / (to - from); share <= 1 {
			a, b = pair(values[i])
			nextA, nextB := pair(values[i+1])
			return a + (nextA-a)*share, b + (nextB-b)*share
		}
	}
}

func homeFrames(t *testing.T, size demo.Size) func(int) diagram.Frame {
	d, err := demo.New(nil, demo.Defaults)
	if err != nil {
		t.Fatal(err)
	}
	return func(ms int) diagram.Frame {
		d.AdvanceTo(time.Duration(ms) * time.Millisecond)
		return d.Graph().Frame(running.View{W: size.W, H: size.H, Lang: "en", Text: text.For("en").Text})
	}
}

func TestClipAgreesWithItsFrames(t *testing.T) {
	const length, roundedTimes = 10_000, .5 // ms, px
	for _, size := range demo.Sizes {
		clip := Sample(length, homeFrames(t, size))
		var root struct {
			Groups []smilNode `xml:"g"`
		}
		if err := xml.Unmarshal([]byte(clip.SVG(svgwriter.Options{})), &root); err != nil {
			t.Fatal(err)
		}
		drawings := map[string]string{}
		for i, look := range clip.Looks {
			drawings[fmt.Sprint("#l", i)] = svgwriter.SVG(look, svgwriter.Options{Inherit: true})
		}
		frame := homeFrames(t, size)
		for ms := 0; ms < length; ms += 7 * SampleMs {
			f := frame(ms)
			want := append([]diagram.Passing{{Shapes: f.Resting()}}, f.Passing...)
			var got []smilNode
			for _, n := range root.Groups[1].Children {
				if math.Floor(n.Shown.phase(ms)) == 0 {
					got = append(got, n)
				}
			}
			if len(got) != len(want) {
				t.Fatalf("%s at %d ms: %d sprites, want %d", size.Name, ms, len(got), len(want))
			}
			for i, n := range got {
				shapes := want[i].Shapes
				played, drawn := Keyframe{}, Keyframe{X: want[i].DX, Y: want[i].DY}
				played.X, played.Y = n.Motion.valueAt(ms, n.Transform)
				if n.Href == "" {
					gauge := n.Children[0]
					played.Extent, _ = gauge.Growth.valueAt(ms, cmp.Or(gauge.Width, gauge.Dashes))
					drawn.Extent = shapes[0].W + shapes[0].Frac*FullRing
				} else if drawings[n.Href] != svgwriter.SVG(shapes, svgwriter.Options{Inherit: true}) {
					t.Fatalf("%s at %d ms: sprite %d does not look like %v", size.Name, ms, i, shapes)
				}
				if played.distance(drawn) > Tolerance+roundedTimes {
					t.Fatalf("%s at %d ms: sprite %d is at %v, want %v", size.Name, ms, i, played, drawn)
				}
			}
		}
	}
}
