package router_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	livescreen "github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

var backToLive = livescreen.Resume{}

// What a server, the time and the reader's knobs can bring while the page looks at one moment.
var whileFrozen = map[string][]screen.Msg{
	"nothing but time":    nil,
	"objects":             {liveFrame("ADDED", "p5", 30), liveFrame("ADDED", "p6", 31), liveFrame("ADDED", "p7", 32), liveFrame("MODIFIED", "p1", 33)},
	"a delete":            {liveFrame("DELETED", "p1", 30)},
	"a watch that ends":   {livescreen.WatchClosed{Run: 2, Gen: 1, Reason: "closed"}},
	"a watch that breaks": {livescreen.WatchClosed{Run: 2, Gen: 1, Reason: "broken"}, livescreen.WatchClosed{Run: 2, Gen: 1, Reason: "refused"}},
	"no cluster":          {effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(`{"feeds":[{"resource":"pods","state":"stale","trouble":"UpstreamUnreachable"}]}`)}},
	"no server":           {effect.Got{Run: 1, What: "info", Reason: "refused"}},
	"a page out of sight": {effect.Hidden{On: true}, effect.Hidden{}},
	"knobs":               {livescreen.Knob{Name: "failure", V: 1}, livescreen.Knob{Name: "duration", V: 3}},
}

func liveFrame(kind, name string, rv int) screen.Msg {
	return livescreen.WatchFrame{Run: 2, Gen: 1, Frame: []byte(fmt.Sprintf(`{"type":%q,"object":{"metadata":{"name":%q,"namespace":"shop","resourceVersion":"%d","uid":%q}}}`, kind, name, rv, name))}
}

// busyLive is live mode after a minute in which pods came faster than they were worked off, and the
// moment of it.
func busyLive(t *testing.T) (*router.Router, time.Time) {
	t.Helper()
	p, now := livePage(t), start
	p.Update(now, livescreen.WatchOpened{Run: 2, Gen: 1})
	p.Update(now, livescreen.Knob{Name: "failure", V: 0})
	p.Update(now, livescreen.Knob{Name: "duration", V: 2})
	p.Update(now, livescreen.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"1","annotations":{"k8s.io/initial-events-end":"true"}}}}`)})
	for s := range 60 {
		for i := range 3 {
			p.Update(now, liveFrame("ADDED", fmt.Sprintf("q%d-%d", s, i), 2+s))
		}
		now = now.Add(time.Second)
		p.Update(now, effect.Rang{Name: "live.tick"})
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
			_, rest, line := p.Mode().Headline()
			all, at, _ := p.Panels.Readings()
			d := p.Canvas.Scene(p.Shown()).Detail
			return strings.Join([]string{"heard: " + p.Mode().Heard(), "headline: " + rest + ": " + line, fmt.Sprintf("step %d at %d", p.Here().Step, p.Moment()),
				fmt.Sprintf("metrics: %+v", all[at]), fmt.Sprintf("a second: %.1f adds, %.1f gets", d.Adds, d.Gets)}, "\n")
		}
		p.Update(now, stage.Toggle{})
		was := tells()
		for _, m := range brings {
			p.Update(now.Add(time.Second/2), m)
		}
		for s := range 90 {
			now = now.Add(time.Second)
			p.Update(now, effect.Rang{Name: "live.tick"})
			if got := tells(); got != was {
				t.Fatalf("%s, frozen for %d s: %s\nwas\n%s", name, s+1, firstDifference(was, got), was)
			}
		}
		p.Update(now, backToLive)
		_, _, away := p.Live.Model.Spoke()
		apart := away || !p.Shown().Refl.Open // which is told once it has lasted
		if heard, is := p.Mode().Heard(), p.Tell((tell.Live{State: p.Shown(), Name: "pods"}).Summary()); !apart && heard != is {
			t.Errorf("%s, following again: heard is %q, want %q", name, heard, is)
		}
	}
}
