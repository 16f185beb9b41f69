package render

import (
	"cmp"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/site/figurehost"
	"github.com/informerscope/informerscope/internal/site/postapp"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios"
)

// The values of --generator.
const (
	hexo   = "hexo"
	hugo   = "hugo"
	mdBook = "mdbook"
	mkDocs = "mkdocs"
)

var generators = []string{hexo, hugo, mdBook, mkDocs}

// dialects says how each generator finds code blocks.
var dialects = map[string]post.Dialect{"": post.Any, hexo: post.Hexo, hugo: post.Hugo, mdBook: post.MdBook, mkDocs: post.MkDocs}

// postFlags apply only to Markdown posts.
type postFlags struct {
	watch, prune                    bool
	generator, assetsDir, assetsURL string
}

func (p *postFlags) add(cmd *cobra.Command) {
	set := cmd.Flags()
	set.BoolVar(&p.watch, "watch", false, "render posts again whenever a file changes")
	set.BoolVar(&p.prune, "prune", false, "also delete the figures of posts that no longer exist, unless a file in the output links to them")
	set.StringVar(&p.assetsDir, "assets-dir", "", "`directory` that receives the folder "+posts.FiguresFolder+" (default: beside the output)")
	set.StringVar(&p.assetsURL, "assets-url", "", "`URL` at which that directory is published (default: relative to each post)")
	set.StringVar(&p.generator, "generator", "", "render posts for the adapter of this `generator`: "+strings.Join(generators, ", "))
	_ = cmd.RegisterFlagCompletionFunc("generator", cobra.FixedCompletions(generators, cobra.ShellCompDirectiveNoFileComp))
}

// checkArgs accepts one input. mdBook passes none, or asks "supports RENDERER".
func (p *postFlags) checkArgs(cmd *cobra.Command, args []string) error {
	if p.generator != mdBook {
		return cli.Args(cobra.ExactArgs(1))(cmd, args)
	}
	if isQuestion := len(args) == 2 && args[0] == "supports"; len(args) > 0 && !isQuestion {
		return cli.Usagef("--generator mdbook takes no file: add the command to book.toml, and run mdbook build")
	}
	return nil
}

// run renders posts or a single figure.
func (f *flags) run(cmd *cobra.Command, args []string) error {
	if f.given("generator") || f.isPost(args[0]) {
		return f.renderPosts(cmd, args)
	}
	const why = "applies only to posts, as in: informerscope render post.md -o out/post.md"
	if err := f.reject(why, "watch", "prune", "plain", "app", "assets-dir", "assets-url"); err != nil {
		return err
	}
	err := f.render(cmd, args[0])
	if err == nil {
		return nil
	}
	// The error for several blocks has this advice already.
	if p := posts.ReadPost(args[0]); p != nil && len(p.Blocks) == 1 && !p.IsPastedScenario() {
		return fmt.Errorf("%w\nTo draw every block of the post, name a Markdown file, as in: -o out/post.md", err)
	}
	return err
}

// isPost reports whether the input and -o ask for posts. A Markdown file can also be a pasted scenario,
// and a folder can be a recording or have the name of a lesson.
func (f *flags) isPost(name string) bool {
	isOneFigure := f.out == "-" || figure.FormatNamed(f.extension()).Name != ""
	switch {
	case post.IsMarkdown(name) && post.IsMarkdown(f.out):
		return true
	case isOneFigure, f.all, f.given("finding"), f.given("clip"):
		return false
	case isFile(name):
		return posts.IsPost(name)
	}
	_, isFigure := catalog.Find(name)
	return exists(name) && !isFigure && scenarios.Find(name) == nil && !sample.Is(name)
}

func (f *flags) checkPosts() error {
	for _, row := range []struct {
		flag, value string
		list        []string
	}{
		{"generator", f.post.generator, generators}, {"format", f.Format, figure.FormatNames(true)},
		{"lang", f.Lang, text.Langs()}, {"theme", f.Theme, figure.Themes}, {"layout", f.Layout, film.Layouts},
	} {
		if f.given(row.flag) && !slices.Contains(row.list, row.value) {
			return cli.Usagef("--%s %q: for a post, expected %s", row.flag, row.value, suggest.Either(row.list))
		}
	}
	var err error
	switch {
	case f.post.generator == hugo:
		err = f.reject("does not apply to Hugo: run the command in the site's folder", "output")
	case f.post.generator != "":
		err = f.reject("does not apply to "+f.post.generator+", which runs this command itself", "output", "watch")
	case f.out == "":
		err = cli.Usagef("-o is required: name a file for the copy of a post, such as out/post.md, or a folder")
	}
	return cmp.Or(err, f.reject("does not apply to posts", "all", "swaps", "finding", "process", "source", "clip", "speed", "narrate"))
}

func (f *flags) renderPosts(cmd *cobra.Command, args []string) error {
	if err := f.checkPosts(); err != nil {
		return err
	}
	ctx := cmd.Context()
	run := &posts.Run{
		Host: figurehost.New(ctx, f.web, f.fonts...), Build: posts.BuildID(cmd.Root().Version, f.fonts), Defaults: f.options(cmd),
		AssetsDir: f.post.assetsDir, AssetsURL: f.post.assetsURL, Lightbox: f.post.generator == hexo, Prune: f.post.prune, Log: cmd.ErrOrStderr(),
	}
	run.Host.App = f.appForPosts(cmd)
	if f.post.generator == mdBook {
		if len(args) > 0 {
			return nil // every renderer can show the images
		}
		return run.MdBook(ctx, cmd.InOrStdin(), cmd.OutOrStdout())
	}
	in, err := posts.NewFolder(args[0], dialects[f.post.generator])
	if err != nil {
		return err
	}
	render := func() error {
		switch f.post.generator {
		case hexo, mkDocs:
			return run.Filter(ctx, in, cmd.InOrStdin(), cmd.OutOrStdout())
		case hugo:
			return run.Hugo(ctx, in)
		}
		return run.Copy(ctx, in, f.out)
	}
	if f.post.watch {
		return run.Watch(ctx, in, render)
	}
	return render()
}

// buildsOnFirstUse is a folder web that lacks the built app, but can build it.
type buildsOnFirstUse interface {
	Built(*cobra.Command) (fs.FS, error)
}

// appForPosts returns figure.Host.App. Posts render without the app too, so a failure is only a warning.
func (f *flags) appForPosts(cmd *cobra.Command) func(figure.AppKind) (figure.App, error) {
	built := sync.OnceValues(func() (func(figure.AppKind) (figure.App, error), error) {
		source, canBuild := f.web.(buildsOnFirstUse)
		if !canBuild {
			return postapp.Cached(f.web), nil
		}
		web, err := source.Built(cmd)
		return postapp.Cached(web), err
	})
	var warning sync.Once
	return func(kind figure.AppKind) (app figure.App, err error) {
		read, err := built()
		if err == nil {
			app, err = read(kind)
		}
		if err != nil && cmd.Context().Err() == nil {
			warning.Do(func() {
				fmt.Fprintf(cmd.ErrOrStderr(), "warning: the figures have no web app, so Try it ends after a few calls and screens have no sliders: %v; add --app=false to leave it out without this warning\n", err)
			})
		}
		return app, err
	}
}
