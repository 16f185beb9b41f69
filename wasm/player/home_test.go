package player

import (
	"fmt"
	"strings"
	"testing"
)

func TestAHomeLinkWithAStepOpensStartHere(t *testing.T) {
	for _, link := range []string{"#p=home&step=3", "#step=3", "#embed&p=home&step=3"} {
		if p := opened(link); p.Hash.Page != "start" || p.StartStep().N != 3 {
			t.Errorf("%s opens %s", link, p.Hash)
		}
	}
}

func TestBackFromALessonContinuesTheHomePage(t *testing.T) {
	p := opened("#p=home")
	p.Update(noon, Toggle{})
	p.Update(noon, Opened{Hash: "#s=first-light"})
	if p.Home != nil {
		t.Error("a lesson shows the home page")
	}
	p.Update(noon, Opened{Hash: "#p=home"})
	if p.Home.Playing() {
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
		effects := fmt.Sprint(p.Update(noon, HostSays{Text: `{"protocol":"informerscope/1","id":1,"type":` + c.call + "}"}))
		if !strings.Contains(effects, c.answer) || p.Home.Playing() != c.playing {
			t.Errorf("%s: playing is %v after %s", c.call, p.Home.Playing(), effects)
		}
	}
}
