package posts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/text"
)

// maxRefusals limits the files that one error lists.
const maxRefusals = 20

// copier writes the copies of one command.
type copier struct {
	*Run
	in     *Folder
	out    string
	isFile bool // out names the copy of a single post
	store  store
	pages  []Page

	warnings []string // of the last call of outputs
}

// Copy writes the figures, and a copy of each post that refers to them. out is a folder, or a file for a single post.
func (r *Run) Copy(ctx context.Context, in *Folder, out string) error {
	c := &copier{Run: r, in: in, out: filepath.Clean(out)}
	outDir := c.out
	if c.isFile = post.IsMarkdown(c.out) && !isDir(c.out); c.isFile {
		if in.only == "" {
			return cli.Usagef("-o %s: %s is a folder, so name a folder for the output", c.out, in.name)
		}
		outDir = filepath.Dir(c.out)
	}
	in.skip, c.store = outDir, newStore(cmp.Or(r.AssetsDir, outDir))
	pages, unread := in.Pages(r.warn)
	if c.pages = c.withoutOutputs(pages); len(c.pages) == 0 {
		return cmp.Or(unread, fmt.Errorf("%s is a directory without Markdown files, apart from any that render wrote: specify a post, a scenario or a trace", in.name))
	}
	if err := c.checkSources(); err != nil {
		return err
	}
	plans, err := c.leaveOutNotes()
	defer c.warnOfOldNotes(plans)
	if err != nil {
		return withUnread(unread, err)
	}
	u := update{store: c.store, pages: c.pages, owner: c.target, searched: siteFolders(outDir, filepath.Dir(c.store.dir))}
	u.outputs = func(all *result) ([]output, error) {
		if unread != nil {
			return nil, unread
		}
		return c.outputs(all)
	}
	all, err := r.publish(ctx, u)
	if err != nil {
		return withUnread(unread, err)
	}
	for _, warning := range c.warnings {
		r.warn(warning)
	}
	c.sayWhatIsLeftOut(plans)
	if all.hasScripts() && isInVitePress(outDir) {
		r.warn(fmt.Sprintf("%s is in a VitePress site, which refuses the scripts of interactive figures: keep the blocks in the post and use the plugin informerscope/markdown-it", c.out))
	}
	hasSkipped := slices.ContainsFunc(c.pages, func(p Page) bool { return len(p.Skipped) > 0 }) // that warning is more exact
	if len(all.tasks) == 0 && !hasSkipped {
		r.warn(fmt.Sprintf("%s has no figures: start a code block with ```%s", in.name, figure.Language))
	}
	fmt.Fprintf(r.Log, "wrote %s with %v\n", text.Visible(c.out), all)
	return nil
}

// isInVitePress reports whether VitePress compiles the posts of a folder.
func isInVitePress(folder string) bool {
	for dir, _ := filepath.Abs(folder); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if isDir(filepath.Join(dir, ".vitepress")) {
			return true
		}
	}
	return false
}

// withUnread adds the error of the posts that cannot be read, unless err is that error.
func withUnread(unread, err error) error {
	if errors.Is(err, unread) {
		return err
	}
	return errors.Join(unread, err)
}

func (c *copier) target(p Page) string {
	if c.isFile {
		return c.out
	}
	return filepath.Join(c.out, filepath.FromSlash(p.Path))
}

// withoutOutputs removes the copies that earlier commands wrote inside the input.
func (c *copier) withoutOutputs(pages []Page) []Page {
	if c.in.only != "" {
		return pages
	}
	for _, s := range append([]store{c.store}, c.in.stores...) {
		read := s.reader()
		pages = slices.DeleteFunc(pages, func(p Page) bool { return len(p.Blocks) == 0 && read(c.in.source(p)).isOfCopy() })
	}
	return slices.DeleteFunc(pages, c.isUnrecordedCopy)
}

// isUnrecordedCopy reports whether a page has figures in place of its blocks, and warns of that.
func (c *copier) isUnrecordedCopy(p Page) bool {
	if len(p.Blocks) > 0 || !hasFigures(p.Source()) {
		return false
	}
	c.warn(fmt.Sprintf("skipped %s: it already has drawn figures, and its copy could not find them", p.Name))
	return true
}

// checkSources returns an error if a copy would replace a post with blocks, or its own source.
func (c *copier) checkSources() error {
	for _, page := range c.pages {
		name := c.target(page)
		if stamp(name) == "" {
			continue
		}
		if isSameFile(name, c.in.source(page)) || hasBlocks(name) {
			return cli.Usagef("the output would overwrite the post %s: choose another place with -o", name)
		}
	}
	return nil
}

// hasBlocks reports whether a file can be read as a post with blocks.
func hasBlocks(name string) bool {
	content, err := readCopy(name)
	if err != nil {
		return false
	}
	p, err := post.Read(name, content, post.Any)
	return err == nil && len(p.Blocks) > 0
}

// outputs returns the copies, or an error if one of them would replace an author's file.
func (c *copier) outputs(all *result) (copies []output, err error) {
	c.warnings = nil
	var refusals []string
	authors := newAuthorship(c.store)
	for _, page := range c.pages {
		name := c.target(page)
		o := output{name: name, data: all.rewrite(page, c.url(c.store, name)), source: c.in.source(page)}
		switch by := authors.inspect(&o); {
		case by == us:
			if other := c.store.otherSource(o.former, o.source); other != "" && stamp(name) != "" {
				c.warnings = append(c.warnings, fmt.Sprintf("%s was the copy of %s, and is now the copy of %s: to keep both, choose another place with -o", name, other, page.Name))
			}
		// An older folder can have our own copies without a record, so a refusal would stop it for ever. If -o names
		// the file, there is no rest to write.
		case by == unknown && !c.isFile:
			o.isKept = true
			c.warnings = append(c.warnings, fmt.Sprintf("%s was not updated, because render has no record of writing it: if it is an old copy of %s, delete it and render again", name, page.Name))
		case by == editor:
			refusals = append(refusals, fmt.Sprintf("%s, which was edited after render wrote it", name))
		default:
			refusals = append(refusals, fmt.Sprintf("%s, which is not render's copy of %s", name, page.Name))
		}
		copies = append(copies, o)
	}
	if len(refusals) > maxRefusals {
		refusals = append(refusals[:maxRefusals], fmt.Sprintf("and %d more", len(refusals)-maxRefusals))
	}
	if refusals != nil {
		return nil, &overwriteError{cli.Usagef("nothing was written, because the output would overwrite\n  %s\nMove or delete each of these files, or choose another place with -o", strings.Join(refusals, "\n  "))}
	}
	return copies, nil
}

// overwriteError is a usage error that the user can correct without changing the command line.
type overwriteError struct{ error }

func (e *overwriteError) Unwrap() error { return e.error }

// siteFolders returns the folders whose files can link to the figures. With --assets-dir, the posts and the figures are
// parts of one site, whose other folders can have posts too.
func siteFolders(posts, assets string) []string {
	folders := []string{posts, assets}
	for _, pair := range [][2]string{{posts, assets}, {assets, posts}} {
		parent := filepath.Join(pair[0], "..")
		isApart := !filepath.IsLocal(relative(posts, assets)) && !filepath.IsLocal(relative(assets, posts))
		if isApart && filepath.IsLocal(relative(parent, pair[1])) {
			folders = append(folders, parent)
		}
	}
	return folders
}
