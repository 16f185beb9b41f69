package viewer

import (
	"bytes"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/graphtab"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/link"
)

func (u *user) frame(ms float64) []byte {
	encoded, _ := u.m.Graph().Frame(graphtab.Request{Sheet: graphtab.Sheet{W: 1200, H: 500, TimelineW: 800, TimelineH: 50, Lang: u.lang}, Elapsed: ms})
	return encoded
}

func (u *user) watches(controller string) {
	u.Helper()
	if u.m.Graph() == nil {
		u.Fatalf("the tab is %q", u.m.tab)
	}
	if got := u.m.a.Controllers[u.m.graph.Player().Controller()].Name; got != controller || u.m.missing {
		u.Fatalf("the graph shows %q, want %q; missing is %t", got, controller, u.m.missing)
	}
}

// clickGraph clicks the first point of the picture whose target is wanted.
func (u *user) clickGraph(isWanted func(replay.Target) bool) replay.Target {
	u.Helper()
	u.frame(0)
	for y := 0.0; y < 1; y += .02 {
		for x := 0.0; x < 1; x += .02 {
			if target := u.m.graph.TargetAt(x, y); isWanted(target) {
				u.m.Update(Msg{Action: graphtab.Click, X: x, Y: y})
				return target
			}
		}
	}
	u.Fatal("the picture has no such target")
	return replay.Target{}
}

func TestWhichTabOpensFirst(t *testing.T) {
	healthy, direct := encode(t, twoControllers("shop/web").Rec), synthetic.NewShop()
	test := direct.BeginFakeTest(1, "TestWidget")
	test.CallWithoutRead("")
	test.End("", 0)
	for _, c := range []struct {
		query            string
		data             []byte
		inEmbed, isGraph bool
	}{
		{"rec=sample", healthy, false, true},
		{"rec=sample", sample(t), false, false},
		{"rec=sample", encode(t, direct.Rec), false, false},
		{"rec=case-1", healthy, false, false},
		{"rec=sample&ctrl=deployment", healthy, false, false},
		{"rec=sample&time=0.5", healthy, false, false},
		{"rec=sample", healthy, true, false},
		{"rec=sample&tab=graph", healthy, true, true},
	} {
		u := visit(t, c.query)
		u.m.InEmbed = c.inEmbed
		if u.stream(c.data, "loaded"); (u.m.Graph() != nil) != c.isGraph {
			t.Errorf("%s with %d bytes, embedded %t: the tab is %q", c.query, len(c.data), c.inEmbed, u.m.tab)
		}
	}
}

func TestAFindingPlaysAndItsLinkRestoresTheMoment(t *testing.T) {
	u := visit(t, "rec=sample&finding=stale-read.duplicate&occurrence=2").stream(sample(t), "loaded")
	at := u.m.a.At(u.m.occurrence.Seq)
	u.click("Play")
	u.watches("pool")
	s, p := u.m.graph.Selected(), u.m.graph.Player()
	if at < int64(s.From) || at > int64(s.To) || !p.IsPlaying() {
		t.Errorf("the stretch %v does not play the occurrence at %d ns", s, at)
	}
	for range 10 {
		u.frame(200)
	}
	u.click("Pause")
	other := visit(t, u.m.Link().String()).stream(sample(t), "loaded")
	other.watches("pool")
	if q := other.m.graph.Player(); q.Now() != p.Now() || q.IsPlaying() || other.m.graph.Selected() != s {
		t.Errorf("%v opens as %v", u.m.Link(), other.m.Link())
	}
}

func TestTheGraphAndTheStepViewShareTheirEvent(t *testing.T) {
	u := visit(t, "rec=sample&tab=graph&ctrl=pool&time=10").stream(sample(t), "loaded")
	u.send("graph-step", "1")
	p := u.m.graph.Player()
	if u.click("Step view"); u.m.tab != loopTab || u.m.playhead != p.Seq() || u.m.controller != p.Controller() {
		t.Fatalf("event %d opens as %v", p.Seq(), u.m.Link())
	}
	u.click("Next event")
	if u.click("Back to the graph"); p.Seq() != u.m.playhead {
		t.Errorf("the graph is at event %d, want %d", p.Seq(), u.m.playhead)
	}
}

func TestClicksOnThePicture(t *testing.T) {
	u := visit(t, "rec=sample&tab=graph&time=10").stream(sample(t), "loaded")
	opened := u.clickGraph(func(at replay.Target) bool { return at.Informer != 0 }).Informer
	if got := u.m.Link().Informer; got != strconv.Itoa(int(opened)) {
		t.Errorf("informer %q is open, want %d", got, opened)
	}
	if u.clickGraph(func(at replay.Target) bool { return at.Closes }); u.m.Link().Informer != "" {
		t.Error("the informer stays open")
	}
	if key := u.clickGraph(func(at replay.Target) bool { return at.Key != 0 }).Key; u.m.key != key {
		t.Errorf("key %d is selected, want %d", u.m.key, key)
	}
	u.sees("Why did reconcile")
}

func TestReturningToAProcessSendsItsWholePicture(t *testing.T) {
	first, second := twoControllers("shop/web").Rec, twoControllers("shop/api").Rec
	second.Process.Program, second.Process.PID = "other", 9
	u := open(t, append(encode(t, first), encode(t, second)...))
	for _, process := range []string{"other-9", "manager-7", "other-9"} {
		if u.send("process", process); !bytes.Contains(u.frame(0), []byte("Workqueue")) {
			t.Errorf("%s is drawn on another process's picture", process)
		}
	}
}

// program is a running process whose events reach a viewer.
type program struct {
	*synthetic.Process
	widgets *synthetic.Informer
	flush   func()
}

func (u *user) run(processes string) program {
	p := program{Process: synthetic.New()}
	var data bytes.Buffer
	w := trace.NewWriter(&data, p.Rec, trace.Source{})
	p.flush = func() {
		if err := w.Flush(); err != nil {
			u.Fatal(err)
		}
		u.stream(data.Next(data.Len()), "current")
	}
	u.send("command", "")
	u.send("processes", processes)
	p.widgets = p.Informer("Widget", "")
	p.widgets.Deliver(p.widgets.Put("shop/first"))
	p.flush()
	return p
}

func (p program) startController(name string, reconciles int) {
	c := p.Controller(name)
	for i := range reconciles {
		c.Add(strconv.Itoa(i))
		c.Start(strconv.Itoa(i)).Succeed()
	}
	p.flush()
}

func TestARunningProgramEndsUpOnTheRightController(t *testing.T) {
	u := visit(t, "rec=server")
	p := u.run("a-1/a-1")
	u.watches("")
	p.startController("certs", 1)
	u.watches("certs")
	p.startController("widget", 5)
	p.startController("similar", 6)
	u.watches("widget")

	u.send("graph-controller", "1")
	p.startController("busiest", 50)
	u.watches("certs")
	if u.send("processes", "a-1/a-2/a-1")&Load == 0 || u.m.Link().Process != "" {
		t.Fatalf("the graph does not follow the restart: %v", u.m.Link())
	}
	p = u.run("a-2/a-2/a-1")
	p.startController("widget", 5)
	p.startController("certs", 1)
	u.watches("certs")

	u.click("Pause")
	if u.send("processes", "a-2/a-3/a-2/a-1")&Load != 0 {
		t.Error("a restart replaces a paused graph")
	}
}

func TestAWarningDoesNotReplaceTheGraph(t *testing.T) {
	u := visit(t, "rec=server")
	p := u.run("a-1/a-1")
	c := p.Controller("widget")
	c.Watch("For", p.widgets)
	v := p.widgets.Put("a")
	for range 200 {
		p.widgets.Deliver(v)
		r := c.Start("a")
		v = r.Update(p.widgets, "a", synthetic.Field("status.x"))
		r.Succeed()
	}
	p.flush()
	u.watches("widget")
	if u.sees("Findings 1"); !u.m.hasWarning() || !u.m.followsGraph() {
		t.Error("want a warning, and a graph that follows")
	}

	u.m.maxBytes = 1
	if u.m.Write([]byte("[145]\n"))&Load == 0 || u.m.Link() != (link.Link{Source: link.Server, Process: "a-1"}) {
		t.Fatalf("no reload at the memory limit: %v", u.m.Link())
	}
	u.m.maxBytes = maxBytes
	u.stream(encode(t, p.Rec), "current").watches("widget")
	u.send("loaded", "")
	u.watches("widget")
	u.click("Findings")
	u.sees("How to fix it")
}

func TestALargeRecordingPlaysNewEventsBeforeItIsExamined(t *testing.T) {
	data := encode(t, synthetic.Workload(52_000))
	u := visit(t, "rec=server&tab=graph").stream(data[:len(data)-2000], "current").stream(data[len(data)-2000:], "current")
	if u.send("postponed", "") == 0 || !u.m.followsGraph() {
		t.Error("want a graph that follows, and no new search for findings")
	}
	if u.send("quiet", ""); u.m.examined != u.m.a.Rec.Len() || u.send("postponed", "") != 0 {
		t.Error("the last events are never examined")
	}
}

func TestTheGraphLeadsToTheProgramsOtherProcesses(t *testing.T) {
	var data []byte
	for pid, program := range []string{"manager", "manager-helper", "manager"} {
		rec := twoControllers("shop/web").Rec
		rec.Process.Program, rec.Process.PID = program, pid+1
		rec.Process.Start = "2026-01-02T03:04:0" + strconv.Itoa(pid) + "Z"
		data = append(data, encode(t, rec)...)
	}
	u := open(t, data)
	u.sees("started 2 times", "This is process 2")
	u.click("Previous process")
	u.sees("This is process 1", "Next process")
}

func TestAGraphPausesAndPlaysWithAPresentersLinks(t *testing.T) {
	data := encode(t, twoControllers("shop/web").Rec)
	presenter, attendee := open(t, data), open(t, data)
	presenter.frame(200)
	for _, isPlaying := range []bool{false, true, false} {
		presenter.m.Update(Msg{Action: "graph-play"})
		attendee.m.Navigate(presenter.m.Link())
		got, want := attendee.m.Graph().Player(), presenter.m.Graph().Player()
		if got.IsPlaying() != isPlaying || got.Now() != want.Now() {
			t.Fatalf("%s: the attendee is at %v, want %v; playing: %t", presenter.m.Link(), got.Now(), want.Now(), got.IsPlaying())
		}
		presenter.frame(0)
	}
}
