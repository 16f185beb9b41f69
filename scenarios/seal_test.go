package scenarios

import (
	"slices"
	"strings"
	"testing"
)

func sealedCopy(t *testing.T, l *Lesson, step int, seal Seal) (sealed *Lesson, all string) {
	t.Helper()
	text, prose, err := l.Sealed(step, seal)
	if err == nil {
		sealed, err = Parse(l.File, text)
	}
	if err == nil {
		err = sealed.Translate("copy.zh.md", "zh", prose)
	}
	if err != nil {
		t.Fatalf("%s, step %d, seal %s: %v\n%s", l.ID, step, seal, err, text)
	}
	return sealed, text + prose
}

func TestASealedLessonPlaysUpToItsQuestionAndHasNothingAfterIt(t *testing.T) {
	for _, l := range List() {
		for step, item := range l.Items {
			if item.Gate == nil {
				continue
			}
			for _, seal := range []Seal{SealRest, SealLater, SealOpen, SealAnswered} {
				sealed, all := sealedCopy(t, l, step, seal)
				g, id := sealed.Items[step].Gate, item.Gate.ID
				if isSealed := seal != SealAnswered; g.Sealed != isSealed || isSealed && !slices.IsSorted(g.Order()) {
					t.Errorf("%s, seal %s: the question is %+v", l.ID, seal, g)
				}
				for _, lang := range Languages {
					for position, option := range g.Order() {
						was := item.Gate.Order()[position]
						why := l.Why(lang, id, was)
						if g.Sealed {
							why = ""
						}
						if sealed.Options(lang, id)[option] != l.Options(lang, id)[was] || sealed.Why(lang, id, option) != why {
							t.Errorf("%s, seal %s: answer %d in %s differs", l.ID, seal, position, lang)
						}
					}
					for _, later := range l.Items[step:] {
						if caption := l.texts[lang][later.Beat]; caption != "" && strings.Contains(all, caption) {
							t.Errorf("%s, seal %s: the copy has the later caption %q", l.ID, seal, caption)
						}
					}
				}
				if slices.ContainsFunc(sealed.Items[step:], func(it Item) bool { return len(it.Calls) > 0 }) {
					t.Errorf("%s, seal %s: the copy has later commands", l.ID, seal)
				}
				if seal == SealRest {
					checkSameStart(t, l, sealed, step)
				}
			}
		}
	}
}

func checkSameStart(t *testing.T, l, sealed *Lesson, step int) {
	t.Helper()
	engine := l.Engines[len(l.Engines)-1]
	want, _ := l.Run(engine)
	got, err := sealed.Run(engine)
	if err != nil || len(got.Failures) > 0 {
		t.Fatalf("%s: the copy does not run: %v", l.ID, err)
	}
	for n, s := range want.Steps[:step] {
		if other := got.Steps[n]; other.To != s.To || other.At != s.At || sealed.Text("zh", other.Beat) != l.Text("zh", s.Beat) {
			t.Errorf("%s: step %d is %+v, want %+v", l.ID, n, other, s)
		}
	}
}

func TestASealedShortScenarioKeepsWhatItTakesFromLaterSteps(t *testing.T) {
	const question = "? q Which? => first | second | third\n?! SECRET\n"
	for _, row := range []struct {
		before, after string
		hasCommands   bool
	}{
		{"Add a\nW1 Get\n== next SECRET", "W2 Get => blocked\n@c SECRET\n----\nq=[]", false},
		{"", "Add a\nW1 Get", false},
		{"Add a\nGet", "Done", false},
		{"", "create p1", false},
		{"create p1", "W1 Get => p1", false},
		{"q.Add(\"a\")", "key, _ := q.Get()", false},
		{"Add a", "Update a\nPop", false},
		{"Add a\nGet", "step SECRET {\nW2 Get => blocked\n}\n@c SECRET", true},
		{"create p1", "run until idle\n@c SECRET", true},
	} {
		l, err := Parse("mine.iq", row.before+"\n"+question+row.after+"\n")
		if err != nil {
			t.Fatal(err)
		}
		step := slices.IndexFunc(l.Items, func(it Item) bool { return it.Gate != nil })
		sealed, all := sealedCopy(t, l, step, SealRest)
		hasCommands := len(sealed.Items[step].Calls) > 0
		if strings.Contains(all, "SECRET") || strings.Count(all, "=>") != 1 || hasCommands != row.hasCommands {
			t.Errorf("%q gives\n%s", row.after, all)
		}
		if sealed.Text("zh", "title") != l.Text("zh", "title") || !slices.Equal(sealed.Workers, l.Workers) {
			t.Errorf("%q has the title %q and the workers %q", row.after, sealed.Text("zh", "title"), sealed.Workers)
		}
		checkSameStart(t, l, sealed, step)
	}
}

func TestASealedCopyIsTheSameWhicheverAnswerIsRight(t *testing.T) {
	var copies []string
	for _, rest := range []string{"W1 | W2 | none\n?! Yes.\nW1 Get\nW2 Get", "none | W2 | W1\nW1 Get => a\n@c So.\nW2 Get", "W2 | W1 | none\nW1 Get\nW2 Get"} {
		l, err := Parse("mine.iq", "Add a\n? q Who? => "+rest+"\n")
		if err != nil {
			t.Fatal(err)
		}
		_, all := sealedCopy(t, l, 2, SealRest)
		copies = append(copies, all)
	}
	if len(slices.Compact(copies)) != 1 {
		t.Errorf("the copies differ: %q", copies)
	}
}
