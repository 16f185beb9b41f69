//go:build browser

package browser

import (
	"bytes"
	"compress/gzip"
	leb "encoding/binary"
	"io/fs"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/chromedp/chromedp"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/site"
	"github.com/informerscope/informerscope/internal/site/apparchive"
)

// overlay is a file system in which some files are replaced.
type overlay struct {
	fs.FS
	replaced fstest.MapFS
}

func (o overlay) Open(name string) (fs.File, error) {
	if o.replaced[name] != nil {
		return o.replaced.Open(name)
	}
	return o.FS.Open(name)
}

// paddedSite writes a site whose programs each end in a custom section that takes them to at least 30 MiB.
func paddedSite(t *testing.T) (dir string) {
	web := overlay{os.DirFS(filepath.Join(Root(t), "web")), fstest.MapFS{}}
	for _, name := range []string{apparchive.Wasm, apparchive.Diagnosis} {
		wasm := builtFile(t, "web/"+name)
		padding := max(30<<20-len(wasm), 1) // its first zero is the length of the section's name
		const customSection = 0
		header := leb.AppendUvarint([]byte{customSection}, uint64(padding))
		web.replaced[name] = &fstest.MapFile{Data: slices.Concat(wasm, header, make([]byte, padding))}
	}
	tree, err := site.Make(t.Context(), site.Options{Index: informerscope.IndexHTML, Web: web, Docs: informerscope.Docs,
		Copies: site.Uncompressed, Quality: 1, Scale: .3, Languages: []string{"en"}, Only: []string{"dirty-and-processing"}})
	dir = writtenTo(t, tree, err)
	for _, name := range tree.Names() {
		if size := len(tree.Get(name)); size > 25<<20 {
			t.Errorf("%s has %d bytes, want at most 25 MiB", name, size)
		}
	}
	return dir
}

// replacePart replaces both copies of a part until the test ends. If change is nil, it deletes them.
func replacePart(t *testing.T, dir, part string, change func([]byte) []byte) {
	names, _ := filepath.Glob(filepath.Join(dir, "v1/*/dist", part+"*"))
	if len(names) != 2 {
		t.Fatalf("got %q, want %s and its .gz copy", names, part)
	}
	data, err := os.ReadFile(names[0])
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if err := os.Rename(name, name+".saved"); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { os.Rename(name+".saved", name) })
	}
	if change == nil {
		return
	}
	data = change(data)
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.NoCompression)
	w.Write(data)
	w.Close()
	for i, content := range [][]byte{data, packed.Bytes()} {
		if err := os.WriteFile(names[i], content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestASiteWithSplitProgramsWorks(t *testing.T) {
	t.Parallel()
	f := &flaky{dir: paddedSite(t)}
	server := httptest.NewServer(f)
	t.Cleanup(server.Close)
	app := server.URL + "/docs/iq/v1/"
	const fifth = "#s=dirty-and-processing&predict=0&step=5"
	failedRequests := []string{"Failed to load resource", "ERR_"}

	flipBit := func(data []byte) []byte { data[len(data)/2] ^= 1; return data }
	truncate := func(data []byte) []byte { return data[:1000] }
	for name, c := range map[string]struct {
		part, link, alert, want string
		change                  func([]byte) []byte
	}{
		"a missing part":   {"app.2.wasm", fifth, "#boot-error", "missing: HTTP 404", nil},
		"a damaged part":   {"app.2.wasm", fifth, "#boot-error", "incomplete or damaged", flipBit},
		"a truncated part": {"diagnosis.1.wasm", "#rec=sample", "#diagnosis-status [role=alert]", "incomplete or damaged", truncate},
	} {
		t.Run(name, func(t *testing.T) {
			replacePart(t, f.dir, c.part, c.change)
			p := Open(t, app+c.link, Options{Allow: failedRequests})
			for _, text := range []string{c.want, c.part, "informerscope site"} {
				has(p, c.alert, text)
			}
			p.Shot("split-" + strings.ReplaceAll(name, " ", "-"))
		})
	}

	p := Open(t, app+fifth, Options{Before: taken, ReducedMotion: true, Allow: failedRequests}).Ready()
	p.Click("step")
	at(p, 6, 10, "en")
	p.Shot("split-lesson")
	p.goTo("rec=sample")
	p.Wait(diagnosisShown)
	p.Shot("split-recording")
	p.Click("share")
	p.Click("save-report")
	p.Wait(`files[0].name === 'report.html'`)
	const programInReport = `files[0].blob.text()
		.then((html) => atob(html.match(/data-file="web\/dist\/diagnosis.wasm">([^<]+)/)[1]))
		.then((gz) => [...gz.slice(-4)].reduceRight((size, byte) => size * 256 + byte.charCodeAt(0), 0))` // a gzip file ends with the size of its content
	if size := Eval[int](p, programInReport); size < 30<<20 {
		t.Errorf("the report's program has %d bytes, want all parts", size)
	}

	waitProgramCached(p, f.dir, "app")
	waitProgramCached(p, f.dir, "diagnosis")
	waitCached(p, "operator.rec$")
	f.set(func() { f.gone = true })
	p.Do(chromedp.Navigate("about:blank"), chromedp.Navigate(app+fifth))
	at(p.Ready(), 5, 10, "en")
	if _, err := os.Stat(filepath.Join(f.dir, "single.html")); err != nil {
		t.Errorf("single.html fits and must be written: %v", err)
	}
}
