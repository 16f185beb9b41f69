package playground

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/drafts"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// A draft key holds only the last work of any tab. Each exercise also has a list of drafts, and the controllers share
// one. It keeps the work that another tab, a link or Start over replaces.

// draftList returns the drafts of the open exercise, or else of the controllers.
func (p *Page) draftList() *drafts.List {
	name := ownProgramKey
	if h := p.Head(); h != nil && h.Exercise != nil {
		name = p.draftKey(h.Exercise)
	}
	if p.list == nil || name != p.listName {
		p.list, p.listName = drafts.New(&p.Context, name), name
	}
	return p.list
}

// listed returns the work under a key as the list has it.
func (d draft) listed(key string) drafts.Draft {
	text := cmp.Or(d.typed, d.program, d.commands, d.branches)
	if text == "" {
		return drafts.Draft{}
	}
	listed := drafts.Draft{Text: text, With: d.String()}
	if preset, ok := strings.CutPrefix(key, ownProgramKey+"."); ok {
		listed.Of = preset
	}
	return listed
}

// listLastWork adds the work under a key to the list, because it is about to be replaced.
func (p *Page) listLastWork(key string) { p.draftList().Add(parseDraft(p.Kept(key)).listed(key)) }

// saveToList stores a change to the open work in the list.
func (p *Page) saveToList(key string, d draft) {
	list := p.draftList()
	p.listLastWork(key)
	if list.Current().With != p.draft.String() { // it is the first change since the work was opened
		list.Open(p.draft.listed(key))
	}
	if p.isStartedOver {
		p.isStartedOver = false
		list.Detach()
	}
	if isTooLong := len(d.String()) > maxDraft; !isTooLong {
		list.Save(d.listed(key))
	}
}

// RescueDraft keeps the work of this tab if another tab has continued the same draft.
func (p *Page) RescueDraft() {
	if p.list != nil {
		p.list.Rescue()
	}
}

// draftsMenu returns the menu of drafts, or nil if it would offer only the open work.
func (p *Page) draftsMenu() *dom.Node {
	key := p.draftKey(p.Head().Exercise)
	if shown := p.draft.listed(key); key != "" && p.draftList().HasOther(shown) {
		return p.draftList().Menu(shown)
	}
	return nil
}

// openDraft continues the work of a draft from the menu.
func (p *Page) openDraft(d drafts.Draft) {
	work, h := parseDraft(d.With), &p.Hash
	h.Program, h.Inline, h.If = cmp.Or(work.program, d.Of), work.commands, work.branches
	h.Step = route.Newest
	key := p.draftKey(p.Head().Exercise)
	p.listLastWork(key)
	p.draftList().Add(d)
	p.Emit(effect.Keep{Name: key, Text: d.With, Tab: h.File})
	p.rest()
	p.replayLink()
}

// deleteDraft also deletes the draft where it is the last work.
func (p *Page) deleteDraft(m drafts.Delete) {
	p.draftList().Update(m)
	key := programKey(cmp.Or(m.Draft.Of, m.Draft.Text))
	if x := p.Head().Exercise; x != nil {
		key = p.draftKey(x)
	}
	if p.Kept(key) == m.Draft.With {
		p.Emit(effect.Keep{Name: key, Tab: p.Hash.File})
	}
}
