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

// Link is the compressed text that the page's URL carries.
type Link struct {
	TooLong  bool // the text does not fit
	TextOnly bool // the text fits, but not with its translation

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

// Carried returns the compressed text and translation, each "" until it is ready or if it does not fit. ok is
// false if the link needs neither, because it names the text's source or the text is the example.
func (m *Model) Carried() (text, translation string, ok bool) {
	return m.Link.text, m.Link.translation, m.Origin == "" && m.Text != m.example
}

func (m *Model) shareLater() {
	m.Link.stale = true
	m.emit(effect.Timer{Name: ShareTimer, After: shareDelay})
}

func (m *Model) share() {
	m.Link.requests++
	m.Link.stale = false
	m.emit(effect.StopTimer(ShareTimer))
	t := m.Translation
	request := Compress{N: m.Link.requests, Text: m.Text}
	if t.Text != t.Template {
		request.Prose = t.Text
	}
	m.emit(request)
	m.store(TextKey, "", m.Text)
	// Otherwise the stored translation stays. It may belong to this text, which is invalid for the moment.
	if m.File != nil && t.Text != "" {
		m.store(TranslationKey, m.File.ID+"\n", t.Text)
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
	link := &m.Link
	if outdated := msg.N != link.requests || link.stale || m.Origin != ""; outdated {
		m.emit(effect.SkipRender{})
		return
	}
	link.TooLong = len(msg.Text) > MaxLink
	link.TextOnly = !link.TooLong && len(msg.Text)+len(msg.Prose) > MaxLink
	switch {
	case link.TooLong:
	case link.TextOnly:
		link.text, link.translation = msg.Text, ""
	default:
		link.text, link.translation = msg.Text, msg.Prose
	}
}
