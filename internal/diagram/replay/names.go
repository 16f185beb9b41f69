package replay

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// names gives keys and objects their labels and colours.
type names struct {
	inks map[string]draw.Ink // of the busiest keys
	// labels has the keys whose text is not their label, such as structs.
	labels map[trace.ID]string
}

// Key implements running.Recording.
func (s *cast) Key(key trace.ID) running.Identity {
	if s.isTrace() {
		return s.traced(s.labelOf(key))
	}
	label := s.labelOf(key)
	object, _, _ := strings.Cut(label, "#")
	id := s.ownedBy(label, object)
	id.IsChild = false
	return id
}

// labelOf returns a text that differs for each key. For a struct, it starts with the object that the struct names.
func (s *cast) labelOf(id trace.ID) string {
	a, name := s.a, s.a.Rec.Text(id)
	interned := id
	if a.Rec.Alike() {
		interned, _ = a.Rec.Lookup(name)
	}
	if name != "" && interned == id && !analysis.IsStructKey(name) {
		return name
	}
	if s.labels[id] == "" {
		key := a.KeyOf(s.controller, id)
		label, _ := a.KeyObject(key)
		if n := slices.Index(a.KeysOfObject(s.controller, label), key); n > 0 {
			label += "#" + strconv.Itoa(n+1)
		}
		if s.labels == nil {
			s.labels = map[trace.ID]string{}
		}
		s.labels[id] = cmp.Or(label, `""`)
	}
	return s.labels[id]
}

// keyOf returns the key with a label, or 0.
func (s *cast) keyOf(label string) analysis.KeyID {
	for id, other := range s.labels {
		if other == label {
			return s.a.KeyOf(s.controller, id)
		}
	}
	if keys := s.a.KeysOfObject(s.controller, label); len(keys) > 0 {
		return keys[0]
	}
	return 0
}

// Object implements running.Recording. An object has the colour of the key with its name, or else of its owner's key.
func (s *cast) Object(informer trace.ComponentID, key, version trace.ID) running.Identity {
	name := s.a.Rec.Text(key)
	if s.src.IsChain && informer > 1 {
		prefix := s.a.Rec.Components()[informer].Resource + "/"
		return running.Identity{Name: prefix + name, Row: int(informer - 1), IsChild: true, Facts: s.src.Facts[version]}
	}
	if s.isTrace() || s.src.IsChain {
		id := s.traced(cmp.Or(name, `""`))
		id.Facts = s.src.Facts[version]
		return id
	}
	if name == "" && informer != 0 {
		name = `""`
	}
	isKey := func(object string) bool { return len(s.a.KeysOfObject(s.controller, object)) > 0 }
	namespace, owner := name[:strings.IndexByte(name, '/')+1], s.a.Rec.Text(s.a.Rec.Meta(version).OwnerName)
	switch inf := s.informer(informer); {
	case inf != nil && inf.isPrimary, isKey(name):
		return s.ownedBy(name, name)
	case owner != "" && isKey(namespace+owner):
		return s.ownedBy(name, namespace+owner)
	case owner != "" && isKey(owner):
		return s.ownedBy(name, owner)
	}
	return running.Identity{Name: name, Owner: owner, Ink: draw.Neutral, IsChild: true}
}

func (s *cast) ownedBy(name, key string) running.Identity {
	return running.Identity{Name: name, Owner: key[strings.IndexByte(key, '/')+1:], Ink: s.inkOf(key), IsChild: name != key}
}

// chooseInks gives the busiest keys different colours, and the busiest its usual one. A key keeps its colour while the
// recording grows.
func (s *cast) chooseInks() {
	if len(s.inks) == draw.TokenColours || s.controller == 0 {
		return
	}
	busiest, taken := s.a.Busiest(s.controller), slices.Collect(maps.Values(s.inks))
	for _, key := range busiest[:min(len(busiest), draw.TokenColours)] {
		object, _ := s.a.KeyObject(key)
		if s.inks[object] != draw.None || len(taken) == draw.TokenColours {
			continue
		}
		colour := diagram.UsualColour(object)
		for slices.Contains(taken, draw.TokenInk(colour)) {
			colour++
		}
		s.inks[object] = draw.TokenInk(colour)
		taken = append(taken, s.inks[object])
	}
}

// inkOf returns the colour of a key, which does not depend on where the player has been.
func (s *cast) inkOf(key string) draw.Ink {
	if ink := s.inks[key]; ink != draw.None {
		return ink
	}
	if keys := s.a.KeysOfObject(s.controller, key); len(keys) > 0 { // neighbours in the queue differ
		n, _ := slices.BinarySearch(s.a.Controllers[s.controller].Keys, keys[0])
		return draw.TokenInk(n + n/draw.TokenColours) // a sample of every second key has all colours too
	}
	return draw.TokenInk(diagram.UsualColour(key))
}

// traced returns the identity of an object of a trace, which has the colour of its owner.
func (s *cast) traced(name string) running.Identity {
	id := running.Identity{Name: name}
	if s.src.Owner != nil {
		id.Owner = s.src.Owner(name)
	}
	if s.src.Like != nil {
		_, id.Ink = s.src.Like.Legend().Owner(name)
	}
	return id
}
