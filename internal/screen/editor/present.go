package editor

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// In front of an audience, the editor plays a block's steps instead of showing its figure, and asks its questions.

// staged is the source of a run for the host's diagram.
type staged struct {
	text, prose   string
	engine, queue string // the options of a presented block, or ""
	isBuiltIn     bool   // the block only names the text, so the editor has none of its lines
}

// audienceChanged says that [Env.HasAudience] has changed.
type audienceChanged struct{}

// ShownScenario returns the text of the run on the stage, as a scenario file that files.Parse accepts, and its
// translation. text is "" if the stage shows no run.
func (p *Page) ShownScenario() (text, prose string) {
	if !p.Shows(p) || p.Head() == nil {
		return "", ""
	}
	return p.Model.staged.text, p.Model.staged.prose
}

// hasAudience reports whether the editor is in presentation mode, or presents to a class.
func (p *Page) hasAudience() bool { return p.Hash.Present || p.Class.IsPresenter() }

// SyncAudience switches the preview when a presentation starts or ends. Call it before the stage is drawn.
func (p *Page) SyncAudience() {
	if p.Shows(p) && p.hasAudience() != p.Model.post.hasAudience {
		p.Apply(audienceChanged{})
	}
}

// Next implements [stage.Mode]. Unlike a lesson of the course, the editor's text leads to no other page.
func (p *Page) Next() {
	if p.Head().Last() {
		p.Story.Next()
	} else {
		p.Page.Next()
	}
}

func (m *Model) audienceChanged(env Env) {
	m.post.hasAudience = env.HasAudience
	if m.post.readsBlock {
		m.Line = 0 // the presentation starts at the first step, wherever the cursor is
		m.parseAndRun(env)
	}
}

// hasNoSteps reports whether the block shows something other than a scenario, so that only its figure can be presented.
// It is false for a block with a mistake, which must not take the last run from the stage.
func (b block) hasNoSteps() bool {
	namesSteps := b.Settings["lesson"]+b.Settings["figure"] != ""
	return !b.hasSteps() && !namesSteps && preview.Check(b.Block, "en") == nil
}

// presentBlock runs the scenario that the block has or names, for the host's diagram.
func (m *Model) presentBlock(env Env) {
	b := m.post.block
	if b.second != 0 {
		m.addMessage(b.second, tell.Message("edit.post.second"))
		return
	}
	if mistake := preview.Check(b.Block, env.Lang); mistake != nil {
		m.addMessage(mistake.Line, tell.Verbatim(visibleLines(mistake.Text)))
		return
	}
	source := b.source(env.Lang)
	file, err := files.Parse("", source.text)
	if err != nil {
		m.addError(err)
		return
	}
	if source.isBuiltIn {
		m.File = file
		_ = file.Translate("", Language, source.prose) // the tests of the lessons check their translations
	} else {
		m.setFile(file)
	}
	m.startOn(env, source)
}

// source returns the block's steps as a scenario file.
func (b block) source(lang string) staged {
	var options figure.Options
	_ = options.Set("engine", b.Settings["engine"]) // these take any text
	_ = options.Set("queue", b.Settings["queue"])
	if options.Compares() {
		options = figure.Options{}
	}
	s := staged{engine: options.Engine, queue: strings.Replace(options.Queue, "controller-runtime", "priority", 1)}
	if l := route.BuiltIn(cmp.Or(b.Settings["lesson"], b.Settings["figure"])); l != nil {
		s.isBuiltIn = true
		s.text, _ = route.BuiltInSource(l, lang) // an empty text is reported when it is parsed
		if l.Ours() {
			s.prose, _ = scenarios.Files(l.ID + "." + Language + ".md") // it may not be downloaded yet
		}
		return s
	}
	s.text = withEngine(b.numberedScenario(), s.engine)
	return s
}

// withEngine adds the header that a short scenario needs to run on the engine of its block. The header replaces a
// masked option, so that the lines keep their numbers.
func withEngine(text, engine string) string {
	l, err := files.Parse("", text)
	needsHeader := err == nil && !slices.Contains(l.Engines, engine) && slices.Contains(l.OnAnySide().Engines, engine)
	if !needsHeader {
		return text
	}
	lines := slices.Collect(strings.Lines(text))
	lines[slices.Index(lines, maskedLine)] = "engines: " + engine + "\n"
	return strings.Join(lines, "")
}
