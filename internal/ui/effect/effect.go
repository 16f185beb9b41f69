// Package effect has what a screen can ask the browser shell to do.
//
// A screen does no I/O. It emits effects, and the shell carries them out in order. The shell answers some of them
// with a message.
package effect

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Effect is a [Shell] effect, or a request that a model makes of its own screen.
type Effect any

// Shell is an effect that the browser shell carries out. Tests read its String.
type Shell interface{ String() string }

// SkipRender says that the view has not changed.
type SkipRender struct{}

// Short quotes the beginning of a text.
func Short(s string) string {
	if len(s) > 40 {
		return strconv.Quote(s[:40]) + "…"
	}
	return strconv.Quote(s)
}

// StopTimer returns the effect that stops a timer if it is running.
func StopTimer(name string) Timer { return Timer{name, -1} }

type (
	// Save writes the hash into the address bar, without an entry in the history.
	Save struct{ Hash string }
	// Visit navigates to a link and adds a history entry. The shell answers with Opened.
	Visit struct{ Hash string }
	// Dress tells the style sheet which theme and language are chosen.
	Dress struct{ Theme, Lang string }
	// Show paints the stage's picture once.
	Show struct{}
	// Move plays an animation for Ms, and answers with Arrived. A later Move, Show or Still ends it.
	Move struct {
		What  string // "time", "step", "back", "part", "engines"
		Ms    float64
		Frame func(ms float64) []draw.Shape
		W, H  float64
		Title string

		// Layers, if set, is a cheaper form of Frame. Each call overwrites the previous result.
		Layers func(ms float64) diagram.Frame
	}
	// Still ends the animation, and keeps its last frame.
	Still struct{}
	// Scrub draws the scrubber.
	Scrub struct{}
	// Render brings the elements around the picture up to date.
	Render struct{}
	// Timer answers with Rang after a delay. A zero delay yields to the browser, and a negative one stops the timer.
	Timer struct {
		Name  string
		After time.Duration
	}
	// Card shows a tooltip, or hides it if Text is "".
	Card struct{ Text string }
	// Focus focuses an element. An empty ID restores the focus from before the first Focus without Stay.
	Focus struct {
		ID   string
		Stay bool
		// Reveal also scrolls to the element.
		Reveal bool
	}
	// Blur returns the keyboard to the host page.
	Blur struct{}
	// Fit measures the window and the stage after the next render, and answers with Resized.
	Fit struct{}
	// Keep stores a text in the browser, or deletes it if Text is "". Tab limits it to this tab.
	Keep struct {
		Name, Text string
		Tab        bool
	}
	// Read reads the file that was chosen last, and answers with FileReading and FileRead.
	Read struct{ N int }
	// Dialog opens a dialog or closes it.
	Dialog struct {
		ID   string
		Open bool
	}
	// Fullscreen enters or leaves full screen.
	Fullscreen struct{ On bool }
	// Light positions the spotlight of presentation mode.
	Light struct{}
	// Download saves a file. If PNG is set, Text is an SVG that is rasterised first.
	Download struct {
		File, Mime, Text string
		PNG              bool
		W, H             float64
	}
	// Shoot exports an animation. Next returns each frame, its duration and the number of finished steps, until ok is
	// false. The shell answers with FilmAt and FilmMade. EndShoot cancels the export.
	Shoot struct {
		N          int
		Kind, File string
		W, H       float64
		Next       func() (svg string, stays time.Duration, done int, ok bool)
	}
	EndShoot struct{ N int }
	// Copy copies the text of a field, and answers with Copied.
	Copy struct{ ID string }
	// Select selects the text of a field.
	Select struct{ ID string }
	// Paper opens the browser's print dialog.
	Paper struct{}
	// Clear empties a field.
	Clear struct{ Act string }
	// ToCode scrolls the code pane into view.
	ToCode struct{}

	// Get sends a GET request, and answers with Got.
	Get struct {
		Run  int
		Gen  uint32
		What string // "info", "namespaces", "list", "probe", "notes.en"
		URL  string
	}
	// Watch opens a watch; it answers with WatchOpened, WatchFrame and WatchClosed.
	Watch struct {
		Run     int
		Gen     uint32
		URL     string
		Initial bool
		Chunked bool // use a streaming HTTP response, because WebSockets are blocked
	}
	// Cancel ends a list or a watch, or all of them if Gen is 0.
	Cancel struct {
		Run int
		Gen uint32
	}
)

func (e Save) String() string   { return "save " + e.Hash }
func (e Visit) String() string  { return "visit " + e.Hash }
func (e Dress) String() string  { return strings.TrimSpace("dress " + e.Theme + " " + e.Lang) }
func (Show) String() string     { return "show" }
func (Still) String() string    { return "still" }
func (Scrub) String() string    { return "scrub" }
func (Render) String() string   { return "render" }
func (e Move) String() string   { return fmt.Sprintf("move %s %.0fms", e.What, e.Ms) }
func (e Card) String() string   { return "card " + strconv.Quote(e.Text) }
func (e Focus) String() string  { return "focus " + strconv.Quote(e.ID) }
func (Blur) String() string     { return "blur" }
func (Fit) String() string      { return "fit" }
func (e Read) String() string   { return "read " + strconv.Itoa(e.N) }
func (Light) String() string    { return "light" }
func (e Copy) String() string   { return "copy " + e.ID }
func (e Select) String() string { return "select " + e.ID }
func (e Clear) String() string  { return "clear " + e.Act }
func (ToCode) String() string   { return "to code" }
func (Paper) String() string    { return "paper" }

func (e Timer) String() string {
	if e.After < 0 {
		return "timer " + e.Name + " off"
	}
	return "timer " + e.Name + " " + e.After.String()
}

func (e Keep) String() string {
	if e.Text == "" {
		return "forget " + e.Name
	}
	return "keep " + e.Name + " " + strconv.Quote(e.Text[:min(len(e.Text), 40)])
}

func (e Dialog) String() string {
	if e.Open {
		return "open " + e.ID
	}
	return "close " + e.ID
}

func (e Fullscreen) String() string {
	if e.On {
		return "fullscreen"
	}
	return "leave fullscreen"
}

func (e Download) String() string {
	if e.PNG {
		return "download " + e.File + " as PNG"
	}
	return fmt.Sprintf("download %s %s %d bytes", e.File, e.Mime, len(e.Text))
}

func (e Shoot) String() string {
	return fmt.Sprintf("shoot %d %s %.0fx%.0f", e.N, e.File, e.W, e.H)
}
func (e EndShoot) String() string { return "end shoot " + strconv.Itoa(e.N) }

func (e Get) String() string { return fmt.Sprintf("get %s %d.%d %s", e.What, e.Run, e.Gen, e.URL) }
func (e Watch) String() string {
	way := ""
	if e.Chunked {
		way = " chunked"
	}
	return fmt.Sprintf("watch %d.%d%s %s", e.Run, e.Gen, way, e.URL)
}
func (e Cancel) String() string { return fmt.Sprintf("cancel %d.%d", e.Run, e.Gen) }

// The messages of the shell that any screen can receive.
type (
	// Got is the response to [Get]. If there was none, Code is 0 and Reason says why.
	Got struct {
		Run    int
		Gen    uint32
		What   string
		Code   int
		Body   []byte
		Reason string
	}
	// Rang says that a [Timer] has run out.
	Rang struct{ Name string }
	// Hidden says that the page has become invisible, or visible again.
	Hidden struct{ On bool }
)
