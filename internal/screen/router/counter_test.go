package router

import (
	"strconv"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file is the example of a screen that docs/development/extending.md refers to.

var counterPage = route.Add(route.Page{Name: "counter", Params: []string{"count"}})

type counter struct {
	*screen.Context
	n int
}

type increment struct{}

func (c *counter) Update(msg screen.Msg) bool {
	switch msg.(type) {
	case screen.Open:
		c.n, _ = strconv.Atoi(route.Own(c.Hash, "count"))
		c.StartTimer(counterPage, time.Second, func() { c.n++ })
	case screen.Leave:
		c.StopTimer(counterPage)
	case increment:
		c.n++
	default:
		return false
	}
	return true
}

func (c *counter) View() screen.View {
	button := screen.Press("increment", strconv.Itoa(c.n), increment{})
	return screen.View{Title: c.T("counter.title"), Body: []*dom.Node{button}}
}

func (c *counter) Link(h *route.Hash) { route.SetOwn(h, "count", strconv.Itoa(c.n)) }

func (c *counter) Key(name string) screen.Msg { return dom.When(name == "+", increment{}) }

func TestAnAddedScreenGetsItsLinkKeysAndTimers(t *testing.T) {
	r := New(screen.Env{})
	c := &counter{Context: &r.Context}
	r.Screens[counterPage] = c
	for _, step := range []struct {
		msg  screen.Msg
		link string
		n    int
	}{
		{screen.Opened{Hash: "#p=counter&counter.count=4"}, "#p=counter&counter.count=4", 4},
		{c.View().Body[0].Handler("click")(dom.Event{}), "#p=counter&counter.count=5", 5},
		{screen.Key{Name: "+"}, "#p=counter&counter.count=6", 6},
		{effect.Rang{Name: counterPage}, "#p=counter&counter.count=7", 7},
		{screen.Opened{Hash: "#p=counter&counter.count=1"}, "#p=counter&counter.count=1", 1},
		{screen.Opened{Hash: "#p=course&counter.count=9"}, "#p=course", 1},
		{effect.Rang{Name: counterPage}, "#p=course", 1},
		{increment{}, "#p=course", 1},
	} {
		r.Update(time.Time{}, step.msg)
		if link := r.CurrentLink(); link != step.link || c.n != step.n {
			t.Errorf("after %#v: %s with the count %d, want %s with %d", step.msg, link, c.n, step.link, step.n)
		}
	}
}
