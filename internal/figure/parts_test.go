package figure_test

import (
	"strings"
	"testing"
)

func TestAFiguresFirstScriptHasOneLayoutAndNoListing(t *testing.T) {
	const listing = `class="lines"`
	for _, block := range []string{"Add a\nW1 Get", "view: sequence\n\nAdd a\nW1 Get", "screen: home"} {
		d := mustDraw(t, block)
		for file, layouts := range map[string][2]string{"f.js": {"wide", "narrow"}, "f-narrow.js": {"narrow", "wide"}} {
			markup := markupOf(t, d, file)
			steps := strings.Count(markup, "<figure")
			own, other := strings.Count(markup, `class="`+layouts[0]+`"`), strings.Count(markup, `class="`+layouts[1]+`"`)
			if own != steps || other != 0 || strings.Contains(markup, "clips-"+layouts[1]) {
				t.Errorf("%q: %s has %d steps, %d diagrams of its layout and %d of the other", block, file, steps, own, other)
			}
			if strings.Contains(markup, listing) {
				t.Errorf("%q: %s has a listing", block, file)
			}
		}
		if !strings.Contains(d.Markup(""), " data-narrow=") {
			t.Errorf("%q: the element does not name its narrow layout", block)
		}
	}

	open := mustDraw(t, "code: true\nAdd a")
	if markup := markupOf(t, open, "f.js"); !strings.Contains(markup, listing) || !strings.Contains(markup, `class="narrow"`) {
		t.Error("a figure that opens with its code lacks its listings or its narrow layout")
	}
	if strings.Contains(open.Markup(""), " data-narrow=") {
		t.Error("the element names a narrow layout that has no script")
	}
}

func TestOnlyAFigureWithAccentedLettersGetsTheWholeFonts(t *testing.T) {
	for caption, want := range map[string]bool{"“Two” × 3 · done…": false, "排队。": false, "Déjà vu.": true, "Đã thêm.": true} {
		d := mustDraw(t, "playable: false\n\nAdd a\n@added "+caption)
		_, hasFile := d.Sizes[d.Fonts]
		if isNamed := strings.Contains(d.Markup(""), ` data-fonts="player-`); hasFile != want || isNamed != want {
			t.Errorf("%q: the figure has the fonts: %t, and names them: %t", caption, hasFile, isNamed)
		}
	}
}
