package router_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/activity"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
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

// Released programs use these members. The API check does not look inside an alias.
func TestLiveKeepsItsReleasedMembers(t *testing.T) {
	l := &live.Live{Info: live.Info{Feeds: []live.Feed{{}}, Resources: []live.Resource{{}}}, Res: feed.Resource{}, Ready: true, Workers: 1, Seconds: 1, Failing: 0, Find: "", TooMany: 0, Namespaces: nil}
	var released interface {
		AtFirst() bool
		Busiest() ([]activity.Object, time.Duration)
		CanSkip() bool
		ClusterWide(feed.Resource) bool
		Filter(*state.State, []trace.ID) []trace.ID
		Fresh() (time.Duration, time.Duration, string)
		Frozen() bool
		Object() (string, string)
		Spoke() (time.Time, time.Duration, bool)
		Trouble(feed.Resource) string
		Warnings() int
		Where() string
	} = l
	if !released.AtFirst() || released.CanSkip() {
		t.Error("a view without an informer has steps or a backlog")
	}
}
