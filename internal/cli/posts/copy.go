package posts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// Copy writes the figures, and a copy of each post that refers to them. out is a folder, or a file for a single post.
func (r *Run) Copy(ctx context.Context, in *Folder, out string) error {
	out = filepath.Clean(out)
	outDir := out
	target := func(p Page) string { return filepath.Join(out, filepath.FromSlash(p.Path)) }
	if post.IsMarkdown(out) && !isDir(out) {
		if in.only == "" {
			return cli.Usagef("-o %s: %s is a folder, so name a folder for the output", out, in.name)
		}
		outDir = filepath.Dir(out)
		target = func(Page) string { return out }
	}
	in.skip = outDir
	pages, unread := in.Pages(r.warn)
	if len(pages) == 0 {
		return cmp.Or(unread, fmt.Errorf("%s is a directory without Markdown files: specify a post, a scenario or a trace", in.name))
	}
	s := newStore(cmp.Or(r.AssetsDir, outDir))
	for _, page := range pages {
		if err := in.checkTarget(s, page, target(page)); err != nil {
			return err
		}
	}
	all, err := r.figures(ctx, s, pages, target)
	if err = errors.Join(unread, err); err != nil {
		return err
	}
	for _, page := range pages {
		name := target(page)
		if len(page.Blocks) == 0 && in.contains(name) {
			s.setRecord(name, nil) // marks the copy as ours
		}
		s.add(name, all.rewrite(page, r.url(s, name)))
	}
	if err := s.commit(ctx); err != nil {
		return err
	}
	if len(all.tasks) == 0 {
		r.warn(fmt.Errorf("%s has no figures: start a code block with ```%s", in.name, post.Language))
	}
	fmt.Fprintf(r.Log, "wrote %s with %v\n", text.Visible(out), all)
	return nil
}

// checkTarget returns an error if the copy of a page would replace something that an author wrote.
func (f *Folder) checkTarget(s *store, page Page, name string) error {
	if stamp(name) == "" {
		return nil
	}
	isOtherInput := f.contains(name) && stamp(s.recordFile(name)) == ""
	if isOtherInput || isSameFile(name, f.path(page.Path)) || ReadPost(name) != nil {
		return cli.Usagef("the output would overwrite the post %s: choose another place with -o", name)
	}
	return nil
}

// contains reports whether the user named a folder, and a file is inside it.
func (f *Folder) contains(name string) bool {
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}
	name, _ = filepath.Abs(name)
	for ; f.only == "" && name != filepath.Dir(name); name = filepath.Dir(name) {
		if isSameFile(name, f.dir) {
			return true
		}
	}
	return false
}
