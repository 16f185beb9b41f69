package codepath

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestOrigins(t *testing.T) {
	kinds := map[byte]trace.BlockKind{'R': trace.BlockReconcile, 'f': trace.BlockFunc, 'c': trace.BlockClosure, 't': trace.BlockThen, 'a': trace.BlockAfter, 'r': trace.BlockReturn}
	// A block is its function, its kind, and the function that a return calls.
	for blocks, want := range map[string]string{
		"AR Bf Cf Ct Cr Bt Br At Ar":  "BC",
		"AR Bf Bt Br Dc Dr At Ar":     "B", // a deferred literal
		"AR Bf Bt Br Aa ArS Sf Sa Sr": "B", // return result, save()
		"AR Bf Bt Br Aa Ar":           "",  // any earlier call can have made the result
		"AR Bf Ba Br Aa Ar":           "",
		"AR Bf Bt Br Aa At Ar":        "",
		"AR Bf":                       "",
	} {
		var p Path
		next := map[string]int{}
		for i, b := range strings.Fields(blocks) {
			p.Blocks = append(p.Blocks, Block{Func{Name: b[:1]}, next[b[:1]], trace.Block{Kind: kinds[b[1]], First: i + 1, Call: b[2:]}})
			next[b[:1]]++
		}
		got := ""
		for _, b := range p.Origins() {
			got += b.Func.Name
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", blocks, got, want)
		}
	}
}
