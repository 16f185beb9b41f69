package render

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/export"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/upstream/listing"
	"github.com/informerscope/informerscope/internal/webapp/lessonfiles"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/informerscope/informerscope/wasm/text"
	"github.com/spf13/cobra"
)

const htmlFormat = "html"

// checkHTML rejects the flags that do not go with an HTML file, or that need one.
func (f *flags) checkHTML() error {
	if f.format != htmlFormat {
		return f.reject("applies only to HTML: use -o with an .html file", "base", "playable")
	}
	if u, err := url.Parse(f.base); f.given("base") && (err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || strings.ContainsAny(f.base, "?#")) {
		return cli.Usagef("--base %q: expected the http or https URL of a site, such as https://docs.example.org/informerscope/", f.base)
	}
	return cmp.Or(f.reject("cannot be used with HTML: select steps with --from and --to", "step", "all", "sheet"),
		f.reject("does not apply to HTML", "seconds", "cut", "width", "layout", "scale", "columns", "font"))
}

// reject returns an error for the first of some flags that was given.
func (f *flags) reject(why string, names ...string) error {
	if i := slices.IndexFunc(names, f.given); i >= 0 {
		return cli.Usagef("--%s %s", names[i], why)
	}
	return nil
}

// app returns the URL of the web app on the site that --base names, or "".
func (f *flags) app() string {
	if f.base == "" {
		return ""
	}
	return strings.TrimSuffix(strings.TrimSuffix(f.base, "/"), "/v1") + "/v1/"
}

// exists reports whether the user has a file or a folder, which takes precedence over a built-in name.
func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// steps returns the range of --from and --to.
func (f *flags) steps(run *scenarios.Run, what string, limit int) (from, to int, err error) {
	from, err = cli.Step(run, "from", cmp.Or(f.from, "0"))
	if to = len(run.Steps) - 1; err == nil && f.given("to") {
		to, err = cli.Step(run, "to", f.to)
	}
	switch {
	case err != nil:
	case from > to:
		err = cli.Usagef("--from %d --to %d: the first step must not come after the last", from, to)
	case to-from >= limit && !f.given("from") && !f.given("to"):
		err = cli.Usagef("there are %d steps; %s is limited to %d: select fewer with --from and --to, or show one finding of a recording with --finding; the last step that fits is %d", to+1, what, limit, from+limit-1)
	case to-from >= limit:
		err = cli.Usagef("--from %d --to %d selects %d steps; %s is limited to %d: select fewer with --from and --to; the last step that fits is %d", from, to, to-from+1, what, limit, from+limit-1)
	}
	return from, to, err
}

// renderStart writes "Start here".
func (f *flags) renderStart(cmd *cobra.Command) error {
	if f.format != htmlFormat {
		return cli.Usagef("%s is available only as HTML: use -o with an .html file", start.PageName)
	}
	from, to, err := f.steps(&scenarios.Run{Steps: make([]scenarios.Step, start.Steps())}, "an HTML file", standalone.MaxSteps)
	if err = cmp.Or(f.reject("does not apply to "+start.PageName, "engine", "queue", "view", "informer", "controller", "key", "code", "func", "playable", "anonymise", "anonymize"), err); err != nil {
		return err
	}
	return f.writeHTML(cmd, start.PageName, start.Standalone(from, to, f.lang, f.app()))
}

func (f *flags) renderHTML(cmd *cobra.Command, name string, shown *film.Film, look film.Look) error {
	from, to, err := f.steps(shown.Run, "an HTML file", standalone.MaxSteps)
	if err == nil {
		err = f.code.CheckSteps(shown, look, from, to)
	}
	if err != nil {
		return err
	}
	if f.program != nil {
		return f.writeHTML(cmd, shown.Lesson.ID, f.program.Doc(from, to, look))
	}
	hash := player.Hash{Lang: f.lang, View: f.view, Engine: listed(f.engine)[0], Informer: f.loop.Informer, Controller: f.loop.Controller, Token: f.loop.Key}
	hash.Packed = lessonfiles.Pack(f.figure)
	if f.queue != "" {
		hash.Queue = shown.Lesson.Queue()
	}
	if f.base != "" && shown.Run.World != nil && !shown.Lesson.Ours() && name != "-" {
		script, err := cli.Read(name, nil)
		if err != nil {
			return err
		}
		translation, _ := os.ReadFile(strings.TrimSuffix(script.Name, cli.Extension) + "." + f.lang + ".md") // it is optional
		hash.Packed, hash.Prose = lessonfiles.Pack(script.Text), lessonfiles.Pack(string(translation))
	}
	var lib *listing.Library
	if look.Code != nil {
		lib, hash.Func = look.Code.Library, look.Code.Func
	}
	playable := !shown.Lesson.Ours() && !f.compares()
	if f.given("playable") {
		playable = f.playable
	}
	doc := export.Standalone(shown, from, to, hash, f.app(), lib, playable)
	if f.compares() {
		showComparison(doc, shown)
	}
	doc.CodeFirst = f.code.On && (f.given("code") || f.given("func"))
	isExpected := f.playable || playable && shown.Run.World != nil
	if isExpected && doc.Play == nil {
		fmt.Fprintln(cmd.ErrOrStderr(), "note: the file has no buttons for calls, because a trace or a very long scenario cannot be replayed")
	}
	if f.base != "" && doc.Steps[0].Link == "" {
		fmt.Fprintln(cmd.ErrOrStderr(), "note: the file has no link to the site, because a link cannot hold a trace, a very long scenario or standard input")
	}
	return f.writeHTML(cmd, shown.Lesson.ID, doc)
}

// writeHTML writes the file, and prints the snippet that shows it.
func (f *flags) writeHTML(cmd *cobra.Command, id string, doc *standalone.Doc) error {
	if f.given("theme") {
		doc.Theme = f.theme
	}
	if f.block != nil {
		f.block.Doc = doc
		return nil
	}
	assets, err := standalone.ReadAssets(f.web)
	if err != nil {
		return err
	}
	d, name := &drawer{ctx: cmd.Context(), f: f, stderr: cmd.ErrOrStderr()}, f.path(id)
	if err = d.finish(d.save(cmd.OutOrStdout(), name, []byte(doc.HTML(assets)))); err == nil && name != "-" {
		fmt.Fprintln(d.stderr, text.In(f.lang, "standalone.note"))
		fmt.Fprintln(cmd.OutOrStdout(), standalone.Snippet(url.PathEscape(filepath.Base(name)), doc.Title, doc.Height()))
	}
	for _, notice := range doc.Notices() {
		fmt.Fprintln(d.stderr, "note:", notice)
	}
	return err
}
