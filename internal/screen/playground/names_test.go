package playground

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
)

func TestAMenuShowsTheLabelsOfTheDiagram(t *testing.T) {
	const pod = "checkout-service-7d9c6b5f48-x2k9p"
	long := strings.Repeat("payment-", 7) + "x2k9p"
	used := []string{"production/" + pod, "shop/web", "blog/web", "shop/a", long}
	p := Pipeline{Legend: diagram.NewLegend(used)}
	keys := append(slices.Clone(used), "a", "default/p1")
	choice := p.choice(KeyChoice, keys, used[0])
	if want := []string{pod, "shop/web", "blog/web", "shop/a", p.Legend.Label(long), "a", "p1"}; !slices.Equal(choice.Labels, want) {
		t.Errorf("the labels are %q, want %q", choice.Labels, want)
	}
	c := Controls{Say: sayIn("en")}
	if shown := c.choice(Group{Choice: choice}).TextContent(); strings.Count(shown, pod) != 2 {
		t.Errorf("the closed menu and its option should both show %s: %q", pod, shown)
	}
}
