package live

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// openFor returns a watch of twelve workloads that has been open for a time, in which busy was called every second.
// At the end, web-1 is scaled.
func openFor(tb testing.TB, d time.Duration, link Link, busy func(s *shop, second int)) *shop {
	s := &shop{}
	for i := range 12 {
		s.items = append(s.items, workload(fmt.Sprint("web-", i), 3)...)
	}
	s.connect(tb, link)
	for second := range int(d / time.Second) {
		busy(s, second)
		s.elapse(time.Second)
	}
	s.put(deployment("web-1", replicated(3, 4, "1")))
	s.put(pod("web-1-66d47686b4-added", ready), deployment("web-1", replicated(4, 4, "1")))
	s.elapse(time.Second)
	return s
}

// activities make the informers drop the start of their histories at different times.
var activities = map[string]func(s *shop, second int){
	"all kinds": func(s *shop, _ int) {
		s.put(workload("web-0", 3)...)
	},
	"one Pod": func(s *shop, _ int) { s.put(pod("web-0-66d47686b4-b0000", ready)) },
	"a Job's Pod": func(s *shop, second int) {
		for range 3 {
			s.put(item{resource: "pods", name: "report-x2k4p", owner: "Job/report", Status: health.Status{State: health.Ready, Since: int64(second)}})
		}
	},
}

func wordsIn(p *replay.Player) string {
	return wordsOf(p.Frame(replay.View{W: usualW, H: usualH, Lang: "en"}).Shapes)
}

// wantWholeStart checks that a player has every workload at its first moment, and reports no change after it.
func wantWholeStart(t *testing.T, p *replay.Player) {
	t.Helper()
	check := func(when string) {
		t.Helper()
		words := wordsIn(p)
		isFalse := strings.Contains(words, "not in the cache") || strings.Contains(words, "just changed")
		if cached := p.Counts().Cached; isFalse || cached < 12*5 {
			t.Fatalf("%s, the caches have %d objects, and the graph says %q", when, cached, words)
		}
	}
	p.Seek(0)
	check("at the start")
	p.Step(-1)
	check("a step before the start")
	p.SeekEvent(1)
	check("at the first event")
	p.Play()
	for range 40 {
		p.Tick(100 * time.Millisecond)
		check("while it plays")
	}

	_, end := p.Span()
	p.Seek(end - 2*time.Second)
	hasChanged := false
	for ; p.IsPlaying(); p.Tick(100 * time.Millisecond) {
		hasChanged = hasChanged || strings.Contains(wordsIn(p), "3 → 4")
	}
	if !hasChanged {
		t.Errorf("the scale at the end is not shown: %q", wordsIn(p))
	}
	p.Play()
	check("at the start of a second play")
}

func TestALongHistoryStartsFromTheStateAtItsFirstMoment(t *testing.T) {
	for name, busy := range activities {
		t.Run(name, func(t *testing.T) {
			s := openFor(t, 10*time.Minute, Link{}, busy)
			for _, p := range s.players() {
				if from, to := p.Span(); from < time.Minute || to-from < liveSpan {
					t.Fatalf("the history lasts from %v to %v", from, to)
				}
				wantWholeStart(t, p)
				rename := follow.NewPseudonyms("Deployment").Text
				wantWholeStart(t, p.Renamed(p.Source().Analysis.Rec.Rewrite(rename), rename))
			}
		})
	}
}

func TestATraceWithoutItsFirstMomentStartsAtItsFirstHeadline(t *testing.T) {
	file := openFor(t, 10*time.Minute, Link{}, activities["one Pod"]).savedTrace()
	older := regexp.MustCompile(`"from":\d+,`).ReplaceAll(file, nil)
	rec, err := trace.ReadJSON(bytes.NewReader(older))
	if err != nil || len(older) == len(file) {
		t.Fatalf("the file has lost %d bytes: %v", len(file)-len(older), err)
	}
	src, err := replay.Saved(rec)
	if err != nil {
		t.Fatal(err)
	}
	wantWholeStart(t, replay.New(*src, replay.Opening(src.Analysis, nil)))
}

func TestASavedTraceKeepsTheSelectedWorkload(t *testing.T) {
	for link, want := range map[Link]string{
		{}:                                     "",
		{Workload: "shop/web-1"}:               "shop/web-1",
		{Workload: "web-1", Namespace: "shop"}: "shop/web-1",
		{Workload: "shop/web-1", Resource: "pods"}: "",
	} {
		p := openFor(t, time.Second, link, activities["one Pod"]).savedPlayer()
		p.Seek(time.Hour)
		if got := p.Source().Selected; got != want || strings.Contains(wordsIn(p), "Show all (11 more)") != (want != "") {
			t.Errorf("%+v: the file selects %q, and says %q", link, got, wordsIn(p))
		}
	}
}

func TestAShortHistoryStartsWhenEveryKindHasItsList(t *testing.T) {
	s := &shop{watches: map[string]effect.Watch{}}
	for i := range 12 {
		s.items = append(s.items, workload(fmt.Sprint("web-", i), 3)...)
	}
	for i := range s.items {
		s.rv++
		s.items[i].rv = s.rv
	}
	var late []effect.Watch
	s.server = func(e Effect) bool {
		if w, ok := e.(effect.Watch); ok && !strings.Contains(w.URL, "/deployments") {
			late = append(late, w)
			return true
		}
		return s.serve(e)
	}
	s.session.connect(t, Link{Resource: deploymentChain})
	for _, w := range late {
		s.elapse(time.Second)
		s.openWatch(w)
	}
	s.elapse(10 * time.Second)
	for _, p := range s.players() {
		p.Seek(0)
		if cached := p.Counts().Cached; len(late) != 2 || cached != 12*5 {
			t.Errorf("with %d late lists, the caches start with %d objects", len(late), cached)
		}
	}
}

func TestAnOutageStaysInTheHistory(t *testing.T) {
	s := twoWorkloads().connect(t, Link{})
	moment := func() time.Duration { return time.Duration(s.Moment()) - 10*time.Second }
	isStale := map[time.Duration]bool{}
	for _, trouble := range []string{"", "UpstreamCredentials", "", "UpstreamUnreachable", ""} {
		s.info = ""
		if trouble != "" {
			s.info = `,"feeds":[{"resource":"deployments.apps","state":"stale","trouble":"` + trouble + `"}]`
		}
		s.send(effect.Rang{Name: RetryTimer})
		s.elapse(30 * time.Second)
		isStale[moment()] = trouble != ""
	}
	s.put(pod(webPod, ready))
	s.elapse(time.Second)
	for name, p := range s.players() {
		for at, want := range isStale {
			if got := headlineOf(p, at, "en"); strings.HasPrefix(got, "Showing stale data") != want || strings.Contains(got, "credentials") {
				t.Errorf("at %v, %s says %q; stale: %t", at, name, got, want)
			}
		}
	}
}
