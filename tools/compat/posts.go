package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// buildWebApp renders one post, for which the command builds and caches its web app. Checks that run in parallel would
// otherwise each build it.
func (c cli) buildWebApp() error {
	_, err := c.once("web app", func() (string, error) { return c.call(nil, "render $F/blog -o $T/first") })
	return err
}

// postFormats are the flags with which one post is rendered.
var postFormats = []string{
	"", "--format svg", "--format png", "--format gif", "--animate", "--format png --plain", "--format svg --lang zh",
	"--format svg --assets-dir $OUT/assets", "--format svg --assets-dir $OUT/assets --assets-url /blog/assets",
}

var postCalls = []string{
	"check $F/blog", "check $F/options/sources.md", "check $F/broken",
	"check $F/broken/failing.md", "render $F/broken/failing.md -o $T/failing/post.md",
	"check $F/broken/unknown-option.md", "render $F/broken/unknown-option.md -o $T/broken/post.md",
	"render $F/broken/unknown-figure.md -o $T/broken/post.md", "render $F/broken/outside.md -o $T/broken/post.md",
	"render $F/blog", "render $F/blog -o $T/post.md", "render $F/blog/kept.md -o $F/blog/kept.md",
	"render $F/blog -o $T/broken --format webm", "render $F/blog -o $T/broken --clip 1s..", "render status-loop -o $T/step.svg --plain",
	"render $F/blog --generator unknown", "render $F/blog --generator hexo", "render $F/blog --generator hugo -o $T/broken",
	"render --generator mdbook supports html",
}

// posts lists what each option and format of a code block gives, and the exit codes for posts.
func (c cli) posts() (string, error) {
	if err := c.buildWebApp(); err != nil {
		return "", err
	}
	var facts strings.Builder
	if err := c.listRendered(&facts, "options", "options", filepath.Join(c.work, "options"), ""); err != nil {
		return "", err
	}
	for i, flags := range postFormats {
		out := filepath.Join(c.work, fmt.Sprint("format-", i))
		if err := c.listRendered(&facts, strings.TrimSpace("formats "+flags), "formats", out, flags); err != nil {
			return "", err
		}
	}
	err := c.listExitCodes(&facts, postCalls)
	return facts.String(), err
}

// listRendered renders a folder of the stored files into out, and lists the figures of each post. $OUT in the
// flags is out. Any exit code but 0 is an error.
func (c cli) listRendered(facts *strings.Builder, label, folder, out, flags string) error {
	line := strings.ReplaceAll("render $F/"+folder+" -o $OUT "+flags, "$OUT", out)
	if _, err := c.call(nil, line); err != nil {
		return fmt.Errorf("%s: %w", label, err)
	}
	return eachPost(filepath.Join(c.files, folder), func(name, source string) error {
		if strings.HasPrefix(filepath.Join(c.files, folder, name), out+string(filepath.Separator)) {
			return nil // the output is inside the folder, and this is a copy
		}
		rendered, _ := os.ReadFile(filepath.Join(out, name)) // a missing copy lacks the post's text
		page := publishedPage{out, siteRoot, path.Dir(name)}
		page.listFigures(facts, label+": "+name, source, string(rendered))
		return nil
	})
}

// siteRoot is the URL at which the checks publish a site. It is not "/", so that a link that ignores it is broken.
const siteRoot = "/blog/"

// eachPost visits the Markdown files below dir.
func eachPost(dir string, visit func(name, text string) error) error {
	return fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".md" {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		return visit(name, string(text))
	})
}

// foreignFiles are files that an author adds to an output folder. The last has the form of a figure's name.
var foreignFiles = []string{"CNAME", "notes.md", "informerscope-figures/logo.svg", "informerscope-figures/0123456789abcdef.svg"}

// unrecordedOutputs is outputs for a release that did not record its copies of posts without figures. render cannot
// tell those from an author's files, so it does not replace them. The check deletes them, as the changelog says.
func (c cli) unrecordedOutputs() (string, error) {
	for _, name := range []string{"about.md", "draft.md"} {
		if err := os.Remove(filepath.Join(c.files, "out", name)); err != nil {
			return "", err
		}
	}
	return c.outputs()
}

// outputs renders the same and edited posts into the folders that a release wrote, and lists what they then have.
func (c cli) outputs() (string, error) {
	if err := c.buildWebApp(); err != nil {
		return "", err
	}
	var facts strings.Builder
	for _, tc := range []struct {
		label, folder, out string
		isEdited           bool
		only               string // the post to render, instead of the folder
	}{
		{label: "same posts", folder: "blog", out: "out"},
		{label: "edited posts", folder: "blog", out: "out", isEdited: true},
		// The other copies still need the release's files, and kept.md shares some with the old version of this post.
		{label: "one edited post", folder: "blog", out: "out", isEdited: true, only: "2025/changed.md"},
		// Inside the folder of the posts, only .posts tells a copy without blocks from a source.
		{label: "same posts around the output", folder: "nested", out: "nested/out"},
		{label: "edited posts around the output", folder: "nested", out: "nested/out", isEdited: true},
	} {
		fresh, err := c.withCopyOf(tc.folder, tc.out)
		if err != nil {
			return "", err
		}
		out := filepath.Join(fresh.files, tc.out)
		for _, name := range foreignFiles {
			err = errors.Join(err, os.WriteFile(filepath.Join(out, name), []byte(name), 0o644))
		}
		if tc.isEdited {
			err = errors.Join(err, c.editPosts(filepath.Join(fresh.files, tc.folder)))
		}
		if err != nil {
			return "", err
		}
		if tc.only == "" {
			err = fresh.listRendered(&facts, tc.label, tc.folder, out, "")
		} else {
			_, err = fresh.call(nil, "render $F/"+tc.folder+"/"+tc.only+" -o $F/"+tc.out+"/"+tc.only+" --assets-dir $F/"+tc.out)
		}
		if err = errors.Join(err, listLeftovers(&facts, tc.label, out)); err != nil {
			return "", err
		}
	}
	return facts.String(), nil
}

// withCopyOf returns the command with a new copy of a stored folder of posts and of its output.
func (c cli) withCopyOf(folder, out string) (cli, error) {
	stored := c.files
	var err error
	if c.files, err = os.MkdirTemp(c.work, "copy"); err != nil {
		return c, err
	}
	err = os.CopyFS(filepath.Join(c.files, folder), os.DirFS(filepath.Join(stored, folder)))
	if err == nil && path.Dir(out) != folder {
		err = os.CopyFS(filepath.Join(c.files, out), os.DirFS(filepath.Join(stored, out)))
	}
	return c, err
}

// editPosts replaces the posts of blog in dir with those of blog-edited.
func (c cli) editPosts(dir string) error {
	err := eachPost(filepath.Join(c.files, "blog"), func(name, _ string) error { return os.Remove(filepath.Join(dir, name)) })
	return errors.Join(err, os.CopyFS(dir, os.DirFS(filepath.Join(c.files, "blog-edited"))))
}

// listLeftovers lists whether the foreign files are intact, and the posts with a broken link. These include the copies
// that the run did not write, such as that of a deleted post.
func listLeftovers(facts *strings.Builder, label, out string) error {
	for _, name := range foreignFiles {
		data, _ := os.ReadFile(filepath.Join(out, name)) // a deleted file is not intact
		fmt.Fprintf(facts, "%s: foreign file %s is intact\t%v\n", label, name, string(data) == name)
	}
	var brokenPosts []string
	err := eachPost(out, func(name, text string) error {
		page := publishedPage{out, siteRoot, path.Dir(name)}
		if _, missing := page.linkedFiles(text); missing > 0 {
			brokenPosts = append(brokenPosts, name)
		}
		return nil
	})
	fmt.Fprintf(facts, "%s: posts that link to a missing file\t%v\n", label, brokenPosts)
	return err
}
