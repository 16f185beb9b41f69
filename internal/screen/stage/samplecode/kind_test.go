package samplecode

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
)

func TestTheControllerUsesTheScenariosKind(t *testing.T) {
	for kind, want := range map[string]string{"Ingress": "c.items.Ingresses(req.Namespace).Get(", "Node": "c.items.Get("} {
		code := ""
		for _, line := range Listing(Options{Config: sim.Config{Kind: kind}, Informer: true, Columns: 100}).Lines {
			code += line.Text + "\n"
		}
		if !strings.Contains(code, want) || strings.Contains(strings.ToLower(code), "pod") {
			t.Errorf("%s: want %s and no Pod:\n%s", kind, want, code)
		}
	}
}
