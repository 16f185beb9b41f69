package site

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"image/gif"
	"image/png"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/route"
)

// figureBlock matches a figure's code block, which is the only Markdown that the gallery shows as text.
var figureBlock = regexp.MustCompile("<pre>```informerscope\nfigure: [a-z-]+\n```</pre>")

func TestTheGalleryOffersAFigureToDownloadAndEdit(t *testing.T) {
	tree := madeSite(t)
	for folder, caption := range map[string]string{"gallery/": "Done queues the key again", "zh/gallery/": "Done 让它重新入队"} {
		downloads, href, edited := map[string][]byte{}, "", ""
		for _, at := range attributes(t, tree.Get(folder+"index.html")) {
			switch at.name {
			case "href":
				href = at.value
				if scenario := editedScenario(t, href); strings.HasPrefix(scenario, "id: workqueue\n") {
					edited = scenario
				}
			case "download":
				downloads[at.value] = tree.Get(folder + href)
			}
		}
		if !bytes.Contains(tree.Get(folder+"index.html"), []byte("<pre>```informerscope\nfigure: workqueue\n```</pre>")) {
			t.Errorf("%s: the figure has no code block", folder)
		}
		if animation, err := gif.DecodeAll(bytes.NewReader(downloads["workqueue.gif"])); err != nil || len(animation.Image) < 5 {
			t.Errorf("%s: want a GIF with five steps: %v", folder, err)
		}
		if _, err := png.Decode(bytes.NewReader(downloads["workqueue.png"])); err != nil {
			t.Errorf("%s: %v", folder, err)
		}
		if !bytes.Contains(downloads["workqueue.html"], []byte(caption)) {
			t.Errorf("%s: the HTML file lacks %q", folder, caption)
		}
		if !strings.Contains(edited, caption) || edited != string(downloads["workqueue.iq"]) {
			t.Errorf("%s: the editor opens %q", folder, edited)
		}
	}
}

// editedScenario returns the scenario that a link opens in the editor, or "".
func editedScenario(t *testing.T, href string) string {
	_, fragment, _ := strings.Cut(href, "#")
	hash, problems := route.Parse("#" + fragment)
	if problems != nil || hash.Page != "edit" || hash.Packed == "" {
		return ""
	}
	source, err := io.ReadAll(flate.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(hash.Packed))))
	if err != nil {
		t.Fatal(err)
	}
	return string(source)
}
