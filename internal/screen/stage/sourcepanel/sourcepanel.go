// Package sourcepanel is the app's panel with the source of client-go and controller-runtime. The link holds
// the line and the function that are shown, so the model holds only the text and the current step.
package sourcepanel

import (
	"github.com/informerscope/informerscope/internal/listing"
	snippet "github.com/informerscope/informerscope/internal/ui/link"
)

// Tab is the value of a link's parameter code that selects the panel.
const Tab = "client-go"

// Tabs lists the values of that parameter in the order of their tabs.
var Tabs = []string{Tab, "own", "1"}

// Model is the state of the panel.
type Model struct {
	Library *listing.Library // nil until the download ends
	Failed  bool             // the download failed, so Library is empty

	Packed   string        // the file that Library was read from
	Step     *listing.Step // nil while the panel is closed or loading
	Position int           // in Step
	Unfolded bool
}

// The messages of the panel.
type (
	// Move goes to the next line if By is 1, and to the previous line if By is -1.
	Move struct{ By int }
	// Jump goes to a position of the step.
	Jump struct{ Position int }
	// Choose shows a function that ran in the step.
	Choose struct{ Func string }
	// Unfold shows every line, or folds the listing again.
	Unfold struct{}
	// Toggle opens or closes the panel on a page that has no tab for it.
	Toggle struct{}
	// Retry repeats a download that failed.
	Retry struct{}
)

// Load takes the downloaded listing.File.
func (m *Model) Load(packed string) {
	lib, err := listing.Parse(packed)
	m.Failed = err != nil
	if m.Failed {
		lib = &listing.Library{}
	}
	m.Library, m.Packed = lib, packed
}

// Target returns the position to which a move leads, or 0 if it leaves the step. From the whole step, it
// enters the call that is shown.
func (m *Model) Target(move Move) int {
	shown := m.Step.Positions(m.Step.Main)
	switch {
	case len(shown) == 0:
		return 0
	case m.Position > 0:
		return (m.Position + move.By) % (m.Step.Len() + 1)
	case move.By > 0:
		return shown[0]
	}
	return shown[len(shown)-1]
}

// The heights of an embed with the panel, and the width from which it is beside the diagram, px. figure.css has the same width.
const (
	phoneHeight, stackedHeight, besideHeight = 960, 760, 600
	narrowestBeside                          = 900
)

// FluidHeight is EmbedHeight for a column of any width.
func FluidHeight() snippet.Height {
	return snippet.Pixels(besideHeight).Below(narrowestBeside, snippet.Pixels(stackedHeight)).Below(snippet.NarrowBelow, snippet.Pixels(phoneHeight))
}

// EmbedHeight returns the height that an embed with the panel needs, px.
func EmbedHeight(width float64) int {
	switch {
	case width < snippet.NarrowBelow:
		return phoneHeight
	case width < narrowestBeside:
		return stackedHeight
	}
	return besideHeight
}
