package router_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestThePlayerShowsAReplay(t *testing.T) {
	s := (&liveSession{pods: 3}).connect(t, "#p=live&view=store")
	s.deliver(router.Started{})
	s.elapse(5 * time.Second)
	s.event("MODIFIED", 1)
	s.elapse(time.Second)
	wantEffect(t, s.Update(s.at, live.Follow{}), "move step")
	s.deliver(stage.Arrived{})
	if first, _, at := s.Mode().Span(); at != first || s.Hash.View != "" {
		t.Errorf("the replay opens at step %d with the view %q", at, s.Hash.View)
	}
	wantEffect(t, s.Update(s.at, stage.Proceed{}), "move step")
	s.deliver(stage.Arrived{})
	s.wantHeadline("FIFO")

	shoot := s.Update(s.at, live.SaveGIF{})[0].(effect.Shoot)
	if svg, _, _, ok := shoot.Next(); !ok || svg == "" {
		t.Error("the GIF has no frame")
	}
	wantEffect(t, s.Update(s.at, router.Escape{}), "end shoot")
	s.deliver(share.FilmMade{N: shoot.N})
	if s.Live.Model.Frozen() || s.Share.State.Said != nil {
		t.Errorf("after Escape, paused is %t and Share says %q", s.Live.Model.Frozen(), s.Tell(s.Share.State.Said))
	}
}
