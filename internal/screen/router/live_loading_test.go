package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestLiveCountsTheObjectsThatItLoads(t *testing.T) {
	s := &liveSession{Router: newPlayer(), tb: t, at: start, pods: 600}
	// next answers every request up to the list or the watch, and returns that one.
	var next func(screen.Msg) effect.Shell
	next = func(m screen.Msg) (held effect.Shell) {
		for _, e := range s.Update(s.at, m) {
			switch request := e.(type) {
			case effect.Watch:
				held = e
			case effect.Get:
				if request.What == "list" {
					held = e
					continue
				}
				code, body := s.respond(request)
				if later := next(effect.Got{Run: request.Run, Gen: request.Gen, What: request.What, Code: code, Body: []byte(body)}); later != nil {
					held = later
				}
			}
		}
		return held
	}
	list := next(screen.Opened{Hash: "#p=live"}).(effect.Get)
	s.elapse(2 * tickMoving)
	s.wantHeadline("Loading 600 objects")
	if _, rest, _ := s.Mode().Headline(); strings.Contains(rest, "0 objects") {
		t.Errorf("while loading, the kicker is %q", rest)
	}
	_, body := s.respond(list)
	held := next(effect.Got{Run: list.Run, Gen: list.Gen, What: "list", Code: 200, Body: []byte(body)})
	for i := 0; held == nil && i < 10; i++ {
		s.at = s.at.Add(tickMoving)
		held = next(effect.Rang{Name: "live.tick"})
	}
	watch := held.(effect.Watch)
	s.elapse(2 * tickMoving)
	s.wantHeadline("Opening the watch")
	s.deliver(live.WatchOpened{Run: watch.Run, Gen: watch.Gen})
	s.elapse(2 * tickMoving)
	s.wantHeadline("600 objects")
}
