package dom

import (
	"maps"
	"slices"
	"testing"
)

func TestAttributes(t *testing.T) {
	for name, c := range map[string]struct {
		element *Node
		want    map[string]string
	}{
		"false booleans are absent": {Button().Hidden(false).Disabled(false), map[string]string{}},
		"true booleans":             {Button().Hidden(true).Attr("disabled", ""), map[string]string{"hidden": "true", "disabled": "true"}},
		"the last value counts":     {Div().Hidden(true).Hidden(false).ID("a").ID("b"), map[string]string{"id": "b"}},
		"others keep false":         {Input().Aria("pressed", false).Spellcheck(false), map[string]string{"aria-pressed": "false", "spellcheck": "false"}},
		"empty title and class":     {Div().Title("").Class("").Attr("class", ""), map[string]string{}},
		"empty alt and value":       {Input().Attr("alt", "").Value(""), map[string]string{"alt": "", "value": ""}},
		"classes and styles add up": {Div().Class("a").Class("").Class("b").Style("top", "0").Style("left", "0"), map[string]string{"class": "a b", "style": "top:0;left:0"}},
		"numbers":                   {Input().Min(0).Step(0.05), map[string]string{"min": "0", "step": "0.05"}},
		"a textarea's text":         {Textarea().Text("a"), map[string]string{"value": "a"}},
	} {
		if got := maps.Collect(c.element.Attrs()); !maps.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestBodyLeavesOutNilAndKeepsItsArgument(t *testing.T) {
	a, b := Text("a"), Text("b")
	children := []*Node{nil, a, nil, b}
	if got := Div().Body(children...).Children(); !slices.Equal(got, []*Node{a, b}) {
		t.Errorf("got %v", got)
	}
	if children[0] != nil || children[3] != b {
		t.Errorf("the argument is now %v", children)
	}
}
