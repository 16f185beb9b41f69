package live

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

func wholePage(_ string, _ func() any, render func() *dom.Node) *dom.Node { return render() }

func textOf(n *dom.Node) string {
	all := n.Data()
	for _, child := range n.Children() {
		all += textOf(child) + " "
	}
	return all
}

// find returns the elements that have a data-act.
func find(n *dom.Node, act string) (found []*dom.Node) {
	if value, _ := n.Lookup("data-act"); value == act {
		found = append(found, n)
	}
	for _, child := range n.Children() {
		found = append(found, find(child, act)...)
	}
	return found
}

// anyElement accepts every call.
type anyElement struct{ dom.Value }

func (e anyElement) Call(string, ...any) dom.Value { return e }

// click presses the first button that has a data-act and contains a text.
func (s *session) click(view *dom.Node, act, text string) {
	s.tb.Helper()
	for _, button := range find(view, act) {
		if strings.Contains(textOf(button), text) {
			s.send(button.Handler("click")(dom.Event{Source: anyElement{}}).(ownMsg))
			return
		}
	}
	s.tb.Fatalf("no button %s has %q in: %s", act, text, textOf(view))
}

func wordsOf(shapes []draw.Shape) string {
	var b strings.Builder
	for _, shape := range shapes {
		for _, run := range shape.Runs {
			b.WriteString(run.Text)
		}
		if len(shape.Runs) > 0 {
			b.WriteByte('\n')
		}
	}
	return b.String()
}

// drawn returns the words of the diagram in a laptop's window.
func (s *session) drawn() string { return wordsOf(s.shapes()) }

func (s *session) shapes() []draw.Shape {
	if s.ShowsGraph(pipeline.All) {
		return s.Snapshot(usualW, usualH)
	}
	return scene.Build(s.State(), s.view())
}

func (s *session) view() scene.View {
	v := scene.View{Plan: pipeline.All, Text: s.teller().Say}
	s.Detail(&v)
	v.Options = pipeline.Options{W: 1310, H: 500, Sizer: s.Sizer(), Live: v.Options.Live}
	return v
}

func TestAFloodReplacesTheListOnceASecond(t *testing.T) {
	const ticks = 20
	s := (&session{objects: replicas("web", 1)}).connect(t, Link{})
	shown := map[int]bool{}
	for range ticks {
		for range movingRows {
			s.event("MODIFIED", s.objects[0])
		}
		s.elapse(tickMoving)
		shown[s.list.latest().Number] = true
	}
	s.elapse(2 * newsEvery)
	if last := s.list.latest().Number; len(shown) != 3 || last != ticks*movingRows {
		t.Errorf("three seconds showed %d lists, and the last row is change %d", len(shown), last)
	}
}

func TestTheListStandsStillUnderThePointer(t *testing.T) {
	s := (&session{}).connect(t, Link{})
	add := func(pods []object) {
		for _, pod := range pods {
			s.event("ADDED", pod)
		}
		s.elapse(time.Second)
	}
	rows := func() []*dom.Node { return find(s.Changes(wholePage), "follow") }
	add(replicas("first", 30))
	top := textOf(rows()[0])
	if len(rows()) != movingRows || !strings.Contains(top, "first-29") {
		t.Fatalf("%d rows start with %q", len(rows()), top)
	}
	s.send(Hold{true})
	add(replicas("second", 3))
	if len(rows()) != 30 || textOf(rows()[0]) != top {
		t.Errorf("held, %d rows start with %q", len(rows()), textOf(rows()[0]))
	}
	s.send(Hold{})
	s.elapse(time.Second)
	if got := textOf(rows()[0]); !strings.Contains(got, "second-2") {
		t.Errorf("released, the list starts with %q", got)
	}
}
