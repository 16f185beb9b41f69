package hub

import (
	"context"
	"errors"
	"io"
	"time"

	"k8s.io/apimachinery/pkg/watch"

	"github.com/informerscope/informerscope/server/gate"
)

// watching hands the events of an Upstream's watch to a Reflector.
type watching struct {
	source *source
	from   Watch
	ctx    context.Context
	cancel context.CancelFunc
	events chan watch.Event
}

// Stop implements watch.Interface.
func (w *watching) Stop() { w.cancel() }

// ResultChan implements watch.Interface.
func (w *watching) ResultChan() <-chan watch.Event { return w.events }

func (w *watching) run() {
	defer close(w.events)
	defer w.from.Close()
	defer w.cancel()
	opened, silent := time.Now(), true
	recovered := make(chan struct{})
	timer := time.AfterFunc(probation, func() { w.working(); close(recovered) })
	for ; ; silent = false {
		ev, err := w.next()
		if err == nil {
			ev.Object = w.source.feed.hub.masking.object(ev.Object)
			w.source.feed.track(ev)
		}
		if err == nil && w.send(watch.Event{Type: watch.EventType(ev.Type), Object: ev.Object}) {
			if ev.Type != string(watch.Bookmark) {
				w.working()
			}
			continue
		}
		if !timer.Stop() {
			<-recovered // or it could clear the error recorded below
		}
		if w.ctx.Err() == nil {
			w.ended(err, silent, time.Since(opened))
		}
		return
	}
}

// working clears the error of the previous watch.
func (w *watching) working() {
	if w.source.setFailing(false) {
		w.source.feed.failed(nil)
	}
}

// ended handles the end of the stream. Unless it sends an ERROR event, the Reflector resumes from
// the last resourceVersion.
func (w *watching) ended(err error, silent bool, lasted time.Duration) {
	s := w.source
	s.pause(atOnce - lasted) // the Reflector itself does not pause after a watch that had events
	p := gate.ErrIncomplete
	switch {
	case errors.Is(err, io.EOF):
		if silent && lasted < atOnce {
			s.pause(endless)
			s.feed.failed(p)
		}
		return
	case errors.Is(err, context.DeadlineExceeded): // possibly just a server without bookmarks
		s.feed.failed(gate.ErrSlow)
		return
	}
	errors.As(err, &p)
	repeated := s.setFailing(true)
	_ = s.failed(w.ctx, p, false) // the Reflector gets it as an event
	if unreadable := p == gate.ErrIncomplete || p == gate.ErrNotKubernetes; unreadable && !repeated {
		return // resume once; if that fails too, only a relist can get past the bad event
	}
	status := p.Status(s.feed.what.Resource.Resource, "")
	w.send(watch.Event{Type: watch.Error, Object: &status})
}

// next is the next event of a watch that is not dead.
func (w *watching) next() (Event, error) {
	ctx, cancel := context.WithTimeout(w.ctx, w.source.feed.hub.silence)
	defer cancel()
	return w.from.Next(ctx)
}

func (w *watching) send(ev watch.Event) bool {
	select {
	case w.events <- ev:
		return true
	case <-w.ctx.Done():
		return false
	}
}
