package player

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func shownCode(p *Player) loopplay.Code {
	if p.app().HasLoop() {
		return p.Loop().Code
	}
	return p.Listing()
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
