package player

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/chrome"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/ui/codefigure"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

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
	pending Msg // a download that waits for the listings

	togglesCalls bool // see SharedCalls
	saving       *savingFile
}

// Frames are the sizes an embed is offered in, px; 0 fills the column.
var Frames = [][2]int{{0, 0}, {640, 360}, {800, 450}, {480, 270}}

// ShareID is the id of the dialog.
const ShareID = "share"

type (
	// OpenShare opens the dialog; CloseShare closes it, and ShareClosed says that it is.
	OpenShare   struct{}
	CloseShare  struct{}
	ShareClosed struct{}
	// ShareWay chooses how it is taken into another page.
	ShareWay struct{ I int }
	// ShareSize chooses the size of a frame.
	ShareSize struct{ I int }
	// CopyField copies a text of the dialog, and Copied says whether that went well.
	CopyField struct{ ID string }
	Copied    struct{ OK bool }
	// Take takes the moment along as a file: "svg", "png", "html", "trace", "chrome", "iq", or "md", the translation in the editor.
	Take struct{ What string }
	// Painted says whether a PNG could be painted.
	Painted struct{ OK bool }
)

func (OpenShare) do(p *Player) {
	leaveCalls(p) // the files are of the lesson
	StopFilm{}.do(p)
	p.Share = Share{Open: true, Way: p.Share.Way, Size: p.Share.Size, Film: Filming{n: p.Share.Film.n}, source: p.Share.source}
	p.filmAll()
	if p.Home != nil {
		p.Home.BeginShare()
		p.Share.Size = 0
		p.Share.Way = cmp.Or(p.Share.Way, slices.IndexFunc(Ways, func(w Way) bool { return w.Sized }))
	}
	if p.Hash.Page == "edit" && p.timers["pack"] {
		p.updateEditor(editor.Share{}) // the link is of what stands there now
	}
	if p.Head != nil {
		p.Head.Playing = false
	}
	p.stop()
	p.emit(Dialog{ShareID, true})
}

func (CloseShare) do(p *Player)  { p.emit(Dialog{ShareID, false}) }
func (ShareClosed) do(p *Player) { p.Share.Open = false; StopFilm{}.do(p) }

func (m ShareWay) do(p *Player) {
	if m.I >= 0 && m.I < len(Ways) {
		p.Share.Way = m.I
	}
}

func (m ShareSize) do(p *Player) {
	if m.I >= 0 && m.I < len(Frames) {
		p.Share.Size = m.I
	}
}

func (m CopyField) do(p *Player) { p.emit(Copy(m)) }

func (m Copied) do(p *Player) {
	said := tell.Message("share.selected")
	if m.OK {
		said = tell.Message("share.copied")
	}
	p.Share.Said, p.Tools.Form.Said = said, said
}

func (m Take) do(p *Player) {
	isImage := m.What == "svg" || m.What == "png"
	hasListing := m.What == standaloneWhat || isImage && sharesSource(p)
	if hasListing && awaitListings(p, m) {
		return
	}
	switch m.What {
	case "svg":
		svg, _, _ := sharedPicture(p)
		p.take(p.fileName(".svg"), "image/svg+xml", tell.Verbatim(svg), nil)
	case "png":
		svg, w, h := sharedPicture(p)
		p.emit(Download{File: p.fileName(".png"), Text: svg, PNG: true, W: w, H: h})
	case standaloneWhat:
		p.Share.Said = tell.Message("standalone.preparing")
		p.emit(Get{What: standaloneWhat, URL: p.env.Web + standalone.AssetsFile})
	case "trace":
		lines, err := p.traceIn(p.writeTrace)
		p.take(p.fileName(".jsonl"), traceMime, tell.Verbatim(lines), err)
	case "chrome":
		text, err := p.traceIn(func(w io.Writer, rec *trace.Recorder) error { return chrome.Write(w, rec, p.Title()) })
		p.take(p.fileName(".json"), "application/json", tell.Verbatim(text), err)
	case "md":
		if p.Edit.Asks {
			return // it is not here yet
		}
		p.take(p.Edit.TranslationFile(), "text/plain", tell.Verbatim(p.Edit.Prose), nil)
	case "iq":
		text, err := p.Script()
		if !p.Share.Open && (err != nil || p.env.Boxed) { // the dialog has the room to say so
			OpenShare{}.do(p)
		}
		p.take(p.fileName(".iq"), "text/plain", tell.Verbatim(text), err)
		p.notifyEditor(editor.Saved{})
	}
}

func sharedPicture(p *Player) (svg string, w, h float64) {
	if p.Home != nil {
		return p.Home.SharedPicture(p.Lang(), p.T, p.pictureTheme())
	}
	return p.PictureSVG()
}

func (m Painted) do(p *Player) {
	p.Share.Said = tell.Message("share.noPNG")
	if m.OK {
		p.Share.Said = tell.Message("share.saved", "file", p.fileName(".png"))
	}
}

// take downloads a file, or shows its text where the frame is not allowed to.
func (p *Player) take(name, mime string, text tell.Saying, err error) {
	switch {
	case errors.Is(err, errCut):
		p.Share.Said = tell.Message("share.cut")
	case err != nil:
		p.Share.Said = refusal(err)
	case p.env.Boxed:
		p.Share.File, p.Share.Said = text, tell.Message("share.selected")
		p.emit(Select{"share-file"})
	default:
		p.emit(Download{File: name, Mime: mime, Text: p.Tell(text)})
		p.Share.Said = tell.Message("share.saved", "file", name)
	}
}

// Address is the link to what is shown.
func (p *Player) Address(embed bool) string { return p.env.Base + p.shownHash(embed).String() }

// shareURL is Address with step ids in place of step numbers.
func (p *Player) shareURL(embed bool) string {
	return p.env.Base + p.withStepIDs(sharedHash(p, embed)).String()
}

func (p *Player) shownHash(embed bool) Hash {
	h := p.Hash
	h.Part = 0
	p.mode().address(&h)
	p.textOf(&h)
	if p.Home != nil && p.Share.Open {
		h.Home = p.Home.Shared()
	}
	if h.Embed = embed; embed && h.Page == "edit" {
		h.Page = "lesson" // a frame has no room for the text
	}
	return h
}

// LessonShown is the lesson, or the one that a playground left; nil elsewhere.
func (p *Player) LessonShown() *scenarios.Lesson {
	switch {
	case p.Head == nil || p.Hash.Page != "lesson" && p.Hash.Page != "play" && p.Hash.Page != "edit":
		return nil
	case p.Head.Lesson != nil:
		return p.Head.Lesson
	}
	return p.Head.Base
}

// fileName names what is taken out of the page: by lesson and step.
func (p *Player) fileName(end string) string {
	name := "informerscope-" + p.Hash.Page
	if l := p.LessonShown(); l != nil {
		name = "informerscope-" + l.ID
	}
	if p.toldOf() != nil {
		name += "-" + strconv.Itoa(p.Head.Step)
	}
	return name + end
}

// errCut is why a long live session has no trace file.
var errCut = errors.New("player: cannot export the trace because its first events were dropped")

// traceMime is the type of JSON lines.
const traceMime = "application/x-ndjson"

// traceIn is the whole run in a form.
func (p *Player) traceIn(write func(io.Writer, *trace.Recorder) error) (string, error) {
	s := p.Shown()
	if p.hasLoop() {
		s = p.Head.Line.Source().Head() // all components, even while one pipeline is open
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
func (p *Player) Script() (string, error) {
	h := p.Head
	if p.Hash.Page == "edit" {
		return p.Edit.Text, nil
	}
	if h == nil {
		return "", nil
	}
	if h.Lesson != nil {
		if p.Hash.File {
			return p.File.Text, nil
		}
		return builtInSource(h.Lesson, p.Lang())
	}
	if h.Session == nil {
		return "", nil
	}
	world := h.Session.Branch().World
	if h.Base != nil {
		return h.Base.SaveBranch(h.Base.ID+"-what-if", p.T("fork.in", "number", p.lessonTitle(h.Base)), world)
	}
	return scenarios.Save("my-session", p.T("save.title"), world)
}
