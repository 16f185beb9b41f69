//go:build versions

package informer

import (
	"slices"
	"strings"
	"time"

	"k8s.io/client-go/tools/cache"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// handler takes one turn to receive a notification, and another to return.
type handler struct {
	program      *program
	name         string
	part         uint16
	registration cache.ResourceEventHandlerRegistration
	turn         chan struct{}
}

func (h *handler) OnAdd(any, bool)   { h.program.wait(h.turn) }
func (h *handler) OnUpdate(_, _ any) { h.program.wait(h.turn) }
func (h *handler) OnDelete(any)      { h.program.wait(h.turn) }

func (h *handler) GetName() string { return h.name }

// nameListeners makes each call of a listener match only the real listener of the handler that its notes name.
func nameListeners(w *walk.Walk) *walk.Walk {
	for _, stop := range w.Stops {
		if call := &w.Calls[stop.Call]; strings.HasPrefix(call.Func.Name, "processorListener.") {
			call.Key = stop.Values[slices.Index(stop.Values, "handler")+1]
		}
	}
	return w
}

func handlerOf(listener any) *handler {
	return (*field[cache.ResourceEventHandler](listener, "handler")).(*handler)
}

func (d *driver) handler(e trace.Event) *handler {
	return d.handlers[slices.IndexFunc(d.handlers, func(h *handler) bool { return h.part == e.Part })]
}

func (d *driver) addHandler(e trace.Event) {
	var options cache.HandlerOptions
	if _, period, ok := strings.Cut(d.specs[0], ",resync="); ok {
		options.ResyncPeriod = new(must(time.ParseDuration(period)))
	}
	d.specs = d.specs[1:]
	h := &handler{program: d.program, name: d.s.Recorder().Parts()[e.Part].Name, part: e.Part, turn: make(chan struct{})}
	h.registration = must(d.informer.AddEventHandlerWithOptions(h, options))
	d.handlers = append(d.handlers, h)
}
