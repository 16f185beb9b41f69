package posts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/figure/post"
)

// cacheFolder keeps the figures of Hexo and MkDocs between builds, where their servers do not watch.
const cacheFolder = ".informerscope-cache"

// maxRequestBytes limits what a generator sends.
const maxRequestBytes = 256 << 20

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
	p, err := post.Read(f.shown(path), []byte(markdown))
	if file, unread := f.page(path); err == nil && unread == nil {
		p.Align(file.Post)
	}
	return Page{p, f, path}, err
}

func (f *Folder) source(p Page) string { return f.path(p.Path) }

// Filter rewrites one page for Hexo or MkDocs, and lists the files that the generator must publish.
func (r *Run) Filter(ctx context.Context, in *Folder, stdin io.Reader, stdout io.Writer) error {
	var request struct{ Path, Markdown, Root string }
	if err := readRequest(stdin, &request); err != nil {
		return err
	}
	page, err := in.passed(request.Path, request.Markdown)
	if err != nil {
		return err
	}
	parent, err := filepath.Abs(cmp.Or(r.AssetsDir, cacheFolder))
	if err != nil {
		return err
	}
	s := newStore(parent)
	all, err := r.figures(ctx, s, []Page{page}, in.source)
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
	if r.AssetsDir == "" && len(files) > 0 {
		s.add(filepath.Join(parent, ".gitignore"), []byte("*\n"))
	}
	if err := s.commit(ctx); err != nil {
		return err
	}
	markdown := all.rewrite(page, figuresURL(cmp.Or(r.AssetsURL, request.Root, ".")))
	return json.NewEncoder(stdout).Encode(map[string]any{"markdown": string(markdown), "files": files})
}
