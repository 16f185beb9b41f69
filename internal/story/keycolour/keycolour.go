// Package keycolour finds the keys that a caption mentions, so that each can have the colour of its token.
//
// A wrong colour misleads more than a missing one. A name that could be an ordinary word, such as "a" or
// "web", counts only in code style, as in Add(a), or with a resourceVersion. A name that two keys share
// counts only with its namespace.
package keycolour

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
)

// Span is a piece of a caption. Key and Ink are zero unless the piece is a mention of a key.
type Span struct {
	text.Span
	Key string // the whole key, as in draw.Shape
	Ink draw.Ink
}

// Keys holds the keys of a run. The zero value finds no mentions.
type Keys struct {
	find func(name string) (key string) // returns "" if the name is unknown or ambiguous
	ink  func(key string) draw.Ink
}

// New returns the keys of a list.
func New(keys []string, ink func(key string) draw.Ink) Keys {
	byName := map[string]string{}
	for _, key := range keys {
		name := key[strings.LastIndexByte(key, '/')+1:]
		if other, taken := byName[name]; taken && other != key {
			byName[name] = ""
		} else if name != "" {
			byName[name] = key
		}
	}
	for _, key := range keys { // a whole key is never ambiguous
		byName[key] = key
	}
	for _, key := range keys { // unless another kind has it too, as "Pod/web" shows; no namespace has capitals
		if kind, shared, ok := strings.Cut(key, "/"); ok && kind != strings.ToLower(kind) {
			delete(byName, shared)
		}
	}
	if slices.ContainsFunc(keys, func(key string) bool { return len(key) > diagram.LongestName }) {
		legend := diagram.NewLegend(keys)
		for _, key := range keys {
			if label := legend.Label(key); strings.Contains(label, "…") {
				byName[label] = key
			}
		}
	}
	return Keys{func(name string) string { return byName[name] }, ink}
}

// OfState returns the keys that a state has met. It suits a watch, which has too many keys to list.
func OfState(s *state.State, ink func(key string) draw.Ink) Keys {
	find := func(name string) string {
		if id, found := s.Find(name); found {
			return s.Text(id)
		}
		return ""
	}
	return Keys{find, ink}
}

// OfRun returns the keys of a run's legend, which a caption can mention before their first event, and all
// keys that the state has met.
func OfRun(s *state.State, legend *diagram.Legend) Keys {
	first, ink := legend.Keys(), legend.Ink
	listed, met := New(first, ink), OfState(s, ink)
	find := func(name string) string {
		if key := met.find(name); key != "" && !slices.Contains(first, key) {
			return key
		}
		return listed.find(name)
	}
	return Keys{find, ink}
}

// Split cuts spans at the mentions of keys. The text and its styles stay the same.
func (k Keys) Split(spans []text.Span) (out []Span) {
	for _, span := range spans {
		add := func(from, to int, key string, ink draw.Ink) {
			if from < to {
				piece := span
				piece.Text = span.Text[from:to]
				out = append(out, Span{piece, key, ink})
			}
		}
		done := 0
		for _, m := range k.mentions(span) {
			add(done, m.from, "", draw.None)
			add(m.from, m.to, m.key, k.ink(m.key))
			done = m.to
		}
		add(done, len(span.Text), "", draw.None)
	}
	return out
}
