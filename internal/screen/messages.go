package screen

import "github.com/informerscope/informerscope/internal/ui/keyboard"

// Msg is something that has happened, such as a click, a key, a timer or a response.
type Msg any

// Nothing is the message of a key that the app takes from the browser, but ignores.
type Nothing struct{}

// Forward carries a message of a feature that has its own model, such as the quiz or Live.
type Forward struct{ Msg any }

// Opened reports a new link in the address bar: the user followed a link, edited it or went back.
type Opened struct{ Hash string }

// Key is a key press.
type Key struct {
	Name                   string // as KeyboardEvent.key has it
	Shift, Alt, Ctrl, Meta bool
	Composing              bool   // an input method is composing a character
	On                     Target // the element that has the focus
	Dialog                 string // the dialog that is open over the page: "share", "help"
}

// Target is an element that may want a key for itself.
type Target keyboard.Target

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
