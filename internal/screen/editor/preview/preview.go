// Package preview draws a code block in the browser with the functions that draw it for a post. It says what the
// browser cannot do, and gives each message its line.
package preview

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"regexp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/text/lazy"
)

// Limit says why a preview is missing, or differs from the post's figure. Its value is the key of a message.
type Limit string

// The limits of a browser.
const (
	NoFolder Limit = "edit.post.file"
	NoTraces Limit = "edit.post.trace"
	PNGAsSVG Limit = "edit.post.png"
	GIFAsSVG Limit = "edit.post.gif"
	NoGIF    Limit = "edit.post.no-gif"
	Slow     Limit = "edit.post.slow"    // Request.IsPatient draws it
	Crashed  Limit = "edit.post.crashed" // the program that drew it has ended
)

// Request is a block to draw.
type Request struct {
	Text string // with or without its fences
	Lang string // of the errors, and of a block that sets none
	// IsPatient simulates a load to its end, however long that takes.
	IsPatient bool
}

// Drawer draws blocks.
type Drawer struct {
	// Host needs only Record, Screen and LoadPreview.
	Host     figure.Host
	Listings *listing.Library
}

// Message is an error or a warning of a post. Line is 0 if it concerns a whole block that has no fence.
type Message struct {
	Line int
	Text string
}

// Result is a block's figure or its error. With a Limit, it can have neither.
type Result struct {
	Picture  *Picture
	Error    *Message
	Warnings []Message
	Limit    Limit
}

// name stands for the post in messages, and starts the names of the figure's files.
const name = "block"

// Draw draws a block. The drawing is nil unless the result has a picture.
func (d Drawer) Draw(r Request) (Result, *figure.Drawing) {
	r.Lang = cmp.Or(r.Lang, "en")
	b, _ := figure.ReadAlone(r.Text)
	result, drawing, lang := d.draw(r, b)
	if result.Error != nil && lang != r.Lang {
		// The block's language would also be that of its error, but the author reads the app's.
		b.Settings["lang"] = r.Lang
		if translated, _, _ := d.draw(r, b); translated.Error != nil {
			return translated, nil
		}
	}
	result.Picture = pictureOf(drawing)
	return result, drawing
}

// Check returns the mistake in a block's options, or nil. It does not read the scenario or a file.
func Check(b *figure.Block, lang string) *Message {
	b.File = name
	c := &conditions{}
	if _, err := b.Job(figure.Options{}, lang, c, "."); err != nil && c.stoppedBy == "" {
		message := locate(err.Error())
		return &message
	}
	return nil
}

// draw also returns the language of the figure.
func (d Drawer) draw(r Request, b *figure.Block) (result Result, drawing *figure.Drawing, lang string) {
	b.File = name
	c := &conditions{Context: context.Background(), isPatient: r.IsPatient || !loadfile.Is(b.Scenario)}
	job, err := b.Job(figure.Options{}, r.Lang, c, ".")
	if err == nil {
		job.Name = name
		if drawing, err = figure.Draw(c, job, d.host(c)); err != nil {
			err = job.Explain(err)
		}
	}
	switch {
	case err != nil && c.stoppedBy != "":
		return Result{Limit: c.stoppedBy}, nil, job.Options.Lang
	case err != nil:
		message := locate(err.Error())
		return Result{Error: &message}, nil, job.Options.Lang
	}
	for _, warning := range drawing.Warnings {
		result.Warnings = append(result.Warnings, locate(b.Locate(warning)))
	}
	if result.Limit = c.painted; result.Limit == GIFAsSVG {
		// The GIF has passed its checks, but has no content.
		job.Options.Format, job.Options.Animate = figure.SVG, true
		if drawing, err = figure.Draw(c, job, d.host(c)); err != nil {
			result.Limit = NoGIF
		}
	}
	return result, drawing, job.Options.Lang
}

func (d Drawer) host(c *conditions) figure.Host {
	host := d.Host
	host.Listings = func() (*listing.Library, []string) { return cmp.Or(d.Listings, &listing.Library{}), nil }
	host.NewPainter = func() (figure.Painter, error) { return svgPainter{&c.painted}, nil }
	host.ReadTrace = func(*input.File) (*input.Trace, error) { return nil, c.stop(NoTraces) }
	// The page has the player, and is itself the app that continues a figure's calls.
	host.Player = func() (figure.File, error) { return figure.File{Name: "player.js"}, nil }
	host.App = func(figure.AppKind) (figure.App, error) { return figure.App{URL: "app.html"}, nil }
	host.AppIsRunning = true
	return host
}

// maxChecks limits how often a load may ask whether to go on, which it does after each batch of its simulation.
const maxChecks = 12

// conditions is the context and the folder of one drawing. It records which limit of the browser the drawing met.
type conditions struct {
	context.Context
	isPatient          bool
	checks             int
	stoppedBy, painted Limit
}

func (c *conditions) stop(limit Limit) error {
	c.stoppedBy = limit
	return errors.ErrUnsupported
}

// Open implements fs.FS.
func (c *conditions) Open(string) (fs.File, error) { return nil, c.stop(NoFolder) }

// Err implements context.Context. It counts work, because the page has no clock while Draw runs.
func (c *conditions) Err() error {
	if c.checks++; c.checks > maxChecks && !c.isPatient {
		return c.stop(Slow)
	}
	return nil
}

var place = lazy.New(func() *regexp.Regexp { return regexp.MustCompile(`^` + name + `:(\d+):? *`) })

// locate separates a post's message from the place at its start.
func locate(message string) Message {
	found := place.Get().FindStringSubmatch(message)
	if found == nil {
		return Message{Text: message}
	}
	line, _ := strconv.Atoi(found[1]) // it has only digits
	return Message{line, strings.TrimPrefix(message, found[0])}
}
