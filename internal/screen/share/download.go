package share

import (
	"bytes"
	"errors"
	"io"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/perfetto"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

func (dl *Dialog) takeFile(m screen.Take) {
	isImage := m.What == "svg" || m.What == "png"
	hasListing := m.What == StandaloneWhat || isImage && dl.sharesSource()
	if hasListing && dl.awaitListings(m) {
		return
	}
	switch m.What {
	case "svg":
		svg, _, _ := dl.sharedPicture()
		dl.take(dl.fileName(".svg"), "image/svg+xml", tell.Verbatim(svg), nil)
	case "png":
		svg, w, h := dl.sharedPicture()
		dl.Emit(effect.Download{File: dl.fileName(".png"), Text: svg, PNG: true, W: w, H: h})
	case StandaloneWhat:
		dl.State.Said = tell.Message("standalone.preparing")
		dl.Emit(effect.Get{What: StandaloneWhat, URL: dl.Env.Web + standalone.AssetsFile})
	case "trace":
		lines, err := dl.traceFile()
		dl.take(dl.fileName(".jsonl"), traceMime, tell.Verbatim(lines), err)
	case "chrome":
		text, err := dl.traceIn(func(w io.Writer, rec *trace.Recorder) error { return perfetto.WriteTrace(w, rec, dl.Title()) })
		dl.take(dl.fileName(".json"), "application/json", tell.Verbatim(text), err)
	case "md":
		if dl.Editor.Model.Asks {
			return // the translation has not arrived yet
		}
		dl.take(dl.Editor.Model.TranslationFile(), "text/plain", tell.Verbatim(dl.Editor.Model.Prose), nil)
	case "iq":
		text, err := dl.Script()
		if !dl.State.Open && (err != nil || dl.Env.Boxed) { // the dialog shows the error or the text
			dl.open()
		}
		dl.take(dl.fileName(".iq"), "text/plain", tell.Verbatim(text), err)
		dl.Editor.Notify(editor.Saved{})
	}
}

// take downloads a file, or shows its text if the iframe blocks downloads.
func (dl *Dialog) take(name, mime string, text tell.Saying, err error) {
	switch {
	case errors.Is(err, errCut):
		dl.State.Said = tell.Message("share.cut")
	case err != nil:
		dl.State.Said = screen.Refusal(err)
	case dl.Env.Boxed:
		dl.State.File = text
		dl.State.Said = tell.Message("share.selected")
		dl.Emit(effect.Select{ID: "share-file"})
	default:
		dl.Emit(effect.Download{File: name, Mime: mime, Text: dl.Tell(text)})
		dl.State.Said = tell.Message("share.saved", "file", name)
	}
}

// fileName returns the name of a download, which includes the lesson and the step.
func (dl *Dialog) fileName(end string) string {
	name := "informerscope-" + dl.Hash.Page
	if l := dl.LessonShown(); l != nil {
		name = "informerscope-" + l.ID
	}
	if dl.Shows(dl.Tour) {
		name += "-" + dl.Tour.Name()
	}
	if dl.Recording() != nil {
		name += "-" + strconv.Itoa(dl.Head().Step)
	}
	return name + end
}

func (dl *Dialog) sharedPicture() (svg string, w, h float64) {
	if dl.Home.Model != nil {
		return dl.Home.Model.SharedPicture(dl.Lang(), dl.T, dl.PictureTheme())
	}
	if dl.Shows(dl.Tour) {
		return dl.Tour.Picture(dl.PictureTheme())
	}
	if dl.Load.IsReady() {
		return dl.Load.Picture(dl.PictureTheme())
	}
	return dl.PictureSVG()
}

// PictureSVG returns the current diagram as an SVG file in the current theme.
func (dl *Dialog) PictureSVG() (svg string, w, h float64) {
	stageH := dl.Window.BoxH
	dl.Window.BoxH = 0 // a file is as high as its contents
	dl.Exporting = true
	pic, _ := dl.Canvas.Picture()
	dl.Window.BoxH = stageH
	dl.Exporting = false
	pic, desc := dl.withSharedSource(pic)
	return svgwriter.SVG(pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Margin: scene.Margin, Title: dl.Title(), Desc: desc, Theme: dl.PictureTheme(), Bg: true}), pic.W, pic.H
}

// Script returns the lesson's source, or the session as a scenario. It returns "" if there is neither.
func (dl *Dialog) Script() (string, error) {
	h := dl.Head()
	if dl.Has().Editor {
		return dl.Editor.Model.Text, nil
	}
	if dl.Shows(dl.Load) {
		return dl.Load.Scenario(), nil
	}
	if h == nil {
		return "", nil
	}
	if h.Lesson != nil {
		if dl.Hash.File {
			return dl.Files.File().Text, nil
		}
		return route.BuiltInSource(h.Lesson, dl.Lang())
	}
	if h.Session == nil {
		return "", nil
	}
	world := h.Session.Branch().World
	if h.Base != nil {
		return h.Base.SaveBranch(h.Base.ID+"-what-if", dl.T("fork.in", "number", dl.LessonTitle(h.Base)), world)
	}
	return scenarios.Save("my-session", dl.T("save.title"), world)
}

// errCut is why a long live session has no file for Perfetto.
var errCut = errors.New("player: cannot export the trace because its first events were dropped")

// traceMime is the type of JSON lines.
const traceMime = "application/x-ndjson"

// traceFile returns the run in the trace format.
func (dl *Dialog) traceFile() (string, error) {
	l := dl.Live.Model
	if l == nil || l.World() == nil {
		return dl.traceIn(dl.writeTrace)
	}
	var b bytes.Buffer
	err := l.WriteTrace(&b)
	return b.String(), err
}

// traceIn returns the whole run, encoded by write.
func (dl *Dialog) traceIn(write func(io.Writer, *trace.Recorder) error) (string, error) {
	s := dl.Shown()
	if dl.HasLoop() {
		s = dl.Head().Line.Source().Head() // all components, even while one pipeline is open
	}
	if s == nil || s.Recorder().Oldest() > 1 {
		return "", errCut
	}
	var b bytes.Buffer
	err := write(&b, s.Recorder())
	return b.String(), err
}

// writeTrace writes a trace file that names its resource, if the trace came from a cluster.
func (dl *Dialog) writeTrace(w io.Writer, rec *trace.Recorder) error {
	var source trace.Source
	if opened, from := files.TraceOf(dl.Files.File()); opened == rec {
		source = from
	}
	return trace.NewWriter(w, rec, source).Flush()
}

func (dl *Dialog) saveResult() {
	dl.State = Share{Size: dl.State.Size}
	dl.take("informerscope-"+dl.Today()+".txt", "text/plain", func(tell.Teller) string { return dl.Course.ResultText() }, nil)
}
