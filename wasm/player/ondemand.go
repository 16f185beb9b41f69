package player

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/ondemand"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/tell"
)

// The names of the requests for the bundles.
const (
	translationsWhat = "translations"
	sourceWhat       = "source"
)

// download is the state of the request for a bundle.
type download int

const (
	notRequested download = iota
	requested
	downloadFailed // choosing the language or the source's tab requests the bundle again
)

// chosenLang is the language of the link, or else the reader's.
func (p *Player) chosenLang() string { return cmp.Or(p.Hash.Lang, p.Prefs.Lang) }

// Lang is the language of the link, or the reader's. It is English until the translations arrive.
func (p *Player) Lang() string {
	if lang := p.chosenLang(); lang != editor.Language || ondemand.Translations.Available() {
		return lang
	}
	return "en"
}

// wantTranslations requests the translations if the page needs them. Search covers every language,
// and the editor shows a lesson's translation.
func (p *Player) wantTranslations() {
	needed := p.chosenLang() == editor.Language || p.Lookup.Panel != "" || p.Find != "" || p.Hash.Page == "edit"
	if needed && !ondemand.Translations.Available() && p.translations == notRequested {
		p.translations = requested
		p.emit(Get{What: translationsWhat, URL: p.env.Web + ondemand.Translations.File})
	}
}

// wantSource requests the simulator's source for the code pane.
func (p *Player) wantSource() {
	if p.HasCode() && !ondemand.Source.Available() && p.sourceDownload == notRequested {
		p.sourceDownload = requested
		p.emit(Get{What: sourceWhat, URL: p.env.Web + ondemand.Source.File})
	}
}

// awaitsLang reports whether the page is about to change to the chosen language.
func (p *Player) awaitsLang() bool {
	return p.translations == requested && p.Lang() != p.chosenLang()
}

func (p *Player) gotTranslations(m effect.Got) {
	reason := cmp.Or(m.Reason, "HTTP "+strconv.Itoa(m.Code))
	if m.Code == 200 {
		if err := ondemand.Translations.Load(string(m.Body)); err != nil {
			reason = err.Error()
		}
	}
	if !ondemand.Translations.Available() {
		p.translations = downloadFailed
		if p.chosenLang() == editor.Language {
			p.say(tell.Message("translations.failed", "why", reason), true)
		}
		return
	}
	p.notifyEditor(editor.LanguageChanged{})
	p.besideIt()
	p.notifyEditor(editor.TranslationsLoaded{})
}

func (p *Player) gotSource(m effect.Got) {
	if m.Code != 200 || ondemand.Source.Load(string(m.Body)) != nil {
		if p.HasCode() && !p.OwnCode() {
			p.say(tell.Message("code.failed"), true)
		}
		p.sourceDownload = downloadFailed // the pane shows the sample controller instead
	}
}
