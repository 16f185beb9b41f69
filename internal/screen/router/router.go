// Package router is the web app as one state machine. It creates the screens, gives each message to the one that
// is open or to a shared part, and returns the effects for the browser shell.
package router

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/recorded"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/speaker"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// Router connects the screens. It is not safe for concurrent use.
type Router struct {
	*stage.Stage

	// The screens that other code needs by name.
	Home       *home.Page
	Tour       *tour.Page
	Start      *start.Page
	Lesson     *lesson.Page
	Playground *playground.Page
	Load       *underload.Page
	Editor     *editor.Page
	Live       *live.Page
	Trace      *recorded.Page
	Quiz       *quiz.Page

	// The parts that work on every page.
	Files  *files.Loader
	Course *course.Course
	Search *search.Dialog
	Share  *share.Dialog
	Class  *class.Member
	Desk   *speaker.Desk
	Host   *hostpage.API

	handlers     []func(screen.Msg) bool // in the order in which they see a message
	link         string                  // after the previous message
	translations screen.Download
	isFullscreen bool // the app asked for the full screen

	hasSaidNotStored bool // since the link was opened
}

// Update handles a message, and returns the effects in order.
func (r *Router) Update(now time.Time, msg screen.Msg) []effect.Shell {
	r.Messages++
	r.Now = now
	r.Effects = nil
	r.Quiet = false
	r.Opening = false
	r.ByItself = byItself(msg)
	r.Walked = stage.Walk{}
	if opened, ok := msg.(screen.Opened); ok && opened.Hash != r.URL {
		r.send(search.ShowLookup{})
	}
	if r.send(msg) && !r.Quiet {
		r.sync()
	}
	return r.Effects
}

// send gives a message to the first handler that knows it, and reports whether there is one.
func (r *Router) send(msg screen.Msg) bool {
	for _, handle := range r.handlers {
		if handle(msg) {
			return true
		}
	}
	return false
}

// handle handles the messages that concern the whole app.
func (r *Router) handle(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Opened:
		r.open(m)
	case screen.Key:
		r.press(m)
	case screen.Nothing:
	case files.Close:
		r.leave(r.Current())
	case files.PlanChosen:
		r.choosePlan(m)
	case quiz.Print:
		r.Emit(effect.Paper{})
	case effect.Rang:
		return r.FireTimer(m.Name)
	case effect.Got:
		r.got(m)
	case effect.Hidden:
		r.hidden(m)
	case screen.StorageChanged:
		r.storageChanged()
	case screen.NotStored:
		r.notStored(m)
	case interface{ do(*Router) }:
		m.do(r)
	default:
		return false
	}
	return true
}

// sync lets each part compare its state with that after the previous message. So the address, the picture, the
// scrubber and the elements are each updated at most once for a message.
func (r *Router) sync() {
	r.Class.Prepare()
	r.Editor.SyncAudience()
	r.Home.Sync()
	r.Loop.Sync()
	r.Source.Sync()
	r.Sequence.Sync()
	r.Live.Sync()
	r.saveLink()
	r.Canvas.Sync()
	r.Editor.Sync()
	r.Scrubber.Sync()
	r.Transport.Sync()
	r.Current().Update(screen.Changed{})
	r.wantTranslations()
	r.Code.WantSource()
	r.Search.WantTopics()
	if !r.awaitsLang() {
		r.Host.Sync()
	}
	r.Class.Sync()
	r.Desk.Sync()
	r.Emit(effect.Render{})
}

func (r *Router) saveLink() {
	link := r.CurrentLink()
	if r.IsOpen && !r.Opening && link != r.link {
		r.URL = link
		r.Emit(effect.Save{Hash: link})
	}
	r.link = link
}

// got passes a response to the part that requested it.
func (r *Router) got(m effect.Got) {
	if lang, ok := strings.CutPrefix(m.What, course.NoteWhat); ok {
		r.Course.Noted(lang, m)
		return
	}
	if digest, ok := strings.CutPrefix(m.What, class.FileWhat); ok {
		r.Class.GotFile(digest, m)
		return
	}
	switch m.What {
	case translationsWhat:
		r.gotTranslations(m)
	case stage.ListingsWhat:
		r.Source.Panel.Load(string(m.Body))
		r.Share.ResumeShare()
		r.Editor.Notify(editor.Downloaded{})
	case editor.PlayerWhat:
		r.Editor.GotPlayer(m)
	case stage.SourceWhat:
		r.Code.GotSource(m)
	case search.TopicsWhat:
		r.Search.GotTopics(m)
	case share.StandaloneWhat:
		r.Share.SaveStandalone(m)
	case "class":
		r.Class.Apply(class.Probed{Run: m.Run, Status: m.Code})
	default:
		r.Quiet = r.Live.Apply(m)
	}
}

// Complete returns the options at a line of the editor. before is the text of that line before the cursor.
func (r *Router) Complete(line int, before string) (typed string, options []scenarios.Option) {
	h := r.Head()
	if h == nil {
		h = &stage.Playhead{}
	}
	at := r.Editor.Model.Place(line, before, h.Run, h.Line)
	if r.Shows(r.Editor) && r.Editor.Figures != nil {
		return r.Editor.Model.Complete(r.Lang(), at)
	}
	if r.Shows(r.Playground) && r.HasLoop() { // the editor holds only declarations
		head := "id: mine\n\n"
		if h.Fixing() {
			head += loopplay.Declarations(h.Exercise.Lesson) + "\n"
		}
		at.Text = head + r.Loop.Editor.Text
		at.Line = line + strings.Count(head, "\n")
	}
	return scenarios.Complete(r.Lang(), at)
}
