// Package requests sends the requests of the player to the server, and keeps track of the open ones.
package requests

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// socketGrace is how long a hidden page keeps a WebSocket watch, so that a kubectl command in another
// window is shown at its real time. A chunked watch ends at once: a browser has only six HTTP
// connections to a server for all of its tabs.
const socketGrace = time.Minute

// Set is the open lists and watches. The zero value is empty, and belongs to a visible page.
type Set struct {
	open   map[id]*request
	hidden bool
}

type id struct {
	run int
	gen uint32
}

type request struct {
	cancel func()

	// These are set for a watch that has opened.
	closed    func(reason string)
	grace     time.Duration
	timer     *time.Timer // runs while the page is hidden
	suspended bool        // the connection has ended, and the player does not know yet
}

// Carry sends or cancels a request. The responses are passed to say.
func (s *Set) Carry(e effect.Shell, server feed.Transport, say func(screen.Msg)) {
	switch e := e.(type) {
	case effect.Get:
		cancel := server.Get(e.URL, func(code int, body []byte, reason string) {
			s.remove(id{e.Run, e.Gen})
			say(effect.Got{Run: e.Run, Gen: e.Gen, What: e.What, Code: code, Body: body, Reason: reason})
		})
		if e.Gen != 0 {
			s.add(id{e.Run, e.Gen}, &request{cancel: cancel})
		}
	case effect.Watch:
		s.watch(e, server, say)
	case effect.Cancel:
		for key, r := range s.open {
			if key.run == e.Run && (e.Gen == 0 || key.gen == e.Gen) {
				s.remove(key)
				r.cancel()
			}
		}
	}
}

func (s *Set) watch(e effect.Watch, server feed.Transport, say func(screen.Msg)) {
	start, r := server.Watch, &request{grace: socketGrace}
	if e.Chunked {
		start, r.grace = server.Stream, 0
	}
	closed := func(reason string) {
		s.remove(id{e.Run, e.Gen})
		say(live.WatchClosed{Run: e.Run, Gen: e.Gen, Reason: reason})
	}
	opened := func() {
		r.closed = closed
		if s.hidden {
			r.suspendLater()
		}
		say(live.WatchOpened{Run: e.Run, Gen: e.Gen})
	}
	s.add(id{e.Run, e.Gen}, r)
	r.cancel = start(e.URL, opened, func(frame []byte) { say(live.WatchFrame{Run: e.Run, Gen: e.Gen, Frame: frame}) }, closed)
}

// Attend connects to the class, and returns the function that sends to it. The connection stays open in
// a hidden page, because the class would otherwise lose its presenter or an attendee.
func (s *Set) Attend(e class.Connect, server feed.Transport, say func(screen.Msg)) (send func(string)) {
	send, cancel := server.Talk(e.URL,
		func() { say(class.Connected{Run: e.Run}) },
		func(frame []byte) { say(class.Frame{Run: e.Run, Frame: frame}) },
		func(reason string) {
			s.remove(id{run: e.Run})
			say(class.Disconnected{Run: e.Run, Reason: reason})
		})
	s.add(id{run: e.Run}, &request{cancel: cancel})
	return send
}

// SetHidden ends the watches of a hidden page. When the page is shown again, the player learns that they
// were closed, and its reflector resumes from the last resourceVersion.
func (s *Set) SetHidden(hidden bool) {
	if hidden == s.hidden {
		return
	}
	s.hidden = hidden
	for _, r := range s.open {
		switch {
		case r.closed == nil:
		case hidden:
			r.suspendLater()
		case r.suspended:
			r.closed("closed")
		default:
			r.stopTimer()
		}
	}
}

func (s *Set) add(key id, r *request) {
	if s.open == nil {
		s.open = map[id]*request{}
	}
	s.open[key] = r
}

func (s *Set) remove(key id) {
	if r := s.open[key]; r != nil {
		r.stopTimer()
	}
	delete(s.open, key)
}

func (r *request) suspendLater() {
	r.timer = time.AfterFunc(r.grace, func() {
		r.suspended = true
		r.cancel()
	})
}

func (r *request) stopTimer() {
	if r.timer != nil {
		r.timer.Stop()
	}
}
