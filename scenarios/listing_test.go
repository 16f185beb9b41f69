package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

const literalNote = "# <b> {x} {S02} **a** => 你好，（世界）！ # end"

const annotatedLesson = `id: x
workers: W1
func: Type.Add, (*Typed[T]).Done

@@note Typed.Add:245 ` + literalNote + `
Add a
W1 Get
＠＠note　Type.Get：２６６加锁
Add a
@@func typed.add
@@note Typed.Add:245 Again.
`

func authorOf(t *testing.T, l *Lesson, step int, lang string) string {
	t.Helper()
	run, err := l.Run("workqueue")
	if err != nil {
		t.Fatal(err)
	}
	author := run.Author(step, lang)
	text := author.Func
	for _, note := range author.Notes {
		text += fmt.Sprintf("|%s:%d %s", note.Func.Name, note.Line, note.Text)
	}
	return text
}

func TestAnAuthorChoosesFunctionsAndAddsNotes(t *testing.T) {
	l, err := Parse("x.iq", annotatedLesson)
	if err != nil {
		t.Fatal(err)
	}
	if lint := strings.Join(l.Lint(), "\n"); strings.Contains(lint, "Typed.Add") {
		t.Errorf("a note is read as markup: %s", lint)
	}
	if err := l.Translate("x.zh.md", "zh", l.Prose("zh")); err != nil {
		t.Errorf("the template of a translation is not valid: %v", err)
	}
	if err := l.Translate("x.zh.md", "zh", "# Typed.Add：245：2\n再来。\n"); err != nil {
		t.Fatal(err)
	}
	const shared = "|Typed.Add:264 " + literalNote
	for step, want := range map[int]string{
		-1: "Typed.Add,Typed.Done" + shared,
		0:  "Typed.Add,Typed.Done" + shared,
		2:  "Typed.Get" + shared + "|Typed.Get:285 加锁",
		3:  "Typed.Add" + shared + "|Typed.Add:264 再来。",
	} {
		if got := authorOf(t, l, step, "zh"); got != want {
			t.Errorf("step %d: got %q, want %q", step, got, want)
		}
	}

	run, _ := l.Run("workqueue")
	text, err := l.SaveBranch("y", "Y", run.World)
	if err != nil {
		t.Fatal(err)
	}
	saved, err := Parse("y.iq", text)
	if err != nil || authorOf(t, saved, 1, "en") != authorOf(t, l, 1, "en") {
		t.Errorf("the branch lost its notes: %v\n%s", err, text)
	}
}

func TestTheNameOfASplitFunctionMeansItsParts(t *testing.T) {
	l, err := Parse("x.iq", "id: x\nfunc: updateIndices\n\nAdd a\n@@note updateIndices:190 Here.\n")
	if err != nil {
		t.Fatal(err)
	}
	const part = "storeIndex.updateSingleIndex"
	for step, want := range []string{part + ",storeIndex.updateIndices", part + "|" + part + ":191 Here."} {
		if got := authorOf(t, l, step, "en"); got != want {
			t.Errorf("step %d: got %q, want %q", step, got, want)
		}
	}
}

func TestErrorsInFunctionsAndNotes(t *testing.T) {
	for line, want := range map[string][2]string{
		"@@note Typed.Add:245-246 Two.": {"one line number", "一个行号"},
		"@@note Typed.Add:245":          {"then the text", "注释文字"},
		"@@note 245 No name.":           {"expected a function", "函数名"},
		"@@note":                        {"expected a function", "函数名"},
		"@@func":                        {"the function is missing", "缺少函数名"},
		"@@func Typed.Dnoe":             {`did you mean "Typed.Done"`, "没有函数"},
		"@@func Replace":                {"DeltaFIFO.Replace, ", "有多个函数"},
	} {
		_, err := Parse("x.iq", "id: x\n\nAdd a\n"+line+"\n")
		text, located := strings.CutPrefix(fmt.Sprint(err), "x.iq:4: ")
		chinese := ErrorText("zh", text)
		if !located || !strings.Contains(text, want[0]) || !strings.Contains(chinese, want[1]) {
			t.Errorf("%s: got %q and %q, want %q", line, text, chinese, want)
		}
	}
}

func TestANoteThatCannotBePlacedIsAWarning(t *testing.T) {
	for line, want := range map[string][2]string{
		"@@note Typed.Add:271 Late.":       {"its lines are 246 to 270 of util/workqueue/queue.go", "第 246 到 270 行"},
		"@@note Typed.Add:3 Relative.":     {"Typed.Add has no line 3", "没有第 3 行"},
		"@@note Typed.Dnoe:245 Typo.":      {`did you mean "Typed.Done"`, "没有函数"},
		"@@note Typed.Add:245@v9.9.9 New.": {`"v9.9.9" are unknown`, "无法识别"},
	} {
		l, err := Parse("x.iq", "id: x\n\nAdd a\n"+line+"\n@@note Typed.Add:249@"+upstream.ClientGoVersion+" Kept.\n")
		if err != nil || !l.HasUnplacedNotes() {
			t.Fatalf("%s: got %v, want a warning", line, err)
		}
		for i, lang := range []string{"en", "zh"} {
			if got := l.Warnings(lang); len(got) != 1 || got[0].Line != 4 || !strings.Contains(got[0].Text, want[i]) {
				t.Errorf("%s: got %v, want %q", line, got, want[i])
			}
		}
		if got := authorOf(t, l, 1, "en"); got != "Typed.Add|Typed.Add:249 Kept." {
			t.Errorf("%s: the listing has %q", line, got)
		}
	}
}

func TestCompletionOffersFunctions(t *testing.T) {
	for text, want := range map[string]string{
		"func: T":                   "Typed.Add",
		"id: x\n\nAdd a\n@@n":       "@@note ",
		"id: x\n\nAdd a\n@@func Ty": "Typed.Add",
		"id: x\n\nAdd a\n@@note ":   "Typed.Add:",
	} {
		lines := strings.Split(text, "\n")
		_, options := Complete("en", Place{Text: text, Line: len(lines), Before: lines[len(lines)-1]})
		if !slices.ContainsFunc(options, func(o Option) bool { return o.Text == want }) {
			t.Errorf("%q: %q is not among %v", text, want, options)
		}
	}
}
