package story

import (
	"slices"
	"strings"
	"testing"
)

// In each function, the story must show the write and exactly the lines that end with "// shown".
func TestAStoryShowsTheDecisionBehindAWrite(t *testing.T) {
	for name, code := range map[string]string{
		"a loop over a function's result": `func grow() {
	missing := func() (names []string) {
		limit := have // shown
		log()
		for i := range limit { // shown
			names = append(names, name(i)) // shown
		}
		return names // shown
	}
	for _, name := range missing() { // shown
		log()
		create(name)
	}
}`,
		"an early return, but no error check": `func grow() {
	spare := have - want // shown
	if err := list(); err != nil {
		return // no
	}
	if verbose {
		log()
	}
	if spare > 0 { // shown
		return // no
	}
	create(name)
}`,
		"a case and an else": `func grow() {
	step := plan.Next // shown
	log()
	switch step { // shown
	case wait: // no
	case add: // shown
		if full { // shown
			log() // no
		} else { // shown
			log()
			create(name)
		}
	}
}`,
		"the branch around it, even if that checks an error": `func grow() {
	err := get()
	if err != nil { // shown
		log()
		create(name)
	}
}`,
	} {
		before, _, _ := strings.Cut(code, "create(")
		l, lookup := written(code, 1+strings.Count(before, "\n"))
		l.explainsTest = true
		teller := New(nil, "en")
		source, _ := teller.Source(teller.WithSourceMarks(l, lookup), l.write.Func, lookup)
		statements, shown := Statements(source, false), map[int]bool{}
		for i, line := range statements {
			shown[line.Number] = IsNearMark(statements, i, 0)
		}
		for _, line := range source {
			if want := strings.HasSuffix(line.Text, "// shown") || line.Number == l.write.Line; shown[line.Number] != want {
				t.Errorf("%s: shown is %t for %s", name, !want, line.Text)
			}
		}
	}
}

func TestTheInputsOfALoopComeFirst(t *testing.T) {
	l, lookup := written(`func grow() {
	names := missing()
	for _, name := range names {
		isNew := !exists(name)
		if isNew {
			create(name)
		}
	}
}`, 6)
	l.explainsTest = true
	var got []int
	for _, m := range New(nil, "en").WithSourceMarks(l, lookup).Marks {
		got = append(got, m.Line)
	}
	if want := []int{6, 3, 5, 2, 4}; !slices.Equal(got, want) {
		t.Errorf("marked %v, want %v", got, want)
	}
}
