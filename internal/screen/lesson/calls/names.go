package calls

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// maxName limits a name on a button, in characters.
const maxName = 14

// keysOf returns the keys of a scenario, followed by two new ones in the same style.
func keysOf(run *scenarios.Run) []string {
	keys := diagram.KeysOf(run.Recorder)
	if len(keys) == 0 {
		keys = []string{"a"}
	}
	for range 2 {
		keys = append(keys, sibling(keys))
	}
	return keys
}

// sibling returns a new name like the first of some names: "c" for "a" and "b", and "web-2" for "web".
func sibling(names []string) string {
	name := names[0]
	isTaken := func(other string) bool { return withoutNamespace(other) == withoutNamespace(name) }
	for slices.ContainsFunc(names, isTaken) {
		stem := strings.TrimRight(name, "0123456789")
		number, err := strconv.Atoi(name[len(stem):])
		own := name[strings.LastIndexAny(name, "/-")+1:]
		switch {
		case err == nil:
			name = stem + strconv.Itoa(number+1)
		case len(own) == 1 && own >= "a" && own < "z":
			name = name[:len(name)-1] + string(rune(own[0]+1))
		default:
			name += "-2"
		}
	}
	return name
}

func withoutNamespace(key string) string { return key[strings.IndexByte(key, '/')+1:] }

func brief(name string) string { return tell.Middle(text.Visible(name), maxName) }

// name returns the shortest form of a key that no other key has.
func (o *offer) name(key string) string {
	short := brief(withoutNamespace(key))
	for _, other := range o.keys {
		if other != key && brief(withoutNamespace(other)) == short {
			return text.Visible(key)
		}
	}
	return short
}

// argument returns a key as the argument of a method. The name alone would be another key, so an ellipsis stands for a
// namespace that does not fit.
func (o *offer) argument(key string) string {
	name, whole := o.name(key), text.Visible(key)
	switch {
	case strings.HasPrefix(key, "default/"): // the diagram says that its keys are there
		return name
	case utf8.RuneCountInString(whole) <= maxName:
		return whole
	case name != whole && strings.Contains(key, "/"):
		return "…/" + name
	}
	return name
}

// call offers a method with a key, such as Add. More commands can follow.
func (o *offer) call(method, key string, more ...string) {
	o.add(method+" "+o.argument(key), append([]string{method + " " + key}, more...)...)
}

// absent returns the first key that is not among some keys.
func (o *offer) absent(present []string) string {
	for _, key := range o.keys {
		if !slices.Contains(present, key) {
			return key
		}
	}
	return sibling(slices.Concat(o.keys, present))
}
