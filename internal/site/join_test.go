package site

import (
	"os"
	"path"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
)

func TestTheAppsScriptsAndStylesAreJoinedInOrder(t *testing.T) {
	index, err := os.ReadFile("../../index.html")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{}
	for _, link := range linkedFile.FindAllSubmatch(index, -1) {
		files[string(link[1])] = link[1]
	}
	var linked []string
	head, _, _ := strings.Cut(string(join(index, files)), "</head>")
	for _, link := range linkedFile.FindAllStringSubmatch(head, -1) {
		linked = append(linked, link[1])
	}
	if len(linked) > 6 {
		t.Errorf("the page links to %q, which needs more than six connections", linked)
	}
	for name, want := range map[string]string{"app/joined.js": "address.js storage.js link.js preview.js clip.js home-preview.js download.js programs.js enlarge.js token.js boot.js post-frame.js", "app/joined.css": "app.css page.css class.css speaker.css access.css start.css home.css tour.css live.css replayer.css load.css source.css lab.css figure.css present.css handout.css"} {
		if got := strings.Join(strings.Fields(strings.ReplaceAll(string(files[name]), "app/", "")), " "); got != want {
			t.Errorf("%s holds %q, want %q", name, got, want)
		}
	}
}

func TestJoiningRemovesOnlyCommentsAndIndentation(t *testing.T) {
	index, err := os.ReadFile("../../index.html")
	if err != nil {
		t.Fatal(err)
	}
	for _, j := range joins {
		loader := map[string]api.Loader{".js": api.LoaderJS, ".css": api.LoaderCSS}[path.Ext(j.name)]
		parsed := func(source []byte) string {
			return string(api.Transform(string(source), api.TransformOptions{Loader: loader, MinifyWhitespace: true}).Code)
		}
		for _, link := range linkedFile.FindAllSubmatch(j.run.Find(index), -1) {
			name := string(link[1])
			source, err := os.ReadFile("../../web/" + name)
			if err != nil {
				t.Fatal(err)
			}
			files := map[string][]byte{name: source}
			join(index, files)
			if got := parsed(files[j.name]); got == "" || got != parsed(source) {
				t.Errorf("joining changes the code of %s; does a string span several lines?", name)
			}
		}
	}
}
