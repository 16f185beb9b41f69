package router_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

const imageLink = "#p=live&index=byImage=.spec.containers[*].image"

// images returns the fields of a Pod with some images.
func images(names ...string) string {
	return `,"fields":{"spec":{"containers":[{"image":"` + strings.Join(names, `"},{"image":"`) + `"}]}}`
}

func wantImages(t *testing.T, p *router.Router, want map[string]int) {
	t.Helper()
	got := map[string]int{}
	for _, entry := range p.Shown().Index {
		if image, ok := strings.CutPrefix(entry.Name, "byImage="); ok {
			got[image] = len(entry.Keys)
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("byImage has %v, want %v", got, want)
	}
}

func TestLiveIndexFollowsEventsAndTheLink(t *testing.T) {
	for _, pods := range []int{3, 501} {
		s := (&liveSession{pods: pods, fields: images("web:1", "proxy")}).connect(t, imageLink)
		wantImages(t, s.Router, map[string]int{"web:1": pods, "proxy": pods})
		s.fields = images("web:2", "proxy")
		s.event("MODIFIED", 0)
		s.event("DELETED", 1)
		s.elapse(time.Second)
		wantImages(t, s.Router, map[string]int{"web:1": pods - 2, "web:2": 1, "proxy": pods - 1})
		s.wantRequests("image&view=count", 0)
		s.wantRequests("/pods/", 0)

		link := s.Hash.String()
		s.deliver(live.SetIndexes{})
		s.elapse(time.Second)
		wantImages(t, s.Router, nil)
		if strings.Contains(s.watch.URL, "fields") || s.Hash.Index != "" {
			t.Errorf("without an index, %s watches %s", s.Hash, s.watch.URL)
		}
		s.deliver(screen.Opened{Hash: link})
		s.deliver(live.Choose{Resource: "pods", Namespace: "shop"})
		s.elapse(time.Second)
		wantImages(t, s.Router, map[string]int{"web:2": pods, "proxy": pods})
	}
}

func TestLiveFetchesSamplesOnceForAnEmptyIndex(t *testing.T) {
	s := (&liveSession{pods: 100, fields: `,"fields":{}`}).connect(t, "#p=live&index=bad=.a[,.status.phaze")
	if !strings.Contains(s.Notice(), "An index in the link was skipped") {
		t.Errorf("the notice is %q", s.Notice())
	}
	s.deliver(live.SetIndexes{Indexes: ".status.phaze"})
	s.elapse(5 * time.Second)
	s.wantRequests("/pods/", 8)
	if key := s.Live.Model.IndexPanel().ResultsKey(); !strings.Contains(key, ".status.phase") {
		t.Errorf("no correction in %s", key)
	}
}

func TestLiveRemovesAnIndexWithTooManyEntries(t *testing.T) {
	var many []string
	for i := range 300 {
		many = append(many, fmt.Sprint(i))
	}
	s := (&liveSession{pods: 501, fields: images(many...)}).connect(t, imageLink)
	s.wantHeadline("501 objects")
	if s.Hash.Index != "" || !strings.Contains(s.Notice(), "The index byImage was removed") {
		t.Errorf("%s has the notice %q", s.Hash, s.Notice())
	}
}

func TestLiveReplacesTheLargestIndexInARelist(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	const pods = feed.MaxSummaries
	s := (&liveSession{pods: pods, fields: images("a", "b", "c")}).connect(t, imageLink)
	s.fields = images("d", "e", "f")
	s.push(`{"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}}`)
	s.elapse(5 * time.Second)
	wantImages(t, s.Router, map[string]int{"d": pods, "e": pods, "f": pods})
}

func TestASavedLiveTraceHasItsIndexUntilItIsAnonymised(t *testing.T) {
	s := &liveSession{pods: 2, fields: `,"fields":{"spec":{"acmeField":["acme/web:1","a=acme b"]}}`}
	s.connect(t, "#p=live&index=byImage=.spec.acmeField,acmeIndex=.spec.acmeAbsent")
	saved := savedTrace(t, s.Router)
	reopen := func(text string) *router.Router {
		p := opened("#")
		read(t, p, "live.jsonl", text)
		p.Update(start, stage.End{Last: true})
		return p
	}
	wantImages(t, reopen(saved), map[string]int{"acme/web:1": 2, "a=acme b": 2})

	file := anonymise.New().Copy(must(trace.ReadFile(strings.NewReader(saved))))
	var out strings.Builder
	if err := file.Recorder.WriteJSON(&out); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(out.String(), "acme") {
		t.Errorf("the anonymised trace has a name, path or value:\n%s", &out)
	}
	got := reopen(out.String()).Shown()
	if want := s.Shown(); len(got.Index) != len(want.Index) || len(got.Indexers) != len(want.Indexers) {
		t.Errorf("the anonymised trace has %v in %v, want as many as %v in %v", got.Index, got.Indexers, want.Index, want.Indexers)
	}
}
