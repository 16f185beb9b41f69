package conformance

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
)

func TestEveryFigureHoldsOnClientGo(t *testing.T) {
	for _, f := range catalog.All {
		text, err := os.ReadFile("../../figure/catalog/scenarios/" + f.ID + ".iq")
		if err != nil {
			t.Fatal(err)
		}
		l, err := scenarios.Parse(f.ID+".iq", string(text))
		if err != nil {
			t.Fatal(err)
		}
		if l.Program() != nil {
			t.Logf("%s is a control loop, so TestScenarioFiles in priority/loop checks it", f.ID)
			continue
		}
		if why := linked.MissingCall(l); why != "" {
			t.Logf("%s: %s, so TestDirectCallsMatchOtherVersions checks it", f.ID, why)
			continue
		}
		if l.Unverified != "" {
			t.Logf("%s is unverified: %s", f.ID, l.Unverified)
			continue
		}
		for _, engine := range comparedHere(l.Engines) {
			seen := verify(t, t.Errorf, l, engine)
			if seen.Compared() == 0 {
				t.Errorf("%s on %s: nothing was compared", f.ID, engine)
			}
			t.Logf("%s on %s: %s", f.ID, engine, seen)
		}
	}
}

func TestRandomFieldsAndLookupsHoldOnClientGo(t *testing.T) {
	const withFields = 5 // the number of such a script
	seeds := uint64(25)
	if testing.Short() {
		seeds = 3
	}
	for _, engine := range comparedHere(machine.EngineNames()) {
		for seed := range seeds {
			l, text, err := versions.Random(machine.EngineNamed(engine), seed, withFields)
			if err != nil {
				t.Fatal(err)
			}
			seen := verify(t, t.Errorf, l, engine)
			if failures := l.Check(); t.Failed() || failures != nil || min(seen["I"], seen["found"], seen["examined"], seen["calls"]) == 0 {
				t.Fatalf("seed %d: compared %s; %v\n%s", seed, seen, failures, text)
			}
		}
	}
}

func TestNamespacedKeysAndLookupsAreComparedWithClientGo(t *testing.T) {
	const text = `id: keys
engines: classic
workers: W1
handlers: h1
indexes: namespace name
transform: fail=.metadata.name=bad
server: shop/web@5/n1 web/db@6/n2

start
run until idle
W1 Get => shop/web
W1 read => shop/web@5
AddRateLimited shop/web
create shop/bad
run until idle
W1 update web/db
reflector read
----
F=[web/db:[Updated@8]]

run until idle
W1 List -n shop => 1
----
S={shop/web@5 db@8}  q=[web/db]  p={shop/web:W1}  rq={shop/web:1}  heap=[shop/web@5ms]  node={shop/web:n1 db:n2}
I={name=web:[shop/web] namespace=web:[web/db] ...}  I={web:[web] web:[db] ...}  found={shop/web}  examined=1
`
	for _, c := range []struct{ right, wrong, want string }{
		{},
		{"found={shop/web}", "found={web/db}", "client-go says found={web}"},
		{"examined=1", "examined=2", "client-go says examined=1"},
		{"name=web:[shop/web]", "namespace=web:[shop/web]", "name=web:{web}"},
		{"=> 1", "=> 2", "W1 List -n shop => 1"},
	} {
		l, err := scenarios.Parse("keys.iq", strings.Replace(text, c.right, c.wrong, 1))
		if err != nil {
			t.Fatal(err)
		}
		said := ""
		verify(t, func(format string, args ...any) { said += fmt.Sprintf(format, args...) }, l, "classic")
		isRight := c.want == ""
		if !strings.Contains(said, c.want) || isRight != (said == "") || isRight != (l.Check() == nil) {
			t.Errorf("with %q: client-go says %q and the simulator %q, want %q", c.wrong, said, l.Check(), c.want)
		}
	}
}
