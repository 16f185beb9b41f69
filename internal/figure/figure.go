// Package figure turns a code block into the files of its figure.
//
// [ReadBlock] separates a block's options from its scenario, [Block.Job] reads the files that it names, and [Draw]
// draws it. The package does no I/O, so it also runs in WebAssembly. A [Host] supplies the parts that not every
// program links, such as the painter of pixels.
package figure

import (
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
)

// File is one file of a figure.
type File = standalone.File

// Figure describes the files of a figure. Output folders store it as JSON, so add fields but do not rename them.
type Figure struct {
	Alt    string
	Images []Image // the browser shows the first that matches; the last always matches
	Plain  bool    // a Markdown image instead of HTML
	// Sentence is the text below the images. It is empty if they have their own, as an animation does.
	Sentence string `json:",omitempty"`
	// Lightbox marks the picture as ready for Hexo's default theme. Otherwise the theme wraps the image in a link,
	// which disables its other layouts, and inserts the alternative text as HTML.
	Lightbox bool `json:"-"`

	Script, Player, Height string // of an interactive figure
	App                    string `json:",omitempty"` // the URL of the web app that continues it, relative to Script
	Fonts                  string `json:",omitempty"` // the file of Host.Fonts, if the figure needs it

	// A link to ID, a dash and one of Steps moves the figure to that step.
	ID    string   `json:",omitempty"`
	Steps []string `json:",omitempty"`

	Sizes    map[string]int // of all its files, by name
	Warnings []string       // in the figure's language; Block.Locate adds their places in a post
	// IsProvisional means that this machine lacked a font or a listing, so a later run can draw the figure better.
	IsProvisional bool `json:",omitempty"`
}

// Image is one layout and theme of a figure.
type Image struct {
	Name        string
	Phone, Dark bool
	W, H        int // CSS pixels
}

// Drawing is the result of Draw.
type Drawing struct {
	Figure
	Files []File

	// The other fields are for the purpose OneFile.
	Name   string          // a name for the file, without an extension
	Notes  []string        // advice for the user of a command
	Doc    *standalone.Doc // instead of Files for HTML, so that a browser can compute its calls in batches
	Reel   *film.Reel      // instead of Files for a GIF or a WebM, if the host has no painter
	Scale  float64         // the pixels for each unit of Reel
	Frames int             // of an encoded GIF
	// IsSequence means that a still image is a sequence diagram, whose rows From and To select.
	IsSequence bool
}

// Host has what Draw needs from its program. A function can be nil if no job needs it.
type Host struct {
	// Record plays steps in the web app's screens, and returns them as an interactive figure.
	Record func(Take) *standalone.Doc
	// Player returns the script that the interactive figures of posts share.
	Player func() (File, error)
	// Fonts returns the script with the whole fonts. It is nil if the player has them.
	Fonts func() (File, error)
	// App returns the copy of the web app that they share. After an error, they do without it.
	App func(AppKind) (App, error)
	// AppIsRunning says that the page of the figure has that app already, so the figure stores no results of calls.
	AppIsRunning bool
	// Screen returns the home page or a stop of the tour. An error is a *Problem.
	Screen func(Screen, Options) (Shown, error)
	// LoadPreview returns the preview of a load, with the runs that its picture compares.
	LoadPreview func(study *load.Study, fix *load.Trial, runs []*load.Result, lang string) *standalone.Doc
	// Listings returns the source of client-go, and a warning for each part that it cannot read.
	Listings func() (library *listing.Library, warnings []string)
	// NewPainter returns a painter for one figure.
	NewPainter func() (Painter, error)
	// ReadTrace reads a trace or kubectl output.
	ReadTrace func(*input.File) (*input.Trace, error)
	// ReadProgram reads the file that "run --figure" saves. It returns nil for any other data.
	ReadProgram func(name string, data []byte) (Program, error)
	// Anonymise returns a trace with pseudonyms.
	Anonymise func(*trace.Recorder) *trace.Recorder
}

// AppKind says how much of the web app a figure needs.
type AppKind int

const (
	AppForCalls    AppKind = iota // only the program behind "Try it"
	AppWithScreens                // about twice as large
)

// App is the web app in a folder of figures.
type App struct {
	URL   string // of its page, relative to the figures
	Files []File
}

// Take says which steps Host.Record plays.
type Take struct {
	Film     *film.Film // nil for Source.Story
	From, To int
	Options  Options
	Listings *listing.Library // nil for none
	Playable bool
	// Scenario and Translation go into the links to the web app. They are empty for a built-in lesson.
	Scenario, Translation string
}

// Frames are the pictures of an animation. Next returns false after the last one.
type Frames interface {
	Next() (p film.Picture, stays time.Duration, ok bool)
}

// Painter encodes the formats that consist of pixels. scale is the number of pixels for each unit of a picture.
type Painter interface {
	PNG(p film.Picture, theme string, scale float64) ([]byte, error)
	// GIF also returns the number of frames in the file, where equal pictures in a row are one frame.
	GIF(pictures Frames, theme string, scale float64) (data []byte, frames int, err error)
	WebM(pictures Frames, theme string, scale float64) ([]byte, error)
	// Missing returns the characters that no font had.
	Missing() string
}
