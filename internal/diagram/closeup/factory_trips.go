package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// What an event changes in the factory close-up.
const (
	changesCache   = "cache"
	changesHandler = "handler"
	changesScenery = "scenery"
)

// factoryChange returns the kind that an event is about and what it changes, or "" if nothing.
func factoryChange(s *state.State, e trace.Event) (kind, what string) {
	switch e.Op {
	case trace.StorePut, trace.StoreDel:
		if e.RV() != e.Old() { // a resync does not come from the API server
			return s.Kind(), changesCache
		}
	case trace.NoteTake:
		return s.Kind(), changesHandler
	case trace.ServerPut, trace.ServerDel, trace.ReflList, trace.ReflWatch, trace.HandlerAdd:
		return s.Kind(), changesScenery
	case trace.FactoryInformer, trace.FactoryStart, trace.OtherKind:
		switch how := e.Case(); {
		case how == trace.OtherStore, how == trace.OtherDrop:
			return s.Text(e.Val), changesCache
		case e.Key != 0 && e.Actor != 0:
			return s.Text(e.Val), changesHandler
		}
		return s.Text(e.Val), changesScenery
	}
	return "", ""
}

// maxTrain limits the tokens that travel together.
const maxTrain = 8

// play sends the objects of a list as one train, and so the copies of one object for several handlers.
func (*factory) play(m *motion) {
	type train struct {
		kind, what string
		events     []int
	}
	var trains []train
	for i, e := range m.events {
		kind, what := factoryChange(m.state, e)
		if what == "" {
			continue
		}
		last := len(trains) - 1
		isAlike := last >= 0 && trains[last].kind == kind && trains[last].what == what
		joins := isAlike && what != changesScenery
		if joins && what == changesHandler {
			joins = !slices.ContainsFunc(trains[last].events, func(j int) bool { return m.events[j].Actor == e.Actor })
		}
		if joins {
			trains[last].events = append(trains[last].events, i)
		} else {
			trains = append(trains, train{kind, what, []int{i}})
		}
	}
	if len(trains) > maxChanges {
		trains = slices.Delete(trains, maxChanges/2, len(trains)-maxChanges/2)
	}
	for _, t := range trains {
		m.advance(t.events[0])
		m.hold(m.paint(0), 0)
		m.advance(t.events[len(t.events)-1] + 1)
		before, after := m.shown, m.paint(0)
		o, _ := summary(m.state, t.kind)
		var legs []leg
		for _, i := range t.events[:min(len(t.events), maxTrain)] {
			e := m.events[i]
			switch l := listenerNamed(o.Handlers, m.state.Recorder().ActorName(e.Actor)); {
			case t.what == changesCache:
				token := after.step.Object(e.Key)
				token.Crossed = e.Op == trace.StoreDel || e.Case() == trace.OtherDrop
				to := after.inRow("cache "+t.kind, e.Key)
				if to == "cache "+t.kind { // it becomes no item, and only stops at the cache
					after.places[""], to = after.places[to], ""
				}
				legs = append(legs, leg{token: token, from: before.inRow("server "+t.kind, e.Key), to: to})
			case t.what == changesHandler && l != nil:
				legs = append(legs, leg{token: noteToken(after, l.Hand), from: before.inRow("cache "+t.kind, e.Key), to: "call " + t.kind + ":" + l.Name})
			}
		}
		m.bring(after, legs...)
	}
}
