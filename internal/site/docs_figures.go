package site

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	postfigure "github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/filehash"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/site/figurehost"
)

// docFiguresFolder holds the figures of the manual in all languages, so that they share one script.
const docFiguresFolder = "docs/figures/"

// docFigures maps an ID to its *postfigure.Drawing, for a process that makes several sites.
var docFigures sync.Map

// withFigures draws the informerscope blocks of a page, and returns the Markdown that shows them.
func (s *site) withFigures(ctx context.Context, d docPage, p page, text string) (string, error) {
	read, err := post.Read(d.source(p.Lang), []byte(text), post.Any)
	if err != nil || len(read.Blocks) == 0 {
		return text, err
	}
	read.Lang = p.Lang
	renderer := figurehost.New(ctx, s.Web)
	renderer.App = func(postfigure.AppKind) (postfigure.App, error) {
		return postfigure.App{URL: up(docFiguresFolder) + v1}, nil
	} // the site's own
	markup := make([]string, len(read.Blocks))
	var work []func() error
	for i, b := range read.Blocks {
		work = append(work, func() error {
			drawing, err := s.docFigure(ctx, renderer, read, b)
			if err != nil {
				return err
			}
			for _, f := range drawing.Files {
				s.tree.Put(docFiguresFolder+f.Name, f.Data)
			}
			markup[i] = b.Markup(&drawing.Figure, p.Root+docFiguresFolder)
			return nil
		})
	}
	s.Progress("drawing the figures of " + read.Name)
	if err := each(ctx, work); err != nil {
		return "", err
	}
	sheet := s.hashed(docFiguresFolder+"sizes.css", extractStyles(markup))
	body := read.Rewrite(func(b *post.Block) string { return markup[slices.Index(read.Blocks, b)] })
	return `<link rel="stylesheet" href="` + p.Root + sheet + "\">\n\n" + string(body), nil
}

var styleAttribute = regexp.MustCompile(` style="([^"]*)"`)

// extractStyles moves the style attributes of figures into a style sheet, because the site's pages have none.
func extractStyles(markup []string) (sheet []byte) {
	n := 0
	for i := range markup {
		markup[i] = styleAttribute.ReplaceAllStringFunc(markup[i], func(attribute string) string {
			n++
			style := styleAttribute.FindStringSubmatch(attribute)[1]
			if _, height, found := strings.Cut(style, ";height:"); found {
				style += ";--reserved:" + height // the player would read it from the attribute
			}
			sheet = fmt.Appendf(sheet, "[data-size=\"%d\"]{%s}\n", n, style)
			return fmt.Sprintf(` data-size="%d"`, n)
		})
	}
	return sheet
}

func (s *site) docFigure(ctx context.Context, renderer postfigure.Host, page *post.Post, b *post.Block) (*postfigure.Drawing, error) {
	job, err := b.Job(postfigure.Options{Base: s.Base, OwnApp: postfigure.On}, page.Lang, s.Docs, path.Dir(page.Name))
	if err != nil {
		return nil, err
	}
	if s.omitCalls {
		job.Options.Playable = postfigure.Off
	}
	player, err := renderer.Player()
	if err != nil {
		return nil, err
	}
	job.Name = filehash.Job(job, player.Name) // browsers revalidate these files, but must not pair them with another player
	if drawn, ok := docFigures.Load(job.Name); ok {
		return drawn.(*postfigure.Drawing), nil
	}
	drawing, err := postfigure.Draw(ctx, job, renderer)
	if err != nil {
		return nil, job.Explain(err)
	}
	docFigures.Store(job.Name, drawing)
	return drawing, nil
}
