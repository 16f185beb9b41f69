package editor

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/ui/effect"
)

// The keys in the tab's storage. The translation is stored after a line with the scenario's id.
const (
	TextKey        = "informerscope.draft"
	TranslationKey = "informerscope.draft.prose"
	earlierKey     = "informerscope.draft.earlier"
)

// maxStored limits a stored text, in bytes.
const maxStored = 2 << 20

type (
	// startOver replaces the text with the example.
	startOver struct{}
	// restoreDraft opens the draft that another text replaced.
	restoreDraft struct{}
)

// Draft returns the text to open if the link names none: the user's own text, or else the one that was open last.
func (m *Model) Draft(env Env) string {
	if m.Origin != "" {
		return cmp.Or(env.Stored(TextKey), m.Text)
	}
	return cmp.Or(m.Text, env.Stored(TextKey))
}

// setDraftAside keeps the stored draft if another text has been opened, because typing will overwrite it.
func (m *Model) setDraftAside(env Env) {
	m.earlier = env.Stored(earlierKey)
	if draft := env.Stored(TextKey); draft != "" && draft != m.Text {
		m.earlier = draft
		m.store(earlierKey, "", draft)
	}
}

func (m *Model) startOver(env Env) {
	m.emit(Changed{})
	m.open(env, Open{})
	m.store(TextKey, "", "")
}

// storeTranslation leaves the stored translation if there is no new one. It may belong to this text, which is
// invalid for the moment.
func (m *Model) storeTranslation() {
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
