package editor

import "github.com/informerscope/informerscope/internal/ui/effect"

// MaxLink limits the compressed text and translation in a link, in bytes.
const MaxLink = 8 << 10

// link is the compressed text that the page's URL carries.
type link struct {
	text, translation string
	requests          int  // the number of the last Compress
	stale             bool // the user has typed since then
}

type (
	// Share is the message that puts the text into the link.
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
// false if the link needs neither, because it names the text's source or the text is empty or the example.
func (m *Model) Carried() (text, translation string, ok bool) {
	isOwn := m.Text != "" && m.Text != example
	return m.link.text, m.link.translation, m.Origin == "" && isOwn
}

// skipRenderOfKey leaves the page as it is, unless its URL has or names the text from before the key. A reload would open
// that text instead of the draft.
func (m *Model) skipRenderOfKey() {
	if isInURL := m.Origin != "" || m.link.text != ""; !isInURL {
		m.emit(effect.SkipRender{})
	}
}

func (m *Model) shareLater() {
	m.link.stale = true
	m.emit(effect.Timer{Name: ShareTimer, After: shareDelay})
}

func (m *Model) share() {
	m.link.requests++
	m.link.stale = false
	m.emit(effect.StopTimer(ShareTimer))
	m.emit(Compress{N: m.link.requests, Text: m.Text, Prose: m.editedProse()})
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
