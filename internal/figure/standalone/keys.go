package standalone

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// keyInk is a key with the colour of its token.
type keyInk struct {
	key string
	ink draw.Ink
}

// keysOf returns the keys that have a token in some step.
func keysOf(steps ...Step) keycolour.Keys {
	var all keyList
	for i := range steps {
		for _, k := range steps[i].Wide.keys() {
			all.add(k)
		}
	}
	return all.colours()
}

// KeysIn returns the keys of the tokens in a picture, with their colours.
func KeysIn(shapes []draw.Shape) keycolour.Keys {
	var all keyList
	all.addTokens(shapes)
	return all.colours()
}

// keys returns the keys that have a token in the figure or in its motion.
func (f *Figure) keys() []keyInk {
	if f.printed != nil {
		return f.printed.keys
	}
	var all keyList
	all.addTokens(f.Shapes)
	for i := range f.Moves {
		all.addTokens(f.Moves[i].Shapes)
	}
	return all.inOrder
}

// keyList collects keys, each with the first colour that it has.
type keyList struct {
	inOrder []keyInk
	inks    map[string]draw.Ink
}

func (l *keyList) add(k keyInk) {
	if l.inks == nil {
		l.inks = map[string]draw.Ink{}
	}
	if l.inks[k.key] == draw.None {
		l.inOrder, l.inks[k.key] = append(l.inOrder, k), k.ink
	}
}

func (l *keyList) addTokens(shapes []draw.Shape) {
	for i := range shapes {
		switch s := &shapes[i]; {
		case !diagram.IsBody(s):
		case s.Fill.IsToken():
			l.add(keyInk{s.Key, s.Fill})
		default:
			l.add(keyInk{s.Key, s.Stroke})
		}
	}
}

func (l *keyList) colours() keycolour.Keys {
	keys := make([]string, len(l.inOrder))
	for i, k := range l.inOrder {
		keys[i] = k.key
	}
	return keycolour.New(keys, func(key string) draw.Ink { return l.inks[key] })
}

// addCaption adds a caption whose keys have the colours of their tokens.
func addCaption(in *dom.Node, caption []keycolour.Span) {
	for _, s := range caption {
		element := in
		if s.Key != "" {
			element = in.Add("span", "").Set("data-key", text.Visible(s.Key)).Set("style", "color:"+svgwriter.Var(s.Ink))
		}
		addSpans(element, []text.Span{s.Span})
	}
}
