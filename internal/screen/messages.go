package screen

import "github.com/informerscope/informerscope/internal/ui/keyboard"

// Msg is something that has happened, such as a click, a key, a timer or a response.
type Msg any

// Nothing is the message of a key that the app takes from the browser, but ignores.
type Nothing struct{}

// Forward carries a message of a feature that has its own model, such as the quiz or Live.
type Forward struct{ Msg any }

// Opened says what stands in the address bar: a link was followed, edited, or gone back to.
type Opened struct{ Hash string }

// Key is a key that was pressed, with what it was pressed on.
type Key struct {
	Name                   string // as KeyboardEvent.key has it
	Shift, Alt, Ctrl, Meta bool
	Composing              bool   // it belongs to a character that is being made of several
	On                     Target // the element that has the focus
	Dialog                 string // the dialog that is open over the page: "share", "help"
}

// Target is an element that may want a key for itself.
type Target keyboard.Target

// Fold opens or closes "settings", "commands", "goal", "code" or "metrics".
type Fold struct{ What string }

type (
	// OpenShare opens the dialog; CloseShare closes it, and ShareClosed says that it is.
	OpenShare struct{}
	// Take takes the moment along as a file: "svg", "png", "html", "trace", "chrome", "iq", or "md", the translation in the editor.
	Take struct{ What string }
	// CopyField copies a text of the dialog, and Copied says whether that went well.
	CopyField struct{ ID string }
)
