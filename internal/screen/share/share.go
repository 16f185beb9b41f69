// Package share is the Share dialog, with the links, snippets, images, animations and files that it offers.
package share

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/chrome"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/lesson/calls"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/ui/codefigure"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/still"
	"github.com/informerscope/informerscope/wasm/tell"
)

// Dialog turns what any screen shows into a link, a snippet or a file.
type Dialog struct {
	*stage.Stage
	State    *Share
	Recorder *Recorder

	Files      *files.Loader
	Course     *course.Course
	Home       *home.Page
	Start      *start.Page
	Editor     *editor.Page
	Playground *playground.Page
	Live       *live.Page
}

// Update handles a message of the dialog, and reports whether msg is one.
func (dl *Dialog) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.OpenShare:
		dl.open()
	case screen.Take:
		dl.takeFile(m)
	case screen.CopyField:
		dl.Emit(effect.Copy(m))
	case course.SaveResult:
		dl.saveResult()
	case calls.Toggle:
		dl.State.togglesCalls = !dl.State.togglesCalls
	case codefigure.Place:
		dl.State.source = m
		dl.Source.WantListings()
	case interface{ do(*Dialog) }:
		m.do(dl)
	default:
		return false
	}
	return true
}

// IsOffered reports whether the open screen has something to share.
func (dl *Dialog) IsOffered() bool {
	return dl.Shown() != nil || dl.Home.Model != nil || dl.Shows(dl.Start)
}

// Title returns the name of what is shared.
func (dl *Dialog) Title() string {
	if dl.Home.Model != nil {
		return dl.T("front.title")
	}
	return dl.Mode().Title()
}

// Address returns the URL of what is shared.
func (dl *Dialog) Address(embed bool) string { return dl.Env.Base + dl.ShownHash(embed).String() }

// ShownHash is like the stage's, but has the home page's values from the open dialog.
func (dl *Dialog) ShownHash(embed bool) route.Hash {
	h := dl.Stage.ShownHash(embed)
	if dl.Home.Model != nil && dl.State.Open {
		h.Home = dl.Home.Model.Shared()
	}
	return h
}

// Share is the dialog in which a moment is taken along: as a link, a snippet, a picture, a
// file.
type Share struct {
	Open bool
	Said tell.Saying // what became of the last press, for eye and ear
	Way  int         // of Ways
	Size int         // of frames
	File tell.Saying // shown as text where downloads are refused
	Film Filming

	source  codefigure.Place
	pending screen.Msg // a download that waits for the listings

	togglesCalls bool // see SharedCalls
	saving       *savingFile
}

// Frames are the sizes an embed is offered in, px; 0 fills the column.
var Frames = [][2]int{{0, 0}, {640, 360}, {800, 450}, {480, 270}}

// ShareID is the id of the dialog.
const ShareID = "share"

type (
	CloseShare  struct{}
	ShareClosed struct{}
	// ShareWay chooses how it is taken into another page.
	ShareWay struct{ I int }
	// ShareSize chooses the size of a frame.
	ShareSize struct{ I int }
	Copied    struct{ OK bool }
	// Painted says whether a PNG could be painted.
	Painted struct{ OK bool }
)

func (CloseShare) do(dl *Dialog) { dl.Emit(effect.Dialog{ID: ShareID, Open: false}) }

func (ShareClosed) do(dl *Dialog) { dl.State.Open = false; StopFilm{}.do(dl) }

func (m ShareWay) do(dl *Dialog) {
	if m.I >= 0 && m.I < len(Ways) {
		dl.State.Way = m.I
	}
}

func (m ShareSize) do(dl *Dialog) {
	if m.I >= 0 && m.I < len(Frames) {
		dl.State.Size = m.I
	}
}

func (m Copied) do(dl *Dialog) {
	said := tell.Message("share.selected")
	if m.OK {
		said = tell.Message("share.copied")
	}
	dl.State.Said, dl.Playground.Tools.Form.Said = said, said
}

func (dl *Dialog) sharedPicture() (svg string, w, h float64) {
	if dl.Home.Model != nil {
		return dl.Home.Model.SharedPicture(dl.Lang(), dl.T, dl.PictureTheme())
	}
	return dl.PictureSVG()
}

func (m Painted) do(dl *Dialog) {
	dl.State.Said = tell.Message("share.noPNG")
	if m.OK {
		dl.State.Said = tell.Message("share.saved", "file", dl.fileName(".png"))
	}
}

// take downloads a file, or shows its text where the frame is not allowed to.
func (dl *Dialog) take(name, mime string, text tell.Saying, err error) {
	switch {
	case errors.Is(err, errCut):
		dl.State.Said = tell.Message("share.cut")
	case err != nil:
		dl.State.Said = screen.Refusal(err)
	case dl.Env.Boxed:
		dl.State.File, dl.State.Said = text, tell.Message("share.selected")
		dl.Emit(effect.Select{ID: "share-file"})
	default:
		dl.Emit(effect.Download{File: name, Mime: mime, Text: dl.Tell(text)})
		dl.State.Said = tell.Message("share.saved", "file", name)
	}
}

// shareURL is Address with step ids in place of step numbers.
func (dl *Dialog) shareURL(embed bool) string {
	return dl.Env.Base + dl.withStepIDs(dl.sharedHash(embed)).String()
}

// fileName names what is taken out of the page: by lesson and step.
func (dl *Dialog) fileName(end string) string {
	name := "informerscope-" + dl.Hash.Page
	if l := dl.LessonShown(); l != nil {
		name = "informerscope-" + l.ID
	}
	if dl.Recording() != nil {
		name += "-" + strconv.Itoa(dl.Head().Step)
	}
	return name + end
}

// errCut is why a long live session has no trace file.
var errCut = errors.New("player: cannot export the trace because its first events were dropped")

// traceMime is the type of JSON lines.
const traceMime = "application/x-ndjson"

// traceIn is the whole run in a form.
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

// Script is the lesson as it stands in its file, or the session written as one; "" where there is
// neither.
func (dl *Dialog) Script() (string, error) {
	h := dl.Head()
	if dl.Has().Editor {
		return dl.Editor.Model.Text, nil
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

func (dl *Dialog) open() {
	dl.LeaveCalls() // the files are of the lesson
	StopFilm{}.do(dl)
	*dl.State = Share{Open: true, Way: dl.State.Way, Size: dl.State.Size, Film: Filming{n: dl.State.Film.n}, source: dl.State.source}
	dl.filmAll()
	if dl.Home.Model != nil {
		dl.Home.Model.BeginShare()
		dl.State.Size = 0
		dl.State.Way = cmp.Or(dl.State.Way, slices.IndexFunc(Ways, func(w Way) bool { return w.Sized }))
	}
	if dl.Has().Editor && dl.HasTimer("pack") {
		dl.Editor.Apply(editor.Share{}) // the link is of what stands there now
	}
	if dl.Head() != nil {
		dl.Head().Playing = false
	}
	dl.Stop()
	dl.Emit(effect.Dialog{ID: ShareID, Open: true})
}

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
		lines, err := dl.traceIn(dl.writeTrace)
		dl.take(dl.fileName(".jsonl"), traceMime, tell.Verbatim(lines), err)
	case "chrome":
		text, err := dl.traceIn(func(w io.Writer, rec *trace.Recorder) error { return chrome.Write(w, rec, dl.Title()) })
		dl.take(dl.fileName(".json"), "application/json", tell.Verbatim(text), err)
	case "md":
		if dl.Editor.Model.Asks {
			return // it is not here yet
		}
		dl.take(dl.Editor.Model.TranslationFile(), "text/plain", tell.Verbatim(dl.Editor.Model.Prose), nil)
	case "iq":
		text, err := dl.Script()
		if !dl.State.Open && (err != nil || dl.Env.Boxed) { // the dialog has the room to say so
			dl.Send(screen.OpenShare{})
		}
		dl.take(dl.fileName(".iq"), "text/plain", tell.Verbatim(text), err)
		dl.Editor.Notify(editor.Saved{})
	}
}

// writeTrace writes a trace file that names its resource, if the trace came from a cluster.
func (dl *Dialog) writeTrace(w io.Writer, rec *trace.Recorder) error {
	var source trace.Source
	if opened, from := files.TraceOf(dl.Files.File()); opened == rec {
		source = from
	} else if l := dl.Live.Model; l != nil && l.World() != nil && l.World().Recorder() == rec {
		source = l.Source()
	}
	return trace.NewWriter(w, rec, source).Flush()
}

// withStepIDs returns the link to the current view with ids for the steps that have one.
func (dl *Dialog) withStepIDs(h route.Hash) route.Hash {
	l := dl.LessonShown()
	if l == nil || dl.Has().Editor { // The editor's text can be ahead of the lesson that is shown.
		return h
	}
	for _, s := range h.StepParams() {
		if *s.Number > 0 && route.SharesStep(dl.Head().Session, *s.Number) {
			*s.Id = route.StepID(l, *s.Number)
		}
	}
	if !h.Replays() {
		return h
	}
	if h.StepID == "" && dl.Head().Last() {
		h.Step = route.Newest
	}
	h.If = route.BranchesWithIDs(l, h.If)
	return h
}

// PictureSVG is the moment as a document of its own, in the colours that are shown.
func (dl *Dialog) PictureSVG() (svg string, w, h float64) {
	stageH := dl.Window.BoxH
	dl.Window.BoxH = 0 // a file is as high as its contents
	dl.Exporting = true
	pic, _ := dl.Canvas.Picture()
	dl.Window.BoxH, dl.Exporting = stageH, false
	pic, desc := dl.withSharedSource(pic)
	return still.SVG(pic.Shapes, still.Options{W: pic.W, H: pic.H, Margin: scene.Margin, Title: dl.Title(), Desc: desc, Theme: dl.PictureTheme(), Bg: true}), pic.W, pic.H
}

func (dl *Dialog) saveResult() {
	*dl.State = Share{Size: dl.State.Size}
	dl.take("informerscope-"+dl.Today()+".txt", "text/plain", func(tell.Teller) string { return dl.Course.ResultText() }, nil)
}
