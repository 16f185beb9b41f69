package figure_test

import (
	"strings"
	"testing"
)

func TestAFigureOnTheFallbackEngineNamesItsVersions(t *testing.T) {
	const steps = "start\nrun until idle\ncreate p1@11\nupdate p1@12\nreflector read\nreflector read\ncontroller pop\n"
	for _, c := range []struct {
		options, assertion string
		isNamed            bool
	}{
		{"format: svg\nplain: true\n", "F=[p1:Updated@12]", true},
		{"format: html\n", "F=[p1:Updated@12]", true},
		{"format: svg\nplain: true\nengine: atomic\n", "F=[p1:Updated@12]", false},
		{"format: svg\nplain: true\n", "F=[]", false},
	} {
		d := mustDraw(t, c.options+steps+"----\n"+c.assertion+"\n")
		names := false
		for _, f := range d.Files {
			names = names || strings.Contains(string(f.Data), "client-go 0.36 and 0.37")
		}
		warns := strings.Contains(strings.Join(d.Warnings, "\n"), "engines: atomic")
		if names != c.isNamed || warns != c.isNamed {
			t.Errorf("%q with %s: names the versions: %t, warnings: %q", c.options, c.assertion, names, d.Warnings)
		}
	}
}
