// Package screen defines the screens of the web app, and the context that they share. Each folder below it is a
// screen, or a part of several screens. Package router connects them.
package screen

import (
	"net/url"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
)

// Screen is the model of one page. The router creates it once, so its state lasts while other pages are open.
type Screen interface {
	// Update handles a message, and reports whether the message was for this screen. It does no I/O: it asks the
	// browser for work with [Context.Emit].
	Update(msg Msg) (handled bool)
	// View returns the screen's elements. Their handlers return messages.
	View() View
	// Link writes the screen's state into the link that the address bar shows.
	Link(h *route.Hash)
}

// Keyed is a Screen with keys of its own.
type Keyed interface {
	// Key returns the message for a KeyboardEvent.key, or nil.
	Key(name string) Msg
}

// Shared is a Screen with state that a class follows, but that its link does not have.
type Shared interface {
	// SharedState returns what attendees need besides the link.
	SharedState() url.Values
	// SetSharedState shows the result of another tab's SharedState. It ignores values that are not valid.
	SetSharedState(url.Values)
}

// The router sends these messages only to the screen of the page.
type (
	// Stay offers a new link. A screen that handles it keeps running, and gets no Leave or Open.
	Stay struct{ Was route.Hash }
	// Leave says that another link replaces the screen's.
	Leave struct{}
	// Open asks the screen to show what [Context.Hash] names.
	Open struct{}
	// Changed follows each message that causes a render.
	Changed struct{}
)

// View is a screen's part of the page.
type View struct {
	Title string // in the browser's tab; "" is the app's own
	Where string // in the header; "" is the tagline

	// A page without a stage has only a body.
	Body      []*dom.Node
	BodyClass string

	// A page with a stage has these parts around the diagram.
	Head      *dom.Node
	Actions   *dom.Node // over the diagram, before its keys in the tab order
	Overlay   *dom.Node // over the diagram, after its keys
	Question  *dom.Node // over the diagram of an embed
	Side      []*dom.Node
	Transport []*dom.Node // nil is the plain buttons and the scrubber
	Class     string      // of the whole app, each with a space before it
	// OnlyActions leaves the diagram's titles out of the tab order.
	OnlyActions bool

	// An attendee's phone has one row of controls. See [Context.AttendsOnPhone].
	ClassRow  *dom.Node   // the controls that the screen needs in that row
	ClassMenu []*dom.Node // the buttons that it adds to the row's menu
}

// Static is a screen without state or messages of its own.
type Static func() View

func (Static) Update(Msg) bool  { return false }
func (s Static) View() View     { return s() }
func (Static) Link(*route.Hash) {}

// Shell is what a view needs from the browser shell.
type Shell interface {
	// Mounted reports whether the app is in the document.
	Mounted() bool
	// Later calls f after the current render has reached the document.
	Later(f func())
	// Part returns an element that a tick of the Live view renders alone, when its key changes.
	Part(name string, key func() any, render func() *dom.Node) *dom.Node
	// Painted returns the shapes on the stage, and the width of their diagram.
	Painted() (shapes []draw.Shape, width float64)
	// ChooseFile opens a File of the browser.
	ChooseFile(file dom.Value)
}

// Msg is something that has happened, such as a click, a key, a timer or a response.
type Msg any

// Nothing is the message of a key that the app takes from the browser, but ignores.
type Nothing struct{}

// Opened reports a new link in the address bar: the user followed a link, edited it or went back.
type Opened struct{ Hash string }

// Key is a key press.
type Key struct {
	Name                   string // as KeyboardEvent.key has it
	Shift, Alt, Ctrl, Meta bool
	Composing              bool            // an input method is composing a character
	Repeat                 bool            // the key is being held down
	On                     keyboard.Target // the element that has the focus
	Dialog                 string          // the dialog that is open over the page: "share", "help"
}

// Fold opens or closes "settings", "commands", "goal", "code" or "metrics".
type Fold struct{ What string }

type (
	// OpenShare opens the Share dialog.
	OpenShare struct{}
	// Take downloads a file: "svg", "png", "html", "trace", "chrome", "iq", or "md" for the editor's translation.
	Take struct{ What string }
	// CopyField copies the text of a field to the clipboard.
	CopyField struct{ ID string }
)
