package live

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/replayer"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// syncControls gives the model's playback its controls.
func (p *Page) syncControls() {
	l := p.Model
	if p.controls != nil && (l == nil || l.playback.player != p.controls.Player) {
		p.controls.Close()
		p.controls = nil
	}
	switch {
	case p.controls != nil:
		p.controls.Refresh()
	case l != nil && l.hasPlayback():
		p.controls = replayer.New(&p.Context, l.playback.player, l.soleKind())
		p.controls.Anonymise = l.saving.anonymise
	}
}

// updatePlayback handles a message of the playback's controls, and reports whether it is one.
func (p *Page) updatePlayback(m screen.Msg) bool {
	switch m.(type) {
	case stage.Toggle: // the model decides what follows the end
		return false
	case replayer.ToggleClip:
		if p.controls == nil {
			p.Apply(openPlayback{})
		}
	}
	if p.controls == nil || !p.controls.Update(m) {
		return false
	}
	p.Model.saving.anonymise = p.controls.Anonymise
	p.Apply(movedPlayback{isHeld: p.isClipping()})
	return true
}

func (p *Page) isClipping() bool { return p.controls != nil && p.controls.IsClipping() }

// Key implements [screen.Keyed]. The stage has the other keys.
func (p *Page) Key(name string) screen.Msg {
	if name == "Escape" && p.isClipping() {
		return replayer.ToggleClip{}
	}
	return nil
}

func (p *Page) clipButton() *dom.Node { return replayer.ClipButton(&p.Context, p.isClipping()) }
