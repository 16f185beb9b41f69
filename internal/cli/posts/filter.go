package posts

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/figure/post"
)

// cacheFolder keeps the figures of Hexo and MkDocs between builds, where their servers do not watch.
const cacheFolder = ".informerscope-cache"

// maxRequestBytes limits what a generator sends.
const maxRequestBytes = 256 << 20

// generatorsURL is the page of the manual that has the adapters.
const generatorsURL = "https://github.com/informerscope/informerscope/blob/main/docs/reference/generators.md"

var errOldHexoAdapter = errors.New("this adapter for Hexo would publish the figures of drafts: replace scripts/informerscope.js with the adapter from " +
	generatorsURL + `#hexo, or install the npm package and write this line there: require("informerscope/hexo")(hexo);`)

func readRequest(stdin io.Reader, request any) error {
	decoder := json.NewDecoder(io.LimitReader(stdin, maxRequestBytes))
	decoder.UseNumber()
	if err := decoder.Decode(request); err != nil {
		return fmt.Errorf("standard input: %w: expected the JSON of a generator's adapter; build the site with the generator instead", err)
	}
	return nil
}

// passed returns a page whose Markdown comes from a generator. The file has its front matter and its real lines.
func (f *Folder) passed(path, markdown string) (Page, error) {
	path = filepath.ToSlash(path)
	p, err := post.Read(f.shown(path), []byte(markdown), f.dialect)
	file, unread := f.page(path)
	if errors.As(unread, new(*post.EncodingError)) { // the generator has passed garbled text
		return Page{}, unread
	}
	if err == nil && unread == nil {
		p.Align(file.Post)
	}
	return Page{p, f, path}, err
}

func (f *Folder) source(p Page) string { return f.path(p.Path) }

// Filter rewrites one page for Hexo or MkDocs, and lists the files that the generator must publish.
func (r *Run) Filter(ctx context.Context, in *Folder, stdin io.Reader, stdout io.Writer) error {
	var request struct {
		Path, Markdown, Root string
		// SkipsUnpublished promises that the adapter ignores the reply for a page that its generator does not publish.
		SkipsUnpublished bool
	}
	if err := readRequest(stdin, &request); err != nil {
		return err
	}
	page, err := in.passed(request.Path, request.Markdown)
	if err != nil {
		return err
	}
	if err := page.RefusePlan(); err != nil {
		return err
	}
	// MkDocs passes only the pages that it publishes, but Hexo passes drafts too.
	mayBeDraft := in.dialect == post.Hexo && !request.SkipsUnpublished
	if mayBeDraft && len(page.Blocks) > 0 {
		return errOldHexoAdapter
	}
	parent, err := filepath.Abs(cmp.Or(r.AssetsDir, cacheFolder))
	if err != nil {
		return err
	}
	s := newStore(parent)
	u := update{store: s, pages: []Page{page}, owner: in.source, searched: []string{in.dir}}
	u.outputs = func(*result) ([]output, error) {
		if r.AssetsDir != "" || len(page.Blocks) == 0 {
			return nil, nil
		}
		return []output{{name: filepath.Join(parent, ".gitignore"), data: []byte("*\n")}}, nil
	}
	all, err := r.publish(ctx, u)
	if err != nil {
		return err
	}
	files := map[string]string{}
	for _, b := range page.Blocks {
		all.figure(b).Lightbox = r.Lightbox
		for name := range all.figure(b).Sizes {
			files[FiguresFolder+"/"+name] = filepath.Join(s.dir, name)
		}
	}
	markdown := all.rewrite(page, figuresURL(cmp.Or(r.AssetsURL, request.Root, ".")))
	return json.NewEncoder(stdout).Encode(map[string]any{"markdown": string(markdown), "files": files})
}
