package posts

import (
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"image"
	_ "image/gif" // for the sizes of images
	_ "image/png"
	"maps"
	"math"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/load/loadfile"
	"github.com/informerscope/informerscope/internal/suggest"
)

// Formats are the formats of a figure in a post.
var Formats = []string{interactive, "svg", "png", "gif"}

const interactive = "html"

// Renderer runs the render command for one output.
type Renderer struct {
	Run    func(ctx context.Context, argument string, stdin []byte, flags map[string]string) (Output, error)
	Player func() (standalone.File, error)
}

// Output is the result of the render command.
type Output struct {
	Image    []byte
	Doc      *standalone.Doc // instead of Image, for HTML
	Warnings []string
}

// Drawing is a figure with the content of its files.
type Drawing struct {
	post.Figure
	Files []standalone.File
}

// The options that each kind of output uses. It ignores the others, so that one post renders in every format.
const (
	commonOptions      = "lang theme view engine queue informer controller key anonymise "
	interactiveOptions = commonOptions + "from to code func playable base"
	fallbackOptions    = commonOptions + "layout step"
	stillOptions       = fallbackOptions + " code func line scale"
	sheetOptions       = commonOptions + "layout sheet columns scale"
	animationOptions   = commonOptions + "layout from to code func seconds cut"
	loadOptions        = "lang theme queue"
)

// drafter draws one figure.
type drafter struct {
	Renderer
	Job
	ctx      context.Context
	id       string
	argument string
	isLoad   bool
	isTrial  bool // only errors matter
	drawing  Drawing
}

// Draw returns the figure of a job. Pass its errors and warnings to post.Block.Explain.
func (r Renderer) Draw(ctx context.Context, job Job, id string) (*Drawing, error) {
	d := &drafter{Renderer: r, Job: job, ctx: ctx, id: id}
	return &d.drawing, d.draw()
}

// Try returns the error that Draw would, but omits the further layouts and themes, and the results of calls.
func (r Renderer) Try(ctx context.Context, job Job) error {
	return (&drafter{Renderer: r, Job: job, ctx: ctx, isTrial: true}).draw()
}

func (d *drafter) draw() error {
	d.argument, d.isLoad = cmp.Or(d.BuiltIn, "-"), loadfile.Is(string(d.Data))
	d.drawing.Figure = post.Figure{Alt: d.Options["alt"], Plain: d.isOn("plain"), Sizes: map[string]int{}}
	needsLink := d.Options["base"] != "" && d.BuiltIn == "" // render makes no link for standard input
	if d.file() != "" || needsLink {
		folder, err := os.MkdirTemp("", "informerscope-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(folder)
		if err := d.copyFiles(folder); err != nil {
			return err
		}
	}
	format := d.format()
	if !slices.Contains(Formats, format) {
		return fmt.Errorf("--format %q: expected %s", format, suggest.Either(Formats))
	}
	if format != interactive {
		return d.images(d.imageFlags(format))
	}
	if err := d.script(); err != nil {
		return err
	}
	return d.images(d.flags("svg", fallbackOptions))
}

// copyFiles gives render a copy of the job's files, so that it reads nothing else beside them.
func (d *drafter) copyFiles(folder string) error {
	d.argument = filepath.Join(folder, path.Base(cmp.Or(d.file(), post.ScenarioName)))
	err := os.WriteFile(d.argument, d.Data, 0o600)
	if err == nil && len(d.Translation) > 0 {
		err = os.WriteFile(d.translationOf(d.argument), d.Translation, 0o600)
	}
	return err
}

func (d *drafter) isOn(option string) bool { return d.Options[option] == "true" }

func (d *drafter) format() string {
	format := cmp.Or(strings.ToLower(d.Options["format"]), interactive)
	needsImage := d.isLoad || d.isOn("plain") || d.isOn("animate") || d.isOn("sheet") || d.Options["line"] != ""
	switch {
	case format == interactive && needsImage:
		return "svg"
	case format == "gif" && d.isOn("sheet"):
		return "png"
	}
	return format
}

// flags returns the flags of render for some of the job's options.
func (d *drafter) flags(format, options string) map[string]string {
	if d.isLoad {
		options = loadOptions
	}
	flags := map[string]string{"format": format}
	for name := range strings.FieldsSeq(options) {
		value := d.Options[name]
		if name == "step" && d.Options["func"]+d.Options["line"] == "" {
			value = cmp.Or(value, d.Options["to"])
		}
		if followsReader := name == "theme" && value == "auto"; value != "" && !followsReader {
			flags[name] = value
		}
	}
	return flags
}

func (d *drafter) imageFlags(format string) map[string]string {
	switch {
	case d.isOn("sheet"):
		return d.flags(format, sheetOptions)
	case format == "gif":
		return d.flags(format, animationOptions+" width")
	case format == "svg" && d.isOn("animate"):
		return d.flags(format, animationOptions+" animate")
	}
	return d.flags(format, stillOptions)
}

// run runs render and keeps its warnings.
func (d *drafter) run(flags map[string]string) (Output, error) {
	names := strings.NewReplacer()
	if copied, _ := filepath.Split(d.argument); copied != "" {
		typed, _ := path.Split(d.file())
		names = strings.NewReplacer(copied, typed)
	}
	out, err := d.Run(d.ctx, d.argument, d.Data, flags)
	for _, warning := range out.Warnings {
		if warning = names.Replace(warning); !slices.Contains(d.drawing.Warnings, warning) {
			d.drawing.Warnings = append(d.drawing.Warnings, warning)
		}
	}
	if err != nil {
		return out, errors.New(names.Replace(err.Error()))
	}
	return out, nil
}

func (d *drafter) add(files ...standalone.File) {
	for _, f := range files {
		d.drawing.Files = append(d.drawing.Files, f)
		d.drawing.Sizes[f.Name] = len(f.Data)
	}
}

// script adds the interactive figure.
func (d *drafter) script() error {
	flags := d.flags(interactive, interactiveOptions)
	wantsCode := d.isOn("code") || d.Options["func"] != ""
	if d.isTrial && !wantsCode {
		flags["code"] = "false"
	}
	out, err := d.run(flags)
	if err != nil {
		return err
	}
	doc := out.Doc
	doc.CodeFirst = doc.CodeFirst || wantsCode
	if step := d.Options["step"]; step != "" {
		doc.Opening = slices.IndexFunc(doc.Steps, func(s standalone.Step) bool { return s.ID == step || strconv.Itoa(s.Number) == step })
		if doc.Opening < 0 {
			return fmt.Errorf("--step %q: expected a caption's id, or a number from %d to %d", step, doc.Steps[0].Number, doc.Steps[len(doc.Steps)-1].Number)
		}
	}
	if d.isTrial {
		return nil
	}
	player, err := d.Player()
	files := doc.Files(d.id)
	d.add(append(files, player)...)
	d.drawing.Script, d.drawing.Player, d.drawing.Height = files[0].Name, player.Name, doc.Height()
	return err
}

// images adds an image for each layout and theme that the flags leave open.
func (d *drafter) images(flags map[string]string) error {
	isSingle := d.drawing.Plain || d.isTrial
	hasPhone := !isSingle && !d.isLoad && flags["layout"] != "phone"
	hasDark := !isSingle && flags["theme"] == ""
	switch {
	case d.isLoad:
	case d.drawing.Plain: // the only image must be legible on a phone
		flags["layout"] = cmp.Or(flags["layout"], "phone")
	default:
		flags["layout"] = cmp.Or(flags["layout"], "embed")
	}
	for _, variant := range []post.Image{{}, {Dark: true}, {Phone: true}, {Phone: true, Dark: true}} {
		if variant.Phone && !hasPhone || variant.Dark && !hasDark {
			continue
		}
		if err := d.image(variant, maps.Clone(flags)); err != nil {
			return err
		}
	}
	slices.Reverse(d.drawing.Images)
	if d.drawing.Alt != "" {
		return nil
	}
	out, err := d.run(d.flags("svg", fallbackOptions)) // only an SVG has a description
	if err == nil {
		_, _, err = d.readSVG(out.Image)
	}
	return err
}

func (d *drafter) image(variant post.Image, flags map[string]string) error {
	variant.Name = d.id
	if variant.Phone {
		variant.Name += "-phone"
		flags["layout"] = "phone"
		delete(flags, "width")
	}
	if variant.Dark {
		variant.Name += "-dark"
		flags["theme"] = "dark"
	}
	variant.Name += "." + flags["format"]
	out, err := d.run(flags)
	if err != nil {
		return err
	}
	w, h, err := d.size(out.Image, flags)
	variant.W, variant.H = int(math.Round(w)), int(math.Round(h))
	d.drawing.Images = append(d.drawing.Images, variant)
	d.add(standalone.File{Name: variant.Name, Data: out.Image})
	return err
}

// size returns the size of an image in CSS pixels.
func (d *drafter) size(data []byte, flags map[string]string) (w, h float64, err error) {
	scale := 1.0
	switch flags["format"] {
	case "svg":
		return d.readSVG(data)
	case "png":
		scale, _ = strconv.ParseFloat(cmp.Or(flags["scale"], "2"), 64) // render has accepted it
	}
	config, _, err := image.DecodeConfig(bytes.NewReader(data))
	return float64(config.Width) / scale, float64(config.Height) / scale, err
}

// readSVG returns the size of an SVG image. Its description becomes the alternative text, if there is none yet.
func (d *drafter) readSVG(data []byte) (w, h float64, err error) {
	var svg struct {
		W     float64 `xml:"width,attr"`
		H     float64 `xml:"height,attr"`
		Title string  `xml:"title"`
		Desc  string  `xml:"desc"`
	}
	err = xml.Unmarshal(data, &svg)
	d.drawing.Alt = cmp.Or(d.drawing.Alt, svg.Desc, svg.Title)
	return svg.W, svg.H, err
}
