package lookup

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

func TestSelectorsAreThoseOfApimachinery(t *testing.T) {
	sets := []labels.Set{{}, {"a": ""}, {"a": "a"}, {"a": "0"}, {"a": "1", "1": "a"}, {"a": "2", "in": "in", "a-a": "1"}}
	check := func(text string) {
		want, err := labels.Parse(text)
		got, ok := labelselector.Parse(text)
		if ok != (err == nil) || ok && got.String() != want.String() {
			t.Fatalf("%q: got %q, %t; want %q, %v", text, got, ok, want, err)
		}
		if !ok {
			return
		}
		requirements, _ := want.Requirements()
		for _, set := range sets {
			tested := labels.Set{}
			for _, r := range requirements {
				if set.Has(r.Key()) {
					tested[r.Key()] = set[r.Key()]
				}
			}
			if (Query{parsed: got}).Matches(set) != want.Matches(set) || TestedLabels(text, set) != tested.String() {
				t.Fatalf("%q on %v: matches is %t, and it tests %q", text, set, (Query{parsed: got}).Matches(set), TestedLabels(text, set))
			}
		}
	}
	var extend func(text string, tokens int)
	extend = func(text string, tokens int) {
		check(text)
		if tokens == 0 {
			return
		}
		for _, token := range []string{"a", "1", "in", " ", ",", "!", "=", "<", ">", "(", ")", "/", "-", ".", "A_b"} {
			extend(text+token, tokens-1)
		}
	}
	for _, start := range []string{"", "a", "!a", "a,a", "a!=1,", "a in", "a in (a", "a notin (", "a notin(a,1)", "a.", "a--", strings.Repeat("a", 62), "a=" + strings.Repeat("a", 62), strings.Repeat("a", 253)} {
		extend(start, 3)
	}
}
