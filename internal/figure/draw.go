package figure

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/film"
)

// Draw returns the files of a figure. A mistake in the options is a *Problem with an Option. For the job of a
// block, pass the error to [Job.Explain].
func Draw(ctx context.Context, job Job, host Host) (*Drawing, error) {
	d := &drafter{Job: job, ctx: ctx, host: host}
	d.Options.Lang = cmp.Or(d.Options.Lang, "en")
	d.out.Figure = Figure{Alt: job.Options.Alt, Plain: job.Options.Plain, Sizes: map[string]int{}}
	if err := d.draw(); err != nil {
		return nil, err
	}
	d.warnOfFonts()
	out := d.out // a pointer into d would keep the whole simulation alive
	return &out, nil
}

// DrawGuarded is like Draw, but returns a panic as a *Problem, so that one block cannot end the work on the others.
func DrawGuarded(ctx context.Context, job Job, host Host) (drawing *Drawing, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			drawing, err = nil, NewProblem("block.crashed", "why", fmt.Sprint(cause))
		}
	}()
	return Draw(ctx, job, host)
}

// drafter draws one figure.
type drafter struct {
	Job
	ctx  context.Context
	host Host
	out  Drawing

	scenario  string // the text of the source, if it has one
	isGallery bool   // the scenario is one of the gallery's figures
	stepIsEnd bool   // Options.Step comes from the option "to"
	trace     *input.Trace
	film      *film.Film // nil for a load
	load      *Load
	screen    *Shown
	painter   Painter

	isExercise    bool
	exerciseStart int // the step at which a learner starts
}

func (d *drafter) draw() error {
	switch s := d.Source; {
	case s.Picture != nil:
		return d.addOne(d.encodePicture(*s.Picture, d.Options))
	case s.Clip != nil:
		return d.addOne(d.encodeClip(s.Clip, d.Options))
	case s.Story != nil:
		return d.story(*s.Story)
	}
	if err := d.open(); err != nil {
		return err
	}
	switch {
	case d.isForPost():
		return d.forPost()
	case d.Purpose != OneFile:
		return d.everyStep()
	case d.Options.Format == HTML:
		doc, err := d.interactive()
		d.out.Doc = doc
		return err
	}
	return d.addOne(d.image(d.Options))
}

func (d *drafter) isForPost() bool { return d.Purpose == InPost || d.Purpose == Trial }

// open reads the source, checks the options, and runs the source once for all files.
func (d *drafter) open() (err error) {
	if err := d.read(); err != nil {
		return err
	}
	if o := &d.Options; d.isForPost() {
		if err := d.checkFormatInPost(); err != nil {
			return err
		}
		o.Format = o.formatInPost()
		if d.Source.Screen.isInClass() {
			o.Format = stillFormat(o.Format)
		}
		if o.Func+o.Line == "" && o.Format != HTML && d.Source.Screen == nil { // an image of a range shows its end
			if d.stepIsEnd = o.Step == "" || o.Step == lastStep && o.To != ""; d.stepIsEnd {
				o.Step = o.To
			}
		}
	}
	if err := d.checkHasSteps(); err != nil {
		return err
	}
	if err := d.checkOptions(); err != nil {
		return err
	}
	if d.isLoad() {
		return d.runLoad()
	}
	if d.Source.Screen != nil {
		return d.openScreen()
	}
	if err := d.run(); err != nil {
		return err
	}
	d.resolveLastStep()
	d.out.Name = d.film.Lesson.ID
	d.skipGalleryStart()
	return nil
}

// skipGalleryStart leaves out the empty step with which the gallery's figures start, unless the author asks for it.
func (d *drafter) skipGalleryStart() {
	if d.isGallery {
		d.Options.From = cmp.Or(d.Options.From, strconv.Itoa(catalog.FirstStep))
	}
}

func (d *drafter) checkFormatInPost() error {
	format := d.Options.Format
	if d.unreadable["format"] != nil {
		format = d.block.Settings["format"]
	}
	if format != "" && !FormatNamed(format).InPost {
		return notOneOf("format", format, FormatNames(true))
	}
	return nil
}

func (o Options) selection() loop.Selection {
	return loop.Selection{Informer: o.Informer, Controller: o.Controller, Key: o.Key}
}

// blogColumn is the width up to which a listing goes below the diagram in every layout, px.
const blogColumn = 700

// look returns how the steps are drawn with some options, which checkOptions has accepted.
func (d *drafter) look(o Options) (film.Look, Code) {
	code, _ := o.code()
	hasRoomForCode := o.Format == HTML && !o.Compares() || d.Source.Program != nil && !o.Sheet
	code.On = code.On || o.Code.or(hasRoomForCode)
	look := film.Look{Layout: d.layout(o, code), View: o.View, Lang: o.Lang, Informer: o.Informer, Controller: o.Controller, Key: o.Key, Lanes: o.Lanes}
	if !code.On {
		return look, code
	}
	library, warnings := d.host.Listings()
	for _, warning := range warnings {
		d.warn(warning)
		d.out.IsProvisional = true
	}
	look.Code = code.Listings(library, d.film)
	look.Code.Beside = o.Layout == "wide" && (o.Width == 0 || o.Width > blogColumn)
	if d.Source.Program != nil {
		look.Code.Program = d.Source.Program
	}
	return look, code
}

// layout returns the layout of an image. "" is wide.
func (d *drafter) layout(o Options, code Code) string {
	playsInPage := o.IsAnimation() && o.Format != WebM
	switch {
	case o.Layout != "":
		return o.Layout
	case playsInPage && o.Width == 0 && !code.On: // nothing says how large it will be
		return PhoneLayout
	case d.isGallery, o.Sheet, code.On, o.Compares():
		return EmbedLayout
	}
	return ""
}

func (d *drafter) warn(warning string) {
	if !slices.Contains(d.out.Warnings, warning) {
		d.out.Warnings = append(d.out.Warnings, warning)
	}
}

func (d *drafter) add(files ...File) {
	for _, f := range files {
		d.out.Files = append(d.out.Files, f)
		d.out.Sizes[f.Name] = len(f.Data)
	}
}

// addOne adds the only file of a job.
func (d *drafter) addOne(e encoded, err error) error {
	if err == nil && e.data != nil {
		d.add(File{Name: d.out.Name + "." + d.Options.Format, Data: e.data})
	}
	return err
}
