package router

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

type (
	// Resized reports the sizes of the window and the stage, in px.
	Resized struct{ W, H, BoxW, BoxH float64 }
	// Preferred reports the preferences of the user's system.
	Preferred struct {
		Prefs   screen.Prefs
		Reduced bool
	}
	// Started reports that the app has loaded, so animations can start.
	Started struct{}
)

func (m Resized) do(r *Router) {
	r.Window.W, r.Window.H = m.W, m.H
	r.Window.BoxW, r.Window.BoxH = m.BoxW, m.BoxH
}

// languageKey names the language that the user chose last in the browser's storage. boot.js reads it too.
const languageKey = "informerscope.lang"

func (m Preferred) do(r *Router) {
	r.Prefs = m.Prefs
	r.Window.Reduced = m.Reduced
	if lang := r.Kept(languageKey); slices.Contains(text.Langs(), lang) {
		r.Prefs.Lang = lang
	}
}

func (Started) do(r *Router) {
	r.Window.Painter = true
	r.Transport.Autoplay()
}

type (
	// Language switches the language.
	Language struct{ To string }
	// NextTheme cycles through the system's theme, its opposite and high contrast.
	NextTheme struct{}
)

func (m Language) do(r *Router) {
	r.Hash.Lang = m.To
	if r.translations == screen.DownloadFailed {
		r.translations = screen.NotRequested
		r.Say(nil, false)
	}
	r.Emit(effect.Keep{Name: languageKey, Text: m.To})
	if r.InTurn() { // the step's label is in the old language
		r.send(stage.OpenDetour{Turn: r.Hash.Turn})
	}
	r.Editor.Notify(editor.LanguageChanged{})
	r.Files.BesideIt()
}

func (NextTheme) do(r *Router) {
	switch {
	case r.Hash.Theme == "hc":
		r.Hash.Theme = ""
	case r.Hash.Theme != "":
		r.Hash.Theme = "hc"
	case r.Prefs.Dark:
		r.Hash.Theme = "light"
	default:
		r.Hash.Theme = "dark"
	}
}

const translationsWhat = "translations"

// wantTranslations requests the translations if the page needs them. Search covers every language,
// and the editor shows a lesson's translation.
func (r *Router) wantTranslations() {
	isSearching := r.Search.Lookup.Panel != "" || r.Search.Query != ""
	needed := r.ChosenLang() == screen.Translation || isSearching || r.Shows(r.Editor)
	if needed && !ondemand.Translations.Available() && r.translations == screen.NotRequested {
		r.translations = screen.Requested
		r.Emit(effect.Get{What: translationsWhat, URL: r.Env.Web + ondemand.Translations.File})
	}
}

// awaitsLang reports whether the page is about to change to the chosen language.
func (r *Router) awaitsLang() bool {
	return r.translations == screen.Requested && r.Lang() != r.ChosenLang()
}

func (r *Router) gotTranslations(m effect.Got) {
	reason := cmp.Or(m.Reason, "HTTP "+strconv.Itoa(m.Code))
	if m.Code == 200 {
		if err := ondemand.Translations.Load(string(m.Body)); err != nil {
			reason = err.Error()
		}
	}
	if !ondemand.Translations.Available() {
		r.translations = screen.DownloadFailed
		if r.ChosenLang() == screen.Translation {
			r.Say(tell.Message("translations.failed", "why", reason), true)
		}
		return
	}
	r.Editor.Notify(editor.LanguageChanged{})
	r.Files.BesideIt()
	r.Editor.Notify(editor.TranslationsLoaded{})
	r.Editor.Notify(editor.Downloaded{})
}

// CloseNotice dismisses the notice.
type CloseNotice struct{}

func (CloseNotice) do(r *Router) { r.Say(nil, false) }

// PrintIgnored says that the browser did not start printing.
type PrintIgnored struct{}

func (PrintIgnored) do(r *Router) { r.Say(tell.Message("page.printIgnored"), false) }

func (r *Router) hidden(m effect.Hidden) {
	r.Window.Hidden = m.On
	if r.HasTimer("class") && !m.On {
		r.Class.Apply(class.Reconnect{})
	}
	r.Live.Apply(m)
}
