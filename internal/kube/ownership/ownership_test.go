package ownership

import (
	"strings"
	"testing"
)

func TestChain(t *testing.T) {
	for _, c := range []struct{ name, edges, want string }{
		{"nothing", "deploy>rs", "w"},
		{"through other kinds", "rs>pod deploy>rs w>deploy", "w deploy rs pod"},
		{"side by side", "w>cm w>svc", "w cm svc"},
		{"the Pods stay if not all fit", "w>cm w>svc w>deploy deploy>rs rs>pod", "w deploy rs pod"},
		{"a short branch leaves room", "w>cm w>svc w>sts sts>pod", "w sts pod cm"},
		{"two owners of one kind", "w>job w>sts job>pod sts>pod", "w job sts pod"},
		{"a cycle through the top", "w>a a>w", "w a"},
		{"a cycle below the top", "w>a a>b b>a", "w a b"},
		{"a kind that owns itself", "w>w w>a a>a a>b", "w a b"},
	} {
		var g Graph
		for edge := range strings.FieldsSeq(c.edges) {
			owner, owned, _ := strings.Cut(edge, ">")
			g.Edges = append(g.Edges, Edge{owner, owned})
		}
		if got := strings.Join(g.Chain("w", 4), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
