package versions

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/testing/randomcalls"
	"github.com/informerscope/informerscope/scenarios"
)

// compareRandomCalls compares some scenarios for each combination of options.
func compareRandomCalls(t *testing.T, o *Oracle, rounds int) {
	hasRemoved := o.Version.Minor() < removedIn
	all := Seen{}
	for seed := range uint64(rounds * randomcalls.Headers) {
		for what, n := range sameOnClientGo(t, o, randomcalls.Scenario(seed, hasRemoved)) {
			all[what] += n
		}
	}
	t.Logf("%s: %d values: %v", o.Version, all.Compared(), all)
	for _, v := range append(sim.Methods(state.LoneFIFO), sim.Methods(state.LoneIndexer)...) {
		if all[v.Name] == 0 && (hasRemoved || v.Name != "AddIfNotPresent") {
			t.Errorf("%s was never compared", v.Name)
		}
	}
}

// checkRemovedCalls checks that the version refuses exactly the calls that Try skips.
func checkRemovedCalls(t *testing.T, o *Oracle) {
	for _, call := range []string{"AddIfNotPresent a", "Pop ErrRequeue", "Get a", "GetByKey a", "List", "ListKeys", "KeyOf a"} {
		l, err := scenarios.Parse("test.iq", "id: x\nstructure: DeltaFIFO\n\nAdd a\n"+call)
		if err != nil {
			t.Fatal(err)
		}
		run, steps, err := Play(l, l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		differs := false
		err = o.Compare(func(string, ...any) { differs = true }, run, steps, Seen{})
		if skipped := o.Version.MissingCall(l); err != nil || differs != strings.HasPrefix(skipped, call) {
			t.Errorf("%s on %s: differs=%t, skipped=%q, error %v", call, o.Version, differs, skipped, err)
		}
	}
}

func TestDirectCallsMatchClientGo(t *testing.T) {
	o := inProcess(t)
	compareRandomCalls(t, o, 10)
	checkRemovedCalls(t, o)
}

func TestIndexOfAnInformerMatchesClientGo(t *testing.T) {
	seen := sameOnClientGo(t, inProcess(t), `id: x
indexes: node=.spec.nodeName app=.metadata.labels.app
server: a@1/n1 b@2/n1 c@3/n2

update c | metadata: {labels: {app: web}}
start
run until idle
Index node a => 2
Index node a n2 => 1
Index app a => 0
Index image a => NoIndex
Index app new => 1
| metadata: {labels: {app: web}}
----
found={c}  examined=1

GetIndexers => 2
----
found={app node}
`)
	if seen["Index"] != 5 || seen["found"] != 2 {
		t.Errorf("compared %v", seen)
	}
}

func TestSplitIndexMatchesClientGo(t *testing.T) {
	sameOnClientGo(t, inProcess(t), `id: x
structure: Indexer
indexes: user=split(.metadata.annotations.users)

Add a | metadata: {annotations: {users: "ann,bob"}}
Add b | metadata: {annotations: {users: "bob, cy,,bob"}}
ByIndex user bob => 2
Update b | metadata: {annotations: {users: "ann"}}
ByIndex user bob => 1
Delete a
ListIndexFuncValues user => 1
`)
}
