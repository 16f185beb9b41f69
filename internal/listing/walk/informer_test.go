//go:build !js

package walk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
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
		relist  = "partition; delete b; create c n1; heal error(410); run until list"
		repeats = "hold controller; update a n2; update b; update a n3; run until idle; release controller"
		images  = "update a | spec: {containers: [{image: z}, {image: x}]}; update a | spec: {containers: [{image: x}]}"
	)
	lib := must(listing.Parse(listing.Pack(notes.All(), nil)))
	for _, c := range []struct{ engine, commands, line, want string }{
		{"classic", relist, "Replace:637", "keys = [a]; keys = [a c]"},
		{"classic", relist, "Replace:671", "true: a is listed; false: b is not listed"},
		{"classic", relist, "Replace:678", "last known: b@2"},
		{"ordered", relist, "addToItems_locked:284", "Deleted b@2 goes last; Replaced a@1 goes last; Replaced c@4 goes last"},
		{"atomic", relist, "processReplacedAllInfo:1025", "the cache becomes [a c]"},
		{"atomic", relist, "addKeyToIndex:235", "true: n1 has no entry; false: n1 has an entry"},
		{"atomic", relist, "watch:606", `WATCH from version "4"`},
		{"classic", "hold controller; update a; delete a", "queueActionInternalLocked:527", "a: [Updated]; a: [Updated Deleted]"},
		{"classic", "restart; start", "Pop:582", "initial keys left: 1; initial keys left: 0"},
		{"ordered", "restart; start", "Pop:415", "initial deltas left: 1; initial deltas left: 0"},
		{"atomic", images, "updateSingleIndex:185", "old: [n1]; old: []; old: [n1]; old: [z x]"},
		{"atomic", images, "updateSingleIndex:218", "a joins z; a joins x; a is back in x"},
		{"coalesced", repeats, "PopBatch:521", "a joins the batch; b joins the batch; a joins the batch again"},
		{"coalesced", repeats, "processDeltasInBatch:953", "later, for a: @1 → @3; later, for b: @2 → @4; later, for a: @3 → @5"},
		{"coalesced", repeats, "Transaction:291", "true: a is written again later; false: the last write of b; false: the last write of a"},
		{"coalesced", repeats, "updateLocked:328", "b@2; a@1"},
		{"coalesced", repeats, "deleteKeyFromIndex:247", "a leaves n1"},
		{"atomic", repeats, "PopBatch:523", "taken: 2, up to the second a; deltas taken: 1"},
		{"classic", "update a n2; delete a", "deleteKeyFromIndex:251", "true: no key is left; false: keys left: 1"},
		{"classic", "update a", "processDeltas:864", "a: @1 → @3"},
		{"atomic", "update a; run until idle; update b", "pop:1529", "now in the ring: 1; now in the ring: 2"},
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
		{"batched", "update a; update a; reflector read; reflector read", "batch-ends-at-repeat", "v0.37"},
		{"atomic", "update a; update a; reflector read; reflector read", "batch-ends-at-repeat", "v0.37"},
	} {
		hasRemark := func(call walk.Call) bool { return call.Remark == c.remark && call.Version == c.version+".0" }
		if !slices.ContainsFunc(informerWalk(c.engine, c.commands).Calls, hasRemark) {
			t.Errorf("%s on %s: no call has the remark %s about %s", c.commands, c.engine, c.remark, c.version)
		}
		if slices.ContainsFunc(informerWalk("coalesced", c.commands).Calls, hasRemark) {
			t.Errorf("%s: the pinned version's engine has the remark %s", c.commands, c.remark)
		}
	}
}

func TestTheDiagramChangesAtTheLineThatWrites(t *testing.T) {
	writers := map[trace.Op]string{
		trace.FIFOPush: "queueActionInternalLocked:525 queueActionInternalLocked:527 dedupDeltas:452 addToItems_locked:284",
		trace.StorePut: "updateLocked:329 Replace:400",
		trace.StoreDel: "deleteLocked:359 Replace:400",
		trace.IndexAdd: "addKeyToIndex:239 updateSingleIndex:218 Replace:400",
		trace.IndexDel: "deleteKeyFromIndex:247 updateSingleIndex:215 updateSingleIndex:218 Replace:400",
		trace.NotePush: "pop:1526 pop:1529",
		trace.ReflRV:   "list:781 watchList:906 handleAnyWatch:1076",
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
				if skipsWrite(w, line.At(n).Name(e.Key)) && strings.Contains(got, "Locked:") {
					continue // see TestASkippedWriteIsNeverDrawn
				}
				if !slices.Contains(strings.Fields(writers[e.Op]), got) {
					t.Errorf("%s, step %d: %s shows at %s, want one of %s", name, n, e.Op, got, writers[e.Op])
				}
			}
		}
	})
}

// skipsWrite reports whether a transaction of a walk skips a write of a key.
func skipsWrite(w *walk.Walk, key string) bool {
	return slices.ContainsFunc(w.Stops, func(stop walk.Stop) bool {
		return w.Calls[stop.Call].Func.Name == "threadSafeMap.Transaction" && stop.Line == 292 && valueOf(stop, "key") == key
	})
}

// contents returns each object and each index entry of the store.
func contents(s *state.State) (all []string) {
	for _, item := range s.Store.Items {
		all = append(all, s.Name(item.Key)+"@"+s.Recorder().Object(item.Object).RV)
	}
	for _, entry := range s.Index {
		for _, key := range entry.Keys {
			all = append(all, entry.Name+":"+s.Name(key))
		}
	}
	slices.Sort(all)
	return all
}

func TestASkippedWriteIsNeverDrawn(t *testing.T) {
	lessons := linecheck.Rare(t)
	l := lessons[slices.IndexFunc(lessons, func(l *scenarios.Lesson) bool { return l.ID == "informer-repeated-keys" })]
	line := timeline.Played(must(l.Run("coalesced")))
	for n := 1; n <= line.Last(); n++ {
		s, w, after := line.At(n-1).Clone(), stepview.Walk(line, n), contents(line.At(n))
		if !skipsWrite(w, "a") {
			t.Errorf("step %d skips no write", n)
		}
		possible := append(contents(s), after...)
		for _, e := range walk.InSourceOrder(s, line.Events(n)) {
			s.Apply(e)
			isDrawn := slices.ContainsFunc(w.Stops, func(stop walk.Stop) bool { return stop.Moment.Seq == e.Seq })
			for _, shown := range contents(s) {
				if isDrawn && !slices.Contains(possible, shown) {
					t.Errorf("step %d: a line shows %s, which client-go never stores", n, shown)
				}
			}
		}
		if got := contents(s); !slices.Equal(got, after) {
			t.Errorf("step %d ends with %v, want %v", n, got, after)
		}
	}
}
