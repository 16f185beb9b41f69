package page

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/share"
)

func TestGoingBackToACallClosesShare(t *testing.T) {
	b := openTab("#s=dirty-and-processing&turn=1:Add%20b")
	b.visit("#s=dirty-and-processing")
	b.click(t, "share")
	b.travel(-1)
	if b.dialog != "" || b.page.Hash.Turn == "" {
		t.Errorf("the dialog %q is open over %s", b.dialog, b.page.Hash)
	}
}

func TestTheSnippetOfOneFileOpensTheCurrentStep(t *testing.T) {
	for _, c := range []struct {
		link string
		to   int
		want string
	}{
		{"#s=owns&step=3", 99, `src="owns.html#step=3"`},
		{"#s=owns&step=3", 2, `src="owns.html"`},
		{"#s=owns", 99, `src="owns.html"`},
		{"#p=start&step=2", 99, `src="start.html#step=2"`},
	} {
		p := shownAt(1400, c.link, screen.OpenShare{}, share.FilmTo{N: c.to})
		if _, snippet, _ := p.Share.StandaloneOffer(); !strings.Contains(snippet, c.want) {
			t.Errorf("%s up to step %d: %s, want %s", c.link, c.to, snippet, c.want)
		}
	}
}
