package editor

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// A figure takes too long to draw between two keys, so the host draws it on another thread. The model keeps the
// request that it waits for, and ignores the answer to any other.

type (
	// DrawFigure is the effect that draws a block instead of any earlier one. The host answers with [Drawn].
	DrawFigure struct{ Request preview.Request }
	// DropDrawing is the effect that abandons the last [DrawFigure].
	DropDrawing struct{}
	// EndDrawer is the effect that abandons it too, and frees the thread that draws.
	EndDrawer struct{}

	// Drawn is the message with the result of a [DrawFigure].
	Drawn struct {
		Request preview.Request
		Result  preview.Result
		// Figure is the [preview.Interactive] figure, in any form that suits the host.
		Figure any
	}
	// ShowFigure is the effect that replaces the interactive figure by that of a [Drawn]. nil removes it.
	ShowFigure struct{ Figure any }
)

func (DrawFigure) String() string  { return "draw figure" }
func (DropDrawing) String() string { return "drop drawing" }
func (EndDrawer) String() string   { return "end drawer" }
func (ShowFigure) String() string  { return "show figure" }

// draw asks for the figure of the text. The last figure stays meanwhile.
func (m *Model) draw(env Env) {
	p := &m.post
	if p.block.second != 0 {
		p.isStale, p.limit = true, ""
		m.addMessage(p.block.second, tell.Message("edit.post.second"))
		return
	}
	if p.isDue = !env.Figures.HasTexts(p.block.lang(env.Lang)); p.isDue {
		p.isStale = true
		return
	}
	isPatient := p.demanded == m.Text
	if p.isSlow && !isPatient {
		m.showResult(preview.Result{Limit: preview.Slow}, nil)
		return
	}
	p.pending = &preview.Request{Text: m.Text, Lang: env.Lang, IsPatient: isPatient}
}

func (m *Model) drawn(msg Drawn) {
	if pending := m.post.pending; pending != nil && *pending == msg.Request {
		m.post.pending = nil
		m.showResult(msg.Result, msg.Figure)
	}
}

// showResult replaces the figure. After an error or a crash the last figure stays, and is marked as such.
func (m *Model) showResult(result preview.Result, interactive any) {
	p := &m.post
	p.limit, p.warnings = result.Limit, result.Warnings
	p.isStale = result.Error != nil || result.Limit == preview.Crashed
	if result.Error != nil {
		m.addMessage(result.Error.Line, tell.Verbatim(visibleLines(result.Error.Text)))
	}
	if !p.isStale {
		p.picture = result.Picture
		m.emit(ShowFigure{interactive})
	}
}

// isUndrawn reports whether the block is drawn and checked only if the user asks for it.
func (p *post) isUndrawn() bool { return p.limit == preview.Slow || p.limit == preview.Crashed }

// drawer is what the host was last told to do.
type drawer struct {
	request   *preview.Request
	isStarted bool
}

// syncDrawer tells the host which figure the model waits for, if that has changed.
func (p *Page) syncDrawer() {
	if showsPost := p.Shows(p) && p.Model.InPost(); !showsPost {
		if p.drawer.isStarted {
			p.Emit(EndDrawer{})
		}
		p.drawer = drawer{}
		return
	}
	switch pending := p.Model.post.pending; {
	case pending == p.drawer.request:
	case pending == nil:
		p.drawer.request = nil
		p.Emit(DropDrawing{})
	default:
		p.drawer = drawer{request: pending, isStarted: true}
		p.Emit(DrawFigure{*pending})
	}
}

// Drawer returns what draws a block on the page's own thread, for a host that has no other.
func (p *Page) Drawer() preview.Drawer {
	return preview.Drawer{Host: *p.Figures, Listings: p.Source.Panel.Library}
}

// PlayerJSON returns the player of interactive figures for web/editor/preview.js, and the messages that it shows.
func (p *Page) PlayerJSON() string {
	encoded, _ := json.Marshal(map[string]any{ // it has only strings
		"player": p.downloads.player, "title": p.T("edit.post.title"), "noScreen": p.T("edit.post.screen"),
	})
	return string(encoded)
}
