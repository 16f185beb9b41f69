package render

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/cli/codeflags"
	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/figure/export"
	"github.com/informerscope/informerscope/internal/figure/figures"
	"github.com/informerscope/informerscope/internal/figure/program/figure"
	"github.com/informerscope/informerscope/internal/outfile"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/raster"
	"github.com/informerscope/informerscope/wasm/still"
	"github.com/informerscope/informerscope/wasm/text"
)

// formats are what a file can be; moving are the animations.
var (
	formats = []string{"svg", "png", "gif", "webm", htmlFormat}
	moving  = formats[2:4]
)

// themes are what --theme knows; what is made of pixels cannot be auto.
var themes = []string{"light", "dark", "hc", "auto"}

// maxPictures bounds what --all writes.
const maxPictures = 1000

type flags struct {
	step    string
	from    string
	to      string
	seconds float64
	cut     bool
	animate bool
	width   int
	all     bool
	swaps   bool
	sheet   bool
	out     string
	format  string
	theme   string
	lang    string
	layout  string
	view    string
	engine  string
	queue   string
	scale   float64
	columns int
	fonts   []string
	base    string
	loop    loop.Selection
	finding findingFlags
	clip    clipFlags
	post    postFlags
	code    codeflags.Flags

	anonymise bool
	playable  bool

	figure string // the scenario, if the input is one of the gallery's figures
	given  func(flag string) bool
	web    fs.FS
	block  *posts.Output // receives the figure, if the input is a block of a post

	program  *figure.Figure // if the input is the recording of a program
	isForRun bool           // the user ran "informerscope run --figure", which lacks most flags
}

// Command is render; web is where the page's fonts are.
func Command(web fs.FS) *cobra.Command { return (&flags{web: web}).command() }

// command returns the command that sets these flags.
func (f *flags) command() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "render FILE|LESSON -o OUT",
		Short: "Draw steps as images, an animation or one HTML file for a post",
		Long: `render draws the web app's diagram for a built-in lesson, a scenario, a trace, or the JSON
or YAML output of kubectl get. With --finding, it draws a finding of a recording.
The name start is "Start here", and sample is the web app's sample recording.

--clip plays a stretch of a recording, a trace or kubectl output in the running graph, as a
.gif, .svg, .webm or .html file of up to a minute. It shows the controller of the first warning,
or else the busiest, in the wide layout. For a .gif or .webm file, or with --animate, --finding
chooses the controller and the stretch.

For a Markdown post or a folder of posts, render draws each informerscope code block, and
writes a copy that shows the figures. They are interactive, unless --format is svg, png or gif.
Other flags set the defaults of the blocks' options.

For the folder that "informerscope run --figure FILE -o FOLDER" recorded, render draws the
program's calls beside its source. --code=false omits the source.

For a load scenario, render draws the answer, and the run beside its best fix.

An .html file plays the steps from --from to --to without a server or a network.

An image shows the last step by default, or the main step of a gallery figure.
The file extension selects the format.
Missing directories are created.

A .gif or .webm file is an animation of the steps from --from to --to.
WebM output requires ffmpeg. With --animate, an .svg file is an animation too. It has no
scripts, so it plays in a README. Under reduced motion, it shows the last step.

--code adds the function of client-go that a step runs: below the diagram, or beside it with
--layout wide. An animation then goes line by line. With --func or --line, an image shows a
step that runs that function or line. An .html file has the source unless you set --code=false.
An image of a control loop shows the scenario's own Reconcile, unless you set --func or --line.

--engine classic,atomic or --queue client-go,priority draws a comparison.
A GIF or an animated SVG of steps has the phone layout, unless you set --layout, --width or --code.

SVG output keeps text as text. Other formats use the built-in fonts, and fall back to system
fonts for scripts such as Chinese. If no font has a character, render draws a box and prints
a warning; use --font to add a font.`,
		Example: `  informerscope render post.md -o out/post.md
  informerscope render docs/ -o out/ --format svg --watch
  informerscope render status-loop -o lesson.html
  informerscope render indexer -o indexer.gif
  informerscope render workqueue --animate -o workqueue.svg
  informerscope render dirty-and-processing --step 3 -o both.svg
  informerscope render dirty-and-processing --line Typed.Add:245 -o add.png
  informerscope render two-fifos --engine classic --all -o steps/ --format png
  informerscope render dirty-and-processing --from 2 --to 6 -o dirty.gif
  informerscope render first-light --sheet --lang zh --theme dark -o first-light.png
  informerscope render rec --finding 1 -o finding.svg
  informerscope render sample --clip 2s..8s -o loop.gif
  informerscope render sample --finding 1 --animate -o loop.svg
  informerscope render mine.iq -o - | rsvg-convert > mine.png`,
		Args:              f.post.checkArgs,
		ValidArgsFunction: cli.CompleteLessons,
		RunE: func(cmd *cobra.Command, args []string) error {
			f.given = cmd.Flags().Changed
			return f.run(cmd, args)
		},
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.StringVarP(&f.out, "output", "o", "", "output `file`, or a directory with --all; - is standard output")
	set.StringVar(&f.step, "step", "", "`number` or id of the step to draw; 0 is the initial state")
	set.BoolVar(&f.all, "all", false, "draw every step")
	set.BoolVar(&f.swaps, "swaps", false, "with --all, also draw each comparison of the delay heap in the view tree")
	set.BoolVar(&f.sheet, "sheet", false, "draw a contact sheet of the key steps")
	set.BoolVar(&f.animate, "animate", false, "write an SVG as an animation instead of a still image")
	set.StringVar(&f.from, "from", "", "`number` or id of the first step of an animation or HTML file (default: 0; an animation skips it if it has no caption)")
	set.StringVar(&f.to, "to", "", "`number` or id of the last step of an animation or HTML file (default: the last step)")
	f.code.Add(cmd, "show the source of client-go that each step runs (default: only in HTML)")
	set.StringVar(&f.code.Line, "line", "", "draw the diagram at this `line` of a function, such as Typed.Add:245; implies --code")
	set.StringVar(&f.base, "base", "", "`URL` of an Informerscope site, to which an HTML file links each step")
	set.BoolVar(&f.playable, "playable", false, "give an HTML file buttons for calls (default: for a figure or your own scenario)")
	set.Float64Var(&f.seconds, "seconds", 0, "seconds to show each step of an animation (default: the caption's reading time)")
	set.BoolVar(&f.cut, "cut", false, "omit the transitions between the steps of an animation")
	set.IntVar(&f.width, "width", 0, "animation width in pixels, 160 to 3840 (default: the diagram's width)")
	set.StringVar(&f.format, "format", "", strings.Join(formats, ", ")+" (default: from the file extension, otherwise svg)")
	set.StringVar(&f.theme, "theme", "light", "light, dark, hc (high contrast) or auto (SVG and HTML: follows the viewer's system theme)")
	set.StringVar(&f.lang, "lang", "en", "`language`: "+strings.Join(text.Langs(), ", "))
	set.StringVar(&f.layout, "layout", "", strings.Join(film.Layouts, ", ")+" (default: phone for a GIF or an animated SVG of steps; embed with --sheet, --code or a comparison; otherwise wide)")
	set.StringVar(&f.view, "view", "", strings.Join(film.Views, ", ")+" (default: the lesson's view)")
	set.StringVar(&f.loop.Informer, "informer", "", "in a control loop or a clip, draw the pipeline of the informer for this `kind`")
	set.StringVar(&f.loop.Controller, "controller", "", "in a control loop or a clip, the `name` of the controller to show (default: the active one)")
	set.StringVar(&f.loop.Key, "key", "", "in a control loop, the `key` whose cause is numbered (default: the active one)")
	set.StringVar(&f.engine, "engine", "", "`engine` to run on; several, as in classic,atomic, are drawn side by side (default: the lesson's newest engine)")
	set.StringVar(&f.queue, "queue", "", cli.QueueHelp)
	set.Float64Var(&f.scale, "scale", 2, "PNG scale factor, 0.25 to 8")
	set.IntVar(&f.columns, "columns", 0, "panels per row of a contact sheet (default: depends on the layout)")
	set.StringArrayVar(&f.fonts, "font", nil, "fallback font `file` for characters missing from the built-in fonts; can be repeated")
	f.post.add(cmd)
	f.clip.add(cmd)
	f.finding.add(cmd)
	reportflags.Anonymise(cmd, &f.anonymise)
	cli.CompleteFlags(cmd)
	for name, values := range map[string][]string{"format": formats, "theme": themes, "layout": film.Layouts, "view": film.Views} {
		_ = cmd.RegisterFlagCompletionFunc(name, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
	}
	return cmd
}

// names are the formats as people say them.
var names = map[string]string{"png": "PNG", "gif": "GIF", "webm": "WebM"}

// check finds what is wrong with the flags before anything is drawn.
func (f *flags) check() error {
	if f.out == "" {
		return cli.Usagef("-o is required: specify a .svg, .png, .gif, .webm or .html file, or - for standard output")
	}
	var ways []string
	for _, name := range []string{"step", "all", "sheet"} {
		if f.given(name) {
			ways = append(ways, "--"+name)
		}
	}
	if len(ways) > 1 {
		return cli.Usagef("%s cannot be used together", strings.Join(ways, " and "))
	}
	if f.swaps && !f.all {
		return cli.Usagef("--swaps writes several files: add --all")
	}
	if f.format == "" {
		f.format = strings.ToLower(strings.TrimPrefix(filepath.Ext(f.out), "."))
		if f.out == "-" || f.folder() {
			f.format = "svg"
		}
	}
	for _, row := range []struct {
		flag, value string
		list        []string
	}{
		{"format", f.format, formats}, {"theme", f.theme, themes},
		{"layout", f.layout, film.Layouts}, {"view", f.view, film.Views}, {"lang", f.lang, text.Langs()},
	} {
		optional := row.flag == "layout" || row.flag == "view"
		if !slices.Contains(row.list, row.value) && !(optional && row.value == "") {
			if row.flag == "format" && f.given("clip") {
				return errClipFormat
			}
			if row.flag == "format" && !f.given("format") {
				return cli.Usagef("-o %s: use a name that ends in .svg, .png, .gif, .webm or .html, or set --format", f.out)
			}
			return cli.Usagef("--%s %q: expected %s%s", row.flag, row.value, strings.Join(row.list, ", "), sim.Suggest(row.value, row.list))
		}
	}
	if f.isClip() {
		return f.checkClip()
	}
	if err := cmp.Or(f.reject("applies only to a clip, as in --clip 2s..8s", "speed", "narrate"), f.checkAnimate(), f.checkHTML()); err != nil || f.format == htmlFormat {
		return err
	}
	moves := f.isAnimation()
	if moves {
		ways = append(ways, "--format "+f.format)
	}
	if err := cmp.Or(f.reject("applies only to animations and HTML: use -o with a .gif, .webm or .html file, or --animate with an .svg file", "from", "to"),
		f.reject("applies only to animations: use -o with a .gif or .webm file, or --animate with an .svg file", "seconds", "cut"),
		f.reject("applies only to animations: use -o with a .gif or .webm file", "width")); err != nil && !moves {
		return err
	}
	switch {
	case f.format != "svg" && f.theme == "auto":
		return cli.Usagef("--theme auto: a %s cannot switch themes: use light, dark or hc", names[f.format])
	case moves && len(ways) > 1:
		return cli.Usagef("%s cannot be used with a %s: select steps with --from and --to", ways[0], names[f.format])
	case moves && f.given("scale"):
		return cli.Usagef("--scale applies only to PNG: use --width for a %s", names[f.format])
	case f.given("seconds") && !(f.seconds >= .02 && f.seconds <= 60):
		return cli.Usagef("--seconds %v: expected 0.02 to 60", f.seconds)
	case f.given("width") && (f.width < 160 || f.width > 3840):
		return cli.Usagef("--width %d: expected 160 to 3840", f.width)
	case !(f.scale >= .25 && f.scale <= 8):
		return cli.Usagef("--scale %v: expected 0.25 to 8", f.scale)
	case f.columns < 0 || f.columns > film.MaxPanels:
		return cli.Usagef("--columns %d: expected 1 to %d", f.columns, film.MaxPanels)
	case f.all && f.out == "-":
		return cli.Usagef("--all writes several files: specify a directory instead of -")
	}
	return nil
}

// folder reports whether -o names one.
func (f *flags) folder() bool {
	info, err := os.Stat(f.out)
	return strings.HasSuffix(f.out, "/") || strings.HasSuffix(f.out, string(filepath.Separator)) || err == nil && info.IsDir()
}

func (f *flags) render(cmd *cobra.Command, name string) error {
	if err := f.check(); err != nil {
		return err
	}
	if f.isClip() {
		return f.renderClip(cmd, name)
	}
	if err := cmp.Or(f.checkFinding(), f.openProgram(name), f.checkCode(cmd)); err != nil {
		return err
	}
	if f.program != nil {
		defer f.noteProgram(cmd)
	}
	if f.playsInPost() {
		f.layout = cmp.Or(f.layout, export.AnimationLayout)
	}
	name, err := f.openFigure(cmd, name)
	if err != nil {
		return err
	}
	switch {
	case f.given("finding"):
		return f.renderFinding(cmd, name)
	case name == start.PageName && !exists(name):
		return f.renderStart(cmd)
	}
	name = sample.AsStdin(cmd, name)
	shown, err := f.film(cmd, name)
	if script, isLoad := errors.AsType[*loadscript.NoStepsError](err); isLoad {
		return f.renderLoad(cmd, script.Name, script.Text)
	}
	if err == nil && f.anonymise {
		shown, err = anonymised(shown)
	}
	if err != nil {
		return err
	}
	if f.loop != (loop.Selection{}) && !shown.Line.IsLoop() {
		return cli.Usagef("--informer, --controller and --key apply only to a scenario or a trace with controllers")
	}
	if flag, value, known := f.loop.Unknown(shown.Run.Recorder); flag != "" {
		return cli.Usagef("--%s %q: expected %s%s", flag, value, cmp.Or(text.Visible(strings.Join(known, ", ")), "none"), sim.Suggest(value, known))
	}
	f.suggestClip(cmd, shown)
	look := f.look(cmd, shown)
	if f.format == htmlFormat {
		return f.renderHTML(cmd, name, shown, look)
	}
	d := &drawer{ctx: cmd.Context(), f: f, stderr: cmd.ErrOrStderr()}
	switch {
	case f.sheet:
		err = d.write(cmd.OutOrStdout(), f.path(shown.Lesson.ID), shown.Sheet(look, f.columns))
	case f.all:
		err = f.every(d, shown, look)
	case f.isAnimation():
		err = f.reel(cmd.Context(), d, cmd.OutOrStdout(), shown, look)
	default:
		var n int
		if n, err = f.stillStep(shown, look); err != nil {
			return err
		}
		err = d.write(cmd.OutOrStdout(), f.path(shown.Lesson.ID), shown.Frame(n, look))
	}
	if err = d.finish(err); err == nil && f.all && !f.sheet {
		fmt.Fprintf(d.stderr, "wrote %d images\n", d.written)
	}
	if err == nil && f.isTooWideForPhones() {
		fmt.Fprintln(d.stderr, "note: this image's text is small on a phone; for phones, add --layout phone")
	}
	return err
}

// isTooWideForPhones reports whether the output is a file for a web page, in a layout that the user did not choose.
func (f *flags) isTooWideForPhones() bool {
	isForPage := f.format == "svg" || f.format == "gif"
	isOneFile := !f.sheet && !f.all && f.out != "-" && f.block == nil && !f.isForRun
	isWideByDefault := !f.given("layout") && !f.playsInPost()
	return isForPage && isOneFile && isWideByDefault
}

// stillStep returns the step of a single image.
func (f *flags) stillStep(shown *film.Film, look film.Look) (int, error) {
	if f.given("step") {
		n, err := cli.Step(shown.Run, "step", f.step)
		return n, cmp.Or(err, f.code.CheckSteps(shown, look, n, n))
	}
	usual := shown.Last()
	if f.figure != "" {
		usual = figures.Cover(shown.Lesson)
	} else if f.program != nil {
		usual = f.program.Cover()
	}
	return f.code.Step(shown, look, usual)
}

// anonymised returns the film of a trace with pseudonyms.
func anonymised(shown *film.Film) (*film.Film, error) {
	if shown.Run.World != nil {
		return nil, cli.Usagef("--anonymise applies only to a recording, a trace or kubectl output; edit the names in a scenario instead")
	}
	masked := anonymise.New().Copy(&trace.File{Recorder: shown.Run.Recorder})
	return film.FromTrace("trace", masked.Recorder), nil
}

// path is the one file to write: in a folder it is called after the lesson.
func (f *flags) path(id string) string {
	if f.out != "-" && f.folder() {
		return filepath.Join(f.out, id+"."+f.format)
	}
	return f.out
}

// every writes each step: into a folder as 0.svg and so on, else beside each other as
// name-00.svg.
func (f *flags) every(d *drawer, shown *film.Film, look film.Look) error {
	if n := shown.Last() + 1; n > maxPictures {
		return fmt.Errorf("%d steps; --all draws at most %d: use --step or --sheet", n, maxPictures)
	}
	if err := f.code.CheckSteps(shown, look, 0, shown.Last()); err != nil {
		return err
	}
	digits := len(strconv.Itoa(shown.Last()))
	for n := range shown.Last() + 1 {
		name := fmt.Sprintf("%0*d.%s", digits, n, f.format)
		if f.folder() {
			name = filepath.Join(f.out, name)
		} else {
			name = strings.TrimSuffix(f.out, filepath.Ext(f.out)) + "-" + name
		}
		if err := cmp.Or(d.writeSwaps(name, shown, n, look), d.write(nil, name, shown.Frame(n, look))); err != nil {
			return err
		}
	}
	return nil
}

// warn says which characters are drawn as boxes.
func warn(stderr io.Writer, missing string) {
	if missing == "" {
		return
	}
	r := []rune(missing)
	fmt.Fprintf(stderr, "informerscope: no installed font covers %s in the diagram, such as %s, so boxes are drawn instead; install a font such as fonts-noto-cjk, or use --font\n",
		cli.Count(len(r), "character"), text.Visible(string(r[:min(len(r), 8)])))
}

// drawer writes pictures; fonts are read when the first PNG wants them.
type drawer struct {
	ctx    context.Context
	f      *flags
	fonts  *raster.Fonts
	frames func([]draw.Shape) (*image.RGBA, error) // of an animation
	stderr io.Writer
	files  outfile.Batch

	written int // still images
}

// finish puts the files into place, unless drawing failed with err.
func (d *drawer) finish(err error) error {
	defer d.files.Discard()
	if err == nil {
		err = d.files.Commit(d.ctx)
	}
	if err == nil && d.fonts != nil {
		warn(d.stderr, d.fonts.Missing())
	}
	return err
}

func (d *drawer) encode(p film.Picture) ([]byte, error) {
	f := d.f
	if f.format == "svg" {
		return []byte(still.SVG(p.Shapes, still.Options{W: p.W, H: p.H, Title: p.Title, Desc: p.Desc, Theme: f.theme, Fixed: true, Bg: true})), nil
	}
	img, err := d.paint(p, f.scale)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	if err := png.Encode(&b, img); err != nil {
		return nil, fmt.Errorf("PNG: %w", err)
	}
	return b.Bytes(), nil
}

// prepare loads the fonts once. It returns an error if the command was cancelled.
func (d *drawer) prepare() error {
	err := d.ctx.Err()
	if err == nil && d.fonts == nil {
		d.fonts, err = raster.LoadFonts(d.f.web, d.f.fonts, nil)
	}
	return err
}

// paint makes pixels of the picture, scale for each of its own.
func (d *drawer) paint(p film.Picture, scale float64) (*image.RGBA, error) {
	if err := d.prepare(); err != nil {
		return nil, err
	}
	pal := still.Palette(d.f.theme)
	return raster.Paint(pal.Suit(p.Shapes), p.W, p.H, scale, pal, d.fonts)
}

// write encodes and saves a picture.
func (d *drawer) write(stdout io.Writer, name string, p film.Picture) error {
	data, err := d.encode(p)
	if err != nil {
		return err
	}
	d.written++
	return d.save(stdout, name, data)
}

// save writes a file, or to standard output.
func (d *drawer) save(stdout io.Writer, name string, data []byte) error {
	if name == "-" {
		w := bufio.NewWriter(stdout)
		if _, err := w.Write(data); err != nil {
			return err
		}
		return w.Flush()
	}
	if err := d.makeFolder(filepath.Dir(name)); err != nil {
		return notWritten(name, err)
	}
	if err := d.files.WriteFile(name, outfile.Public, data); err != nil {
		return notWritten(name, err)
	}
	return nil
}

// makeFolder makes what is missing of a folder, and says so: it may be a slip of the pen.
func (d *drawer) makeFolder(name string) error {
	if _, err := os.Stat(name); err == nil {
		return nil
	}
	if err := os.MkdirAll(name, 0o755); err != nil {
		return err
	}
	fmt.Fprintf(d.stderr, "informerscope: created directory %s\n", text.Visible(name))
	return nil
}

// notWritten says why a file cannot be written.
func notWritten(name string, err error) error {
	if cause := errors.Unwrap(err); cause != nil {
		err = cause
	}
	return fmt.Errorf("%s cannot be written: %w: choose another file with -o", name, err)
}
