package router

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

func (r *Router) got(m effect.Got) {
	if lang, ok := strings.CutPrefix(m.What, course.NoteWhat); ok {
		r.Course.Noted(lang, m)
		return
	}
	if m.What == translationsWhat {
		r.gotTranslations(m)
		return
	}
	if m.What == stage.ListingsWhat {
		r.Source.Panel.Load(string(m.Body))
		r.Share.ResumeShare()
		return
	}
	if m.What == stage.SourceWhat {
		r.Code.GotSource(m)
		return
	}
	if m.What == share.StandaloneWhat {
		r.Share.SaveStandalone(m)
		return
	}
	if m.What == "class" {
		r.Class.Apply(class.Probed{Run: m.Run, Status: m.Code})
		return
	}
	r.Quiet = r.Live.Apply(m)
}

func (r *Router) hidden(m effect.Hidden) {
	r.Window.Hidden = m.On
	if r.HasTimer("class") && !m.On {
		r.Class.Apply(class.Reconnect{})
	}
	r.Live.Apply(m)
}

// Complete returns the options at a line of the editor. before is the text of that line before the cursor.
func (r *Router) Complete(line int, before string) (typed string, options []scenarios.Option) {
	h := r.Head()
	if h == nil {
		h = &stage.Playhead{}
	}
	at := r.Editor.Model.Place(line, before, h.Run, h.Line)
	if r.Shows(r.Playground) && r.HasLoop() { // the editor holds only declarations
		head := "id: mine\n\n"
		if h.Fixing() {
			head += loopplay.Declarations(h.Exercise.Lesson) + "\n"
		}
		at.Text, at.Line = head+r.Loop.Editor.Text, line+strings.Count(head, "\n")
	}
	return scenarios.Complete(r.Lang(), at)
}
