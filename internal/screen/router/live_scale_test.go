package router_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// tickMoving is how often the Live view ticks while something moves.
const tickMoving = 150 * time.Millisecond

// liveSession connects a player to a scripted server that supports summaries.
type liveSession struct {
	*router.Router
	tb        testing.TB
	at        time.Time
	pods, rv  int
	info      string // overrides fields of the info response
	forbidden string // the cause with which all namespaces are refused
	fields    string // what the parameter "fields" adds to each summary
	watch     effect.Watch
	requests  []string
	paints    int
}

func (s *liveSession) connect(tb testing.TB, link string) *liveSession {
	s.Router, s.tb, s.at = newPlayer(), tb, start
	s.deliver(screen.Opened{Hash: link})
	s.elapse(2 * time.Second)
	return s
}

func livePodName(i int) string { return fmt.Sprintf("checkout-7d9f8c6b5-%05d", i) }

func (s *liveSession) pod(i int) string {
	s.rv++
	return fmt.Sprintf(`{"metadata":{"namespace":"team-%d","name":%q,"uid":"u%d","resourceVersion":"%d"},"spec":{"nodeName":"n%d"}%s}`, i%40, livePodName(i), i, s.rv, i/100, s.fields)
}

func (s *liveSession) push(frame string) {
	s.deliver(live.WatchFrame{Run: s.watch.Run, Gen: s.watch.Gen, Frame: []byte(frame)})
}

func (s *liveSession) event(kind string, i int) {
	s.push(`{"type":"` + kind + `","object":` + s.pod(i) + `,"changed":["status.phase"]}`)
}

func (s *liveSession) deliver(m screen.Msg) {
	s.at = s.at.Add(time.Microsecond)
	for _, e := range s.Update(s.at, m) {
		switch e := e.(type) {
		case effect.Show, effect.Move:
			s.paints++
		case effect.Get:
			s.requests = append(s.requests, e.URL)
			code, body := s.respond(e)
			s.deliver(effect.Got{Run: e.Run, Gen: e.Gen, What: e.What, Code: code, Body: []byte(body)})
		case effect.Watch:
			s.requests, s.watch = append(s.requests, e.URL), e
			s.deliver(live.WatchOpened{Run: e.Run, Gen: e.Gen})
			if e.Initial {
				for i := range s.pods {
					s.event("ADDED", i)
				}
				s.push(fmt.Sprintf(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"%d","annotations":{"k8s.io/initial-events-end":"true"}}}}`, s.rv))
			}
		}
	}
}

func (s *liveSession) respond(get effect.Get) (code int, body string) {
	switch {
	case get.What == "info":
		return 200, `{"resources":[{"version":"v1","resource":"pods","namespaced":true},{"version":"v1","resource":"nodes"}],"start":{"resource":"pods"}` + s.info + `}`
	case s.forbidden != "" && !strings.Contains(get.URL, "/namespaces/"):
		return 403, `{"message":"no","details":{"causes":[{"reason":"` + s.forbidden + `"}]}}`
	case get.What == "count":
		return 200, fmt.Sprintf(`{"count":%d,"namespaces":{"team-0":1}}`, s.pods)
	case get.What == "list":
		items := make([]string, s.pods)
		for i := range items {
			items[i] = s.pod(i)
		}
		return 200, fmt.Sprintf(`{"kind":"PodList","metadata":{"resourceVersion":"%d"},"items":[%s]}`, s.rv, strings.Join(items, ","))
	}
	return 200, fmt.Sprintf(`{"metadata":{"resourceVersion":"%d"},"status":{"phase":"Running"}}`, s.rv)
}

func (s *liveSession) elapse(d time.Duration) {
	for range d / tickMoving {
		s.at = s.at.Add(tickMoving)
		s.deliver(effect.Rang{Name: "live.tick"})
	}
}

func (s *liveSession) wantHeadline(want string) {
	s.tb.Helper()
	if _, rest, line := s.Mode().Headline(); !strings.Contains(rest+" "+line, want) {
		s.tb.Errorf("the headline is %q %q, want %q", rest, line, want)
	}
}

func (s *liveSession) wantRequests(part string, want int) {
	s.tb.Helper()
	if got := strings.Count(strings.Join(s.requests, " "), part); got != want {
		s.tb.Errorf("%d requests contain %q, want %d: %q", got, part, want, s.requests)
	}
}

func TestLiveHoldsAFullStoreThroughASkipAndARelist(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	s := (&liveSession{pods: feed.MaxSummaries}).connect(t, "#p=live")
	s.wantHeadline("50000 objects")
	s.wantRequests("sendInitialEvents", 0)
	s.deliver(live.Skip{})
	s.elapse(4 * time.Second)
	if queued := len(s.Shown().Queue); queued > 0 {
		t.Errorf("%d keys are still queued", queued)
	}
	s.event("MODIFIED", 31234)
	s.elapse(tickMoving)
	s.wantHeadline("`" + livePodName(31234) + "` changed")
	if !s.Live.Model.Moving() {
		t.Error("a reconcile takes no time after the skip")
	}
	s.deliver(stage.Plan{Of: pipeline.Store})
	picture, _ := s.Canvas.Picture()
	s.deliver(stage.Plan{Of: pipeline.All})
	if !strings.Contains(fmt.Sprint(picture.Shapes), "obj:store:team-34/"+livePodName(31234)) {
		t.Error("the store does not show the object that just changed")
	}

	s.pods--
	s.push(`{"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}}`)
	s.elapse(5 * time.Second)
	s.wantHeadline("49999 objects")
	if got, want := s.Shown().Listeners[0].Handled, 2*feed.MaxSummaries+1; got != want || len(s.Shown().Broken) > 0 {
		t.Errorf("%d notifications were handled, want %d; %d violations", got, want, len(s.Shown().Broken))
	}
	s.deliver(stage.Back{})
	s.wantHeadline("49999 objects")
	s.deliver(backToLive)
	s.event("ADDED", 60000)
	s.event("ADDED", 60001)
	s.elapse(time.Second)
	s.wantHeadline("50001 objects are too many")
}

func TestLiveRefusesFromTheCountUntilASelectorNarrowsIt(t *testing.T) {
	s := (&liveSession{pods: 80000}).connect(t, "#p=live")
	s.wantHeadline("80000 objects are too many")
	s.wantRequests("view=summary", 0)
	if !slices.Equal(s.Live.Model.Namespaces, []string{"team-0"}) {
		t.Errorf("offered namespaces: %q", s.Live.Model.Namespaces)
	}
	s.pods = 3
	s.deliver(live.Select{Selector: " app in (a,b) "})
	s.elapse(time.Second)
	for _, s := range []*liveSession{s, (&liveSession{pods: 3}).connect(t, s.CurrentLink())} {
		s.wantHeadline("3 objects")
		s.wantRequests("labelSelector=app+in+%28a%2Cb%29&view=", 2)
	}
}

// The churn overflows the recorder's ring while no tick applies the events.
func TestLiveChurnInAHiddenTabIsNeitherLostNorTooMany(t *testing.T) {
	if testing.Short() {
		t.Skip("simulates a long session")
	}
	s := (&liveSession{pods: 1}).connect(t, "#p=live")
	s.deliver(effect.Hidden{On: true})
	s.event("ADDED", 1)
	for range feed.MaxSummaries {
		s.event("ADDED", 2)
		s.event("DELETED", 2)
	}
	s.deliver(effect.Hidden{On: false})
	s.wantHeadline(": 2 objects")
}

func TestLiveStartsWhereTheServerSuggests(t *testing.T) {
	const shop = `,"start":{"namespace":"shop"}`
	for _, c := range []struct{ link, info, forbidden, want string }{
		{"", shop, "", "pods in shop: 2"},
		{"&ns=dev", shop, "", "pods in dev: 2"},
		{"&res=pods", shop, "", "pods in all namespaces: 2"},
		{"&res=pods", shop, "UpstreamForbidden", "pods in shop: 2"},
		{"", `,"namespaces":["a","b"]`, "NamespaceNotAllowed", "pods in a: 2"},
		{"&res=nodes", "", "UpstreamForbidden", "cannot read this resource"}, // for Pods, the view asks for a namespace
		{"", `,"start":{"resource":"apps/v1/deployments"}`, "", "deployments in all namespaces: 2"},
		{"", `,"start":{"resource":"nodes","namespace":"shop"}`, "", "nodes in the whole cluster: 2"},
	} {
		(&liveSession{pods: 2, info: c.info, forbidden: c.forbidden}).connect(t, "#p=live"+c.link).wantHeadline(c.want)
	}
}

func TestLiveJudgesHealthByItsOwnResource(t *testing.T) {
	s := (&liveSession{pods: 1}).connect(t, "#p=live")
	for _, c := range [][2]string{
		{`"stale","trouble":"UpstreamNotWatchable"`, "does not support watch"},
		{`"current"`, "waits for a change"},
		{`"loading"`, "Showing stale data"},
		{`"stale"`, "Showing stale data"},
		{`"stale","trouble":"CredentialPluginPrompt"`, "credential plugin needs a prompt"},
		{`"stale","trouble":"Other","message":"disk full"`, "disk full"},
	} {
		s.info = `,"upstream":{"state":"down","reason":"UpstreamFailed"},"feeds":[{"resource":"nodes","state":"failed"},{"resource":"pods","state":` + c[0] + `}]`
		s.deliver(effect.Rang{Name: "live.retry"})
		s.wantHeadline(c[1])
	}
	since := tell.TimeOfDay(s.at)
	s.elapse(time.Minute)
	s.deliver(effect.Got{Run: 1, What: "info", Reason: "refused"})
	s.wantHeadline("stale data from " + since)
}

func TestLiveFetchesTheInspectedObject(t *testing.T) {
	s := (&liveSession{pods: 1}).connect(t, "#p=live")
	path := "api/v1/namespaces/team-0/pods/" + livePodName(0)
	want := func(requests int, text string) {
		t.Helper()
		s.wantRequests(path, requests)
		if body, note := s.Live.Model.Object(); !strings.Contains(note+body, text) {
			t.Errorf("the inspector shows %q %q, want %q", note, body, text)
		}
	}
	s.wantRequests(path, 0)
	s.deliver(stage.Pick{Name: livePodName(0)})
	want(1, "Running")
	s.event("MODIFIED", 0)
	s.elapse(tickMoving)
	want(1, "resourceVersion 1, but the cache has 2")
	s.elapse(5 * time.Second)
	want(2, "at resource version 2")
	s.deliver(effect.Got{Run: s.watch.Run, What: "object:team-0/other", Code: 404})
	want(2, "Running")
	s.deliver(effect.Got{Run: s.watch.Run, What: "object:team-0/" + livePodName(0), Code: 404})
	want(2, "deleted")
}

func TestLivePanelsShowOneInstant(t *testing.T) {
	s := (&liveSession{pods: 3}).connect(t, "#p=live")
	s.event("MODIFIED", 1)
	s.elapse(time.Second)
	panels := func() string {
		event, mark, _ := s.Live.Model.Fresh()
		if _, contact, _ := s.Live.Model.Spoke(); contact != event {
			t.Errorf("the last event was %v ago, but the last contact %v ago", event, contact)
		}
		ranking, _ := s.Live.Model.Busiest()
		return fmt.Sprint(ranking, event, mark)
	}
	if got, want := panels(), "[{{team-1/"+livePodName(1)+" 1} [{status.phase 1}]}]"; !strings.HasPrefix(got, want) {
		t.Errorf("the panels show %s, want %s", got, want)
	}
	s.deliver(stage.Toggle{})
	paused := panels()
	s.event("MODIFIED", 2)
	s.push(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9"}}}`)
	s.elapse(5 * time.Second)
	if got := panels(); got != paused {
		t.Errorf("while paused, %s became %s", paused, got)
	}
}

func TestLiveHistoryGivesTheCauseOfEachAdd(t *testing.T) {
	s := (&liveSession{pods: 1}).connect(t, "#p=live")
	want := func(after time.Duration, causes ...string) {
		t.Helper()
		s.elapse(after)
		id, _ := s.KeyCalled(livePodName(0))
		history := fmt.Sprint(s.Teller().Story(s.Here(), id))
		rest, found := history, false
		for _, cause := range causes {
			if _, rest, found = strings.Cut(rest, cause); !found {
				t.Errorf("the history is %s, want %q in order", history, causes)
			}
		}
	}
	want(0, "initial list")
	s.event("MODIFIED", 0)
	want(tickMoving, "by OnUpdate")
	s.event("DELETED", 0)
	s.event("ADDED", 0)
	want(tickMoving, "by OnDelete", "by OnAdd")
	want(time.Second, "added again")
	s.deliver(live.Knob{Name: "failure", V: 1})
	s.event("MODIFIED", 0)
	want(2*time.Second, "reconcile failed", "retry after")
}

func TestLiveTableMatchesAFreshListing(t *testing.T) {
	s := (&liveSession{pods: 10}).connect(t, "#p=live")
	random := rand.New(rand.NewPCG(1, 2))
	for round := range 500 {
		for range random.IntN(4) {
			s.event([]string{"MODIFIED", "MODIFIED", "ADDED", "DELETED"}[random.IntN(4)], round/20+random.IntN(10))
		}
		s.elapse(tickMoving)
		if got, want := s.Listed.Rows(s.Listed.List(s.Shown())), tell.Rows(s.Shown()); !reflect.DeepEqual(got, want) {
			t.Fatalf("round %d: the rows are %v, want %v", round, got, want)
		}
	}
}

// BenchmarkLiveFrame measures three events and the diagram and table rows that follow them.
func BenchmarkLiveFrame(b *testing.B) {
	for _, pods := range []int{2000, feed.MaxSummaries} {
		b.Run(fmt.Sprint(pods), func(b *testing.B) {
			s := (&liveSession{pods: pods}).connect(b, "#p=live")
			for b.Loop() {
				for range 3 {
					s.event("MODIFIED", s.rv*7%pods)
				}
				s.elapse(tickMoving)
				s.Canvas.Picture()
				s.Listed.Rows(s.Listed.List(s.Shown())[:40])
			}
		})
	}
}
