package objectpath

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Correction returns a similar path that matches the object, or "" if there is none or p itself matches.
// It repairs a missing [*], dots that are not escaped, a mistyped name and a wrong beginning.
func (p Path) Correction(object []byte) string {
	if p.Matches(object) {
		return ""
	}
	for skipped := range max(len(p.steps)-1, 1) { // one name alone says too little, unless it is the whole path
		for _, parent := range [][]step{nil, {{name: "metadata"}}, {{name: "spec"}}, {{name: "status"}}} {
			if moved := (Path{steps: slices.Concat(parent, p.steps[skipped:])}); moved.Matches(object) {
				return moved.String()
			}
		}
	}
	repaired, _ := repair(object, p.steps)
	return Path{steps: repaired}.String()
}

func repair(value []byte, steps []step) ([]step, bool) {
	if len(steps) == 0 {
		return nil, true
	}
	if steps[0].kind == field && rawjson.StartsWith(value, '[') {
		steps = slices.Concat([]step{{kind: everyItem}}, steps)
	}
	for c := range children(value) {
		first, used := steps[0], 1
		if !first.selects(c) {
			first = step{kind: field, name: string(c.name)}
			used = stepsSpelling(first.name, steps)
		}
		if used == 0 {
			continue
		}
		if rest, ok := repair(c.value, steps[used:]); ok {
			return slices.Concat([]step{first}, rest), true
		}
	}
	return nil, false
}

// stepsSpelling returns how many of the first steps, joined by dots, are similar to key; 0 if none are.
func stepsSpelling(key string, steps []step) int {
	var names []string
	for _, s := range steps {
		if s.kind != field {
			break
		}
		names = append(names, s.name)
		if suggest.Near(strings.Join(names, "."), []string{key}) != "" {
			return len(names)
		}
	}
	return 0
}
