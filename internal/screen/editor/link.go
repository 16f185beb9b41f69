package editor

import "github.com/informerscope/informerscope/internal/ui/effect"

// The keys in the tab's storage. The translation is stored after a line with the scenario's id.
const (
	TextKey        = "informerscope.draft"
	TranslationKey = "informerscope.draft.prose"
)

const (
	// MaxLink limits the compressed text and translation in a link, in bytes.
	MaxLink   = 8 << 10
	maxStored = 2 << 20
)

// link is the compressed text that the page's URL carries.
type link struct {
	text, translation string
	requests          int  // the number of the last Compress
	stale             bool // the user has typed since then
}

type (
	// Share is the message that stores the text for a reload, and puts it into the link.
	Share struct{}
	// Compress is the effect that compresses a text and its translation. The host answers with [Compressed].
	Compress struct {
		N           int
		Text, Prose string
	}
	// Compressed is the message with the result of the [Compress] that has the same N.
	Compressed Compress
)

func (e Compress) String() string {
	if e.Prose != "" {
		return "pack " + effect.Short(e.Text) + " and " + effect.Short(e.Prose)
	}
	return "pack " + effect.Short(e.Text)
}

// Carried returns the compressed text and translation, each "" until it is ready or if it does not fit. ok is
// false if the link needs neither, because it names the text's source or the text is the example.
func (m *Model) Carried() (text, translation string, ok bool) {
	return m.link.text, m.link.translation, m.Origin == "" && m.Text != m.example
}

func (m *Model) shareLater() {
	m.link.stale = true
	m.emit(effect.Timer{Name: ShareTimer, After: shareDelay})
}

func (m *Model) share() {
	m.link.requests++
	m.link.stale = false
	m.emit(effect.StopTimer(ShareTimer))
	request := Compress{N: m.link.requests, Text: m.Text}
	if m.Prose != m.translation.template {
		request.Prose = m.Prose
	}
	m.emit(request)
	m.store(TextKey, "", m.Text)
	// Otherwise the stored translation stays. It may belong to this text, which is invalid for the moment.
	if m.File != nil && m.Prose != "" {
		m.store(TranslationKey, m.File.ID+"\n", m.Prose)
	}
}

// store saves a text after a header, or deletes the key if the text is too long.
func (m *Model) store(key, header, text string) {
	store := effect.Keep{Tab: true, Name: key}
	if len(text) <= maxStored {
		store.Text = header + text
	}
	m.emit(store)
}

func (m *Model) compressed(msg Compressed) {
	link := &m.link
	if outdated := msg.N != link.requests || link.stale || m.Origin != ""; outdated {
		m.emit(effect.SkipRender{})
		return
	}
	m.Long = len(msg.Text) > MaxLink
	m.Alone = !m.Long && len(msg.Text)+len(msg.Prose) > MaxLink
	switch {
	case m.Long:
	case m.Alone:
		link.text, link.translation = msg.Text, ""
	default:
		link.text, link.translation = msg.Text, msg.Prose
	}
}
