package posts

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/post"
)

// MdBook runs as a preprocessor of mdBook. The figures go into the book's source folder, because mdBook empties
// its output folder afterwards.
func (r *Run) MdBook(ctx context.Context, stdin io.Reader, stdout io.Writer) error {
	var setup struct {
		Root   string
		Config struct {
			Book   struct{ Src string }
			Output struct {
				HTML struct {
					SiteURL string `json:"site-url"`
				}
			}
		}
	}
	var book map[string]any // keeps the fields that we do not know
	if err := readRequest(stdin, &[]any{&setup, &book}); err != nil {
		return err
	}
	source := cmp.Or(setup.Config.Book.Src, "src")
	if !filepath.IsAbs(source) {
		source = filepath.Join(setup.Root, source)
	}
	in, err := NewFolder(source, post.MdBook)
	if err != nil {
		return err
	}
	chapters := append(chaptersIn(book["sections"]), chaptersIn(book["items"])...) // mdBook 0.4 and 0.5
	pages, err := in.chapterPages(chapters)
	if err != nil {
		return err
	}
	s := newStore(cmp.Or(r.AssetsDir, in.dir))
	// mdBook publishes the whole folder, so it must have nothing of a file that is no longer a chapter.
	if err := r.disown(ctx, s, in, pages); err != nil {
		return err
	}
	noFiles := func(*result) ([]output, error) { return nil, nil } // mdBook writes the chapters
	all, err := r.pruning().publish(ctx, update{store: s, pages: pages, owner: in.source, outputs: noFiles, searched: []string{in.dir}})
	if err != nil {
		return err
	}
	for i, page := range pages {
		url := r.url(s, in.source(page))
		// mdBook repeats chapters in index.html and print.html, where a relative URL from a subfolder is wrong.
		if site := setup.Config.Output.HTML.SiteURL; site != "" && r.AssetsDir == "" && strings.HasPrefix(url, "../") {
			url = figuresURL(site)
		}
		chapters[i]["content"] = string(all.rewrite(page, url))
	}
	return json.NewEncoder(stdout).Encode(book)
}

// chaptersIn returns the chapters in a list of mdBook's items, at any depth, without drafts.
func chaptersIn(items any) (chapters []map[string]any) {
	list, _ := items.([]any)
	for _, item := range list {
		fields, _ := item.(map[string]any)
		chapter, _ := fields["Chapter"].(map[string]any)
		if chapter["path"] != nil {
			chapters = append(chapters, chapter)
		}
		chapters = append(chapters, chaptersIn(chapter["sub_items"])...)
	}
	return chapters
}

func (f *Folder) chapterPages(chapters []map[string]any) (pages []Page, err error) {
	for _, chapter := range chapters {
		source, _ := chapter["source_path"].(string)
		path, _ := chapter["path"].(string)
		content, _ := chapter["content"].(string)
		page, unread := f.passed(cmp.Or(source, path), content)
		if unread == nil {
			unread = page.RefusePlan()
		}
		pages, err = append(pages, page), errors.Join(err, unread)
	}
	return pages, err
}
