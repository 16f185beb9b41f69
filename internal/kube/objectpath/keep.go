package objectpath

import (
	"bytes"
	"slices"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Keep returns a copy of the object with only what the paths read, so that Values gives the same result
// for both. If a path ends at a map, only the map's keys are kept.
func Keep(object []byte, paths ...Path) []byte {
	k := keeper{rest: object}
	k.value(paths)
	return k.out
}

// keeper reads an object once, rather than once for each step, because a list applies it to every object.
type keeper struct{ rest, out []byte }

// next consumes a key or a value.
func (k *keeper) next() (value []byte) {
	value, k.rest = rawjson.Next(k.rest)
	return value
}

// copyByte copies a bracket, a brace or a comma.
func (k *keeper) copyByte() {
	k.out = append(k.out, k.rest[0])
	k.rest = k.rest[1:]
}

// value consumes a value, and writes what the paths read in it.
func (k *keeper) value(paths []Path) {
	switch {
	case rawjson.StartsWith(k.rest, '{'):
		k.members(paths)
	case rawjson.StartsWith(k.rest, '['):
		k.items(paths)
	default:
		k.out = append(k.out, k.next()...)
	}
}

// valueOrNull is like value, but writes null if there are no paths.
func (k *keeper) valueOrNull(paths []Path) {
	if len(paths) > 0 {
		k.value(paths)
		return
	}
	k.next()
	k.out = append(k.out, null...)
}

func (k *keeper) members(paths []Path) {
	keepsKeys := slices.ContainsFunc(paths, Path.isEmpty)
	k.copyByte()
	for start := len(k.out); k.rest[0] != '}'; k.rest = bytes.TrimPrefix(k.rest, []byte(",")) {
		key := k.next()
		k.rest = k.rest[len(":"):]
		below := pathsBelow(paths, child{name: rawjson.Unquote(key)})
		if below == nil && !keepsKeys {
			k.next()
			continue
		}
		if len(k.out) > start {
			k.out = append(k.out, ',')
		}
		k.out = append(append(k.out, key...), ':')
		k.valueOrNull(below)
	}
	k.copyByte()
}

// items keeps every item in its position.
func (k *keeper) items(paths []Path) {
	var all [][]byte
	if slices.ContainsFunc(paths, Path.looksAhead) {
		list, _ := rawjson.Next(k.rest)
		all = rawjson.Elements(list)
	}
	k.copyByte()
	for i := 0; k.rest[0] != ']'; i++ {
		if i > 0 {
			k.copyByte()
		}
		c := child{position: i, count: len(all)}
		if all != nil {
			c.value = all[i]
		}
		k.valueOrNull(pathsBelow(paths, c))
	}
	k.copyByte()
}

func (p Path) isEmpty() bool { return len(p.steps) == 0 }

// looksAhead reports whether the first step needs an item's value or its list's length.
func (p Path) looksAhead() bool {
	return !p.isEmpty() && (p.steps[0].kind == filter || min(p.steps[0].position, p.steps[0].end) < 0)
}

// pathsBelow returns what the paths read in a child.
func pathsBelow(paths []Path, c child) (below []Path) {
	isItem := c.name == nil
	for _, p := range paths {
		switch {
		case p.isEmpty() && isItem:
			below = append(below, p)
		case !p.isEmpty() && p.steps[0].selects(c):
			below = append(below, Path{steps: p.steps[1:]})
			if p.steps[0].kind == filter {
				below = append(below, p.steps[0].operand)
			}
		}
	}
	return below
}
