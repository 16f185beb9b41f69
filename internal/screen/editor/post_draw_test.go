package editor_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// openSlowTab shows the example's figure, and leaves each later drawing to the test.
func openSlowTab(t *testing.T) *tab {
	b := openTab(t, "#p=edit", nil)
	b.isSlow = true
	return b
}

func (b *tab) shows(key string) bool {
	return b.figure != nil && strings.Contains(b.figure.Markup["block.js"], key)
}

func (b *tab) isBusy() bool { return domtest.Find("aria-busy", "true", b.Editor.View().Head) != nil }

func TestTheLastFigureStaysUntilTheNextIsDrawn(t *testing.T) {
	b := openSlowTab(t)
	if b.write("Add coffee"); !b.shows("tea") || !b.isBusy() {
		t.Fatalf("during the drawing, the last figure shows: %v, and the progress: %v", b.shows("tea"), b.isBusy())
	}
	if b.do(b.answer(*b.drawing)); !b.shows("coffee") || b.isBusy() || b.drawing != nil {
		t.Errorf("after the drawing, its figure shows: %v, and the progress: %v", b.shows("coffee"), b.isBusy())
	}
}

func TestTheResultOfAnEarlierTextNeverShows(t *testing.T) {
	for _, earlier := range []string{"Add cocoa", "Add cocoa\nAd b"} {
		b := openSlowTab(t)
		b.write(earlier)
		late := b.answer(*b.drawing)
		wantExample := func(when string) {
			t.Helper()
			if b.do(late); !b.shows("tea") || b.problems() != nil {
				t.Errorf("%s, the result of %q replaced the figure, or gave the problems %q", when, earlier, b.problems())
			}
		}
		if b.do(editor.Typed{Text: "Add c"}); b.drawing != nil {
			t.Error("a key did not drop the drawing")
		}
		wantExample("after a key")
		b.write("Add coffee")
		wantExample("during the next drawing")
		b.do(b.answer(*b.drawing))
		if b.do(late); !b.shows("coffee") || b.problems() != nil {
			t.Errorf("the result of %q replaced a newer one", earlier)
		}
	}
}

func TestAStoppedOrCrashedDrawingCanBeRepeated(t *testing.T) {
	for want, interrupt := range map[preview.Limit]func(*tab){
		preview.Slow:    func(b *tab) { b.click("stop-drawing") },
		preview.Crashed: func(b *tab) { b.do(editor.Drawn{Request: b.drawing.Request, Result: preview.ReadResult("")}) },
	} {
		b := openSlowTab(t)
		b.write("Add coffee")
		interrupt(b)
		isDimmed := domtest.Find("data-stale", "true", b.Editor.View().Head) != nil
		if b.drawing != nil || !b.shows("tea") || !isDimmed || !strings.Contains(b.note(), b.T(string(want))) {
			t.Errorf("%s: the note is %q, and the last figure is dimmed: %v", want, b.note(), isDimmed)
		}
		b.click("draw-slowly")
		if b.do(b.answer(*b.drawing)); !b.shows("coffee") || b.Editor.Model.Said != nil {
			t.Errorf("%s: the second drawing does not show: %q", want, b.note())
		}
	}
}

func TestCopyReportsAnErrorThatIsFoundLater(t *testing.T) {
	b := openSlowTab(t)
	b.do(editor.Typed{Text: "theme: drak\nAdd a"})
	b.click("copy-block")
	b.do(editor.BlockCopied{OK: true})
	if got := b.Tell(b.Editor.Model.Said); got != b.T("edit.copied.unchecked") {
		t.Errorf("during the drawing, the editor says %q", got)
	}
	b.do(b.answer(*b.drawing))
	if got := b.Tell(b.Editor.Model.Said); got != b.T("edit.copied.broken") {
		t.Errorf("after the drawing, the editor says %q", got)
	}
}

func TestTheDrawerEndsWhenNoFigureShows(t *testing.T) {
	b := openSlowTab(t)
	b.write("Add coffee")
	if b.do(screen.Opened{Hash: "#p=course"}); b.hasDrawer {
		t.Error("the drawer outlives the editor")
	}
	if b.do(screen.Opened{Hash: "#p=edit"}); b.drawing == nil || b.drawing.Request.Text != "Add coffee" {
		t.Errorf("back in the editor, it draws %+v", b.drawing)
	}
	if b.click("preview-steps"); b.hasDrawer {
		t.Error("the drawer outlives the preview of the post")
	}
}

func TestAKeyTakesTheEarlierTextOutOfTheURLAtOnce(t *testing.T) {
	shared := openTab(t, "#p=edit", nil)
	shared.write("Add a")
	shared.do(effect.Rang{Name: editor.ShareTimer})
	shared.do(editor.Compressed{N: 1, Text: "packed"})
	for earlier, b := range map[string]*tab{"packed": shared, "two-fifos": openTab(t, "#p=edit&s=two-fifos", nil)} {
		if !strings.Contains(b.URL, earlier) {
			t.Fatalf("the URL %q lacks %q", b.URL, earlier)
		}
		if b.do(editor.Typed{Text: "Add ab", Line: 1}); strings.Contains(b.URL, earlier) {
			t.Errorf("a reload of %q would not open the draft", b.URL)
		}
		if b.do(editor.Typed{Text: "Add abc", Line: 1}); !b.Quiet {
			t.Error("the next key renders the page too")
		}
	}
}
