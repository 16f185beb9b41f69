package router_test

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// What the server does not serve is not asked for: it would be refused, in the console of each start.
func TestNamespacesAreAskedForWhereTheyAreServed(t *testing.T) {
	for resources, want := range map[string]bool{
		`{"version":"v1","resource":"pods","namespaced":true}`:                                          false,
		`{"version":"v1","resource":"pods","namespaced":true},{"version":"v1","resource":"namespaces"}`: true,
	} {
		p := newPlayer()
		p.Update(start, screen.Opened{Hash: "#p=live"})
		asked := slices.ContainsFunc(p.Update(start, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(`{"resources":[` + resources + `]}`)}), func(e effect.Shell) bool {
			get, ok := e.(effect.Get)
			return ok && get.What == "namespaces"
		})
		if asked != want {
			t.Errorf("serving %s, the page asks for namespaces: %v, want %v", resources, asked, want)
		}
	}
}

// Where WebSockets do not get through and plain requests do, watches are read as plain streams from
// then on, and the reader is told once what to look at.
func TestWatchesGoAsPlainStreamsWhereSocketsDoNotPass(t *testing.T) {
	p := livePage(t)
	wantEffect(t, p.Update(start, live.WatchClosed{Run: 2, Gen: 1, Reason: "refused"}), "get probe")
	effects := p.Update(start, effect.Got{Run: 2, Gen: 1, What: "probe", Code: 200, Body: []byte(`{}`)})
	wantEffect(t, effects, "watch 2.1", "chunked")
	if !strings.Contains(p.Notice(), "proxy_http_version 1.1") || p.Bad {
		t.Errorf("the reader is told %q, want what a proxy has to let through", p.Notice())
	}
	p.Update(start, router.CloseNotice{})
	p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
	p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}}`)})
	p.Update(start.Add(time.Second), effect.Rang{Name: "live.tick"})
	p.Update(start.Add(2*time.Second), live.WatchClosed{Run: 2, Gen: 1, Reason: "closed"})
	var again []effect.Shell
	for s := 3; s < 12 && len(again) == 0; s++ {
		for _, e := range p.Update(start.Add(time.Duration(s)*time.Second), effect.Rang{Name: "live.tick"}) {
			if w, ok := e.(effect.Watch); ok {
				again = append(again, w)
			}
		}
	}
	wantEffect(t, again, "watch 2.", "chunked")
	if p.Notice() != "" {
		t.Errorf("the reader is told again: %q", p.Notice())
	}
	// A stream that is refused as well is a refusal.
	p.Update(start.Add(20*time.Second), live.WatchClosed{Run: 2, Gen: again[0].(effect.Watch).Gen, Reason: "refused"})
	p.Update(start.Add(20*time.Second), effect.Got{Run: 2, Gen: again[0].(effect.Watch).Gen, What: "probe", Code: 200, Body: []byte(`{}`)})
	if _, _, line := p.Mode().Headline(); !strings.Contains(line, "No response since") {
		t.Errorf("refused both ways, the headline is %q", line)
	}
}

// A socket that opened once shows that they pass: one that is refused later finds the server away.
func TestAServerThatWasAwayIsNoProxy(t *testing.T) {
	p := livePage(t)
	p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
	p.Update(start.Add(time.Second), live.WatchClosed{Run: 2, Gen: 1, Reason: "refused"})
	for _, e := range p.Update(start.Add(2*time.Second), effect.Got{Run: 2, Gen: 1, What: "probe", Code: 200, Body: []byte(`{}`)}) {
		if w, ok := e.(effect.Watch); ok && w.Chunked {
			t.Errorf("the watch goes as a plain stream: %v", w)
		}
	}
	if p.Notice() != "" {
		t.Errorf("the reader is told %q", p.Notice())
	}
}

// A watch that breaks off, and is refused for a while, goes on where it stood: nothing is listed again.
func TestAWatchThatBreaksGoesOnWhereItStood(t *testing.T) {
	for _, reason := range []string{"broken", "refused"} {
		p := livePage(t)
		p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
		p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}}`)})
		p.Update(start.Add(time.Second), effect.Rang{Name: "live.tick"})
		p.Update(start.Add(2*time.Second), live.WatchClosed{Run: 2, Gen: 1, Reason: "broken"})
		watches := 0
		for s := 3; s < 40; s++ {
			now := start.Add(time.Duration(s) * time.Second)
			for todo := p.Update(now, effect.Rang{Name: "live.tick"}); len(todo) > 0; todo = todo[1:] {
				switch e := todo[0].(type) {
				case effect.Get:
					if e.What == "count" || e.What == "list" {
						t.Errorf("%s: it lists again: %v", reason, e)
					}
					todo = append(todo, p.Update(now, effect.Got{Run: e.Run, Gen: e.Gen, What: e.What, Reason: "refused"})...)
				case effect.Watch:
					watches++
					if !strings.Contains(fmt.Sprint(e), "resourceVersion=9") || strings.Contains(fmt.Sprint(e), "sendInitialEvents") {
						t.Errorf("%s: the watch is %v, want it from 9", reason, e)
					}
					if reason == "broken" { // it was open
						todo = append(todo, p.Update(now, live.WatchOpened{Run: 2, Gen: e.Gen})...)
					}
					todo = append(todo, p.Update(now, live.WatchClosed{Run: 2, Gen: e.Gen, Reason: reason})...)
				}
			}
		}
		if watches < 2 || reason == "refused" && watches > 8 {
			t.Errorf("%s: %d watches were tried in 40 s, want a few", reason, watches)
		}
	}
}

// A list that streams and never says its end is given up: the reader is told, and a plain LIST is
// asked for. One that goes on bringing objects is not.
func TestAStreamWithoutItsEndIsGivenUp(t *testing.T) {
	frame := func(kind, name, rv string) []byte {
		return []byte(`{"type":"` + kind + `","object":{"metadata":{"name":"` + name + `","namespace":"shop","resourceVersion":"` + rv + `","uid":"u"}}}`)
	}
	p := livePage(t)
	p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
	gaveUp := 0
	for s := 1; s <= 60 && gaveUp == 0; s++ {
		now := start.Add(time.Duration(s) * time.Second)
		switch {
		case s <= 15:
			p.Update(now, live.WatchFrame{Run: 2, Gen: 1, Frame: frame("ADDED", "p"+strconv.Itoa(s), strconv.Itoa(s))})
		case s == 16:
			p.Update(now, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":""}}}`)})
		case s%3 == 0:
			p.Update(now, live.WatchFrame{Run: 2, Gen: 1, Frame: frame("MODIFIED", "p1", strconv.Itoa(s))})
		}
		for _, e := range p.Update(now, effect.Rang{Name: "live.tick"}) {
			if get, ok := e.(effect.Get); ok && get.What == "count" {
				wantEffect(t, p.Update(now, counted(get.Run, get.Gen)), "get list")
				gaveUp = s
			}
		}
	}
	if gaveUp < 25 || gaveUp > 45 {
		t.Errorf("the stream is given up after %d s, want 10 to 30 after its last object, which came at 15", gaveUp)
	}
	if !strings.Contains(p.Notice(), "the streaming list never completed") {
		t.Errorf("the reader is told %q", p.Notice())
	}

	p = livePage(t)
	p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
	p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}}`)})
	for s := 1; s <= 60; s++ {
		p.Update(start.Add(time.Duration(s)*time.Second), effect.Rang{Name: "live.tick"})
	}
	if p.Notice() != "" {
		t.Errorf("a list that ended is said to have none: %q", p.Notice())
	}
}

// livePage is live mode, with its watch under way.
func livePage(t *testing.T) *router.Router {
	t.Helper()
	p := newPlayer()
	p.Update(start, screen.Opened{Hash: "#p=live"})
	wantEffect(t, p.Update(start, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(`{"resources":[{"version":"v1","resource":"pods","namespaced":true}]}`)}), "get count")
	wantEffect(t, p.Update(start, counted(2, 1)), "watch 2.1")
	return p
}

// counted answers the count that precedes a list.
func counted(run int, gen uint32) effect.Got {
	return effect.Got{Run: run, Gen: gen, What: "count", Code: 200, Body: []byte(`{"count":1}`)}
}

// wantEffect looks for an effect that prints all of these words.
func wantEffect(t *testing.T, effects []effect.Shell, words ...string) {
	t.Helper()
	if !slices.ContainsFunc(effects, func(e effect.Shell) bool {
		return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(fmt.Sprint(e), w) })
	}) {
		t.Errorf("the effects are %v, want one with %q", effects, words)
	}
}

// A stream that begins with more objects than the page takes is ended, and the reader is told how
// many; one with as many as it takes goes on.
func TestAStreamOfTooManyObjectsIsEnded(t *testing.T) {
	p := livePage(t)
	p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
	send := func(i int) (cancelled bool) {
		frame := `{"type":"ADDED","object":{"metadata":{"name":"p` + strconv.Itoa(i) + `","namespace":"shop","resourceVersion":"7","uid":"u"}}}`
		for _, e := range p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(frame)}) {
			if c, ok := e.(effect.Cancel); ok && c.Run == 2 {
				cancelled = true
			}
		}
		return cancelled
	}
	for i := range feed.MaxSummaries {
		if send(i) {
			t.Fatalf("the watch is ended at object %d, want %d taken", i+1, feed.MaxSummaries)
		}
	}
	if !send(feed.MaxSummaries) {
		t.Errorf("the watch goes on after %d objects", feed.MaxSummaries+1)
	}
	if _, _, line := p.Mode().Headline(); !strings.Contains(line, "50001") || !strings.Contains(line, "50000") {
		t.Errorf("the reader is told %q, want how many there are, and how many may be", line)
	}
	if effects := p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"ADDED","object":{"metadata":{"name":"x"}}}`)}); len(effects) > 0 {
		t.Errorf("what comes after the end does %v", effects)
	}
	for s := 1; s <= 60; s++ { // what was ended is not waited for
		p.Update(start.Add(time.Duration(s)*time.Second), effect.Rang{Name: "live.tick"})
	}
	if p.Live.Model.TooMany != feed.MaxSummaries+1 || p.Notice() != "" {
		t.Errorf("a minute later %d are too many, and the reader is told %q; want what was said", p.Live.Model.TooMany, p.Notice())
	}
}

// Frozen, the metrics are those of the moment that is shown, however long ago the session began: all that
// was added is counted from that second on, and not before.
func TestFrozenMetricsAreThoseOfTheMoment(t *testing.T) {
	for _, seconds := range []int{20, 300, 607} {
		p := livePage(t)
		p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
		p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"1","annotations":{"k8s.io/initial-events-end":"true"}}}}`)})
		for s := 1; s <= seconds; s++ {
			now := start.Add(time.Duration(s) * time.Second)
			if s == seconds-9 {
				p.Update(now.Add(-time.Second/2), live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"ADDED","object":{"metadata":{"name":"p1","namespace":"shop","resourceVersion":"2","uid":"u"}}}`)})
			}
			p.Update(now, effect.Rang{Name: "live.tick"})
		}
		p.Update(start.Add(time.Duration(seconds)*time.Second), stage.Toggle{})
		all, at, _ := p.Panels.Readings()
		if at == 0 || all[at].Adds == 0 || all[at-1].Adds != 0 {
			t.Errorf("after %d s, frozen at %v: the metrics are those of place %d of %d, with %d adds; want the first with any", seconds, time.Duration(p.Moment()), at, len(all), all[at].Adds)
		}
	}
}

// What was looked for is not looked for among other things.
func TestAnotherResourceIsNotSearchedForTheOldName(t *testing.T) {
	p := newPlayer()
	p.Update(start, screen.Opened{Hash: "#p=live&res=pods"})
	p.Update(start, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(`{"source":"demo","resources":[{"version":"v1","resource":"pods","namespaced":true},{"version":"v1","resource":"nodes"}]}`)})
	p.Update(start, live.Find{Text: "p1"})
	for _, c := range []struct {
		choose live.Choose
		want   string
	}{{live.Choose{Resource: "pods", Namespace: "shop"}, "p1"}, {live.Choose{Resource: "nodes", Namespace: ""}, ""}} {
		out := p.Update(start, c.choose)
		cleared := slices.Contains(out, effect.Shell(effect.Clear{Act: "find"}))
		if p.Live.Model.Find != c.want || cleared != (c.want == "") {
			t.Errorf("after %+v it looks for %q, the field is emptied: %v; want %q", c.choose, p.Live.Model.Find, cleared, c.want)
		}
	}
}

// Another resource begins as if it had been the first: what is known of the one before is gone, but
// for what the reader set, what the server said of itself and what was said aloud.
func TestAnotherResourceBeginsAsIfItWereTheFirst(t *testing.T) {
	const info = `{"resources":[{"version":"v1","resource":"pods","namespaced":true},{"group":"apps","version":"v1","resource":"deployments","namespaced":true}]}`
	kept := []string{"log", "env", "effects", "quiet", "Link", "world", "line", "graph", "life", "run", "Workers", "Seconds", "Failing", "voice", "downAt",
		"passed", "chunked", "listing", // how watches get through here
		"clients", "live", "notes"} // pointers; the client is compared by its fields
	begun := func(link string, then ...screen.Msg) any {
		p, now := newPlayer(), start
		for i, m := range slices.Concat([]screen.Msg{screen.Opened{Hash: link}, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(info)}}, then) {
			if i > 0 {
				now = start.Add(time.Minute) // all else happens in one moment
			}
			p.Update(now, m)
		}
		if owner := p.Live.Model.Legend().Group("shop/p1"); owner == "shop/*" {
			t.Error("the graph still has an object of the first resource")
		}
		return *p.Live.Model
	}
	frame := func(f string) screen.Msg { return live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(f)} }
	got := reflect.ValueOf(begun("#p=live", counted(2, 1), live.WatchOpened{Run: 2, Gen: 1},
		frame(`{"type":"ADDED","object":{"metadata":{"name":"p1","namespace":"shop","resourceVersion":"7","uid":"u1"}}}`),
		frame(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}}`),
		effect.Rang{Name: "live.tick"}, live.Knob{Name: "workers", V: 3}, live.Find{Text: "p1"}, stage.Toggle{}, effect.Got{Run: 1, What: "info", Reason: "refused"}, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(info)},
		live.Choose{Resource: "apps/v1/deployments"}, counted(3, 1)))
	want := reflect.ValueOf(begun("#p=live&res=apps/v1/deployments", counted(2, 1)))
	compare := func(got, want reflect.Value) {
		for _, field := range reflect.VisibleFields(got.Type()) {
			name := field.Name
			if field.Anonymous || slices.Contains(kept, name) { // the fields of an embedded part follow it
				continue
			}
			if a, b := fmt.Sprintf("%+v", got.FieldByName(name)), fmt.Sprintf("%+v", want.FieldByName(name)); a != b {
				t.Errorf("after another resource %s is %s, want %s", name, a, b)
			}
		}
	}
	compare(got, want)
	compare(got.FieldByName("clients").Index(0).Elem(), want.FieldByName("clients").Index(0).Elem())
}

// A cluster that is away while its server answers is told with the moment that is known, by the reader's clock, and why;
// what the server repeats meanwhile is no event. What may not be read is told with its reason, whatever the language.
func TestAClusterThatIsAwayBehindItsServerIsTold(t *testing.T) {
	p := livePage(t)
	p.Update(start, live.WatchOpened{Run: 2, Gen: 1})
	p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"ADDED","object":{"metadata":{"name":"a","namespace":"d","resourceVersion":"8"}}}`)})
	bookmark := func(at time.Time, more string) {
		p.Update(at, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9"` + more + `}}}`)})
	}
	bookmark(start, `,"annotations":{"k8s.io/initial-events-end":"true"}`)
	p.Update(start, live.WatchFrame{Run: 2, Gen: 1, Frame: []byte(`{"type":"MODIFIED","object":{"metadata":{"name":"a","namespace":"d","resourceVersion":"9"}}}`)})
	p.Update(start.Add(time.Second), effect.Rang{Name: "live.tick"})
	// info is what the server says at a moment, by a clock that is an hour ahead.
	info := func(at time.Time, more string) {
		body := `{"source":"cluster","resources":[{"version":"v1","resource":"pods","namespaced":true}],"time":"` + at.Add(time.Hour).UTC().Format(time.RFC3339Nano) + `",` + more + `}`
		p.Update(at, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(body)})
	}
	heard := start.Add(time.Hour + 40*time.Second).UTC().Format(time.RFC3339Nano)
	feed := func(trouble string) string {
		return `"feeds":[{"resource":"nodes","trouble":"UpstreamSlow"},{"resource":"pods","heard":"` + heard + `"` + trouble + `}]`
	}
	headline := func() string { _, _, line := p.Mode().Headline(); return line }
	at := start.Add(time.Minute)
	info(at, feed(""))
	if spoke, ago, away := p.Live.Model.Spoke(); !spoke.Equal(start.Add(40*time.Second)) || ago != 20*time.Second || away || strings.Contains(headline(), "Showing") {
		t.Errorf("the cluster spoke at %v, %v ago, away %v: %s", spoke, ago, away, headline())
	}
	at = start.Add(4 * time.Minute)
	info(at, feed(`,"trouble":"UpstreamUnreachable"`))
	bookmark(at, "") // the server's own
	if want := "**Showing stale data from " + tell.TimeOfDay(start.Add(40*time.Second)) + ".** The API server is unreachable. Retrying."; headline() != want {
		t.Errorf("the headline is %q, want %q", headline(), want)
	}
	if event, mark, rv := p.Live.Model.Fresh(); event != 4*time.Minute || mark != 0 || rv != "9" {
		t.Errorf("the last event was %v ago and the last bookmark %v (%s), want 4m, now and 9", event, mark, rv)
	}
	if spoke, ago, away := p.Live.Model.Spoke(); !spoke.Equal(start.Add(40*time.Second)) || ago != 200*time.Second || !away {
		t.Errorf("the cluster spoke at %v, %v ago, away %v", spoke, ago, away)
	}
	p.Update(at, router.Language{To: "zh"})
	info(at, feed(`,"trouble":"UpstreamCredentials"`))
	if !strings.Contains(headline(), "凭据已过期") {
		t.Errorf("the headline is %q", headline())
	}
	info(at.Add(5*time.Second), feed(""))
	if strings.Contains(headline(), "凭据") {
		t.Errorf("when it is back the headline is %q", headline())
	}
	if got := p.Live.Model.Trouble(feedOf("nodes")) + p.Live.Model.Trouble(feedOf("pods")); got != "UpstreamSlow" {
		t.Errorf("the troubles of nodes and pods are %q", got)
	}
}

func feedOf(name string) feed.Resource { return feed.Resource{Version: "v1", Name: name} }

// A list that is refused is told by its reason's name, not in the server's words.
func TestAResourceThatMayNotBeReadIsToldInTheReadersLanguage(t *testing.T) {
	for lang, want := range map[string]string{"en": "cannot read this resource", "zh": "无权读取"} {
		p := newPlayer()
		p.Update(start, screen.Opened{Hash: "#p=live&lang=" + lang})
		p.Update(start, effect.Got{Run: 1, What: "info", Code: 200, Body: []byte(`{"resources":[{"version":"v1","resource":"pods","namespaced":true}]}`)})
		p.Update(start, counted(2, 1))
		p.Update(start, live.WatchClosed{Run: 2, Gen: 1, Reason: "refused"})
		p.Update(start, effect.Got{Run: 2, Gen: 1, What: "probe", Code: 403, Body: []byte(`{"kind":"Status","message":"the account may not","details":{"causes":[{"reason":"UpstreamForbidden","message":"ask"}]}}`)})
		p.Update(start.Add(time.Second), effect.Rang{Name: "live.tick"})
		if _, _, line := p.Mode().Headline(); !strings.Contains(line, want) || strings.Contains(line, "the account may not") {
			t.Errorf("%s: the headline is %q", lang, line)
		}
	}
}
