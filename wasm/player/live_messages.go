package player

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func (p *Player) got(m effect.Got) {
	if lang, ok := strings.CutPrefix(m.What, noteWhat); ok {
		p.noted(lang, m)
		return
	}
	if m.What == translationsWhat {
		p.gotTranslations(m)
		return
	}
	if m.What == listingsWhat {
		p.sourcePanel.Load(string(m.Body))
		resumeShare(p)
		return
	}
	if m.What == sourceWhat {
		p.gotSource(m)
		return
	}
	if m.What == standaloneWhat {
		p.saveStandalone(m)
		return
	}
	if m.What == "class" {
		p.updateClass(class.Probed{Run: m.Run, Status: m.Code})
		return
	}
	p.quiet = p.toLive(m)
}

func (p *Player) hidden(m effect.Hidden) {
	p.Window.Hidden = m.On
	if p.timers["class"] && !m.On {
		p.updateClass(class.Reconnect{})
	}
	p.toLive(m)
}
