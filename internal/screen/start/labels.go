package start

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// description lists the facts of the graph for screen readers, which announce the state of Reconcile.
func (v view) description() *dom.Node {
	list := node("div", "sr start-facts", "")
	add := func(words ...string) *dom.Node { return list.Add("p", strings.Join(words, ", ")) }
	objects := []string{v.Text("start.part.cluster"), "web", v.count("start.wants", v.wants())}
	for _, name := range v.slots() {
		if slices.Contains(v.pods(), name) {
			objects = append(objects, "Pod")
		} else {
			objects = append(objects, v.Text("start.missing"))
		}
	}
	add(objects...)
	for _, part := range v.parts {
		if words := v.describe(part); part == reconcile {
			add(words...).Set("aria-live", "polite")
		} else if words != nil {
			add(words...)
		}
	}
	return list
}

func (v view) describe(part string) []string {
	switch part {
	case watch, events:
		if v.held[podWatch] {
			return []string{v.Text("start.arrow.cut")}
		}
		return []string{v.Text("start.arrow.watch")}
	case informer, queue:
		return []string{v.Text("start.part." + part), v.contents(part)}
	case direct, reads:
		return []string{v.result(v.counts).Read}
	case reconcile:
		return []string{v.title(), v.result(v.counts).Worker}
	case writes:
		return []string{cmp.Or(v.writeLabel(), v.Text("start.arrow.writes"))}
	}
	return nil
}

// contents describes the informer or the queue.
func (v view) contents(part string) string {
	switch {
	case !v.engine().Running():
		return v.Text("start.state.stopped")
	case part == informer:
		return v.count("start.state.cache", len(v.values("cache."+podKind)))
	case len(v.values("q")) == 0:
		return v.Text("start.state.empty")
	case v.changes > 1:
		return "web ×" + strconv.Itoa(v.changes)
	}
	return "web"
}

// values returns the items of one of the simulator's lists or sets.
func (v view) values(name string) []string {
	list, _ := engine.ParseView(v.engine().Program(), name) // the names are constants
	return strings.Fields(strings.Trim(v.engine().Value(list, 0), "[]{}"))
}

func (v view) title() string {
	if v.id == "controller" { // the next step introduces the name Reconcile
		return v.Text("start.part.controller")
	}
	return v.Text("start.part.reconcile")
}

func (v view) result(c counts) loop.IntroResult {
	r := loop.IntroResult{Read: v.Text("start.arrow.reads"), Worker: v.Text("start.state.idle")}
	if v.lesson > 1 && c.fetches > 0 { // the second lesson is about their cost
		r.Read = v.count("start.arrow.fetches", c.fetches)
	}
	isBetweenPolls := v.polls() && !v.due()
	switch {
	case !v.engine().Running():
		r.Worker = v.Text("start.state.stopped")
	case isBetweenPolls && (v.awaitsPoll() || !v.acted):
		_, due, _ := strings.Cut(strings.Join(v.values("heap"), ""), "@")
		at, _ := time.ParseDuration(due)
		r.Worker = v.count("start.state.poll", int((at-time.Duration(v.world.Now()))/time.Second))
	case c.compared:
		r.Worker = v.Text("start.state.compared", "wants", strconv.Itoa(c.wanted), "has", strconv.Itoa(c.found))
	}
	return r
}

// writeLabel counts the writes of the latest reconcile, or returns "".
func (v view) writeLabel() string {
	switch {
	case v.written == 0:
		return ""
	case v.wrote == script.Create:
		return v.count("start.arrow.creates", v.written)
	}
	return v.count("start.arrow.deletes", v.written)
}
