package export

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen/underload"
)

// blockRequest is a code block that web/player/blocks.js has found in a page without a build step.
type blockRequest struct {
	Text    string
	Prose   string            // the text of the page, for its language
	Links   []string          // the fragments that the page links to
	Options map[string]string // the defaults of every block
	App     string            // the URL of this app
}

type blockResponse struct {
	HTML  string            `json:"html"`
	Files map[string]string `json:"files"` // by the names in HTML
	Error string            `json:"error,omitempty"`
}

// DrawBlock returns the figure of a code block, or its error as HTML. The request and the response are JSON. listings
// can be nil.
func DrawBlock(asked string, listings *listing.Library) string {
	response := blockResponse{Files: map[string]string{}}
	if drawing, err := drawBlock(asked, cmp.Or(listings, &listing.Library{})); err != nil {
		response.HTML, response.Error = figure.ErrorMarkup(err.Error()), err.Error()
	} else {
		response.HTML = drawing.BareMarkup("")
		for _, f := range drawing.Files {
			response.Files[f.Name] = string(f.Data)
		}
	}
	encoded, _ := json.Marshal(response) // it has only strings
	return string(encoded)
}

func drawBlock(asked string, listings *listing.Library) (*figure.Drawing, error) {
	var r blockRequest
	if err := json.Unmarshal([]byte(asked), &r); err != nil {
		return nil, err
	}
	lang := figure.LanguageOf(r.Prose, []string{r.Text})
	defaults, err := figure.ReadDefaults(r.Options)
	if problem, ok := errors.AsType[*figure.Problem](err); ok {
		return nil, errors.New("<script>: " + problem.In(lang))
	}
	b := figure.ReadBlock(r.Text)
	id := b.Settings["id"]
	if id != "" && slices.ContainsFunc(r.Links, func(link string) bool { return link == id || strings.HasPrefix(link, id+"-") }) {
		b = figure.ReadLinkedBlock(r.Text)
	}
	b.File = figure.Language // lines count from the fence, because the page has no source
	job, err := b.Job(defaults, lang, noFolder{}, ".")
	if err != nil {
		return nil, err
	}
	job.Name = "figure"
	drawing, err := figure.DrawGuarded(context.Background(), job, figure.Host{
		Record: Record, Screen: Screen, LoadPreview: underload.Preview, AppIsRunning: true,
		Player:     func() (figure.File, error) { return figure.File{Name: "player.js"}, nil }, // the page has it already
		App:        func(figure.AppKind) (figure.App, error) { return figure.App{URL: r.App}, nil },
		Listings:   func() (*listing.Library, []string) { return listings, nil },
		NewPainter: func() (figure.Painter, error) { return nil, figure.NewProblem("page.pixels") },
		ReadTrace:  func(*input.File) (*input.Trace, error) { return nil, figure.NewProblem("page.trace") },
	})
	if err != nil {
		return nil, job.Explain(err)
	}
	return drawing, nil
}

// noFolder refuses every file.
type noFolder struct{}

func (noFolder) Open(string) (fs.File, error) { return nil, figure.NewProblem("page.file") }
