package editor

import (
	"strings"

	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Language is the language that the editor translates into.
var Language = scenarios.Languages[1]

// Translation is the scenario's text in [Language].
type Translation struct {
	Text     string
	Template string      // the English that a new translation started with
	Visible  bool        // its text area is open
	Status   tell.Saying // what it lacks, or why it is invalid
	// Fetching is true while the host looks for a translation beside the scenario at Source. The user
	// cannot start a translation meanwhile, because saving it could overwrite the existing one.
	Fetching bool
	Source   string

	fetchError tell.Saying
}

// The messages about the translation.
type (
	// Translate opens or closes the translation's text area.
	Translate struct{}
	// TypedTranslation is the content of that text area.
	TypedTranslation struct{ Text string }
	// OpenTranslation is a file that the user has chosen.
	OpenTranslation struct{ Text string }
	// FetchedTranslation ends [Translation.Fetching]. Text is "" if the file does not exist, or if there is an Error.
	FetchedTranslation struct{ Name, Text, Error string }
	// CheckTranslation updates [Translation.Status] after the host has changed the translation.
	CheckTranslation struct{}
)

// SetTranslation is the effect that writes the translation's text area.
type SetTranslation struct{ Text string }

func (m *Model) updateTranslation(msg any) {
	t := &m.Translation
	switch msg := msg.(type) {
	case Translate:
		m.toggleTranslation()
	case TypedTranslation:
		m.emit(effect.SkipRender{})
		if msg.Text != t.Text && !t.Fetching {
			t.Text = msg.Text
			m.changed() // or else a reload would restore the lesson's own translation
			m.runLater()
		}
	case OpenTranslation:
		t.Visible, t.Fetching, t.fetchError = true, false, nil
		m.changed()
		m.setTranslation(msg.Text)
		m.runLater()
	case FetchedTranslation:
		m.fetched(msg)
	case CheckTranslation:
		m.checkTranslation()
	}
}

// KnownTranslation returns the translation of the built-in lesson that was opened, or else the stored
// translation of a scenario with that id.
func (m *Model) KnownTranslation(env Env, id string) string {
	if builtIn, err := scenarios.Files(m.lesson + "." + Language + ".md"); err == nil {
		return builtIn
	}
	storedID, stored, _ := strings.Cut(env.Stored(TranslationKey), "\n")
	if storedID == id && m.Origin == "" {
		return stored
	}
	return ""
}

// checkTranslation applies the translation to the scenario. An invalid translation leaves the English.
func (m *Model) checkTranslation() {
	t := &m.Translation
	t.Status = t.fetchError
	if t.Fetching {
		t.Status = tell.Message("edit.asks")
		return
	}
	if m.File == nil || t.Text == "" {
		return
	}
	if err := m.File.Translate("", Language, t.Text); err != nil {
		t.Status = tell.Message("edit.prose.bad", "why", describe(err))
	} else if ids := m.File.Missing(Language); len(ids) > 0 {
		t.Status = tell.Message("edit.lacks", "ids", strings.Join(ids, ", "))
	}
}

func (m *Model) fetched(msg FetchedTranslation) {
	t := &m.Translation
	t.Fetching = false
	if msg.Error != "" {
		t.fetchError = tell.Message("edit.unsure", "file", text.Visible(msg.Name), "why", msg.Error)
	}
	if msg.Text != "" {
		m.setTranslation(msg.Text)
		return
	}
	m.checkTranslation()
	if t.Visible {
		m.showTranslation()
	}
}

func (m *Model) setTranslation(text string) {
	t := &m.Translation
	t.Text, t.Template = text, ""
	m.checkTranslation()
	if m.Origin == "" {
		m.shareLater()
	}
	if t.Visible {
		m.emit(SetTranslation{text})
	}
}

func (m *Model) toggleTranslation() {
	m.Translation.Visible = !m.Translation.Visible
	if m.Translation.Visible {
		m.showTranslation()
	}
}

// showTranslation writes the text area. A new translation starts with the English.
func (m *Model) showTranslation() {
	t := &m.Translation
	if t.Text == "" && m.File != nil && !t.Fetching {
		t.Template = m.File.Prose(Language)
		t.Text = t.Template
	}
	m.emit(SetTranslation{t.Text})
}
