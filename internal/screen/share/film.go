package share

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/replayer"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Filming holds the chosen steps of an animation, and the progress of its export.
type Filming struct {
	From, To int    // steps
	File     string // the file being encoded, or ""
	Done     int    // steps drawn so far
	n        int    // counts the exports
	frames   int    // of the GIF so far
}

type (
	// FilmFrom and FilmTo choose the first and last step of the animation.
	FilmFrom struct{ N int }
	FilmTo   struct{ N int }
	// MakeFilm starts an export as "svg", "gif" or "webm". StopFilm cancels it.
	MakeFilm struct{ Kind string }
	StopFilm struct{}
	// filmForPhones switches between the layout on the screen and the phone layout.
	filmForPhones struct{}
	// FilmAt reports how many steps are drawn, and FilmMade that the export has ended. Why is "" on success, or else
	// NoFilms, NoWebM or an error message. A negative N belongs to the Live view or to a clip.
	FilmAt   struct{ N, Done int }
	FilmMade struct {
		N   int
		Why string
	}
)

// An export fails if the encoder's script is missing, or if the browser cannot encode WebM.
const (
	NoFilms = "missing"
	NoWebM  = "webm"
)

// filmed returns the run to animate, if there is one.
func (dl *Dialog) filmed() (of film.Story, ok bool) {
	h := dl.Head()
	hasRun := h != nil && dl.Shown() != nil
	if !hasRun || dl.Env.Boxed || dl.IsStreaming() {
		return of, false
	}
	v := dl.Canvas.Scene(dl.Shown())
	v.Options = pipeline.Options{} // an animation has the natural size
	var code *codefigure.Options
	if dl.sharesSource() {
		code = dl.exportedSource()
		if dl.State.source == codefigure.Below && v.Layout == scene.Wide {
			v.Layout = scene.Embed // it fits a blog's column
		}
	}
	if dl.State.forPhones {
		v.Layout = scene.Phone
	}
	look := film.Look{Layout: film.Layouts[v.Layout], View: v.Plan, Lang: dl.Lang(), Code: code}
	if dl.HasLoop() {
		look.View = dl.Hash.GraphPlan()
		look.Informer = dl.Hash.Informer
		look.Controller = dl.Hash.Controller
		look.Key = dl.Hash.Token
	}
	if dl.ShowsSequence() {
		look.View, look.Informer = viewname.Sequence, ""
		look.Key, look.Lanes = dl.Sequence.Filter()
	}
	look.OnlyGraphs = dl.Hash.View == viewname.Graph
	if h.Run != nil && h.Lesson != nil {
		if dl.Hash.View == "" { // each step has the view that its author chose
			look.View = ""
		}
		f := &film.Film{Lesson: h.Lesson, Run: h.Run, Line: h.Line.Source()}
		return f.Story(look), true
	}
	v.Focus = ""
	v.Detail = scene.Detail{Base: v.Detail.Base, Cap: v.Detail.Cap}
	return film.Story{
		Title: text.Visible(dl.Title()),
		Line:  h.Line,
		Look:  look,
		View: func(n int) scene.View {
			v := v
			v.Now = h.Line.Step(n).At
			v.Began = h.Line.Step(n - 1).At
			return v
		},
		Name:  func(n int) string { return h.Base.Label(dl.Lang(), h.Line.Step(n).Label) },
		Said:  dl.Mode().StepCaption,
		Dwell: func(n int) time.Duration { return scenarios.Reading(text.Plain(dl.Mode().StepCaption(n))) },
	}, true
}

// NoFilm returns why the run cannot be animated. It returns "" if it can, or if there is no run.
func (dl *Dialog) NoFilm() string {
	_, ok := dl.filmed()
	switch {
	case ok:
		return ""
	case dl.IsStreaming():
		return dl.T("film.none")
	case dl.Head() != nil:
		return dl.T("film.none.boxed")
	}
	return ""
}

// Films returns the range of available steps and a description of the chosen ones. fits is false if too many are
// chosen, and ok is false if there is nothing to animate.
func (dl *Dialog) Films() (first, last int, says string, fits, ok bool) {
	of, ok := dl.filmed()
	if !ok {
		return 0, 0, "", false, false
	}
	first, last = of.Line.First(), of.Line.Last()
	if f := dl.State.Film; f.From < first || f.To > last { // a file or a host page has replaced the run
		dl.filmAll()
	}
	f := dl.State.Film
	takes := time.Duration(0)
	n := f.To - f.From + 1
	if n > film.MaxReel {
		return first, last, dl.T("film.many", "n", strconv.Itoa(n), "most", strconv.Itoa(film.MaxReel), "last", strconv.Itoa(f.From+film.MaxReel-1)), false, true
	}
	for n := f.From; n <= f.To; n++ {
		takes += of.Dwell(n)
	}
	if dl.sharesSource() {
		takes += time.Duration(min(n*codefigure.TypicalLines, codefigure.MaxLines)) * codefigure.TypicalDwell
	}
	if !dl.IsStill() {
		takes += time.Duration(f.To-f.From) * animation.TypicalMotion
	}
	return first, last, dl.T("film.takes", "n", strconv.Itoa(n), "time", tell.Wait(takes.Round(time.Second))), true, true
}

// filmAll chooses all steps, or the last film.MaxReel of a longer run.
func (dl *Dialog) filmAll() {
	if of, ok := dl.filmed(); ok {
		f := &dl.State.Film
		f.To = of.Line.Last()
		f.From = max(of.Line.First(), f.To-film.MaxReel+1)
		startsEmpty := dl.Head().Lesson != nil && !dl.Head().Lesson.Ours() && !dl.Recorder.captionsStepZero()
		hasFirstTwo := f.From == 0 && f.To > 0
		if startsEmpty && hasFirstTwo && dl.Head().Lesson.Items[1].Gate == nil {
			f.From = 1
		}
	}
}

func (m FilmFrom) do(dl *Dialog) {
	if first, last, _, _, ok := dl.Films(); ok {
		f := &dl.State.Film
		f.From = min(max(m.N, first), last)
		f.To = max(f.From, f.To)
	}
}

func (filmForPhones) do(dl *Dialog) { dl.State.forPhones = !dl.State.forPhones }

func (m FilmTo) do(dl *Dialog) {
	if first, last, _, _, ok := dl.Films(); ok {
		f := &dl.State.Film
		f.To = min(max(m.N, first), last)
		f.From = min(f.From, f.To)
	}
}

func (m MakeFilm) do(dl *Dialog) {
	_, _, says, fits, ok := dl.Films()
	f := &dl.State.Film
	switch {
	case f.File != "":
	case dl.Shows(dl.Tour):
		dl.exportTour(m.Kind)
	case dl.Load.IsReady():
		dl.exportLoad(m.Kind)
	case !ok:
	case !fits:
		dl.State.Said = tell.Verbatim(says)
	case dl.sharesSource() && dl.awaitListings(m):
	default:
		dl.exportAnimation(m.Kind)
	}
}

// exportAnimation saves the chosen steps as an SVG, or starts to encode them as a GIF or a WebM.
func (dl *Dialog) exportAnimation(kind string) {
	f := &dl.State.Film
	file := strings.TrimSuffix(dl.fileName(""), "-"+strconv.Itoa(dl.Head().Step)) + "-" + strconv.Itoa(f.From) + "-" + strconv.Itoa(f.To) + "." + kind
	of, _ := dl.filmed()
	options := figure.Options{Format: kind, Theme: dl.PictureTheme(), Animate: true}
	options.Cut = kind != figure.SVG && dl.IsStill() // an SVG follows the motion preference of each reader, not that of its author
	drawing, err := dl.draw(of, options, figure.Host{})
	var large animation.TooLarge
	switch {
	case errors.As(err, &large):
		dl.State.Said = tell.Message("film.large", "last", strconv.Itoa(large.LastStep))
	case err != nil:
		dl.State.Said = screen.Refusal(err)
	case kind == figure.SVG:
		dl.take(file, "image/svg+xml", tell.Verbatim(string(drawing.Files[0].Data)), nil)
	default:
		dl.Emit(dl.shoot(kind, file, drawing))
	}
}

// draw draws the chosen steps of a run as one file.
func (dl *Dialog) draw(of film.Story, o figure.Options, host figure.Host) (*figure.Drawing, error) {
	o.Lang, o.From, o.To = dl.Lang(), strconv.Itoa(dl.State.Film.From), strconv.Itoa(dl.State.Film.To)
	return figure.Draw(context.Background(), figure.Job{Source: figure.Source{Story: &of}, Options: o, Purpose: figure.OneFile}, host)
}

// beginFilm notes the start of an export, and returns its effect without the frames.
func (dl *Dialog) beginFilm(kind, file string, w, h float64) effect.Shoot {
	f := &dl.State.Film
	f.n++
	f.Done, f.frames = 0, 0
	f.File = file
	dl.State.Said = tell.Message("film.making", "file", file)
	return effect.Shoot{N: f.n, Kind: kind, File: file, W: w, H: h}
}

// shoot returns the effect with which the browser encodes a reel.
func (dl *Dialog) shoot(kind, file string, drawing *figure.Drawing) effect.Shoot {
	reel := drawing.Reel
	next := func() ([]draw.Shape, time.Duration, bool) {
		pic, stays, ok := reel.Next()
		if ok && kind == figure.GIF {
			dl.State.Film.frames++
		}
		return pic.Shapes, stays, ok
	}
	e := screen.WithFrames(dl.beginFilm(kind, file, reel.W, reel.H), dl.PictureTheme(), next, reel.Drawn)
	e.W, e.H = e.W*drawing.Scale, e.H*drawing.Scale
	return e
}

func (StopFilm) do(dl *Dialog) {
	if f := &dl.State.Film; f.File != "" {
		f.File = ""
		dl.State.Said = tell.Message("film.stopped")
		dl.Emit(effect.EndShoot{N: f.n})
	}
}

func (m FilmAt) do(dl *Dialog) {
	if m.N < 0 {
		dl.Live.Apply(live.Encoding{Job: -m.N, Drawn: m.Done})
		return
	}
	if f := &dl.State.Film; f.File != "" && m.N == f.n {
		f.Done = m.Done
		return
	}
	dl.Quiet = true
}

func (m FilmMade) do(dl *Dialog) {
	f := &dl.State.Film
	switch {
	case m.N < 0:
		dl.Send(replayer.Saved{N: m.N, Why: m.Why})
		dl.Live.Apply(live.Encoded{Job: -m.N, Problem: m.problem()})
	case f.File == "" || m.N != f.n:
		dl.Quiet = true
	case m.Why == "" && f.frames > figure.MaxUploadFrames:
		dl.State.Said = tell.Message("film.frames", "file", f.File, "size", strconv.Itoa(f.frames), "limit", strconv.Itoa(figure.MaxUploadFrames))
		f.File = ""
	case m.Why == "":
		dl.State.Said = tell.Message("share.saved", "file", f.File)
		f.File = ""
	default:
		dl.State.Said = m.problem()
		f.File = ""
	}
}

// problem returns why the export failed, or nil.
func (m FilmMade) problem() tell.Saying {
	switch m.Why {
	case "":
		return nil
	case NoFilms, NoWebM:
		return tell.Message("film.no." + m.Why)
	}
	return tell.Message("film.failed", "why", text.Visible(m.Why))
}

// shareFilm returns the fields for an animation's steps, with the export buttons or a progress bar.
func (dl *Dialog) shareFilm() []*dom.Node {
	first, last, says, fits, ok := dl.Films()
	if why := dl.NoFilm(); why != "" {
		return []*dom.Node{dom.Small().Class("quiet").Text(why)}
	}
	if !ok {
		return nil
	}
	f := dl.State.Film
	step := func(act, label string, value int, says func(n int) screen.Msg) *dom.Node {
		field := dom.Input().Type("number").Min(strconv.Itoa(first)).Step("1").Max(strconv.Itoa(last)).DataSet("act", act).Attr("value", value).
			OnChange(screen.Number(func(v float64) screen.Msg { return says(int(v)) }))
		return dom.Label().Body(dom.Text(dl.T(label)), field.Attr("disabled", f.File != ""))
	}
	row := []*dom.Node{
		dom.Span().Class("lab").Text(dl.T("film.title")),
		step("film-from", "film.from", f.From, func(n int) screen.Msg { return FilmFrom{N: n} }),
		step("film-to", "film.to", f.To, func(n int) screen.Msg { return FilmTo{N: n} }),
	}
	if f.File != "" {
		row = append(row, dl.filmProgress(f.To-f.From+1)...)
	} else if fits {
		row = append(row, screen.Press("film-svg", dl.T("film.svg"), MakeFilm{Kind: "svg"}))
		row = append(row, encodeButtons()...)
		row = append(row, dl.phoneChoice())
	}
	return []*dom.Node{dom.Div().Class("tools film").Role("group").Body(row...).Attr("aria-label", dl.T("film.title")), dom.Small().Class("quiet").Text(says)}
}

func (dl *Dialog) phoneChoice() *dom.Node {
	choice := dom.Input().Type("checkbox").DataSet("act", "film-phone").Attr("checked", dl.State.forPhones).OnChange(dom.Send(filmForPhones{}))
	return dom.Label().Body(choice, dom.Text(dl.T("film.phone")))
}

func (dl *Dialog) filmProgress(steps int) []*dom.Node {
	f := dl.State.Film
	progress := dom.Elem("progress").Max(steps).Value(f.Done).Aria("label", dl.T("film.making", "file", f.File))
	return []*dom.Node{progress, screen.Press("film-stop", dl.T("film.stop"), StopFilm{})}
}

func encodeButtons() []*dom.Node {
	return []*dom.Node{screen.Press("film-gif", "GIF", MakeFilm{Kind: "gif"}), screen.Press("film-webm", "WebM", MakeFilm{Kind: "webm"})}
}
