package calls

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/scenarios"
)

// oneLineName is the length of the longest name that a button does not wrap, in characters.
const oneLineName = 14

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

// name returns the label that a key has in the diagram, or will have after the call.
func (o *offer) name(key string) string {
	if o.legend == nil {
		o.legend = diagram.NewLegend(diagram.KeysOf(o.Lesson.Recorder))
		for _, added := range diagram.KeysOf(o.Run.Recorder) {
			o.legend.Label(added)
		}
	}
	// A command can leave out the default namespace.
	if inDefault := "default/" + key; !slices.Contains(o.keys, key) && slices.Contains(o.keys, inDefault) {
		key = inDefault
	}
	return o.legend.Label(key)
}

// argument returns a key as the argument of a method. A short key keeps its namespace, to show what the method takes.
func (o *offer) argument(key string) string {
	isInDefault := strings.HasPrefix(key, "default/") // the diagram says that its keys are there
	if isInDefault || utf8.RuneCountInString(key) > oneLineName {
		return o.name(key)
	}
	return diagram.Argument(key, o.name(key))
}

// labelWidth returns the characters that a button needs in a row. It can wrap a long name onto two lines.
func labelWidth(label string) int {
	width := utf8.RuneCountInString(label)
	for word := range strings.FieldsSeq(label) {
		if n := utf8.RuneCountInString(word); n > oneLineName {
			width -= n - max(oneLineName, n/2)
		}
	}
	return width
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
