package stepview

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestANamedFunctionThatDoesNotRunIsAWarning(t *testing.T) {
	l, err := scenarios.Parse("x.iq", "id: x\nworkers: W1\nfunc: Typed.Get Typed.Done\n\nAdd a\n@@note Typed.Get:266 Early.\nW1 Get\n@@func Typed.Get\n")
	if err != nil {
		t.Fatal(err)
	}
	for lang, want := range map[string]string{
		"en": "x.iq:3: Typed.Done does not run in this scenario.* x.iq:6: Typed.Get does not run in the step above",
		"zh": "x.iq:3: 本场景不会运行 Typed.Done.* x.iq:6: 上一步没有运行 Typed.Get",
	} {
		got := l.FuncWarnings(lang, Called)
		if len(got) != 2 || !regexp.MustCompile(want).MatchString(fmt.Sprint(got)) {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}
