package keycolour

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
)

func split(keys []string, caption string) []Span {
	return New(keys, diagram.NewLegend(keys).Ink).Split(text.Spans(caption))
}

func TestOnlyCertainMentionsAreColoured(t *testing.T) {
	for _, c := range []struct{ keys, caption, want string }{
		{"default/p1", "p1, p1@5 and default/p1. p1's copy", "{p1}, {p1@5} and {default/p1}. {p1}'s copy"},
		{"default/p1", "p10 xp1 p1-b other/p1 p1.yaml p1@host ép1", "p10 xp1 p1-b other/p1 p1.yaml p1@host ép1"},
		{"a b", "`a` is a key. Add(a), `AddAfter(b, 5s)`, a@3", "{a} is a key. Add({a}), AddAfter({b}, 5s), {a@3}"},
		{"a b", "`[a b]`, `not a key`, **a** (a) Add(a key)", "[{a} {b}], not a key, a (a) Add(a key)"},
		{"s queue read-only", "Pod(s) in the read-only queue", "Pod(s) in the read-only queue"},
		{"web n1", "`app=web`, node=n1, `GetByKey(\"web\")`", `app=web, node=n1, GetByKey("{web}")`},
		{"1 5s W1 v1", "W1 gets `1` in 5s, 1 time, from v1", "W1 gets {1} in 5s, 1 time, from v1"},
		{"x/p1 y/p1 x/p1", "`p1` is x/p1 or y/p1@2", "p1 is {x/p1} or {y/p1@2}"},
		{"p1 default/p1", "`p1`, default/p1", "{p1}, {default/p1}"},
		{"web Pod/web", "`web` owns Pod/web", "web owns {Pod/web}"},
		{"a &a1", "`&a`, Add(&a1)", "&a, Add({&a1})"},
		{"ns/p1 a", "缓存中的p1@5已过期，调用Add(a)。", "缓存中的{p1@5}已过期，调用Add({a})。"},
		{"队列", "`队列` 进入队列，`Done(队列)`，`工作队列`", "{队列} 进入队列，Done({队列})，工作队列"},
		{"<b>&x ns/", "`<b>&x` ... `@1`", "{<b>&x} ... @1"},
		{"", "`a` p1", "a p1"},
	} {
		got := ""
		for _, span := range split(strings.Fields(c.keys), c.caption) {
			if span.Key != "" {
				span.Text = "{" + span.Text + "}"
			}
			got += span.Text
		}
		if got != c.want {
			t.Errorf("keys %s: got %q, want %q", c.keys, got, c.want)
		}
	}
}

func TestAMentionHasItsWholeKeyItsInkAndItsStyle(t *testing.T) {
	got := split([]string{"a", "ns/p1"}, "**Store p1@2**`a`")
	want := []Span{
		{Span: text.Span{Text: "Store ", Bold: true}},
		{text.Span{Text: "p1@2", Bold: true}, "ns/p1", draw.TokenInk(1)},
		{text.Span{Text: "a", Code: true}, "a", draw.TokenInk(0)},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func FuzzSplitKeepsTheText(f *testing.F) {
	f.Add("ns/p1", "**p1@2** `Add(p1)`，p1\xff.")
	f.Fuzz(func(t *testing.T, key, caption string) {
		got := ""
		for _, span := range split([]string{key}, caption) {
			got += span.Text
		}
		if want := text.Plain(caption); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestAStateSuppliesItsKeys(t *testing.T) {
	s := simtest.Fold(simtest.Play(t, sim.Config{}, "Add x/p1; Add y/p1; Add x/p2"))
	spans := text.Spans("p1, y/p1, p2@4 and p3")
	var got []string
	for _, span := range OfState(s, new(diagram.Legend).Ink).Split(spans) {
		got = append(got, span.Key)
	}
	if want := []string{"", "y/p1", "", "x/p2", ""}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := (Keys{}).Split(spans); len(got) != 1 {
		t.Errorf("the zero Keys found mentions: %v", got)
	}
}
