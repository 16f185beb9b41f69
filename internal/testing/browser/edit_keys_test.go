//go:build browser

package browser

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const suggestions = `document.querySelector('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')`

// focusAfter replaces the editor's text, and gives it the focus at its end.
func focusAfter(p *Page, text string) {
	p.T.Helper()
	p.Wait(inRich)
	typesInto(p, text)
	Eval[bool](p, `document.querySelector('#edit-text').dispatchEvent(new Event('caret'))`) // focus() alone would put the cursor at the start
}

// typeSlowly presses each key, and then pauses for longer than the suggestions take to open.
func typeSlowly(p *Page, keys string) {
	p.T.Helper()
	for _, key := range keys {
		if key == '\n' {
			p.Shortcut('\r')
		} else {
			p.Key(string(key))
		}
		Eval[bool](p, `new Promise(done => setTimeout(done, 200, true))`)
	}
}

func wantEditorText(p *Page, want string) {
	p.T.Helper()
	if got := Eval[string](p, editText); got != want {
		p.T.Fatalf("the editor has %q, want %q", got, want)
	}
}

func TestTheEditorTakesTheREADMEsBlockKeyByKey(t *testing.T) {
	t.Parallel()
	readme, err := os.ReadFile(filepath.Join(Root(t), "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	block := regexp.MustCompile("(?s)```informerscope\n(.+?)```").FindStringSubmatch(string(readme))
	p := editor(t, "&lang=en", Options{Before: recordsCopies})
	focusAfter(p, "")
	typeSlowly(p, block[1])
	wantEditorText(p, block[1])
	previewShows(p, "Done requeues tea")
	p.Click("copy-block")
	p.Wait(`window.copied === ` + strconv.Quote(block[0]))
	has(p, ".feedback", "Copied. Paste")

	// Each of these ends in a word that has a suggestion.
	for above, line := range map[string]string{
		"Add a\n":                     "create web",
		"Add payments/checkout-api\n": "Add payments/checkout",
	} {
		focusAfter(p, above)
		typeSlowly(p, line)
		p.Wait(suggestions)
		typeSlowly(p, "\n")
		wantEditorText(p, above+line+"\n")
	}
}

func TestTabAndTheArrowKeysAcceptASuggestion(t *testing.T) {
	t.Parallel()
	p := editor(t, "&lang=en", Options{})
	focusAfter(p, "")
	p.Key("AddAft")
	p.Wait(suggestions)
	p.Key(kb.Tab)
	accepted := Eval[string](p, editText)
	if accepted != "AddAfter" && accepted != "AddAfter " {
		t.Fatalf("Tab gives %q", accepted)
	}
	p.Key(kb.Tab)
	p.Wait(`document.activeElement.dataset.act === 'copy-block'`)

	focusAfter(p, "")
	p.Key("AddAft")
	p.Wait(suggestions)
	p.Key(kb.ArrowDown)
	p.Shortcut('\r')
	wantEditorText(p, accepted)
}

func TestEnterEndsAnInputMethodsWord(t *testing.T) {
	t.Parallel()
	p := editor(t, "&lang=zh", Options{})
	focusAfter(p, "Add checkout\nAdd ")
	p.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, input.ImeSetComposition, input.ImeSetCompositionParams{Text: "che", SelectionStart: 3, SelectionEnd: 3})
		return err
	}))
	p.Wait(suggestions)
	Eval[bool](p, inRich+`.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter', keyCode: 229, isComposing: true, bubbles: true, cancelable: true}))`)
	p.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, input.InsertText, input.InsertTextParams{Text: "che"})
		return err
	}))
	typeSlowly(p, "\n")
	wantEditorText(p, "Add checkout\nAdd che\n")
}

func TestTheEditorsButtonsKeepTheirPlaces(t *testing.T) {
	t.Parallel()
	const places = `[...document.querySelectorAll('.editor > .tools > :not([hidden])')].map(b => (r => [r.x, r.y])(b.getBoundingClientRect())).join(' ')`
	p := editor(t, "", Options{Before: recordsCopies})
	p.Wait(inRich)
	for _, size := range [][2]int64{{1366, 768}, {640, 360}, {390, 844}} {
		p.Emulate(Options{Width: size[0], Height: size[1], DPR: 1, ReducedMotion: true})
		for lang, broken := range map[string]string{"en": "has an error. Fix", "zh": "但代码块有错误"} {
			p.Follow("p=edit&lang=" + lang + "&speed=2")
			has(p, "[data-act=drafts]", map[string]string{"en": "Drafts", "zh": "草稿"}[lang])
			p.Settle()
			// The browser would return to the previous window's scroll position once the page is long enough.
			Eval[bool](p, `(scrollTo(0, 0), document.querySelector('#edit-copy').scrollIntoView({block: 'nearest'}), true)`)
			before := Eval[string](p, places)
			typesInto(p, "Add payments/checkout\nW1 GetAdd tea")
			has(p, ".marks", "2")
			p.Click("copy-block")
			has(p, ".feedback", broken)
			if after := Eval[string](p, places); after != before {
				t.Errorf("%v, %s: the buttons have moved from\n%s to\n%s", size, lang, before, after)
			}
			p.Click("edit-start-over")
			p.Wait(`document.querySelector('[data-act=edit-start-over]').disabled`)
			p.Follow("p=edit&lang=" + lang)
		}
	}
}
