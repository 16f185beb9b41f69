package player

import (
	"fmt"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
)

// These tests use only the API of release 88867d14, and also pass there.

func afterLinks(links ...string) *Player {
	p := newPlayer()
	for _, link := range links {
		p.Update(start, Opened{Hash: link})
	}
	return p
}

func includesEffect[E Effect](effects []Effect) bool {
	return slices.ContainsFunc(effects, func(e Effect) bool {
		_, ok := e.(E)
		return ok
	})
}

func TestMessagesReachAClosedScreen(t *testing.T) {
	const sandbox, exercise, editor = "#z=Add+a", "#ex=appointment-and-turn", "#p=edit"
	add := Do{Command: must(sim.ParseCommand("Add b"))}
	steps := func(p *Player) any { return p.Head.Line.Last() }
	engine := func(p *Player) any { return p.Head.Engine }
	for _, c := range []struct {
		link string
		msgs []Msg
		read func(*Player) any
		want any
	}{
		{sandbox, []Msg{add}, steps, 2},
		{sandbox, []Msg{Undo{}}, steps, 0},
		{sandbox, []Msg{add, Undo{}, Redo{}}, steps, 2},
		{sandbox, []Msg{Write{Text: "Add k{1..2}"}, Give{}}, steps, 3},
		{sandbox, []Msg{Settle{Engine: "classic"}}, engine, "classic"},
		{sandbox, []Msg{Settle{Engine: "classic"}, Settle{Engine: "ordered"}, Unsettle{}}, engine, "classic"},
		{sandbox, []Msg{Choose{What: "key", Value: "z"}}, func(p *Player) any { return p.Tools.Key }, "z"},
		{sandbox, []Msg{Fold{What: "settings"}}, func(p *Player) any { return p.Tools.Settings }, true},
		{sandbox, []Msg{OpenForm{Verb: "Add"}}, func(p *Player) any { return p.Tools.Form.Verb }, "Add"},
		{sandbox, []Msg{OpenHeader{Key: "workers"}}, func(p *Player) any { return p.Tools.Form.Header }, "workers"},
		{sandbox, []Msg{FindVerb{Text: "get"}}, func(p *Player) any { return p.Tools.Form.Find }, "get"},
		{exercise, []Msg{Hint{}}, func(p *Player) any { return p.Practice.Hints }, 1},
		{exercise, []Msg{Solve{}}, func(p *Player) any { return p.Practice.Told }, true},
		{editor, []Msg{Translate{}}, func(p *Player) any { return p.Edit.Beside }, true},
		{editor, []Msg{ToLine{N: 3}}, func(p *Player) any { return p.Edit.Line }, 3},
		{editor, []Msg{Engine{Name: "classic"}}, func(p *Player) any { return p.Hash.Engine }, ""},
		{editor, []Msg{Typed{Text: "late"}}, func(p *Player) any { return p.Edit.Text == "late" }, false},
	} {
		t.Run(fmt.Sprintf("%T", c.msgs[len(c.msgs)-1]), func(t *testing.T) {
			p := afterLinks(c.link, "#p=course")
			for _, m := range c.msgs {
				p.Update(start, m)
			}
			if got := c.read(p); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

func TestOnlyLateEventsOfAClosedScreenSkipTheRender(t *testing.T) {
	for renders, msgs := range map[bool][]Msg{
		true: {
			Do{}, Choose{}, Undo{}, Redo{}, Branch{}, Drop{}, OpenForm{}, OpenHeader{}, FillIn{}, Write{}, FindVerb{}, Give{},
			SetHeader{}, LeaveOut{}, Unsettle{}, Hint{}, Solve{}, Anew{}, Fill{}, RunAll{}, StopEdit{}, Translate{}, ToLine{},
			Answer{}, Retry{}, QuizNext{}, QuizAgain{}, QuizAnew{}, StartAction{},
			LiveChoose{}, LiveKnob{}, LiveFind{}, LiveSelect{}, LiveSkip{}, LiveIndex{},
		},
		false: {Typed{}, Cursor{}, Prosed{}, Packed{}, WatchOpened{}, WatchFrame{}, WatchClosed{}},
	} {
		for _, m := range msgs {
			if got := includesEffect[Render](afterLinks("#p=course").Update(start, m)); got != renders {
				t.Errorf("%T renders: %v, want %v", m, got, renders)
			}
		}
	}
}

func connectedLive() *Player {
	const info = `{"source":"demo","resources":[{"version":"v1","resource":"pods","namespaced":true}]}`
	p := afterLinks("#p=live")
	p.Update(start, Got{Run: 1, What: "info", Code: 200, Body: []byte(info)})
	return p
}

func TestAssigningLiveDetachesAndRestoresTheView(t *testing.T) {
	p := connectedLive()
	saved := p.Live
	p.Live = nil
	p.Update(start, LiveFind{Text: "ignored"})
	if p.Live != nil || p.Shown() != nil || saved.Find != "" {
		t.Fatal("the view still runs after Live was set to nil")
	}
	p.Live = saved
	p.Update(start, LiveFind{Text: "web"})
	if p.Live != saved || p.Shown() == nil || saved.Find != "web" {
		t.Error("the restored view does not run")
	}
}

func TestACopyOfLiveReplacesTheOriginal(t *testing.T) {
	p := connectedLive()
	original := p.Live
	copied := *original
	p.Live = &copied
	effects := p.Update(start, LiveChoose{Resource: "pods", Namespace: "shop"})
	if copied.Res.Namespace != "shop" || original.Res.Namespace != "" || !includesEffect[Cancel](effects) {
		t.Errorf("the copy watches %q and the original %q, after %v", copied.Res.Namespace, original.Res.Namespace, effects)
	}
}

func TestAnAssignedLiveLastsUntilTheNextLink(t *testing.T) {
	p := afterLinks("#p=course")
	p.Live = &Live{Workers: 5}
	p.Update(start, LiveFind{Text: "web"})
	if l := p.LiveScreen(); l == nil || l.Workers != 5 || l.Find != "web" {
		t.Fatal("the assigned model did not get the message")
	}
	p.Update(start, Opened{Hash: "#p=gallery"})
	if p.Live != nil {
		t.Error("the model outlasts its page")
	}
}

func TestAPlayerLiteralKeepsItsModels(t *testing.T) {
	live, class := &Live{}, &Class{}
	p := &Player{Live: live, Class: class}
	p.Update(start, CloseNotice{})
	if p.Live != live || p.Class != class {
		t.Error("the first message replaced a model")
	}
}

func TestANewPlayerCanBeStoredByValue(t *testing.T) {
	p := *New(Env{Text: words})
	p.Update(start, Opened{Hash: "#p=course&lang=en"})
	if p.Hash.Page != "course" || p.T("page.live") != words("en", "page.live") {
		t.Errorf("the page is %q, and a text is %q", p.Hash.Page, p.T("page.live"))
	}
}

func TestAMessageCanBeAPointerOrEmbedded(t *testing.T) {
	type logged struct {
		Source string
		Msg
	}
	open := Opened{Hash: "#p=course"}
	for _, m := range []Msg{&open, struct{ Opened }{open}, &logged{Msg: &open}} {
		p := newPlayer()
		p.Update(start, m)
		if p.Hash.Page != "course" {
			t.Errorf("%T opens %q", m, p.Hash.Page)
		}
	}
}

func assignForTest[T any](t *testing.T, variable *T, value T) {
	original := *variable
	*variable = value
	t.Cleanup(func() {
		*variable = original
		newPlayer() // restores the screens' variables before parallel tests start
	})
}

func TestAssignedVariablesTakeEffect(t *testing.T) {
	assignForTest(t, &Speeds, []float64{1, 3})
	assignForTest(t, &Keyboard, nil)
	assignForTest(t, &Frames, Frames[:1])
	assignForTest(t, &Ways, Ways[:1])
	assignForTest(t, &CodeTabs, []string{OwnCode})
	p := afterLinks("#s=dirty-and-processing&code=1")
	for _, m := range []Msg{Faster{Up: true}, Key{Name: "ArrowRight"}, ShareSize{I: 1}, ShareWay{I: 1}} {
		p.Update(start, m)
	}
	got := fmt.Sprintf("speed=%v step=%d size=%d way=%d removedTab=%v", p.Head.Speed, p.Head.Step, p.Share.Size, p.Share.Way, p.CodeTab() == "1")
	if want := "speed=3 step=0 size=0 way=0 removedTab=false"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
