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
	Slow     Limit = "edit.post.slow" // Request.IsPatient draws it
)

// Request is a block to draw.
type Request struct {
	Text string // with or without its fences
	Lang string // of the errors, and of a block that sets none
	// Host needs only Record, Screen and LoadPreview.
	Host     figure.Host
	Listings *listing.Library
	// IsPatient simulates a load to its end, however long the page then does not respond.
	IsPatient bool
}

// Message is an error or a warning of a post. Line is 0 if it concerns a whole block that has no fence.
type Message struct {
	Line int
	Text string
}

// Result is a block's figure or its error. With a Limit, it can have neither.
type Result struct {
	Drawing  *figure.Drawing
	Error    *Message
	Warnings []Message
	Limit    Limit
}

// name stands for the post in messages, and starts the names of the figure's files.
const name = "block"

// Draw draws a block.
func Draw(r Request) Result {
	r.Lang = cmp.Or(r.Lang, "en")
	b, _ := figure.ReadAlone(r.Text)
	result, lang := r.draw(b)
	if result.Error != nil && lang != r.Lang {
		// The block's language would also be that of its error, but the author reads the app's.
		b.Settings["lang"] = r.Lang
		if translated, _ := r.draw(b); translated.Error != nil {
			return translated
		}
	}
	return result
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
func (r Request) draw(b *figure.Block) (result Result, lang string) {
	b.File = name
	c := &conditions{Context: context.Background(), isPatient: r.IsPatient || !loadfile.Is(b.Scenario)}
	job, err := b.Job(figure.Options{}, r.Lang, c, ".")
	if err == nil {
		job.Name = name
		if result.Drawing, err = figure.Draw(c, job, r.host(c)); err != nil {
			err = job.Explain(err)
		}
	}
	switch {
	case err != nil && c.stoppedBy != "":
		return Result{Limit: c.stoppedBy}, job.Options.Lang
	case err != nil:
		message := locate(err.Error())
		return Result{Error: &message}, job.Options.Lang
	}
	for _, warning := range result.Drawing.Warnings {
		result.Warnings = append(result.Warnings, locate(b.Locate(warning)))
	}
	if result.Limit = c.painted; result.Limit == GIFAsSVG {
		// The GIF has passed its checks, but has no content.
		job.Options.Format, job.Options.Animate = figure.SVG, true
		if result.Drawing, err = figure.Draw(c, job, r.host(c)); err != nil {
			result.Limit = NoGIF
		}
	}
	return result, job.Options.Lang
}

func (r Request) host(c *conditions) figure.Host {
	host := r.Host
	host.Listings = func() (*listing.Library, []string) { return cmp.Or(r.Listings, &listing.Library{}), nil }
	host.NewPainter = func() (figure.Painter, error) { return svgPainter{&c.painted}, nil }
	host.ReadTrace = func(*input.File) (*input.Trace, error) { return nil, c.stop(NoTraces) }
	// The page has the player, and is itself the app that continues a figure's calls.
	host.Player = func() (figure.File, error) { return figure.File{Name: "player.js"}, nil }
	host.App = func() (figure.App, error) { return figure.App{URL: "app.html"}, nil }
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
