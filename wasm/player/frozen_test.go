package player

import (
	"fmt"
	"strings"
	"testing"
	"time"

	livescreen "github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/story/tell"
)

var backToLive = Forward{Msg: livescreen.Resume{}}

// What a server, the time and the reader's knobs can bring while the page looks at one moment.
var whileFrozen = map[string][]Msg{
	"nothing but time":    nil,
	"objects":             {liveFrame("ADDED", "p5", 30), liveFrame("ADDED", "p6", 31), liveFrame("ADDED", "p7", 32), liveFrame("MODIFIED", "p1", 33)},
	"a delete":            {liveFrame("DELETED", "p1", 30)},
	"a watch that ends":   {WatchClosed{Run: 2, Gen: 1, Reason: "closed"}},
	"a watch that breaks": {WatchClosed{Run: 2, Gen: 1, Reason: "broken"}, WatchClosed{Run: 2, Gen: 1, Reason: "refused"}},
	"no cluster":          {Got{Run: 1, What: "info", Code: 200, Body: []byte(`{"upstream":{"state":"down","reason":"UpstreamUnreachable"}}`)}},
	"no server":           {Got{Run: 1, What: "info", Reason: "refused"}},
	"a page out of sight": {Hidden{On: true}, Hidden{}},
	"knobs":               {LiveKnob{Name: "failure", V: 1}, LiveKnob{Name: "duration", V: 3}},
}

func liveFrame(kind, name string, rv int) Msg {
	return WatchFrame{Run: 2, Gen: 1, Frame: []byte(fmt.Sprintf(`{"type":%q,"object":{"metadata":{"name":%q,"namespace":"shop","resourceVersion":"%d","uid":%q}}}`, kind, name, rv, name))}
}

// busyLive is live mode after a minute in which pods came faster than they were worked off, and the
// moment of it.
func busyLive(t *testing.T) (*Player, time.Time) {
	t.Helper()
	p, now := livePage(t), start
	p.Update(now, WatchOpened{Run: 2, Gen: 1})
	p.Update(now, LiveKnob{Name: "failure", V: 0})
	p.Update(now, LiveKnob{Name: "duration", V: 2})
	p.Update(now, WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"1","annotations":{"k8s.io/initial-events-end":"true"}}}}`)})
	for s := range 60 {
		for i := range 3 {
			p.Update(now, liveFrame("ADDED", fmt.Sprintf("q%d-%d", s, i), 2+s))
		}
		now = now.Add(time.Second)
		p.Update(now, Rang{Name: "live.tick"})
	}
	return p, now
}

// TestAFrozenMomentStandsInWordsAndNumbers holds that what is heard, said and read of a frozen moment stays
// as it was, whatever comes and however long it lasts; the curve of the queue alone goes on. Who follows
// again hears of the present.
func TestAFrozenMomentStandsInWordsAndNumbers(t *testing.T) {
	for name, brings := range whileFrozen {
		p, now := busyLive(t)
		tells := func() string {
			_, rest, line := p.Headline()
			all, at, _ := p.Readings()
			d := p.app().Canvas.Scene(p.Shown()).Detail
			return strings.Join([]string{"heard: " + p.Heard(), "headline: " + rest + ": " + line, fmt.Sprintf("step %d at %d", p.Here().Step, p.Moment()),
				fmt.Sprintf("metrics: %+v", all[at]), fmt.Sprintf("a second: %.1f adds, %.1f gets", d.Adds, d.Gets)}, "\n")
		}
		p.Update(now, Toggle{})
		was := tells()
		for _, m := range brings {
			p.Update(now.Add(time.Second/2), m)
		}
		for s := range 90 {
			now = now.Add(time.Second)
			p.Update(now, Rang{Name: "live.tick"})
			if got := tells(); got != was {
				t.Fatalf("%s, frozen for %d s: %s\nwas\n%s", name, s+1, firstDifference(was, got), was)
			}
		}
		p.Update(now, backToLive)
		_, _, away := p.Live.Spoke()
		apart := away || !p.Shown().Refl.Open // which is told once it has lasted
		if heard, is := p.Heard(), p.Tell((tell.Live{State: p.Shown(), Name: "pods"}).Summary()); !apart && heard != is {
			t.Errorf("%s, following again: heard is %q, want %q", name, heard, is)
		}
	}
}
