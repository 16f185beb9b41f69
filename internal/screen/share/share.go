// Package share is the Share dialog, with the links, snippets, images, animations and files that it offers.
package share

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Dialog turns what any screen shows into a link, a snippet or a file.
type Dialog struct {
	*stage.Stage
	State    Share
	Recorder *Recorder

	Files      *files.Loader
	Course     *course.Course
	Home       *home.Page
	Tour       *tour.Page
	Start      *start.Page
	Editor     *editor.Page
	Playground *playground.Page
	Live       *live.Page
	Load       *underload.Page

	authored, public route.Hash // the texts of the last link, with and without their comments
	copied           string     // the id of the field that was copied last
}

// Update handles a message of the dialog, and reports whether msg is one.
func (dl *Dialog) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.OpenShare:
		dl.open()
	case screen.Take:
		dl.takeFile(m)
	case screen.CopyField:
		dl.copied = m.ID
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
	hasOwnPicture := dl.isRunningGraph() || dl.Shows(dl.Start) || dl.showsPost()
	return dl.Shown() != nil || hasOwnPicture
}

// showsPost reports whether the editor shows the figure of a post.
func (dl *Dialog) showsPost() bool { return dl.Has().Editor && dl.Editor.Model.InPost() }

func (dl *Dialog) isRunningGraph() bool {
	return dl.Home.Model != nil || dl.Shows(dl.Load) || dl.Shows(dl.Tour)
}

// Title returns the name of what is shared.
func (dl *Dialog) Title() string {
	if dl.Home.Model != nil {
		return dl.T("front.title")
	}
	if dl.Shows(dl.Load) {
		return dl.Load.Title()
	}
	if dl.Shows(dl.Tour) {
		return dl.Tour.Title()
	}
	return dl.Mode().Title()
}

// about describes what is shared.
func (dl *Dialog) about() string {
	if dl.Shows(dl.Tour) {
		return dl.Tour.About()
	}
	return cmp.Or(dl.Load.Headline(), dl.Mode().About())
}

// Address returns the URL of what is shared.
func (dl *Dialog) Address(embed bool) string { return dl.Env.Base + dl.ShownHash(embed).String() }

// ShownHash is like the stage's, but is for readers: it has no comments, and has the home page's values from the open dialog.
func (dl *Dialog) ShownHash(embed bool) route.Hash {
	h := dl.Stage.ShownHash(embed)
	// Each render asks for several links, and packing a text is slow.
	if texts := (route.Hash{Packed: h.Packed, Prose: h.Prose, Program: h.Program}); texts != dl.authored {
		dl.authored, dl.public = texts, texts.WithoutComments()
	}
	h.Packed, h.Prose, h.Program = dl.public.Packed, dl.public.Prose, dl.public.Program
	if dl.Home.Model != nil && dl.State.Open {
		h.Home = dl.Home.Model.Shared()
	}
	return h
}

// Share is the state of the dialog.
type Share struct {
	Open bool
	Said tell.Saying // the result of the last action; screen readers announce it
	Way  int         // index in Ways
	Size int         // index in Frames
	File tell.Saying // shown as text where downloads are refused
	Film Filming

	source    codefigure.Place
	forPhones bool       // animations have the phone layout
	pending   screen.Msg // a download that waits for the listings

	togglesCalls bool // see sharedCalls
	saving       *savingFile
	measured     measuredFile
}

// Frames are the sizes of an embed, in px. A zero size fills the column.
var Frames = [][2]int{{0, 0}, {640, 360}, {800, 450}, {480, 270}}

// ShareID is the id of the dialog.
const ShareID = "share"

type (
	CloseShare  struct{}
	ShareClosed struct{}
	// ShareWay chooses the kind of snippet.
	ShareWay struct{ I int }
	// ShareSize chooses the size of the iframe.
	ShareSize struct{ I int }
	Copied    struct{ OK bool }
	// Painted says whether a PNG could be painted.
	Painted struct{ OK bool }
)

func (CloseShare) do(dl *Dialog) { dl.Emit(effect.Dialog{ID: ShareID, Open: false}) }

func (ShareClosed) do(dl *Dialog) {
	dl.State.Open = false
	StopFilm{}.do(dl)
}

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
	if isEditorsBlock := dl.copied == blockID && dl.Has().Editor; m.OK && isEditorsBlock {
		said = dl.Editor.Model.Copied()
	} else if m.OK {
		said = tell.Message("share.copied")
	}
	dl.State.Said = said
	dl.Playground.Tools.Form.Said = said
	if !dl.State.Open {
		dl.Load.Copied = said
	}
}

func (m Painted) do(dl *Dialog) {
	dl.State.Said = tell.Message("share.noPNG")
	if m.OK {
		dl.State.Said = tell.Message("share.saved", "file", dl.fileName(".png"))
	}
}

// shareURL is Address with step ids in place of step numbers.
func (dl *Dialog) shareURL(embed bool) string {
	return dl.Env.Base + dl.withStepIDs(dl.sharedHash(embed)).String()
}

func (dl *Dialog) open() {
	dl.LeaveCalls() // exports show the lesson without the user's calls
	StopFilm{}.do(dl)
	dl.State = Share{Open: true, Way: dl.State.Way, Size: dl.State.Size, Film: Filming{n: dl.State.Film.n}, source: dl.State.source}
	dl.filmAll()
	if dl.Home.Model != nil {
		dl.Home.Model.BeginShare()
		dl.State.Size = 0
		dl.State.Way = cmp.Or(dl.State.Way, slices.IndexFunc(Ways, func(w Way) bool { return w.Sized }))
	}
	if dl.Has().Editor && dl.HasTimer("pack") {
		dl.Editor.Apply(editor.Share{}) // the link must have the current text
	}
	if dl.Head() != nil {
		dl.Head().Playing = false
	}
	dl.Stop()
	dl.Emit(effect.Dialog{ID: ShareID, Open: true})
}

// withStepIDs returns the link to the current view with ids for the steps that have one.
func (dl *Dialog) withStepIDs(h route.Hash) route.Hash {
	if dl.Shows(dl.Tour) { // even the first stop, so that the link keeps it
		h.StepID = dl.Tour.Name()
	}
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
