package playground

import (
	"net/url"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	// ownProgramKey names the user's own controller in the browser's storage. The key of a preset adds its name.
	ownProgramKey = "informerscope.program"
	// maxDraft limits a stored draft, in bytes, so that it leaves room for the user's progress.
	maxDraft = 128 << 10
)

// draft is the user's work on an exercise or a controller. The zero value is no work.
type draft struct {
	applied
	typed    string // the editor's text, if it differs from the program that runs
	told     bool   // the work started from the solution
	borrowed bool   // the work started from someone's link
}

// applied is the part of a draft that a link carries too.
type applied struct{ program, commands, branches string }

func (d draft) String() string {
	if d == (draft{}) {
		return ""
	}
	values := url.Values{}
	for name, value := range map[string]string{"program": d.program, "z": d.commands, "if": d.branches, "typed": d.typed} {
		if value != "" {
			values.Set(name, value)
		}
	}
	if d.told {
		values.Set("told", "1")
	}
	if d.borrowed {
		values.Set("borrowed", "1")
	}
	return values.Encode()
}

func parseDraft(stored string) draft {
	values, _ := url.ParseQuery(stored) // it returns the values that are not damaged
	return draft{applied{values.Get("program"), values.Get("z"), values.Get("if")}, values.Get("typed"), values.Has("told"), values.Has("borrowed")}
}

func isPreset(program string) bool { return loopplay.Source(program) != program }

func programKey(program string) string {
	if isPreset(program) {
		return ownProgramKey + "." + program
	}
	return ownProgramKey
}

// keepsDrafts is false for an embed and a projector, which must show what their link says.
func (p *Page) keepsDrafts() bool { return !p.Hash.Embed && !p.InRoom() }

// draftKey returns the storage key of the work on an exercise or, if x is nil, on the link's program. It returns "" if
// that work is not stored.
func (p *Page) draftKey(x *scenarios.Exercise) string {
	switch {
	case !p.keepsDrafts():
		return ""
	case x != nil && p.Hash.File:
		return progress.ExerciseKey("file." + x.ID)
	case x != nil:
		return progress.ExerciseKey(x.ID)
	case p.Hash.IsSandbox() && p.Hash.Program != "":
		return programKey(p.Hash.Program)
	}
	return ""
}

// linkedWork returns what a link says of the work on an exercise or, if x is nil, on a controller.
func linkedWork(h route.Hash, x *scenarios.Exercise) applied {
	switch {
	case x != nil:
		return applied{h.Program, h.Inline, h.If}
	case isPreset(h.Program):
		return applied{}
	}
	return applied{program: h.Program}
}

func (p *Page) currentDraft() draft {
	x := p.Head().Exercise
	d := draft{applied: linkedWork(p.ShownHash(false), x), told: x != nil && p.Practice.Told, borrowed: x != nil && p.Practice.Borrowed}
	if p.HasLoop() && p.Loop.Editor.Text != p.linkedSource(x) {
		d.typed = p.Loop.Editor.Text
	}
	return d
}

// linkedSource returns the declarations that the link names.
func (p *Page) linkedSource(x *scenarios.Exercise) string {
	if x != nil && p.Hash.Program == "" {
		return x.Starter()
	}
	return loopplay.Source(p.Hash.Program)
}

// keepDraft stores the work if the user has changed it. Merely opening someone's link replaces no draft.
func (p *Page) keepDraft() {
	if p.Head() == nil {
		return
	}
	x := p.Head().Exercise
	key := p.draftKey(x)
	if key == "" {
		return
	}
	d := p.currentDraft()
	if d == p.draft {
		return
	}
	p.saveToList(key, d)
	p.draft = d
	keep := effect.Keep{Name: key, Text: d.String(), Tab: p.Hash.File}
	if len(keep.Text) > maxDraft {
		p.Send(screen.NotStored{Name: key})
		return
	}
	p.Emit(keep)
}

// dropDraft deletes the last work on a controller. It stays in the list of drafts.
func (p *Page) dropDraft(key string) {
	if p.keepsDrafts() && p.Kept(key) != "" {
		p.listLastWork(key)
		p.Emit(effect.Keep{Name: key, Tab: p.Hash.File})
	}
}

// loadDraft finds the stored work that continues the link. If the link names only an exercise, loadDraft adds that
// work to it.
func (p *Page) loadDraft(x *scenarios.Exercise) {
	h := &p.Hash
	if !p.keepsDrafts() {
		return
	}
	stored := parseDraft(p.Kept(p.draftKey(x)))
	namesOnlyExercise := x != nil && linkedWork(*h, x) == applied{} && h.Step == 0
	if namesOnlyExercise && stored.applied != (applied{}) {
		h.Program, h.Inline, h.If = stored.program, stored.commands, stored.branches
		h.Step = route.Newest
	}
	if stored.applied == linkedWork(*h, x) {
		p.draft = stored
	}
}

// showDraft puts the typed text of the draft that loadDraft found into the editor.
func (p *Page) showDraft() {
	if p.draftKey(p.Head().Exercise) == "" {
		return
	}
	if p.draft.typed != "" && p.HasLoop() {
		p.Loop.Editor.Replace(p.draft.typed)
		p.Loop.Editor.Open = true
	}
	p.draft = p.currentDraft()
}

// ownProgram returns the controller that the user wrote last, or "".
func (p *Page) ownProgram() string {
	if !p.keepsDrafts() {
		return ""
	}
	return parseDraft(p.Kept(ownProgramKey)).program
}

// discardTyped is the message of "Start over". The link itself then opens a new playground.
type discardTyped struct{}

func (p *Page) discardTyped() {
	if p.HasLoop() {
		p.isStartedOver = true
		p.Loop.Editor.Replace(p.linkedSource(nil))
		p.dropDraft(programKey(loopplay.Sample))
	}
}
