package screen

import (
	"cmp"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Context is what all screens share: the link, the window, the language, the notice and the effects.
type Context struct {
	Shell Shell // nil outside a browser, where nothing calls View

	Env     Env
	Hash    route.Hash
	Window  Window
	Prefs   Prefs
	Present Present

	// Screens holds the screen of each page.
	Screens map[string]Screen
	// Send handles a message at once, and reports whether any part of the app knows it.
	Send func(Msg) bool
	// OnStage returns the state that the diagram shows, or nil.
	OnStage func() *state.State
	// WithClass reports whether the user is an attendee on the presenter's screen. It can be nil.
	WithClass func() bool
	// InVote reports whether the user is an attendee whose class votes on a question. It can be nil.
	InVote func() bool

	IsOpen      bool       // the first link has been opened
	IsFirstPage bool       // and no other since, as after a reload
	URL         string     // the fragment that was last read or written
	LastLive    route.Hash // the objects that the Live view watched last
	Runs        int        // counts connections, so that a late response can be dropped

	Said      tell.Saying // the notice
	Bad       bool        // the notice is an error
	Reference bool        // the notice links to the reference of the scenario language

	// These describe the message that is being handled.
	Messages int // counts them
	Now      time.Time
	Effects  []effect.Shell
	Quiet    bool // nothing visible has changed
	Opening  bool // the address bar already has the new link
	ByItself bool // the user did not cause it

	timers   map[string]func()
	drawings map[string]*app.Slot // by the prefix of their ids
}

// Current returns the screen of the open page.
func (c *Context) Current() Screen {
	if s := c.Screens[c.Hash.Page]; s != nil {
		return s
	}
	return Static(func() View { return View{} })
}

// Shows reports whether s is the screen of the open page.
func (c *Context) Shows(s Screen) bool { return c.Current() == s }

// Reopen makes the page's screen read the link again.
func (c *Context) Reopen() { c.Current().Update(Open{}) }

// Env is what the app needs from its host. Text is required.
type Env struct {
	// Text looks a message up in a language, one of text.Langs.
	Text func(lang, key string, args ...string) string
	// Kept returns the text that the browser stores under a name, or "". It can be nil. See effect.Keep.
	Kept func(name string) string
	// Base is the app's URL without its fragment. Shared links start with it.
	Base string
	// Web is the folder of the app's files, relative to Base. The default is [Web].
	Web string
	// Boxed is true in an iframe where the browser blocks downloads.
	Boxed bool
}

// Web is the default folder of the app's files.
const Web = "web/"

// Web returns the folder of the app's files, with a trailing slash.
func (c *Context) Web() string { return c.Env.Web }

func (c *Context) Emit(e effect.Shell) { c.Effects = append(c.Effects, e) }

// Carry carries out a model's effect. If that starts a timer, the timer calls rang with its name.
func (c *Context) Carry(e effect.Effect, rang func(name string)) {
	switch e := e.(type) {
	case effect.Timer:
		if e.After < 0 {
			c.StopTimer(e.Name)
		} else {
			c.StartTimer(e.Name, e.After, func() { rang(e.Name) })
		}
	case effect.SkipRender:
		c.Quiet = true
	case effect.Shell:
		c.Emit(e)
	}
}

// StartTimer calls f after a delay, and renders the page. It replaces a running timer with the same name.
func (c *Context) StartTimer(name string, after time.Duration, f func()) {
	if c.timers == nil {
		c.timers = map[string]func(){}
	}
	c.timers[name] = f
	c.Emit(effect.Timer{Name: name, After: after})
}

// HasTimer reports whether a timer is running.
func (c *Context) HasTimer(name string) bool { return c.timers[name] != nil }

// FireTimer calls the function of a timer. It returns false if the timer was stopped in the meantime.
func (c *Context) FireTimer(name string) bool {
	f := c.timers[name]
	if f == nil {
		return false
	}
	delete(c.timers, name)
	f()
	return true
}

// StopTimer stops a timer if it is running.
func (c *Context) StopTimer(name string) {
	if c.HasTimer(name) {
		delete(c.timers, name)
		c.Emit(effect.StopTimer(name))
	}
}

// Say shows a notice, as an error if bad is true. A nil notice removes it.
func (c *Context) Say(notice tell.Saying, bad bool) {
	c.Said = notice
	c.Bad = bad
	c.Reference = false
}

// Notice returns the text of the notice, or "".
func (c *Context) Notice() string {
	if c.Bad {
		return sim.PlainText(c.Tell(c.Said)) // without the package's name
	}
	return c.Tell(c.Said)
}

// ReportLink shows the problems of a link, if there are any.
func (c *Context) ReportLink(problems []tell.Problem) {
	if len(problems) > 0 {
		c.Say(func(t tell.Teller) string { return t.Problems(problems) }, true)
	}
}

// Href returns a link to h that keeps the display settings, except for speed and questions. h can choose its own code
// tab. An exercise leaves presentation mode, which has no room for its buttons. A bare link to the Live view returns to
// the objects that were watched last.
func (c *Context) Href(h route.Hash) string {
	if h == (route.Hash{Page: link.LivePage}) {
		h = c.LastLive
	}
	shared := c.Hash.Elsewhere()
	h.Lang = shared.Lang
	h.Theme = shared.Theme
	h.Embed = shared.Embed
	h.Code = cmp.Or(h.Code, shared.Code)
	h.Side = shared.Side
	h.Frame = shared.Frame
	h.Present = c.InRoom()
	return h.String()
}

// Visit navigates to h and adds a history entry. The page opens when the shell sends [Opened].
func (c *Context) Visit(h route.Hash) { c.Follow(h.String()) }

// Follow is like Visit, but takes a fragment.
func (c *Context) Follow(link string) {
	c.URL = ""
	c.Emit(effect.Visit{Hash: link})
}

// Today returns the date of the last message, by the user's clock.
func (c *Context) Today() string { return c.Now.Format("2006-01-02") }

// OwnFile reports whether the page shows a local file, which a link cannot carry.
func (c *Context) OwnFile() bool { return c.Hash.File && !c.Hash.FromLink() }

// PageLink returns the link that opens a page from a menu.
func (c *Context) PageLink(page string) string {
	if page == "play" {
		return c.Href(route.PlaygroundHash())
	}
	return c.Href(route.Hash{Page: page})
}

func (c *Context) ViewerLink(l link.Link) string {
	return c.Href(route.Hash{Page: link.Page, Viewer: l})
}

func (c *Context) ChangesLink(source string) string {
	return c.Href(route.Hash{Page: link.ChangesPage, Viewer: link.Link{Source: source}})
}

// CurrentLink returns the fragment for the current page and step.
func (c *Context) CurrentLink() string {
	c.Hash.Part = 0
	c.Current().Link(&c.Hash)
	h := c.Hash
	h.Present = c.InRoom() // so that a presented exercise is presented again after a reload
	return h.String()
}
