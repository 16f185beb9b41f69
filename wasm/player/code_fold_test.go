package player

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/controlloop/gocode"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func shownCode(p *Player) loopplay.Code {
	if p.app().HasLoop() {
		return p.Loop().Code
	}
	return p.Listing()
}

func TestTheRunningLineIsNeverFolded(t *testing.T) {
	var links []string
	for _, l := range scenarios.List() {
		links = append(links, "#code="+OwnCode+"&s="+l.ID)
	}
	for _, x := range scenarios.Exercises() {
		links = append(links, "#code="+OwnCode+"&ex="+x.ID)
	}
	gets := 0
	for _, link := range links {
		p := opened(link, laptop)
		for step := range p.Head.Line.Last() + 1 {
			p.Head.Seek(step)
			lines := p.app().Share.Recorder.standaloneCode().Lines // marks the running lines of both kinds of pane
			for _, line := range lines {
				if strings.Contains(line.Class, "current") && line.Check != nil {
					t.Errorf("%s, step %d: line %s is running and folded", link, step, line.Gutter)
				}
			}
			if c := shownCode(p); c.Line > 0 && strings.Contains(c.Lines[c.Line].Text, "if err := r.Get(ctx, req.NamespacedName, w)") {
				gets++
				if next := c.Lines[c.Line+1].Text; !strings.Contains(next, "client.IgnoreNotFound(err)") {
					t.Errorf("%s, step %d: Get is followed by %q", link, step, next)
				}
			}
		}
	}
	if t.Logf("%d steps run the Get of the Widget", gets); gets == 0 {
		t.Error("no step shows IgnoreNotFound")
	}
}

func TestEveryFoldOpensAndCloses(t *testing.T) {
	for _, l := range scenarios.List() {
		p := opened("#code="+OwnCode+"&s="+l.ID+"&step="+strconv.Itoa(len(l.Items)-1), laptop)
		before := shownCode(p).Lines
		follow(p, ToggleCheck{Line: -1})
		follow(p, ToggleCheck{Line: len(before)})
		for i, line := range before {
			if !line.Folded {
				continue
			}
			follow(p, ToggleCheck{Line: i})
			got := shownCode(p).Lines
			checksError := slices.ContainsFunc(line.Unfold(), func(l gocode.ShownLine) bool { return strings.Contains(l.Text, "err != nil") })
			if !checksError || !reflect.DeepEqual(got, slices.Concat(before[:i], line.Unfold(), before[i+1:])) {
				t.Errorf("%s: opening %q shows %v", l.ID, line.Text, got)
			}
			if follow(p, ToggleCheck{Line: i}); !reflect.DeepEqual(shownCode(p).Lines, before) {
				t.Errorf("%s: %q does not close", l.ID, line.Text)
			}
		}
	}
}

func TestAFixThatAddsAnErrorCheckShowsIt(t *testing.T) {
	var added string
	for _, line := range opened("#s=results-and-retries&step=5", Resized{W: 1366, H: 768}).Loop().Code.Lines {
		if line.OldNumber == 0 {
			added += strings.TrimSpace(line.Text)
		}
	}
	if want := "if err := r.Create(ctx, newPod); err != nil {return ctrl.Result{}, err}"; added != want {
		t.Errorf("the diff adds %q, want %q", added, want)
	}
}
