package viewer

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// user drives a Model through the controls of its view.
type user struct {
	*testing.T
	m     *Model
	lang  string
	embed bool
}

func encode(t *testing.T, rec *trace.Recorder) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := rec.WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func visit(t *testing.T, query string) *user {
	u := &user{T: t, m: New(), lang: "en"}
	u.m.Navigate(link.ParsePlace(query).Link)
	return u
}

// stream delivers data as web/viewer/source.js does, and then a message.
func (u *user) stream(data []byte, last string) *user {
	for chunk := range slices.Chunk(data, 1000) {
		if u.m.Write(chunk) != 0 {
			return u
		}
	}
	u.send(last, "")
	return u
}

func open(t *testing.T, data []byte) *user { return visit(t, "rec=sample").stream(data, "loaded") }

func (u *user) send(action, value string) Effect {
	return u.m.Update(Msg{Action: action, Value: value})
}

func (u *user) view() *dom.Node {
	return u.m.View(Env{Lang: u.lang, Palette: draw.Light(), Embed: u.embed, Href: link.Link.String,
		Share:  func(l link.Link, _ string) link.Snippets { return link.Snippets{Link: l.String(), Frame: l.String()} },
		Lesson: func(id string) (string, string) { return id, "#s=" + id }})
}

func flatten(n *dom.Node) []*dom.Node {
	all := []*dom.Node{n}
	for _, child := range n.Children() {
		all = append(all, flatten(child)...)
	}
	return all
}

func attr(n *dom.Node, name string) string { return n.Get(name) }

func words(n *dom.Node) string {
	var b strings.Builder
	for _, n := range flatten(n) {
		b.WriteString(n.Data() + " " + attr(n, "aria-label") + " ")
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func (u *user) sees(texts ...string) {
	u.Helper()
	page := words(u.view()) + " " + u.m.Status(u.lang)
	for _, text := range texts {
		if !strings.Contains(page, text) {
			u.Fatalf("the page lacks %q:\n%s", text, page)
		}
	}
}

func (u *user) click(label string) Effect {
	u.Helper()
	for _, n := range flatten(u.view()) {
		if n.Tag() == "button" && attr(n, "aria-disabled") != "true" && strings.Contains(words(n), label) {
			return u.send(attr(n, "data-act"), attr(n, "data-value"))
		}
	}
	u.Fatalf("no button says %q:\n%s", label, words(u.view()))
	return 0
}

// twoControllers records a deployment whose write triggers a replicaset reconcile that fails.
func twoControllers(key string) *synthetic.Process {
	p := synthetic.New()
	deployments, sets := p.Informer("Deployment", ""), p.Informer("ReplicaSet", "")
	parent, child := p.Controller("deployment"), p.Controller("replicaset")
	handler := parent.Watch("For", deployments)
	child.Watch("For", sets)
	deployments.Deliver(deployments.Put(key))
	r := parent.Start(key)
	set := r.Create(sets, key+"-")
	r.RequeueAfter(time.Minute)
	sets.Deliver(set)
	child.Start(set.Key).Fail("quota <b>exceeded</b>")
	p.Sleep(time.Second)
	handler.Filter = "GenerationChangedPredicate"
	deployments.Deliver(deployments.Put("shop/quiet"))
	return p
}

func sample(t *testing.T) []byte { return shipped(t, link.Sample) }

func shipped(t *testing.T, source string) []byte {
	t.Helper()
	packed, err := os.ReadFile("../../../../web/" + link.Shipped(source))
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	data, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestSampleRecording(t *testing.T) {
	data := sample(t)
	if path := regexp.MustCompile(`"file":"(/|[A-Za-z]:)|/(home|Users|root|tmp)/`).Find(data); path != nil {
		t.Errorf("the sample contains a machine's path: %s", path)
	}
	u := open(t, data)
	u.sees("reconciles itself in a loop", explain.Duration(u.m.a.End())+" · no events dropped")
	for i := range u.m.findings {
		u.send("finding", draw.Number(i))
		if u.m.Navigate(u.m.Link()); u.m.currentFinding() != &u.m.findings[i] {
			t.Errorf("the link to finding %d opens %v", i, u.m.Link())
		}
	}
}

func TestOpensAtTheFirstFinding(t *testing.T) {
	u := open(t, encode(t, synthetic.Workload(20000)))
	u.sees("Hot loop", synthetic.HotKey, "status.lastSync", "How to fix it", "What triggered widget", "no events dropped")
	was := u.m.a.Reconciles[u.m.reconcile]
	u.click("Timeline")
	u.send("press", "w")
	if now := u.m.a.Reconciles[u.m.reconcile]; now.Key != was.Key || now.Number != was.Number-1 {
		t.Errorf("the cause of #%d led to #%d", was.Number, now.Number)
	}
	u.click("kind01")
	u.click("Next keys")
	u.sees("Keys 11–")
	want := u.m.a.Controllers[5].Reconciles[0]
	if u.send("search", u.m.a.Rec.Text(u.m.a.Reconciles[want].ID)); u.m.reconcile != want || u.m.controller != 5 {
		t.Errorf("a reconcileID selected reconcile %d, want %d", u.m.reconcile, want)
	}
	if u.send("press", "Tab") != 0 {
		t.Error("the viewer takes the Tab key from the browser")
	}
}

func TestFollowsACauseAcrossControllersAndBack(t *testing.T) {
	u := open(t, encode(t, twoControllers("shop/web").Rec))
	u.click("Timeline")
	u.click("replicaset")
	u.sees("No rule matched", "Not checked", "quota <b>exceeded</b>")
	before := u.m.Link()
	if u.click("Why did deployment #1 run?")&PushLink == 0 {
		t.Error("following a cause adds no history entry")
	}
	u.sees("What triggered deployment", "due in 59")
	u.m.Navigate(before)
	u.sees("What triggered replicaset")
	u.m.Navigate(link.Link{})
	u.click("Back to the open recording")
	u.sees("What triggered replicaset")
	u.send("search", "shop/quiet")
	u.sees("No keys found", "GenerationChangedPredicate")
}

func TestDiagramsStepThroughTheSameMomentsInBothDirections(t *testing.T) {
	for _, tab := range []string{loopTab, pipelineTab} {
		u := open(t, sample(t))
		u.send("tab", tab)
		var captions []string
		for range 12 {
			u.click("Previous event")
			captions = append(captions, u.m.picture.caption)
		}
		if !strings.Contains(captions[0], "web") || captions[0] == captions[1] || slices.Contains(captions, "") {
			t.Errorf("%s: the captions are %q", tab, captions)
		}
		for _, want := range slices.Backward(captions) {
			u.click("Next event")
			if u.view(); u.m.picture.caption != want {
				t.Errorf("%s: %q, want %q", tab, u.m.picture.caption, want)
			}
		}
	}
}

func TestPipelineClaimsOnlyWhatWasRecorded(t *testing.T) {
	u := open(t, encode(t, synthetic.Workload(6000)))
	u.send("tab", loopTab)
	u.click("Open the informer and queue")
	u.sees("not recorded", "Handler")
	if claim := regexp.MustCompile(`no writes yet|handled \d`).FindString(words(u.view())); claim != "" {
		t.Errorf("the diagram says %q", claim)
	}
}

func TestZoomingBringsUpTheKeysThatRan(t *testing.T) {
	u := open(t, encode(t, synthetic.Workload(20000)))
	u.click("kind01")
	for x := 0.0; x < .8; x += .2 {
		u.m.Update(Msg{Action: "brush", X: x, Y: x + .2})
		if r := u.m.a.Reconciles[u.m.reconcile]; u.m.a.Until(r.End) < u.m.from || u.m.a.At(r.Ready) > u.m.to || r.Key != u.m.key || u.m.top != 0 {
			t.Errorf("the selection is outside the range: %v", u.m.Link())
		}
	}
}

func TestTheSizeOfTheViewDoesNotDependOnTheRecording(t *testing.T) {
	p := synthetic.New()
	widgets, c := p.Informer("Widget", ""), p.Controller("widget")
	c.Watch("For", widgets)
	v := widgets.Put("a")
	for i := range 4000 {
		widgets.Deliver(v)
		r := c.Start("a")
		if v = r.Update(widgets, "a", synthetic.Field("status.x")); i == 2001 {
			r.Fail("once")
		} else {
			r.Succeed()
		}
	}
	u := open(t, encode(t, p.Rec))
	u.click("Timeline")
	u.click("Show all")
	page := string(u.view().AppendJSON(nil))
	if failed := strings.Count(page, `"class":"failed"`); len(page) > 60_000 || failed != 3 {
		t.Errorf("the view has %d bytes and %d failed layers, want one each for the rate, the row and the legend", len(page), failed)
	}
}

func TestLiveRecording(t *testing.T) {
	data := encode(t, synthetic.Workload(9000))
	part := slices.Collect(slices.Chunk(data, len(data)/4+1))
	u := visit(t, "rec=server")
	u.sees("Opening the recording")
	u.stream(nil, "current").sees("Waiting for your controller")
	u.send("processes", "a-1/a-1/b-2")
	u.stream(slices.Concat(part[0], part[1]), "current").sees("live", "b-2")
	u.click("Timeline")
	u.click("Zoom in")
	chosen := u.m.Link()
	if u.stream(part[2], "current"); u.m.Link() != chosen {
		t.Errorf("new data changed the selection from %v to %v", chosen, u.m.Link())
	}
	u.click("Follow live")
	u.send("zoom-in", "")
	if u.stream(part[3], "current"); u.m.to != u.m.a.End() {
		t.Errorf("the range ends at %d, and the recording at %d", u.m.to, u.m.a.End())
	}

	u.m.maxBytes = len(data)
	if u.m.Write([]byte("[145]\n"))&Load == 0 || u.m.process != nil {
		t.Fatal("a following viewer kept its data at the limit")
	}
	u.send("skipped", "")
	u.stream(data, "current").sees("only a part is shown")
	u.click("Follow live")
	u.stream([]byte("[145]\n"), "current").sees("memory limit", "Controllers")
	if u.click("Load the newest events")&Load == 0 || u.send("process", "b-2")&Load == 0 || u.m.Link().Process != "b-2" {
		t.Error("no new stream was requested")
	}
}

func TestAnUntouchedViewKeepsItsExampleAndFollowsARestart(t *testing.T) {
	data := encode(t, synthetic.Workload(20000))
	u := visit(t, "rec=server")
	u.send("processes", "a-1/a-1")
	u.stream(data[:len(data)*3/4], "current").sees("Hot loop")
	example := u.m.reconcile
	if u.stream(data[len(data)*3/4:], "current"); u.m.reconcile != example {
		t.Errorf("the example moved from reconcile %d to %d", example, u.m.reconcile)
	}
	if u.send("processes", "a-1/a-1")&Load != 0 || u.send("processes", "a-1/a-2/a-1")&Load == 0 {
		t.Error("want a new stream only for a new process")
	}
}

func TestBadInput(t *testing.T) {
	good := string(encode(t, twoControllers("shop/web").Rec))
	for data, want := range map[string][]string{
		"":        {"No recorded events"},
		"hello\n": {"line 1: expected a header", "Choose a folder"},
		strings.Replace(good, `"version":2`, `"version":3`, 1): {"format version 3"},
		good[:len(good)-3]:                      {"cut off", "replicaset"},
		good + "[100]\n":                        {"unknown op 100", "replicaset", "damaged in one place"},
		good + "[128,5,0,0,0,0,0,0,0,0,1200]\n": {"missing in 1 place", "1,200 events", "1 gap"},
	} {
		open(t, []byte(data)).sees(want...)
	}
	for _, query := range []string{"ctrl=nobody", "item=nothing", "item=shop/web&reconcile=NaN&range=5-1&time=1e99&cache=-4&tab=pipeline"} {
		visit(t, "rec=sample&"+query).stream([]byte(good), "loaded").sees("not in this recording", "Why did")
	}
	visit(t, "rec=server").stream([]byte(good), "disconnected").sees("unreachable", "replicaset")
}

func TestAnExportOpensAtTheNewestRun(t *testing.T) {
	older, newer := twoControllers("shop/old"), twoControllers("shop/new")
	older.Emit(trace.Event{Op: trace.Heartbeat}, 0, 0)
	newer.Rec.Process.Start = "2026-01-02T03:04:05.5Z"
	u := open(t, append(encode(t, newer.Rec), encode(t, older.Rec)...))
	u.click("Timeline")
	u.sees("shop/new", "manager-7-2")
	u.send("process", "manager-7")
	u.send("notices", `[{"Key":"files.stray","Args":["file","logs/1.jsonl"]}]`)
	u.click("Timeline")
	u.sees("shop/old", "Skipped logs/1.jsonl")
}

func TestALinkWaitsForItsFile(t *testing.T) {
	first, second := twoControllers("shop/web").Rec, twoControllers("shop/api").Rec
	second.Process.Program, second.Process.PID = "other", 9
	u := visit(t, "rec=file&ctrl=replicaset&process=other-9")
	u.sees("does not contain the recording")
	u.m.OpenFiles()
	u.stream(append(encode(t, first), encode(t, second)...), "loaded").sees("What triggered replicaset", "shop/api", "2 recorded")
	u.send("process", "manager-7")
	u.click("Timeline")
	u.sees("shop/web")
}

var unfinished = regexp.MustCompile(`viewer\.[a-z]+|\{[a-z]+\}|NaN|\x{202e}`)

// Whatever the user clicks, the view is complete and the link restores the selection.
func TestRandomUse(t *testing.T) {
	fixture, err := os.ReadFile("../../../../core/trace/testdata/format2.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	for seed, data := range [][]byte{
		sample(t),
		encode(t, twoControllers("\u202e\"<&\\\n"+strings.Repeat("长", 300)).Rec),
		fixture,
		fixture[bytes.LastIndex(fixture, []byte(`{"format"`)):],
		[]byte(`{"format":"informerscope-trace","version":2}` + "\n[145]\n"),
	} {
		u, other, random := open(t, data), open(t, data), rand.New(rand.NewPCG(uint64(seed), 0))
		for range 100 {
			u.lang = []string{"en", "zh"}[random.IntN(2)]
			page := u.view()
			if fault := unfinished.FindString(words(page)); fault != "" || !json.Valid(page.AppendJSON(nil)) {
				t.Fatalf("seed %d at %v: %q in %s", seed, u.m.Link(), fault, words(page))
			}
			choices := []Msg{{Action: "search", Value: "shop"}, {Action: "slider", Value: "300"}, {Action: "pan"}, {Action: "brush"}, {Action: "zoom"}}
			for _, n := range flatten(page) {
				if act := attr(n, "data-act"); act != "" && (act != "controller" || random.IntN(8) == 0) {
					choices = append(choices, Msg{Action: act, Value: attr(n, "data-value")})
				}
			}
			msg := choices[random.IntN(len(choices))]
			msg.X, msg.Y = random.Float64(), random.Float64()
			u.m.Update(msg)
			u.m.Update(Msg{Action: "resize", X: 1000 * random.Float64(), Y: 800})
			other.m.Navigate(link.ParsePlace(u.m.Link().String()).Link)
			if u.m.tab == graphTab { // it has its own selection
				want, got := u.m.Link(), other.m.Link()
				if want.Time == "" {
					got.Time = "" // such a link leaves a paused graph paused
				}
				if got != want || other.m.missing {
					t.Fatalf("seed %d after %+v: %v opens as %v", seed, msg, want, got)
				}
			} else if a, b := u.m, other.m; b.missing || a.key != b.key || a.reconcile != b.reconcile || a.now() != b.now() || a.from != b.from || a.to != b.to || a.tab != b.tab {
				t.Fatalf("seed %d after %+v: %v opens as %v", seed, msg, a.Link(), b.Link())
			}
		}
	}
}
