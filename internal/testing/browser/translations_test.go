//go:build browser

package browser

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/scenarios"
)

const translationRequests = `performance.getEntriesByType('resource').filter((e) => e.name.endsWith('/translations.txt')).length`

func TestTranslationsLoadWhenTheReaderChoosesChinese(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	site.File("/web/"+ondemand.Translations.File, http.StatusBadGateway, "text/plain", "sorry")
	p := Open(t, site.URL+"/#s=first-light&lang=en", Options{WebGL: true, Width: 1280, Height: 800, DPR: .5, ReducedMotion: true, Allow: []string{"Failed to load resource"}}).Ready()
	lesson := scenarios.Find("first-light")
	has(p, ".kick", lesson.Text("en", "title"))
	p.Settle()
	english := p.Picture()
	if n := Eval[int](p, translationRequests); n != 0 {
		t.Errorf("an English page requested the translations %d times", n)
	}

	p.Key("/") // a search before the translations arrive must not keep its English results
	p.Wait("document.activeElement.id === 'search'")
	Eval[bool](p, `(e => (e.value = 'RetryOnConflict', e.dispatchEvent(new Event('input', {bubbles: true}))))(document.activeElement)`)
	const term = "#lookup [data-term=conflict] dt"
	has(p, term, scenarios.TermNamed("conflict").Names("en")[0])
	p.Click("lookup-close")

	p.Click("lang")
	has(p, "body", "The Chinese texts could not be loaded: HTTP 502")
	has(p, ".kick", lesson.Text("en", "title"))

	bundle, err := os.ReadFile(filepath.Join(Root(t), "web", ondemand.Translations.File))
	if err != nil {
		t.Fatal(err)
	}
	site.File("/web/"+ondemand.Translations.File, http.StatusOK, "text/plain", string(bundle))
	p.Click("lang")
	has(p, ".kick", lesson.Text("zh", "title"))
	p.Wait(`document.documentElement.lang === 'zh-Hans' && !document.body.innerText.includes('HTTP 502')`)
	p.PictureAfter(english)
	p.Click("search")
	p.Wait(`/\p{Script=Han}/u.test(document.querySelector('#lookup [data-term=conflict] dd p')?.innerText)`)

	exercise := scenarios.Exercises()[0]
	Eval[bool](p, `(location.hash = 'ex=`+exercise.ID+`&lang=zh') !== ''`)
	has(p, "body", exercise.Text("zh", "title"))
}

func TestAnEnglishPageSearchesAndEditsTheTranslations(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	p := Open(t, site.URL+"/#s=first-light&lang=en", Options{ReducedMotion: true}).Ready()
	p.Key("/")
	p.Wait("document.activeElement.id === 'search'")
	Eval[bool](p, `(e => (e.value = '`+scenarios.Find("conflict").Text("zh", "title")+`', e.dispatchEvent(new Event('input', {bubbles: true}))))(document.activeElement)`)
	p.Wait("document.querySelector('#lookup .hits a')?.href.includes('s=conflict')")

	p = Open(t, site.URL+"/#s=first-light&lang=en", Options{ReducedMotion: true}).Ready()
	Eval[bool](p, `(location.hash = 'p=edit&s=first-light&lang=en') !== ''`)
	p.Click("beside")
	p.Wait(`document.querySelector('#edit-prose')?.value.includes('初始列表')`)
}
