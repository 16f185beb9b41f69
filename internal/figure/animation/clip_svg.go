package animation

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// ExtentAttribute returns the attribute of the look's only element that a Keyframe's Extent sets, and the text that
// follows the number. The name is empty if the look is neither a bar nor a ring.
func (l Look) ExtentAttribute() (name, suffix string) {
	switch {
	case l.isBar():
		return "width", ""
	case l.isRing():
		return "stroke-dasharray", " " + strconv.Itoa(FullRing)
	}
	return "", ""
}

// Elements returns the look as SVG elements whose colours are CSS variables. It uses o.Theme and o.Prefix.
func (l Look) Elements(o svgwriter.Options) []svgwriter.Node {
	o = svgwriter.Options{Theme: o.Theme, Prefix: o.Prefix, Inherit: true}
	if !l.isRing() {
		return svgwriter.Tree(l, o).Children
	}
	circle := l[0]
	circle.Kind = draw.Circle
	elements := svgwriter.Tree(Look{circle}, o).Children
	set(&elements[0], "pathLength", strconv.Itoa(FullRing), "transform", "rotate(-90 "+number(circle.X)+" "+number(circle.Y)+")")
	return elements
}

// SVG returns a document that plays the clip in a loop without scripts, also as an image. It shows the frame at StillMs
// under reduced motion and in viewers without SMIL.
func (c *Clip) SVG(o svgwriter.Options) string {
	format := smil{clock: o.Prefix + "t"}
	defs := svgwriter.Node{Name: "defs"}
	for i, look := range c.Looks {
		if name, _ := look.ExtentAttribute(); name == "" {
			defs.Children = append(defs.Children, look.Group(lookID(i, o), o.Theme))
		}
	}
	playing, first := svgwriter.Node{Name: "g"}, svgwriter.Node{Name: "g"}
	set(&playing, "class", "i-off")
	for _, s := range c.Sprites {
		if s.Keyframes[0].Ms <= c.StillMs && c.StillMs < s.EndMs {
			first.Children = append(first.Children, c.element(s, s.at(c.StillMs), o))
		}
		if s.Keyframes[0].Ms < c.Ms {
			playing.Children = append(playing.Children, c.animated(c.element(s, s.Keyframes[0], o), s, format))
		}
	}
	format.Toggle(&first, true, []int{0, c.Ms})
	root := svgwriter.Tree(nil, o)
	root.Children = append(root.Children, defs, first, playing)
	return format.loop(root, c.Ms)
}

func lookID(index int, o svgwriter.Options) string { return o.Prefix + "l" + strconv.Itoa(index) }

// Group returns the look as one element. Its texts keep their width in any font.
func (l Look) Group(id, theme string) svgwriter.Node {
	group := svgwriter.Node{Name: "g"}
	set(&group, "id", id)
	for i := range l {
		for _, element := range l[i : i+1].Elements(svgwriter.Options{Theme: theme, Prefix: id + "s" + strconv.Itoa(i)}) {
			if l[i].Kind == draw.Words {
				fixWidth(&element, &l[i], widthInOurFont(&l[i]))
			}
			group.Children = append(group.Children, element)
		}
	}
	return group
}

// widthInOurFont returns the width of a text without the slack that the ruler leaves for wider fonts, px.
func widthInOurFont(s *draw.Shape) (px float64) {
	const slack = 1.12 // only Latin letters have any
	for i, run := range s.Runs {
		w := draw.Width(s.Runs[i:i+1], s.Size)
		if !strings.ContainsFunc(run.Text, linebreak.IsWide) {
			w /= slack
		}
		px += w
	}
	return px
}

func (k Keyframe) offset() string { return number(k.X) + " " + number(k.Y) }

// element returns a sprite at a keyframe.
func (c *Clip) element(s *Sprite, start Keyframe, o svgwriter.Options) svgwriter.Node {
	look := c.Looks[s.Look]
	element := svgwriter.Node{Name: "use"}
	if name, suffix := look.ExtentAttribute(); name == "" {
		set(&element, "href", "#"+lookID(s.Look, o))
	} else {
		element = svgwriter.Node{Name: "g", Children: look.Elements(o)}
		shape := &element.Children[0]
		shape.Attrs = slices.DeleteFunc(shape.Attrs, func(a svgwriter.Attr) bool { return a.Name == name })
		set(shape, name, number(start.Extent)+suffix)
	}
	set(&element, "transform", "translate("+start.offset()+")")
	return element
}

// animated returns a copy of a sprite's element with its timing.
func (c *Clip) animated(element svgwriter.Node, s *Sprite, format smil) svgwriter.Node {
	element.Children = slices.Clone(element.Children)
	start, end := s.Keyframes[0].Ms, min(s.EndMs, c.Ms)
	keyframes := s.Keyframes
	if last := keyframes[len(keyframes)-1]; last.Ms < end {
		last.Ms = end
		keyframes = append(slices.Clip(keyframes), last)
	}
	if name, suffix := c.Looks[s.Look].ExtentAttribute(); name != "" {
		extent := func(k Keyframe) string { return number(k.Extent) + suffix }
		format.interpolate(&element.Children[0], keyframes, extent, "animate", "attributeName", name)
	}
	format.interpolate(&element, keyframes, Keyframe.offset, "animateTransform", "attributeName", "transform", "type", "translate")
	set(&element, "display", "none")
	format.add(&element, "set", start, end-start, "attributeName", "display", "to", "inline")
	return element
}

// interpolate adds an animation element for one value of some keyframes, unless that value is constant.
func (f smil) interpolate(to *svgwriter.Node, keyframes []Keyframe, value func(Keyframe) string, name string, attrs ...string) {
	start := keyframes[0].Ms
	length := keyframes[len(keyframes)-1].Ms - start
	var values, times []string
	for _, k := range keyframes {
		values = append(values, value(k))
		times = append(times, strconv.FormatFloat(float64(k.Ms-start)/float64(length), 'g', 4, 64))
	}
	if slices.Min(values) != slices.Max(values) {
		f.add(to, name, start, length, append(attrs, "values", strings.Join(values, ";"), "keyTimes", strings.Join(times, ";"))...)
	}
}
