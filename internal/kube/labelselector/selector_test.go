package labelselector

import (
	"math/rand/v2"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/labels"
)

func TestRandomSelectorsAreThoseOfApimachinery(t *testing.T) {
	keys := []string{"app", "tier", "example.com/rank"}
	values := []string{"", "web", "db", "1", "20"}
	forms := []string{"K", "!K", "K=V", "K == V", "K!=V", "K<V", "K>V", "K in (V)", "K in (V, W)", "K notin (W,V)", "!K=V", "K in V"}
	matches := 0
	for seed := range uint64(5000) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(from []string) string { return from[random.IntN(len(from))] }
		var terms []string
		set := labels.Set{}
		for range 1 + random.IntN(3) {
			terms = append(terms, strings.NewReplacer("K", pick(keys), "V", pick(values), "W", pick(values)).Replace(pick(forms)))
			set[pick(keys)] = pick(values)
		}
		text := strings.Join(terms, ",")
		want, err := labels.Parse(text)
		got, ok := Parse(text)
		if ok != (err == nil) {
			t.Fatalf("seed %d: %q is valid: %t; apimachinery returns %v", seed, text, ok, err)
		}
		if !ok {
			continue
		}
		if got.String() != want.String() || got.Matches(set.Lookup) != want.Matches(set) {
			t.Fatalf("seed %d: on %v, got %q, %t; want %q, %t", seed, set, got, got.Matches(set.Lookup), want, want.Matches(set))
		}
		if want.Matches(set) {
			matches++
		}
	}
	if matches < 500 {
		t.Errorf("only %d selectors match their labels", matches)
	}
}
