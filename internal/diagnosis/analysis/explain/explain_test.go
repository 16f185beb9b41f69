package explain

import (
	"math"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestFormatting(t *testing.T) {
	for _, c := range [][2]string{
		{Duration(0), "0 s"}, {Duration(1500), "1.5 µs"}, {Duration(3_740_000), "3.7 ms"}, {Duration(999_900_000), "1 s"},
		{Duration(10e9), "10 s"}, {Duration(59.9e9), "1 min"}, {Duration(130e9), "2 min 10 s"}, {Duration(36000e9), "10 h"},
		{Duration(math.MaxInt64), "2562047 h 47 min"},
		{Count(999), "999"}, {Count(-100), "-100"}, {Count(4212000), "4,212,000"},
		{Safe("a\x1b[2J\n"), "a‹U+001B›[2J‹U+000A›"}, {Safe(strings.Repeat("键", 200)), strings.Repeat("键", 133) + "…"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}

func TestAnOutcomeSaysPanicOnce(t *testing.T) {
	p := synthetic.New()
	c := p.Controller("app")
	c.Add("shop/web")
	r := c.Start("shop/web")
	r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultPanic, Val: p.Rec.Intern("panic: nil map")}, 0)
	r.Fail("")
	if got, want := New(analysis.Of(p.Rec), "en").Outcome(1), "panic · nil map"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAHiddenValueSaysChangedOnce(t *testing.T) {
	p := synthetic.New()
	widgets := p.Informer("Widget", "")
	widgets.Deliver(widgets.Put("shop/web"))
	widgets.Deliver(widgets.Put("shop/web", trace.Change{Path: []string{"spec", "password"}, Old: "***", New: "***", OldHash: "1", NewHash: "2"}))
	for lang, want := range map[string]string{"en": "spec.password (a hidden value) changed", "zh": "spec.password（被隐藏的值） 已变更"} {
		if got := New(analysis.Of(p.Rec), lang).changed(2); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
