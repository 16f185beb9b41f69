//go:build browser

package browser

import (
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/route"
)

// The browser packs the editor's link, and the app must unpack it to remove the comments.
func TestASharedLinkOpensWithoutTheAuthorsComments(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	p := Open(t, site.URL+"/#p=edit&iq="+route.Pack("Add a\n"), Options{ReducedMotion: true})
	p.Wait(editText + ` === "Add a\n"`)
	typesInto(p, "# 私密 note\nworkers: W1 # note\n\nAdd tea\nW1 Get\n")
	p.Wait(`location.hash.includes("iq=") && !location.hash.includes(` + strconv.Quote(route.Pack("Add a\n")) + `)`)
	p.Click("share")
	p.Wait(`document.getElementById("share-snippet")?.value.includes("iq=")`)
	reader := Open(t, Eval[string](p, `document.getElementById("share-snippet").value`), Options{ReducedMotion: true})
	reader.Wait(editText + `?.includes("Add tea")`)
	if got := Eval[string](reader, editText); got != "#\nworkers: W1\n\nAdd tea\nW1 Get\n" {
		t.Errorf("the reader gets %q", got)
	}
	if own := Eval[string](p, editText); strings.Count(own, "note") != 2 {
		t.Errorf("the author has %q", own)
	}
}
