//go:build browser

package browser

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const editText = `document.querySelector('#edit-text').value`

// editor opens the editor, once its text is there.
func editor(t *testing.T, hash string, o Options) *Page {
	t.Helper()
	if o.Width == 0 {
		o.Width, o.Height = 1280, 800
	}
	o.ReducedMotion = true
	p := Open(t, Serve(t).URL+"/#p=edit"+hash, o).Ready()
	p.Wait(editText + ` !== ''`)
	return p
}

// typesInto writes a text into the editor as if it were typed, with the cursor at its end.
func typesInto(p *Page, text string) {
	p.T.Helper()
	Eval[bool](p, `(e => (e.focus(), e.value = `+strconv.Quote(text)+`, e.setSelectionRange(e.value.length, e.value.length), e.dispatchEvent(new Event('input', {bubbles: true})), true))(document.querySelector('#edit-text'))`)
}

// What is typed is played, what is wrong stands in a list that leads to its line, what happens is
// written, and the address brings all of it again.
func TestAScenarioIsPlayedAsItIsTyped(t *testing.T) {
	p := editor(t, "", Options{})
	p.Click("preview-steps")
	at(p, 0, 4, "en")
	const head = "id: x\nengines: classic atomic\nworkers: W1\nserver: p1@5\n\n"
	typesInto(p, head+"start\n\nrun until list\n----\nF=[p1:Added@5]")
	at(p, 2, 2, "en")
	has(p, ".marks", "Line 10: assertion failed on atomic.")
	Eval[bool](p, `(document.querySelector('.marks button').click(), true)`)
	p.Wait(`document.activeElement.matches('.cm-content') && document.querySelector('#edit-text').selectionStart === ` + editText + `.indexOf('F=')`)
	p.Click("run-all")
	has(p, ".ran", "classic: 1 of the assertions failed.")
	has(p, ".ran", "atomic: 1 of the assertions failed.")
	p.Click("fill")
	p.Wait(editText + `.includes('classic: F=[p1:[Replaced@5]]\natomic: F=[ReplacedAll(5 p1@5)]')`)
	p.Wait(editText + `.includes('start\n----\nq=[]')`)
	p.Wait(`document.querySelector('.marks').children.length === 0`)
	p.Wait(`location.hash.includes('iq=')`)
	was := Eval[string](p, editText)
	Eval[bool](p, "(window.before = true, sessionStorage.clear(), localStorage.clear(), location.reload(), true)")
	p.Wait(`!window.before && window.informerscope?.running && document.querySelector('#edit-text')?.value`)
	if is := Eval[string](p, editText); is != was {
		t.Errorf("the link brought\n%s\nwant\n%s", is, was)
	}
	typesInto(p, head+"start\n\nrun untill list\n")
	has(p, ".marks", "Line 8")
	at(p, 2, 2, "en") // the picture stays
	if bad := p.Errors(); len(bad) > 0 {
		t.Error(bad)
	}
}

// editorResult changes when the editor has run a new text.
const editorResult = `document.querySelector('.titled b').innerText + document.querySelector('.marks').innerText`

// excessiveScenarios ask for more work than the editor does.
var excessiveScenarios = []string{
	"id: x\nworkers: W1\nlimiter: base=1ns max=1ns\n\nworker W1 = get, requeue, done\nauto on\nAdd a\n+1000h Add b\n",
	"id: x\nworkers: W1\n" + strings.Repeat("\nAdd a{1..900}\n----\nq~=[...]\n\nAdd b{1..900}\n----\nq~=[...]\n", 60) + "\nW1 Get => b\n",
}

// retitled returns the editor's text with another title.
func retitled(p *Page) string {
	return strings.Replace(Eval[string](p, editText), "title: ", "title: Anew, ", 1)
}

// An edited lesson is played again, and a text that asks for too much still gets a result.
func TestWhatIsTypedFreezesNothing(t *testing.T) {
	p := editor(t, "&s=first-light", Options{})
	at(p, 0, 8, "en")
	for _, text := range append([]string{retitled(p)}, excessiveScenarios...) {
		before := Eval[string](p, editorResult)
		typesInto(p, text)
		p.Wait(editorResult + " !== " + strconv.Quote(before))
	}
}

const inRich = `document.querySelector('.cm-content')`

// What can stand there is offered while one types, what is wrong is marked in its line with what check
// says, and the line of the step that is shown is lit.
func TestTheRicherEditorOffersAndMarks(t *testing.T) {
	t.Parallel()
	p := editor(t, "&edit.show=steps", Options{})
	p.Wait(inRich)
	typesInto(p, "id: x\nworkers: W1\n\nAdd a\n----\nq=[b]\n\nAdd b\n----\n")
	p.Wait(`document.querySelector('.cm-lintRange-error')?.innerText === 'q=[b]'`)
	p.Wait(`document.querySelector('.cm-shown')?.innerText === 'Add b'`)
	Eval[bool](p, `(`+inRich+`.focus(), true)`)
	p.Key("q")
	p.Wait(`document.querySelector('.cm-tooltip-autocomplete')?.innerText.includes('q=[a b]')`)
	p.Key(kb.ArrowDown)
	p.Wait(`document.querySelector('.cm-completionInfo')?.innerText === 'queued keys, front first'`)
	Eval[bool](p, `(document.querySelector(".cm-tooltip-autocomplete li[aria-selected]").dispatchEvent(new MouseEvent("mousedown", {bubbles: true, cancelable: true})), true)`)
	p.Wait(editText + `.includes('q=[a b]') && location.hash.includes('iq=')`)
	has(p, ".marks button", "Line 6") // the error about the unfinished line is gone
	Eval[bool](p, `(document.querySelector('.marks button').click(), true)`)
	p.Wait(`document.querySelector('.cm-shown')?.innerText === 'Add a'`)
	p.Click("lang") // what a screen reader hears of it is said in the language that is chosen
	p.Wait(inRich + `.getAttribute('aria-label') === '场景的文本'`)
	if bad := p.Errors(); len(bad) > 0 {
		t.Error(bad)
	}
}

// A translation is written beside the text, says what it lacks, and is what the picture says in its language.
func TestATranslationIsWrittenBeside(t *testing.T) {
	t.Parallel()
	p := editor(t, "&s=first-light&step=1&lang=zh", Options{})
	p.Click("beside")
	const prose = `document.querySelector('#edit-prose')`
	p.Wait(prose + `.value.includes('# listed')`)
	Eval[bool](p, `(e => (e.value = e.value.replace('# list\n初始列表\n', '').replace('# listed\n**', '# listed\n**看：'), e.dispatchEvent(new Event('input', {bubbles: true})), true))(`+prose+`)`)
	has(p, ".editor > .said", "还没有翻译：list。")
	has(p, headline, "看：")
	p.Shot("edit-translation")
}

// Where the richer editor was not built, the text area serves.
func TestATextAreaServesWithoutTheRicherEditor(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	site.File("/web/dist/editor.js", http.StatusNotFound, "text/plain", "not built")
	p := Open(t, site.URL+"/#p=edit", Options{Allow: []string{"editor.js", "404"}}).Ready()
	p.Wait(editText + ` !== ''`)
	Eval[bool](p, `(document.querySelector('#edit-text').focus(), true)`)
	p.Key("id: x\n\nAd")
	has(p, ".marks", "Line 3")
	p.Wait(`document.querySelector('edit-post > img')?.checkVisibility()`) // the player is missing too
	if Eval[bool](p, inRich+` !== null || !document.querySelector('#edit-rich').hidden`) {
		t.Error("there is a richer editor that was not built")
	}
}

// On every width and in every dress the text lies within the window.
func TestTheEditorHasRoom(t *testing.T) {
	t.Parallel()
	for name, o := range map[string]Options{"edit-1280": {}, "edit-390": {Width: 390, Height: 844, Touch: true}} {
		p := editor(t, "&s=dirty-and-processing&step=3&lang=en", o)
		at(p, 3, 10, "en")
		if over := Eval[float64](p, `document.documentElement.scrollWidth - innerWidth`); over > 0 {
			t.Errorf("%s: %.0f px wider than the window", name, over)
		}
		p.Shot(name)
		p.Click("more")
		p.Click("theme")
		p.Key(kb.Escape) // the menu stays open, and can cover the header
		p.Click("lang")
		at(p, 3, 10, "zh")
		typesInto(p, "id: x\nworkers: W1\n\nAdd a\n----\nq=[b]")
		has(p, ".marks", "第 6 行")
		p.Shot(name + "-zh-dark")
	}
}

// inPreview is the figure in the editor's preview of a post.
const inPreview = `document.querySelector('#edit-figure[data-ready] > iframe')?.contentDocument.querySelector('informerscope-figure')?.shadowRoot`

// previewShows waits until the caption of the preview's current step has a text.
func previewShows(p *Page, text string) {
	p.T.Helper()
	p.Wait(inPreview + `?.querySelector('.shown .caption')?.textContent.includes(` + strconv.Quote(text) + `)`)
}

// recordsCopies puts what the page copies into window.copied. With window.deny, the browser refuses.
const recordsCopies = `navigator.clipboard.writeText = async text => { if (window.deny) throw new Error('denied'); window.copied = text };
	document.execCommand = () => false;`

func TestTheEditorShowsABlockAsAPostDoes(t *testing.T) {
	t.Parallel()
	p := editor(t, "&lang=en", Options{Before: recordsCopies})
	previewShows(p, "Done requeues tea")
	p.Click("copy-block")
	p.Wait(`window.copied === ` + strconv.Quote("```informerscope\nAdd tea\nW1 Get\nAdd tea\nW1 Done\n```"))
	p.Wait(`document.activeElement.dataset.act === 'copy-block'`)

	// The page itself computes the calls that the figure has not stored.
	Eval[bool](p, `(`+inPreview+`.querySelector('#try').click(), true)`)
	p.Wait(inPreview + `.querySelector('#calls input')?.checkVisibility()`)
	Eval[bool](p, `(form => (form.querySelector('input').value = 'mine', form.requestSubmit(), true))(`+inPreview+`.querySelector('#calls form'))`)
	previewShows(p, "mine")

	const block = "~~~informerscope\nfigure: deltafifo\ncode: true\ntheme: dark\nlang: zh\n~~~"
	typesInto(p, "\n"+block+"\n\n")
	p.Wait(inPreview + `?.querySelector('[lang^=zh][data-theme=dark].coding')`)
	p.Wait(`location.hash.includes('iq=')`)
	Eval[bool](p, "(window.before = true, sessionStorage.clear(), localStorage.clear(), location.reload(), true)")
	p.Wait(`!window.before && ` + inPreview + `?.querySelector('[lang^=zh].coding')`)

	typesInto(p, "```informerscope\nlesson: two-fifos\nengine: classic,atomc\n```")
	has(p, ".marks", `Line 3: engine "atomc"`)
	has(p, "edit-post .limit", "the last figure that could be drawn")
	p.Wait(`document.querySelector('.cm-lintRange-error')?.innerText === 'engine: classic,atomc'`)

	typesInto(p, "file: mine.iq")
	has(p, "edit-post .limit", "The editor has no folder")
	p.Wait(`!` + inPreview)
	Eval[bool](p, `window.deny = true`)
	p.Click("copy-block")
	p.Wait(`(f => f.id === 'edit-block' && f.value.slice(f.selectionStart, f.selectionEnd).includes('\nfile: mine.iq\n'))(document.activeElement)`)

	typesInto(p, "Add again")
	previewShows(p, "again")
	p.Click("preview-steps")
	at(p, 1, 1, "en")
	p.Click("preview-post")
	previewShows(p, "again")
	if bad := p.Errors(); len(bad) > 0 {
		t.Error(bad)
	}
}

func TestTheEditorCompletesOptions(t *testing.T) {
	t.Parallel()
	p := editor(t, "&lang=en", Options{})
	p.Wait(inRich)
	typesInto(p, "lesson: two-fifos\n")
	Eval[bool](p, `(`+inRich+`.focus(), true)`)
	p.Key("eng")
	has(p, ".cm-tooltip-autocomplete", "engine:")
	p.Key("ine: cl")
	has(p, ".cm-tooltip-autocomplete", "classic")
}

func TestTheHeaderLeadsToTheEditor(t *testing.T) {
	t.Parallel()
	const link = `[...document.querySelectorAll('.top nav a[href*="p=edit"]')].find(a => a.checkVisibility())`
	const isOnTop = `(a => a && (r => document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2) === a)(a.getBoundingClientRect()))(` + link + `)`
	for _, size := range [][2]int64{{1366, 768}, {640, 360}, {390, 844}, {320, 640}} {
		p := Open(t, Serve(t).URL+"/#s=first-light", Options{Width: size[0], Height: size[1], ReducedMotion: true}).Ready()
		for _, hash := range []string{"p=home&lang=en", "s=first-light&lang=en", "p=controller&lang=en", "p=play&lang=zh", "p=course&lang=zh"} {
			Eval[string](p, `location.hash = `+strconv.Quote(hash))
			Eval[bool](p, `new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))`)
			p.Wait(`document.querySelector('.top [data-act=more]')?.checkVisibility() && document.documentElement.scrollWidth <= innerWidth`)
			p.Wait(`(` + link + ` || document.querySelector('.top [data-act=more]').click(), ` + isOnTop + `)`)
		}
		Eval[bool](p, `(`+link+`.click(), true)`)
		previewShows(p, "tea")
		p.Wait(`!document.querySelector("#more:popover-open")`)
	}
}

func TestShareCopiesACodeBlock(t *testing.T) {
	t.Parallel()
	for hash, want := range map[string]string{
		"s=first-light&step=1": "```informerscope\nlesson: first-light\nstep: listed\n```",
		"p=play&z=Add+mine":    "\nAdd mine\n```",
		"p=edit":               "\nW1 Done\n```",
	} {
		p := Open(t, Serve(t).URL+"/#lang=en&"+hash, Options{Width: 1280, Height: 800, Before: recordsCopies}).Ready()
		p.Click("share")
		p.Click("copy-code-block")
		p.Wait(`window.copied?.endsWith(` + strconv.Quote(want) + `)`)
	}
}
