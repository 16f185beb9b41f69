package posts

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/text"
)

// Request is what a plugin of the npm package asks for one post. web/npm/protocol.d.cts has the same fields.
type Request struct {
	Root string // the only folder that blocks can read
	Path string // of the post in Root; the file need not exist
	Name string // of the post, for messages
	// Markdown is what the generator parses. Without Blocks, it is searched as Hexo does, and is rewritten.
	Markdown string
	Blocks   []post.Found
	Options  map[string]string // the defaults of every block
	URL      string            // of the folder that has FiguresFolder
	SiteLang string            // such as zh-CN; optional
	Cache    string            // the folder that receives the files
	// Crashed has the reason for each block, counted from 0, that has ended an earlier run of the program.
	Crashed map[int]string
}

// Response answers a Request.
type Response struct {
	Blocks   []Shown  `json:"blocks"`
	Markdown string   `json:"markdown"` // only for Hexo
	Files    []string `json:"files"`    // in the cache, to publish
	Records  []string `json:"records"`  // in the cache, which let a later request reuse a figure
	Read     []string `json:"read"`     // the paths in Root that the result depends on
	Warnings []string `json:"warnings"`
	Errors   []string `json:"errors"`
	// IsFinal means that the same request gives the same response, as long as the files in Read stay the same.
	IsFinal bool `json:"isFinal"`
}

// Shown is what takes the place of a block: its figure or its error.
type Shown struct {
	HTML   string `json:"html"`
	Player string `json:"player"` // the URL of the script that the page must load, if any
}

// Answer draws the blocks of one post for a plugin. A broken block does not affect the others. Answer calls starting
// before it works on a block, so that the plugin can show the progress, and knows which one has ended the program.
func (r *Run) Answer(ctx context.Context, q Request, starting func(block, blocks int)) *Response {
	a := &answerer{Run: r, Request: q, store: storeAt(q.Cache)}
	a.out = Response{Blocks: []Shown{}, Files: []string{}, Records: []string{}, Read: []string{}, Warnings: []string{}, Errors: []string{}, IsFinal: true}
	if err := a.answer(ctx, starting); err != nil {
		// The whole post is at fault, so each block shows why.
		markup := a.fail(err)
		a.out.Blocks = slices.Repeat([]Shown{{HTML: markup}}, len(q.Blocks))
		a.out.Markdown = markup // the text can be a plan's notes
	}
	slices.Sort(a.out.Files)
	a.out.Files = slices.Compact(a.out.Files)
	return &a.out
}

type answerer struct {
	*Run
	Request
	store store
	out   Response
}

func (a *answerer) answer(ctx context.Context, starting func(block, blocks int)) (err error) {
	defaults, err := figure.ReadDefaults(a.Options)
	if problem, ok := errors.AsType[*figure.Problem](err); ok {
		return fmt.Errorf("the options of the informerscope plugin: %s", problem.In("en"))
	}
	page, in, err := a.page()
	if err != nil {
		return err
	}
	// A site's "en" is often only its generator's default, so it does not overrule a few Chinese words.
	if page.IsLangUnsure && strings.HasPrefix(strings.ToLower(a.SiteLang), "zh") {
		page.Lang = "zh"
	}
	if err := page.RefusePlan(); err != nil {
		return err
	}
	a.out.Warnings = append(a.out.Warnings, page.Warnings()...)
	url, lines := figuresURL(a.URL), map[*post.Block]string{}
	for place, b := range page.Blocks {
		starting(place, len(page.Blocks))
		f, err := a.figure(ctx, page, place, defaults)
		if err != nil {
			lines[b] = a.fail(err)
			a.out.Blocks = append(a.out.Blocks, Shown{HTML: lines[b]})
			continue
		}
		for _, warning := range f.Warnings {
			a.out.Warnings = append(a.out.Warnings, text.Visible(b.Locate(warning)))
		}
		a.out.Warnings = append(a.out.Warnings, b.LinkWarnings(f, cmp.Or(defaults.Lang, page.Lang))...)
		a.out.Files = slices.AppendSeq(a.out.Files, maps.Keys(f.Sizes))
		a.out.IsFinal = a.out.IsFinal && !f.IsProvisional
		f.Lightbox = a.isForHexo()
		shown := Shown{HTML: f.BareMarkup(url)}
		if f.Player != "" {
			shown.Player = url + f.Player
		}
		a.out.Blocks, lines[b] = append(a.out.Blocks, shown), b.Markup(f, url)
	}
	if a.isForHexo() {
		a.out.Markdown = string(page.Rewrite(func(b *post.Block) string { return lines[b] }))
	}
	a.out.Read = slices.AppendSeq(a.out.Read, maps.Keys(in.files))
	slices.Sort(a.out.Read)
	return nil
}

func (a *answerer) isForHexo() bool { return a.Blocks == nil }

// fail records an error, and returns its markup.
func (a *answerer) fail(err error) string {
	a.out.Errors, a.out.IsFinal = append(a.out.Errors, err.Error()), false
	return figure.ErrorMarkup(err.Error())
}

// page returns the post. Its file has the front matter, the links and the real lines.
func (a *answerer) page() (Page, *Folder, error) {
	in, err := NewFolder(a.Root, post.Any)
	if err != nil {
		return Page{}, nil, err
	}
	in.name, in.only = a.Name, a.Path
	if a.isForHexo() {
		in.dialect = post.Hexo
		page, err := in.passed(a.Path, a.Markdown)
		return page, in, err
	}
	source, unread := figure.ReadFile(in, a.Path, post.MaxBytes)
	if unread != nil { // a plugin made the post
		source = []byte(a.Markdown)
	}
	p, err := post.Read(a.Name, source, post.Any)
	if err == nil {
		p, err = p.WithBlocks(a.Blocks)
	}
	return Page{p, in, a.Path}, in, err
}

// figure returns the figure of a block, whose files are then in the cache. The error has its place in the post.
func (a *answerer) figure(ctx context.Context, page Page, place int, defaults figure.Options) (*figure.Figure, error) {
	b := page.Blocks[place]
	if why, hasCrashed := a.Crashed[place]; hasCrashed {
		return nil, errors.New(b.Locate(figure.NewProblem("block.crashed", "why", why).In(page.Lang)))
	}
	// Unlike Page.Job, this leaves a figure in MDX interactive.
	job, err := b.Job(defaults, page.Lang, page.Folder, path.Dir(page.Path))
	if err != nil {
		return nil, err
	}
	job.Name = page.figureName(job, place, a.Build)
	record := job.Name + ".json"
	f := a.store.readFigure(record)
	if f == nil {
		drawing, err := figure.DrawGuarded(ctx, job, a.Host)
		if err != nil {
			return nil, job.Explain(err)
		}
		if err := a.store.writeFigure(record, drawing); err != nil {
			return nil, err
		}
		f = &drawing.Figure
	}
	a.out.Records = append(a.out.Records, record)
	return f, nil
}

// readFigure returns the figure that a record describes, or nil if it must be drawn.
func (s store) readFigure(record string) *figure.Figure {
	var f figure.Figure
	data, err := os.ReadFile(filepath.Join(s.dir, record))
	isReadable := err == nil && json.Unmarshal(data, &f) == nil && len(f.Images) > 0
	if !isReadable || f.IsProvisional || !s.isComplete(&f) {
		return nil
	}
	return &f
}

func (s store) writeFigure(record string, d *figure.Drawing) error {
	for _, file := range d.Files {
		// All figures have the same player and app, and a name stands for its content.
		isShared := file.Name == d.Player || file.Name == d.Fonts || strings.HasPrefix(file.Name, "app-")
		if isShared && s.isComplete(&figure.Figure{Sizes: map[string]int{file.Name: len(file.Data)}}) {
			continue
		}
		if err := write(filepath.Join(s.dir, file.Name), file.Data); err != nil {
			return err
		}
	}
	data, _ := json.Marshal(d.Figure) // it is plain data
	return write(filepath.Join(s.dir, record), data)
}
