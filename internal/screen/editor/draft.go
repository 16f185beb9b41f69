package editor

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/drafts"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

const (
	listName = "informerscope.editor"
	// tabDraftKey and lastDraftKey hold the key of the draft that was written last: in this tab, and in any tab.
	tabDraftKey  = listName + ".open"
	lastDraftKey = listName + ".last"
	// noDraft is their value after Start over.
	noDraft = "none"
)

// The keys of the tab's own copy. It has the draft that the shared storage has refused, or the drafts of an earlier
// version of the app. The translation is stored after a line with the scenario's id.
const (
	TextKey        = "informerscope.draft"
	TranslationKey = "informerscope.draft.prose"
	earlierKey     = "informerscope.draft.earlier"
)

// startOver replaces the text with the example.
type startOver struct{}

// ownDrafts is the editor's part of the browser's storage.
type ownDrafts struct {
	list       *drafts.List
	isImported bool
	imported   []effect.Keep // restores the tab's copy if the list cannot take it
	isUnsaved  bool          // only the tab's copy has the open draft
}

func (p *Page) draftList() *drafts.List {
	if p.drafts.list == nil {
		p.drafts.list = drafts.New(&p.Context, listName)
	}
	return p.drafts.list
}

func (m *Model) draft() drafts.Draft { return drafts.Draft{Text: m.Text, With: m.editedProse()} }

// ownText returns what to open if the link names no text: the user's own, or else the text that was open last.
func (p *Page) ownText() (text, translation string) {
	if m := &p.Model; m.Origin == "" && m.Text != "" {
		return m.Text, ""
	}
	key := p.Kept(tabDraftKey)
	if isPrivate := !p.Hash.Embed && !p.hasAudience(); isPrivate { // an audience must not see another tab's text unasked
		key = cmp.Or(key, p.Kept(lastDraftKey))
	}
	d, _ := p.draftList().At(key)
	return cmp.Or(d.Text, p.Model.Text), d.With
}

// openText replaces the text. It becomes a draft at once, unless a link has it.
func (p *Page) openText(open Open) {
	list := p.draftList()
	isNew := open.Text != p.Model.Text && open.Lesson == ""
	if isNew && open.Translation == "" { // a link or a file can have the text of a draft without its translation
		open.Translation = list.WithText(open.Text).With
	}
	p.Apply(open)
	d := p.Model.draft()
	if d == list.Current() { // the user is back, and may have deleted the draft in another tab
		return
	}
	p.drafts.isUnsaved = false
	isOwn := p.Model.Origin == "" && open.Text != "" && d != drafts.Draft{Text: example}
	if isOwn {
		list.Add(d)
	}
	if list.Open(d); isOwn {
		p.markLastDraft()
	}
}

// openDraft opens a draft from the menu, or the example if d is blank.
func (p *Page) openDraft(d drafts.Draft) {
	p.unlinkSource()
	p.Model.Prose = "" // another draft can have the same text
	p.draftList().Add(d)
	p.Apply(Open{Text: d.Text, Translation: d.With})
	p.draftList().Open(d)
	p.drafts.isUnsaved = false
	p.markLastDraft()
}

func (p *Page) startOver() { p.openDraft(drafts.Draft{}) }

func (p *Page) saveDraft() {
	if p.drafts.isUnsaved { // NotStored writes them again if the storage is still full
		p.Emit(effect.Keep{Tab: true, Name: TextKey})
		p.Emit(effect.Keep{Tab: true, Name: TranslationKey})
	}
	p.drafts.imported, p.drafts.isUnsaved = nil, false
	p.draftList().Save(p.Model.draft())
	p.markLastDraft()
}

// markLastDraft makes a reload and a new tab open the current draft.
func (p *Page) markLastDraft() {
	key := cmp.Or(p.draftList().Key(), noDraft)
	for _, keep := range []effect.Keep{{Name: tabDraftKey, Text: key, Tab: true}, {Name: lastDraftKey, Text: key}} {
		if p.Kept(keep.Name) != key {
			p.Emit(keep)
		}
	}
}

// RescueDraft keeps the text of this tab if another tab has continued the same draft.
func (p *Page) RescueDraft() {
	if list := p.draftList(); list.Rescue() {
		p.Emit(effect.Keep{Name: tabDraftKey, Text: list.Key(), Tab: true})
	}
}

// NotStored keeps a refused draft in the tab's storage, and reports whether the key is the editor's.
func (p *Page) NotStored(m screen.NotStored) bool {
	if !slices.Contains(drafts.Keys(listName), m.Name) {
		return m.Name == lastDraftKey
	}
	for _, keep := range p.drafts.imported {
		p.Emit(keep)
	}
	p.drafts.imported = nil
	if list := p.draftList(); m.Name == list.Key() {
		d := list.Current()
		p.drafts.isUnsaved = true
		p.Emit(effect.Keep{Tab: true, Name: TextKey, Text: d.Text})
		if d.With != "" {
			p.Emit(effect.Keep{Tab: true, Name: TranslationKey, Text: idOf(d.Text) + "\n" + d.With})
		}
	}
	return true
}

// importTabCopy moves the tab's copy into the list, once after each load of the page.
func (p *Page) importTabCopy() {
	if p.drafts.isImported {
		return
	}
	p.drafts.isImported = true
	take := func(key string) string {
		text := p.Kept(key)
		if text != "" {
			p.drafts.imported = append(p.drafts.imported, effect.Keep{Tab: true, Name: key, Text: text})
			p.Emit(effect.Keep{Tab: true, Name: key})
		}
		return text
	}
	list := p.draftList()
	last, earlier := drafts.Draft{Text: take(TextKey)}, drafts.Draft{Text: take(earlierKey)}
	id, translation, _ := strings.Cut(take(TranslationKey), "\n")
	switch {
	case translation == "":
	case last.Text != "" && idOf(last.Text) == id:
		last.With = translation
	case earlier.Text != "" && idOf(earlier.Text) == id:
		earlier.With = translation
	default: // its scenario is gone
		list.Add(drafts.Draft{Text: "id: " + id + "\n", With: translation})
	}
	if earlier.Text != last.Text {
		list.Add(earlier)
	}
	if last.Text != "" {
		list.Add(last)
		list.Open(last)
		p.markLastDraft()
	}
}

// idOf returns the id of a scenario. The text can be invalid.
func idOf(text string) string {
	if l, err := figure.Parse("", text); err == nil {
		return l.ID
	}
	return readBlock(text).Settings["id"]
}
