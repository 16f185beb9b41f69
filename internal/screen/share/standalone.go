package share

import (
	"cmp"
	"errors"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// StandaloneWhat names both the Take of a standalone file and the request for its assets.
const StandaloneWhat = "html"

// StandaloneOffer returns the name of the HTML file that Share offers for a post, the snippet that shows
// it, and advice. The name is "" if there is no such file.
func (dl *Dialog) StandaloneOffer() (file, snippet, note string) {
	file = dl.Hash.Page
	title := dl.T("start.title")
	note = dl.T("standalone.note")
	if !dl.Shows(dl.Start) {
		first, last, _, fits, ok := dl.Films()
		if !ok || !fits {
			return "", "", ""
		}
		if f := dl.State.Film; f.From != first || f.To != last {
			note += dl.T("play.between") + dl.T("standalone.range", "from", strconv.Itoa(f.From), "to", strconv.Itoa(f.To))
		}
		title = text.Visible(text.Plain(dl.Title()))
		if dl.LessonShown() != nil {
			file = dl.LessonShown().ID
		}
	}
	file += ".html"
	return file, standalone.Snippet(url.PathEscape(file)+dl.stepFragment(), title, dl.fileHeight()), note
}

// measuredFile caches the result of fileHeight.
type measuredFile struct {
	of     fileKey
	height string
}

type fileKey struct {
	line     *timeline.Timeline
	link     string
	from, to int
	playable bool
}

// fileHeight returns the height of the offered file as a CSS length.
func (dl *Dialog) fileHeight() string {
	if dl.Shows(dl.Start) {
		return start.Outline(0, start.Steps()-1, dl.Lang()).Height()
	}
	key := fileKey{dl.Head().Line, dl.Recorder.standaloneHash().String(), dl.State.Film.From, dl.State.Film.To, dl.sharesCalls()}
	if dl.State.measured.of != key {
		dl.State.measured = measuredFile{key, dl.Recorder.height(key.from, key.to, key.playable)}
	}
	return dl.State.measured.height
}

// stepFragment returns the fragment that opens the HTML file at the current step. It returns "" for the file's first
// step, and for a step that the file lacks.
func (dl *Dialog) stepFragment() string {
	step, from, to := dl.Hash.Step, 0, start.Steps()-1
	if !dl.Shows(dl.Start) {
		step, from, to = dl.Head().Step, dl.State.Film.From, dl.State.Film.To
		// A step in the link would keep a figure from playing up to its point.
		isAtStart := dl.Hash.IsFigure() && step == catalog.FirstStep
		if isAtPoint := dl.Head().Lesson.IsShort() && step == to; isAtStart || isAtPoint {
			return ""
		}
	}
	if step <= from || step > to {
		return ""
	}
	return "#step=" + strconv.Itoa(step)
}

// SaveStandalone receives the assets, and downloads the file.
func (dl *Dialog) SaveStandalone(m effect.Got) {
	file, _, _ := dl.StandaloneOffer()
	if file == "" || !dl.State.Open {
		return
	}
	assets, err := standalone.ParseAssets(string(m.Body))
	if m.Code != 200 {
		err = errors.New(cmp.Or(m.Reason, "HTTP "+strconv.Itoa(m.Code)))
	}
	if err != nil {
		dl.State.Said = tell.Message("standalone.failed", "file", file, "why", err.Error())
		return
	}
	app := dl.Env.Base
	if link.IsLocal(app) {
		app = ""
	}
	var doc *standalone.Doc
	if dl.Shows(dl.Start) {
		doc = start.Standalone(0, start.Steps()-1, dl.Lang(), app)
	} else if doc, err = dl.drawSteps(app); err != nil {
		dl.State.Said = screen.Refusal(err)
		return
	}
	dl.State.saving = &savingFile{file, doc, assets}
	dl.continueStandalone()
}

// drawSteps returns the chosen steps as an interactive figure.
func (dl *Dialog) drawSteps(app string) (*standalone.Doc, error) {
	of, _ := dl.filmed()
	record := func(t figure.Take) *standalone.Doc {
		return dl.Recorder.Record(t.From, t.To, app, dl.exportedSource(), t.Playable)
	}
	drawing, err := dl.draw(of, figure.Options{Format: figure.HTML, Playable: figure.SwitchOf(dl.sharesCalls())}, figure.Host{Record: record})
	if err != nil {
		return nil, err
	}
	return drawing.Doc, nil
}

// savingFile is a file whose calls are being computed.
type savingFile struct {
	name   string
	doc    *standalone.Doc
	assets standalone.Assets
}

// continueStandalone computes a few results and lets the browser paint, or downloads the finished file.
func (dl *Dialog) continueStandalone() {
	f := dl.State.saving
	if f == nil || !dl.State.Open {
		return
	}
	if f.doc.Play.Compute(standalone.Batch) {
		dl.State.Said = tell.Message("calls.progress", "n", strconv.Itoa(f.doc.Play.Len()))
		dl.StartTimer(StandaloneWhat, time.Millisecond, dl.continueStandalone)
		return
	}
	dl.State.saving = nil
	dl.take(f.name, "text/html", tell.Verbatim(f.doc.HTML(f.assets)), nil)
	if notices := f.doc.Notices(); notices != nil {
		dl.State.Said = tell.Verbatim(strings.Join(append([]string{dl.Tell(dl.State.Said)}, notices...), dl.T("play.between")))
	}
}

// sharedCalls reports whether Share's file and block get buttons for calls, and whether the dialog offers that choice. By
// default, only the lessons of the course get none.
func (dl *Dialog) sharedCalls() (playable, isOffered bool) {
	if dl.LessonShown() == nil || dl.InTurn() || !calls.Playable(dl.Head().Run) {
		return false, false
	}
	usual := !dl.Head().Lesson.Ours()
	if dl.Has().Editor {
		b, _ := figure.ReadAlone(dl.Editor.Model.Text)
		if isOn, isSet := figure.ReadSwitch(b.Settings["playable"]); isSet {
			usual = isOn
		}
	}
	return usual != dl.State.togglesCalls, true
}

func (dl *Dialog) sharesCalls() bool {
	playable, _ := dl.sharedCalls()
	return playable
}
