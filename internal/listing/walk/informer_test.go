//go:build !js

package walk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/notes"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
	"github.com/informerscope/informerscope/scenarios"
)

// informerWalk returns the walk of some commands, on a synced informer with a@1 on n1 and b@2 on n2.
func informerWalk(engine, commands string) *walk.Walk {
	text := "id: notes\nengines: " + engine + `
handlers: h1=observe slow=1h
indexes: byNode=.spec.nodeName image=.spec.containers[*].image
server: a@1/n1 b@2/n2

step sync {
start
run until idle
}

step test {
` + strings.ReplaceAll(commands, "; ", "\n") + "\nrun until idle\n}\n"
	return stepview.Walk(timeline.Played(must(must(scenarios.Parse("notes.iq", text)).Run(engine))), 2)
}

func TestInformerNotesCarryTheValues(t *testing.T) {
	const (
		relist = "partition; delete b; create c n1; heal error(410); run until list"
		images = "update a | spec: {containers: [{image: z}, {image: x}]}; update a | spec: {containers: [{image: x}]}"
	)
	lib := must(listing.Parse(listing.Pack(notes.All(), nil)))
	for _, c := range []struct{ engine, commands, line, want string }{
		{"classic", relist, "Replace:636", "keys = [a]; keys = [a c]"},
		{"classic", relist, "Replace:670", "true: a is listed; false: b is not listed"},
		{"classic", relist, "Replace:677", "last known: b@2"},
		{"ordered", relist, "addToItems_locked:284", "Deleted b@2 goes last; Replaced a@1 goes last; Replaced c@4 goes last"},
		{"atomic", relist, "processReplacedAllInfo:1000", "the cache becomes [a c]"},
		{"atomic", relist, "addKeyToIndex:234", "true: n1 has no entry; false: n1 has an entry"},
		{"atomic", relist, "watch:605", `WATCH from version "4"`},
		{"classic", "hold controller; update a; delete a", "queueActionInternalLocked:526", "a: [Updated]; a: [Updated Deleted]"},
		{"classic", "restart; start", "Pop:581", "initial keys left: 1; initial keys left: 0"},
		{"ordered", "restart; start", "Pop:415", "initial deltas left: 1; initial deltas left: 0"},
		{"atomic", images, "updateSingleIndex:184", "old: [n1]; old: []; old: [n1]; old: [z x]"},
		{"atomic", images, "updateSingleIndex:217", "a joins z; a joins x; a is back in x"},
		{"classic", "update a n2; delete a", "deleteKeyFromIndex:250", "true: no key is left; false: keys left: 1"},
		{"classic", "update a", "processDeltas:860", "a: @1 → @3"},
		{"atomic", "update a; run until idle; update b", "pop:1471", "now in the ring: 1; now in the ring: 2"},
		{"atomic", "create c; create d; create e; run until idle; List", "ListAll:55", "found: [a b c d …]"},
	} {
		w := informerWalk(c.engine, c.commands)
		var got []string
		for _, stop := range w.Stops {
			if f := w.Calls[stop.Call].Func; fmt.Sprint(upstream.Short(f.Name), ":", stop.Line) == c.line {
				got = append(got, lib.Note("en", f, stop))
			}
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s on %s: %s says %q, want %q", c.commands, c.engine, c.line, got, c.want)
		}
	}
}

func TestABranchOfAnotherVersionHasARemark(t *testing.T) {
	for _, c := range []struct{ engine, commands, remark, version string }{
		{"classic", "restart; start", "synced-after-pop", "v0.32"},
		{"classic", "update a; reflector read; stop", "pops-after-stop", "v0.32"},
		{"coalesced", "update a; update a; reflector read; reflector read", "batch-repeats-key", "v0.38"},
	} {
		hasRemark := func(call walk.Call) bool { return call.Remark == c.remark && call.Version == c.version+".0" }
		if !slices.ContainsFunc(informerWalk(c.engine, c.commands).Calls, hasRemark) {
			t.Errorf("%s on %s: no call has the remark %s about %s", c.commands, c.engine, c.remark, c.version)
		}
		if slices.ContainsFunc(informerWalk("atomic", c.commands).Calls, hasRemark) {
			t.Errorf("%s: the pinned version's engine has the remark %s", c.commands, c.remark)
		}
	}
}

func TestTheDiagramChangesAtTheLineThatWrites(t *testing.T) {
	writers := map[trace.Op]string{
		trace.FIFOPush: "queueActionInternalLocked:524 queueActionInternalLocked:526 dedupDeltas:451 addToItems_locked:284",
		trace.StorePut: "updateLocked:325 Replace:396",
		trace.StoreDel: "deleteLocked:355 Replace:396",
		trace.IndexAdd: "addKeyToIndex:238 updateSingleIndex:217 Replace:396",
		trace.IndexDel: "deleteKeyFromIndex:246 updateSingleIndex:214 updateSingleIndex:217 Replace:396",
		trace.NotePush: "pop:1468 pop:1471",
		trace.ReflRV:   "list:780 watchList:905 handleAnyWatch:1075",
	}
	eachTimeline(append(linecheck.Published(t), linecheck.Rare(t)...), func(name string, line *timeline.Timeline) {
		for n := 1; n <= line.Last() && !line.IsLoop(); n++ {
			w := stepview.Walk(line, n)
			for _, e := range walk.InSourceOrder(line.At(n-1), line.Events(n)) {
				if writers[e.Op] == "" {
					continue
				}
				got := "no line"
				if at := slices.IndexFunc(w.Stops, func(stop walk.Stop) bool { return stop.Moment.Seq >= e.Seq }); at >= 0 {
					got = fmt.Sprint(upstream.Short(w.Calls[w.Stops[at].Call].Func.Name), ":", w.Stops[at].Line)
				}
				if call := line.At(n).Structure.Call; call.Method == "AddIfNotPresent" || call.Outcome == "requeued" {
					if got != "no line" {
						t.Errorf("%s, step %d: %s shows at %s, but the listed version cannot requeue", name, n, e.Op, got)
					}
					continue
				}
				if !slices.Contains(strings.Fields(writers[e.Op]), got) {
					t.Errorf("%s, step %d: %s shows at %s, want one of %s", name, n, e.Op, got, writers[e.Op])
				}
			}
		}
	})
}
