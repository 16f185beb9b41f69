package router_test

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func shownCode(p *router.Router) loopplay.Code {
	if p.HasLoop() {
		return p.Loop.Panel().Code
	}
	return p.Code.Listing()
}

func TestEveryFoldOpensAndCloses(t *testing.T) {
	for _, l := range scenarios.List() {
		p := opened("#code="+route.OwnCode+"&s="+l.ID+"&step="+strconv.Itoa(len(l.Items)-1), laptop)
		before := shownCode(p).Lines
		follow(p, stage.ToggleCheck{Line: -1})
		follow(p, stage.ToggleCheck{Line: len(before)})
		for i, line := range before {
			if !line.Folded {
				continue
			}
			follow(p, stage.ToggleCheck{Line: i})
			got := shownCode(p).Lines
			checksError := slices.ContainsFunc(line.Unfold(), func(l gocode.ShownLine) bool { return strings.Contains(l.Text, "err != nil") })
			if !checksError || !reflect.DeepEqual(got, slices.Concat(before[:i], line.Unfold(), before[i+1:])) {
				t.Errorf("%s: opening %q shows %v", l.ID, line.Text, got)
			}
			if follow(p, stage.ToggleCheck{Line: i}); !reflect.DeepEqual(shownCode(p).Lines, before) {
				t.Errorf("%s: %q does not close", l.ID, line.Text)
			}
		}
	}
}

func TestAFixThatAddsAnErrorCheckShowsIt(t *testing.T) {
	var added string
	for _, line := range opened("#s=results-and-retries&step=5", router.Resized{W: 1366, H: 768}).Loop.Panel().Code.Lines {
		if line.OldNumber == 0 {
			added += strings.TrimSpace(line.Text)
		}
	}
	if want := "if err := r.Create(ctx, newPod); err != nil {return ctrl.Result{}, err}"; added != want {
		t.Errorf("the diff adds %q, want %q", added, want)
	}
}
