package router

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// State holds the fields that player.Player has released. Do not add to it: a screen keeps its own state.
type State struct {
	// The screens work on these fields through pointers.
	Hash      route.Hash
	Head      *stage.Playhead // nil while no run is loaded
	File      *files.File     // the user's own
	Window    screen.Window
	Prefs     screen.Prefs
	Present   screen.Present
	Bad       bool         // the notice is an error
	Reference bool         // the notice links to the reference of the scenario language
	Card      string       // the tooltip, or ""
	Find      string       // the query of the course page
	Term      string       // the open entry of the glossary
	Scroll    float64      // of the state table, px
	Listed    tell.Listing // the keys of the state table
	Ask       stage.Ask
	Tools     playground.Tools
	Practice  playground.Practice
	Edit      editor.Released
	Quiz      quiz.Model
	Share     share.Share
	Lookup    search.Lookup
	Orders    interleavings.Model

	// These fields are set after each message. A caller can replace Live and Class.
	Home  *home.Model  // nil on other pages
	Live  *live.Live   // nil on other pages
	Class *class.Model // nil outside a class

	router *Router
	live   *live.Live   // Live after the previous message
	class  *class.Model // Class after the previous message
}

// Of returns the router that works on s. The zero State gets one without texts.
func Of(s *State) *Router {
	if s.router == nil {
		New(s, screen.Env{})
	}
	if s.router.state != s && !s.router.IsOpen { // as in p := *player.New(env)
		s.live, s.class = nil, nil
		New(s, s.router.Env)
	}
	// The caller can have replaced these models.
	if s.Live != s.live {
		s.live = s.Live
		s.router.Live.SetModel(s.Live)
	}
	if s.Class != s.class {
		s.class = s.Class
		s.router.Class.Model = s.Class
	}
	return s.router
}

func (r *Router) publish() {
	s := r.state
	s.Home = r.Home.Model
	s.Live = r.Live.Model
	s.Class = r.Class.Model
	s.live = s.Live
	s.class = s.Class
}
