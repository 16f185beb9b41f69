package router_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

func TestAHomeLinkWithAStepOpensStartHere(t *testing.T) {
	for _, link := range []string{"#p=home&step=3", "#step=3", "#embed&p=home&step=3"} {
		if p := opened(link); p.Hash.Page != "start" || p.Start.StartStep().N != 3 {
			t.Errorf("%s opens %s", link, p.Hash)
		}
	}
}

func TestBackFromALessonContinuesTheHomePage(t *testing.T) {
	p := opened("#p=home")
	p.Update(noon, stage.Toggle{})
	p.Update(noon, screen.Opened{Hash: "#s=first-light"})
	if p.Home.Model != nil {
		t.Error("a lesson shows the home page")
	}
	p.Update(noon, screen.Opened{Hash: "#p=home"})
	if p.Home.Model.Playing() {
		t.Error("the home page has forgotten its pause")
	}
}

func TestAHostPageControlsTheRunningGraph(t *testing.T) {
	p := opened("#embed&p=home")
	for _, c := range []struct {
		call, answer string
		playing      bool
	}{
		{`"pause"`, `"done"`, false},
		{`"play"`, `"done"`, true},
		{`"getState"`, `"narration"`, true},
		{`"step","n":-1`, "steps forward", true},
		{`"seek","step":2`, "no step numbers", true},
		{`"step","n":3`, `"narration"`, false},
		{`"set","set":{"workers":"4"}`, "workers=4", false},
		{`"set","set":{"workers":"40"}`, `"error"`, false},
	} {
		effects := fmt.Sprint(p.Update(noon, hostpage.HostSays{Text: `{"protocol":"informerscope/1","id":1,"type":` + c.call + "}"}))
		if !strings.Contains(effects, c.answer) || p.Home.Model.Playing() != c.playing {
			t.Errorf("%s: playing is %v after %s", c.call, p.Home.Model.Playing(), effects)
		}
	}
}
