package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// legendKey is what a legend was made from.
type legendKey struct {
	recorder *trace.Recorder
	events   uint64
}

// Outer is the control loop around a pipeline. Both draw the same tokens.
type Outer interface {
	Legend() *diagram.Legend
	// ObjectKey returns the legend's name for an object of the pipeline's informer. That differs from the key if
	// the object is named like its owner. It registers the object, so do not call it for a key in the workqueue.
	ObjectKey(key string) string
}

// Legend returns the colours and labels of the keys in a trace.
func (z *Sizer) Legend(rec *trace.Recorder) *diagram.Legend {
	if z.Outer != nil {
		return z.Outer.Legend()
	}
	if z.trunk != nil {
		return z.legend
	}
	key := legendKey{rec, min(rec.Len(), diagram.ScannedEvents)}
	if z.legend == nil || z.legendOf != key {
		z.legend = diagram.NewLegend(diagram.KeysOf(rec))
		z.legendOf = key
	}
	return z.legend
}

// legend returns the legend of a view. A watch keeps its own, and pseudonyms share none with real names.
func (v View) legend(s *state.State) *diagram.Legend {
	switch {
	case v.Live == nil && v.Legend != nil:
		return v.Legend
	case v.Live == nil:
		return v.Sizer.Legend(s.Recorder())
	case v.Live.Names != nil:
		if v.Sizer.pseudonyms == nil {
			v.Sizer.pseudonyms = diagram.NewLegend(nil) // a pseudonym says nothing about its owner
		}
		return v.Sizer.pseudonyms
	}
	return cmp.Or(v.Live.Legend, &v.Sizer.watched)
}

// shownWhole returns a key with its namespace, or its pseudonym.
func (d *description) shownWhole(key trace.ID) string { return d.renamer().key(UniqueName(d.s, key)) }

// objectKey returns the legend's name for an object in the informer.
func (d *description) objectKey(key string) string {
	if z := d.v.Sizer; z != nil && z.Outer != nil {
		return z.Outer.ObjectKey(key)
	}
	return key
}

// token returns the square of an object.
func (d *description) token(key trace.ID) diagram.Token {
	return d.tokenAs(key, d.objectKey(d.shownWhole(key)))
}

// queueToken returns the circle of a key in the workqueue.
func (d *description) queueToken(key trace.ID) diagram.Token {
	token := d.tokenAs(key, d.shownWhole(key))
	token.IsKey = true
	return token
}

// tokenAs returns the token that the legend has under a name. A delta without a key is grey.
func (d *description) tokenAs(key trace.ID, inLegend string) diagram.Token {
	if key == 0 {
		return diagram.Token{Ink: draw.Neutral}
	}
	token := d.labelled(d.shownWhole(key))
	if inLegend != token.Key {
		token.Key, token.Ink = inLegend, d.legend.Ink(inLegend)
	}
	return token
}

// labelled returns the token of a key with its label.
func (d *description) labelled(key string) diagram.Token {
	token := d.legend.Token(key)
	token.MinText, token.IsReal = d.v.TextSize, d.v.Live != nil
	return token
}

// dot is like token, without the cost of a label.
func (d *description) dot(key trace.ID, isKey bool) diagram.Token {
	if key == 0 {
		return d.token(0)
	}
	name := d.objectKey(d.renamer().key(d.s.Text(key)))
	return diagram.Token{Key: name, Ink: d.legend.Ink(name), IsKey: isKey}
}

// queueDot is like queueToken, without the cost of a label.
func (d *description) queueDot(key trace.ID) diagram.Token {
	if key == 0 {
		return d.token(0)
	}
	name := d.renamer().key(d.s.Text(key))
	return diagram.Token{Key: name, Ink: d.legend.Ink(name), IsKey: true}
}

// legendEntries says what each colour stands for, if several keys share one.
func (d *description) legendEntries() (entries []flow.Block) {
	var keys []trace.ID
	for _, items := range [][]state.Item{d.s.Server.Objects.Items, d.s.Store.Items} {
		for i := 0; i < len(items); i += 1 + len(items)/MaxNamed {
			keys = append(keys, items[i].Key)
		}
	}
	objects := len(keys)
	for i := 0; i < len(d.s.Keys); i += 1 + len(d.s.Keys)/MaxNamed {
		keys = append(keys, d.s.Keys[i].ID)
	}
	var names []string
	var tokens []diagram.Token
	for i, key := range keys {
		var token diagram.Token
		if i < objects {
			token = d.dot(key, false)
		} else {
			token = d.queueDot(key)
		}
		token.IsKey = !hasPlan(indexerPlans, d.v.Plan)
		name, isPrefix := strings.CutSuffix(d.legend.Group(token.Key), "*")
		if name = d.legend.Name(strings.TrimPrefix(name, d.renamer().namespace(d.namespace)+"/")); isPrefix {
			name += "*"
		}
		if name != "" && !slices.Contains(names, name) {
			names = append(names, name)
			tokens = append(tokens, token)
		}
	}
	if len(names) > draw.TokenColours { // a colour stands for several of them
		return nil
	}
	for i, name := range names {
		entries = append(entries, swatch(tokens[i], name))
	}
	return entries
}

// swatch returns a dot with its meaning.
func swatch(token diagram.Token, meaning string) flow.Block {
	const size, indent = 11, 16
	token.Key = ""
	label := &flow.Text{Runs: []draw.Run{draw.Inked(meaning, draw.Text2)}}
	return flow.Func(func(f *flow.Flow) {
		f.Ask(indent+label.Width(f), 0, 0)
		r := f.Place(indent+label.Width(f), flow.LineH)
		if f.Canvas != nil {
			token.Paint(f.Canvas, layout.Point{X: r.X + size/2, Y: r.Y + 10.5}, size)
			label.Line(f, r.Inset(layout.Insets{Left: indent, Top: 1}), draw.Start)
		}
	})
}
