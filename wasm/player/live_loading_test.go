package player

import (
	"strings"
	"testing"
)

func TestLiveCountsTheObjectsThatItLoads(t *testing.T) {
	s := &liveSession{Player: newPlayer(), tb: t, at: start, pods: 600}
	// next answers every request up to the list or the watch, and returns that one.
	var next func(Msg) Effect
	next = func(m Msg) (held Effect) {
		for _, e := range s.Update(s.at, m) {
			switch request := e.(type) {
			case Watch:
				held = e
			case Get:
				if request.What == "list" {
					held = e
					continue
				}
				code, body := s.respond(request)
				if later := next(Got{Run: request.Run, Gen: request.Gen, What: request.What, Code: code, Body: []byte(body)}); later != nil {
					held = later
				}
			}
		}
		return held
	}
	list := next(Opened{Hash: "#p=live"}).(Get)
	s.elapse(2 * tickMoving)
	s.wantHeadline("Loading 600 objects")
	if _, rest, _ := s.Headline(); strings.Contains(rest, "0 objects") {
		t.Errorf("while loading, the kicker is %q", rest)
	}
	_, body := s.respond(list)
	held := next(Got{Run: list.Run, Gen: list.Gen, What: "list", Code: 200, Body: []byte(body)})
	for i := 0; held == nil && i < 10; i++ {
		s.at = s.at.Add(tickMoving)
		held = next(Rang{Name: "live.tick"})
	}
	watch := held.(Watch)
	s.elapse(2 * tickMoving)
	s.wantHeadline("Opening the watch")
	s.deliver(WatchOpened{Run: watch.Run, Gen: watch.Gen})
	s.elapse(2 * tickMoving)
	s.wantHeadline("600 objects")
}
