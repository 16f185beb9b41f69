package editor

import (
	"strings"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// Language is the language that the editor translates into.
var Language = scenarios.Languages[1]

// translationState is what the editor knows about [Model.Prose].
type translationState struct {
	template   string // the English that a new translation started with
	source     string // the scenario beside which the host looks for a translation
	applied    string // the user's translation that [Model.File] has accepted, or ""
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
	// FetchingTranslation says that the host looks for a translation beside the scenario at Source.
	FetchingTranslation struct{ Source string }
	// FetchedTranslation ends that search. Text is "" if the file does not exist, or if there is an Error.
	FetchedTranslation struct{ Name, Text, Error string }
	// TranslationsLoaded says that the translations of the built-in lessons have been downloaded.
	TranslationsLoaded struct{}
)

// SetTranslation is the effect that writes the translation's text area.
type SetTranslation struct{ Text string }

func (e SetTranslation) String() string { return "put beside " + effect.Short(e.Text) }

func (m *Model) updateTranslation(msg any) {
	switch msg := msg.(type) {
	case Translate:
		m.toggleTranslation()
	case TypedTranslation:
		m.skipRenderOfKey()
		if msg.Text != m.Prose && !m.Asks {
			m.Prose = msg.Text
			m.changed() // or else a reload would restore the lesson's own translation
			m.runLater()
		}
	case OpenTranslation:
		m.Beside, m.Asks, m.translation.fetchError = true, false, nil
		m.changed()
		m.setTranslation(msg.Text)
		m.runLater()
	case FetchedTranslation:
		m.fetched(msg)
	case FetchingTranslation:
		m.Asks = true
		m.translation.source = msg.Source
		m.checkTranslation()
	case TranslationsLoaded:
		m.useKnownTranslation()
	}
}

// AwaitsTranslation reports whether the editor waits for the translation beside the scenario at source.
func (m *Model) AwaitsTranslation(source string) bool {
	return m.Asks && m.translation.source == source
}

// TranslationFile returns the name under which the translation is saved.
func (m *Model) TranslationFile() string {
	name := "scenario"
	if m.File != nil {
		name = m.File.ID
	}
	return name + "." + Language + ".md"
}

// editedProse returns the translation, or "" if it still holds the English.
func (m *Model) editedProse() string {
	if m.Prose == m.translation.template {
		return ""
	}
	return m.Prose
}

// useKnownTranslation replaces a translation that is empty, or that still holds the English.
func (m *Model) useKnownTranslation() {
	if m.File == nil || m.editedProse() != "" {
		return
	}
	if known := m.knownTranslation(); known != "" {
		m.Prose = known
		m.translation.template = ""
		m.checkTranslation()
		m.emit(SetTranslation{known})
	}
}

// knownTranslation returns the translation of the built-in lesson that was opened, or "".
func (m *Model) knownTranslation() string {
	builtIn, _ := scenarios.Files(m.lesson + "." + Language + ".md") // it may not be downloaded yet
	return builtIn
}

// checkTranslation applies the translation to the scenario. An invalid translation leaves the English.
func (m *Model) checkTranslation() {
	m.Lacks, m.translation.applied = m.translation.fetchError, ""
	if m.Asks {
		m.Lacks = tell.Message("edit.asks")
		return
	}
	if m.File == nil || m.Prose == "" {
		return
	}
	if err := m.File.Translate("", Language, m.Prose); err != nil {
		m.Lacks = tell.Message("edit.prose.bad", "why", describe(err))
		return
	}
	if m.Prose != m.translation.template {
		m.translation.applied = m.Prose
	}
	if m.Shown { // the run on the stage has the same texts
		m.staged.prose = m.translation.applied
	}
	if ids := m.File.Missing(Language); len(ids) > 0 {
		m.Lacks = tell.Message("edit.lacks", "ids", strings.Join(ids, ", "))
	}
}

func (m *Model) fetched(msg FetchedTranslation) {
	m.Asks = false
	if msg.Error != "" {
		m.translation.fetchError = tell.Message("edit.unsure", "file", text.Visible(msg.Name), "why", msg.Error)
	}
	if msg.Text != "" {
		m.setTranslation(msg.Text)
		return
	}
	m.checkTranslation()
	if m.Beside {
		m.showTranslation()
	}
}

func (m *Model) setTranslation(text string) {
	m.Prose, m.translation.template = text, ""
	m.checkTranslation()
	if m.Origin == "" {
		m.shareLater()
	}
	if m.Beside {
		m.emit(SetTranslation{text})
	}
}

func (m *Model) toggleTranslation() {
	m.Beside = !m.Beside
	if m.Beside {
		m.showTranslation()
	}
}

// showTranslation writes the text area. A new translation starts with the English.
func (m *Model) showTranslation() {
	if m.Prose == "" && m.File != nil && !m.Asks {
		m.translation.template = m.File.Prose(Language)
		m.Prose = m.translation.template
	}
	m.emit(SetTranslation{m.Prose})
}
