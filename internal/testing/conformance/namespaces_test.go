package conformance

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestEveryFigureMatchesClientGo(t *testing.T) {
	files, _ := filepath.Glob("../../figure/catalog/scenarios/*.iq")
	if len(files) == 0 {
		t.Fatal("found no figures")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		// client-go alone cannot run a controller. TestScenarioFiles in priority/loop runs it on controller-runtime.
		if l, err := scenarios.Parse(file, string(text)); err == nil && l.Program() != nil {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			if found := differences(t, string(text)); found != "" {
				t.Error(found)
			}
		})
	}
}

func differences(t *testing.T, text string) string {
	l, err := scenarios.Parse("own.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	if why := linked.MissingCall(l); why != "" {
		t.Skipf("%s, so TestDirectCallsMatchOtherVersions checks it", why)
	}
	var found strings.Builder
	for _, engine := range comparedHere(l.Engines) {
		seen := verify(t, func(format string, args ...any) { fmt.Fprintf(&found, format+"\n", args...) }, l, engine)
		if seen.Compared() == 0 {
			t.Errorf("nothing was compared on %s", engine)
		}
	}
	return found.String()
}

// The name web is unique until the second namespace appears.
const twoNamespaces = `id: own
engines: classic atomic coalesced
workers: W1
indexes: namespace nodeName
server: shop/web@1/n1 shop/db@2/n2

start
run until idle
----
S={web@1 db@2}  node={web:n1 db:n2}  I={shop:[db web] n1:[web] n2:[db]}

W1 read shop/web => web@1
W1 read shop/db => shop/db@2
create workshop/web n2
run until idle
----
S={shop/web@1 workshop/web@3 db@2}  node={shop/web:n1 workshop/web:n2 db:n2}
I={shop:[db shop/web] workshop:[workshop/web] n1:[shop/web] n2:[db workshop/web]}
`

func TestNamespacesAndSeveralIndexesAreCompared(t *testing.T) {
	if found := differences(t, twoNamespaces); found != "" {
		t.Fatal(found)
	}
	for right, wrong := range map[string]string{
		"shop/web@1 workshop/web@3": "shop/web@3 workshop/web@1",
		"workshop:[workshop/web]":   "workshop:[shop/web]",
		"n1:[shop/web]":             "n1:[workshop/web]",
		"=> shop/db@2":              "=> workshop/db@2",
	} {
		if differences(t, strings.Replace(twoNamespaces, right, wrong, 1)) == "" {
			t.Errorf("%s instead of %s was accepted", wrong, right)
		}
	}
}
