//go:build browser

package browser

import (
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// translators imitates what browsers and extensions do to a page. Each translation is the text in «marks».
const translators = `{
	const marked = (text) => "«" + text + "»", undo = [];
	const make = (tag, child) => { const e = document.createElement(tag); e.append(child); return e; };
	const nested = (node) => {
		const font = make("font", make("font", marked(node.data)));
		node.replaceWith(font);
		undo.push(() => font.replaceWith(node));
	};
	const ofText = {
		nested, reordered: nested,
		"in place"(node) { const old = node.data; node.data = marked(old); undo.push(() => { node.data = old; }); },
		replaced(node) { const copy = new Text(marked(node.data)); node.replaceWith(copy); undo.push(() => copy.replaceWith(node)); },
	};
	window.translatePage = (style, selector) => {
		const sentence = document.querySelector(selector), texts = [];
		const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
		while (walker.nextNode()) if (!walker.currentNode.parentElement.closest("svg, script, style, option, textarea")) texts.push(walker.currentNode);
		if (style === "bilingual") {
			sentence.append(make("font", marked(sentence.textContent)));
			sentence.after(make("p", "«copy»"));
		} else texts.forEach(ofText[style]);
		if (style === "reordered") sentence.replaceChildren(...[...sentence.childNodes].reverse().map((node) => make("font", node.cloneNode(true))));
		return true;
	};
	window.showOriginal = () => { for (const restore of undo.splice(0)) restore(); return true; };
}`

// checkTranslated goes back and forth between two views, and translates the page before each move.
func checkTranslated(p *Page, sentence, unchanged string, keys [2]string) {
	words := `document.querySelector(` + strconv.Quote(sentence) + `)?.textContent`
	p.Wait(words)
	first := strconv.Quote(Eval[string](p, words))
	p.Key(keys[1])
	p.Wait(words + ` !== ` + first)
	views := [2]string{first, strconv.Quote(Eval[string](p, words))}
	for i, style := range []string{"nested", "reordered", "in place", "replaced", "bilingual"} {
		Eval[bool](p, `translatePage("`+style+`", `+strconv.Quote(sentence)+`)`)
		p.Key(keys[i%2])
		p.Wait(words + ` === ` + views[i%2])
		if style != "bilingual" {
			has(p, unchanged, "«")
		}
		Eval[bool](p, `showOriginal()`)
		p.Wait(words + ` === ` + views[i%2] + ` && !document.body.innerText.includes("«")`)
	}
}

func TestATranslatedPageKeepsWorking(t *testing.T) {
	t.Parallel()
	options := Options{Before: translators, ReducedMotion: true, Width: 1366, Height: 768}
	p := Open(t, Serve(t).URL+"/#s=first-light&step=1&ask=0", options).Ready()
	checkTranslated(p, headline, ".top nav", [2]string{kb.ArrowLeft, kb.ArrowRight})

	Eval[bool](p, `(location.hash = "p=changes&rec=sample") !== ""`)
	p.waitForText(".c-root h1", "keep overwriting")
	checkTranslated(p, ".c-root h1", ".c-object", [2]string{kb.ArrowUp, kb.ArrowDown})

	path, _, _ := standaloneFile(t, "start", "--from", "1", "--to", "2")
	p = Open(t, "file://"+path, options)
	press(p, "#next")
	Eval[bool](p, `translatePage("nested", "main")`)
	press(p, ".shown [data-do=more] font")
	p.Wait(`(skipTime(1000), document.querySelector(".shown .start-wide").textContent.includes("wants 4, found 4"))`)
}
