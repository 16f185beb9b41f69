package site

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/internal/site/lessonfiles"
	"github.com/informerscope/informerscope/internal/text/locales"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/scenarios"
)

// Options say what is written. Index, Web and Docs are needed.
type Options struct {
	Index      []byte            // the page
	Web        fs.FS             // its files, with the program
	Docs       fs.FS             // the docs, in Markdown
	Commands   *cobra.Command    // what the docs tell of; nil is none
	FlagGroups []FlagGroup       // the flags that several of Commands share
	Base       string            // where the site will be found, with a slash at its end; "" where nobody knows
	Scenarios  string            // a folder of lessons that become a course of their own; "" is none
	Quality    int               // of brotli, 0 to 11
	Progress   func(line string) // is told how far it is; nil is not

	Scale float64  // pixels of a PNG for each of the picture; 0 is 1.5
	Only  []string // the lessons to write, by id or course number; nil means all

	Languages []string // the languages to write; empty means all
	EmbedOnly bool     // write only the web app, the embed script and the step images
	Copies    Copies

	omitCalls bool // leave "Try it" out of the manual's figures; tests set it, because the calls take most of the time
}

// Copies says in which forms a site has its files.
type Copies int

const (
	OneCopy       Copies = iota // each file once: as .gz if the app fetches it, and otherwise uncompressed
	Uncompressed                // each file uncompressed, and the WebAssembly binaries also as .gz
	Precompressed               // each file uncompressed, and as .br and .gz if it compresses well
)

// v1 is the folder of the program. Its name is a promise: what a link says below it stays understood.
const v1 = "v1/"

// serveFolder is where the serve command has the web app's files. Snippets can refer to it.
const serveFolder = "web/"

// Paths within the web app's folder.
const (
	wasmFile = "dist/app.wasm"
	labFile  = "lab.zip"
)

// site is one site in the making.
type site struct {
	Options
	tree       *Tree
	fonts      chan *raster.Fonts      // one for each that draws: they are no one else's while they are used
	app        string                  // the folder of the program's files, "v1/web-0123456789abcdef/"
	parts      map[string][]binaryPart // "app.wasm" → its parts, if it is split
	assetPaths map[string]string       // "site.css" → "assets/site-01234567.css"
	lessons    []*scenarios.Lesson     // the selected lessons, in course order
	langs      []string                // the selected languages
	done       atomic.Int32
	covers     sync.Map          // language and id → panel, the picture that stands for a lesson
	ownFiles   map[string][]byte // of --scenarios
	shared     standalone.Assets
	listings   *listing.Library // nil if the web app has none
}

// Make makes the site in memory.
func Make(ctx context.Context, o Options) (*Tree, error) {
	if _, err := fs.Stat(o.Web, "dist/app.wasm"); err != nil {
		return nil, fmt.Errorf("the web app is not available: %w", err)
	}
	o.Progress = serialized(o.Progress)
	if o.Scale == 0 {
		o.Scale = lessonfiles.DefaultScale
	}
	if old, err := strange(o.Web); err != nil {
		return nil, err
	} else if len(old) > 0 {
		o.Progress(fmt.Sprintf("warning: the web app and this command were built from different versions of %s, so their text may differ; reinstall informerscope or rebuild the web app", some(old)))
	}
	s := &site{Options: o, tree: &Tree{}}
	own, err := s.readOwn(o.Scenarios)
	if err != nil {
		return nil, err
	}
	if err := s.selectContent(own); err != nil {
		return nil, err
	}
	s.Progress("copying the web app")
	stages := []func() error{s.assets, s.program, s.hostFiles, s.single, s.startHere, func() error { return s.renderLessons(ctx) }}
	if s.EmbedOnly {
		stages = append(stages, s.embedHome)
	} else {
		stages = append(stages, s.shelves, func() error { return s.docs(ctx) }, s.docPictures, s.examples, s.siteMap, s.redirectOmitted, s.offline)
	}
	if s.Copies == Precompressed {
		stages = append(stages, func() error { return s.pack(ctx) })
	}
	for _, stage := range stages {
		if err := stage(); err != nil {
			return nil, err
		}
	}
	return s.tree, nil
}

// renderLessons writes the pages and images of the selected lessons.
func (s *site) renderLessons(ctx context.Context) error {
	s.fonts = make(chan *raster.Fonts, min(runtime.GOMAXPROCS(0), len(s.lessons)))
	for range cap(s.fonts) {
		f, err := raster.LoadFonts(s.Web, nil, nil)
		if err != nil {
			return err
		}
		s.fonts <- f
	}
	var work []func() error
	for _, l := range s.lessons {
		work = append(work, func() error {
			if err := s.lesson(l); err != nil {
				return fmt.Errorf("%s: %w", l.ID, err)
			}
			s.Progress(fmt.Sprintf("rendered lesson %d of %d: %s", s.done.Add(1), len(s.lessons), l.ID))
			return nil
		})
	}
	return each(ctx, work)
}

// strange names the lessons and words of ours that the page's program does not have: it was built before or after. They
// stand in it as they are written.
func strange(web fs.FS) (names []string, err error) {
	program, err := fs.ReadFile(web, "dist/app.wasm")
	if err != nil {
		return nil, err
	}
	for _, name := range []string{ondemand.Translations.File, apparchive.Diagnosis} {
		more, _ := fs.ReadFile(web, name) // if it is missing, its texts are reported
		program = append(program, more...)
	}
	has := func(name, text string) {
		if !bytes.Contains(program, []byte(text)) {
			names = append(names, name)
		}
	}
	for _, lang := range locales.Langs() {
		if data, _ := locales.JSON(lang); !containsMessages(program, data) {
			names = append(names, lang+".json")
		}
	}
	for _, l := range scenarios.List() {
		for _, name := range []string{l.ID + ".iq", l.ID + "." + scenarios.Languages[1] + ".md"} {
			if text, err := scenarios.Files(name); err == nil {
				has(name, text)
			}
		}
	}
	return names, nil
}

// containsMessages reports whether program has every line of a message catalog. The catalog
// is merged from several files, so it is not in the binary in one piece.
func containsMessages(program, catalog []byte) bool {
	rest := program // most lines follow the previous one
	for line := range bytes.Lines(catalog) {
		line = bytes.Trim(line, "{}, \t\n")
		var found bool
		if _, rest, found = bytes.Cut(rest, line); found {
			continue
		}
		if _, rest, found = bytes.Cut(program, line); !found {
			return false
		}
	}
	return true
}

// some names the first of them.
func some(names []string) string {
	if n := len(names) - 3; n > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:3], ", "), n)
	}
	return strings.Join(names, ", ")
}

// each does all of the work, on as many cores as there are, and returns the first error.
func each(ctx context.Context, work []func() error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	jobs := make(chan func() error)
	var wg sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		wg.Go(func() {
			for job := range jobs {
				if err := job(); err != nil {
					cancel(err)
				}
			}
		})
	}
	for _, job := range work {
		if ctx.Err() != nil {
			break
		}
		jobs <- job
	}
	close(jobs)
	wg.Wait()
	return context.Cause(ctx)
}

// program copies the page and its files. Their folder is called by the sum of all that is in it, so that a
// browser may keep them for good; the page in front keeps its name.
func (s *site) program() error {
	sum := sha256.New()
	all := map[string][]byte{}
	err := fs.WalkDir(s.Web, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasPrefix(d.Name(), ".") {
			return err
		}
		if packed(name) || reveals(name) || s.omitsWebFile(name) {
			return nil
		}
		data, err := fs.ReadFile(s.Web, name)
		if err != nil {
			return err
		}
		if name == labFile { // the manual needs a stable URL
			s.tree.Put(serveFolder+name, data)
		}
		fmt.Fprintf(sum, "%s %d\n", name, len(data))
		sum.Write(data)
		all[name] = data
		return nil
	})
	if err != nil {
		return err
	}
	index := join(s.Index, all)
	for _, j := range joins {
		sum.Write(all[j.name]) // their content also depends on the index
	}
	s.parts = s.splitBinaries(all)
	sum.Write(s.partsJSON())
	folder := "web-" + hex.EncodeToString(sum.Sum(nil)[:8]) + "/"
	s.app = v1 + folder
	for name, data := range all {
		if s.Copies == OneCopy && isJoined(s.Index, name) {
			continue
		}
		if s.Copies == OneCopy && fetchedByApp(name) {
			if path.Ext(name) != ".wasm" {
				s.tree.Put(s.app+name+".gz", gzipped(data, gzip.BestCompression))
			}
			continue
		}
		s.tree.Put(s.app+name, data)
		// Snippets use URLs that do not change between versions.
		switch dir := path.Dir(name); {
		case strings.HasPrefix(name, "embed"):
			s.tree.Put(v1+name, data)
			s.tree.Put(serveFolder+name, data)
		case !s.EmbedOnly && path.Dir(dir) == "dist/stills" && path.Ext(name) == ".svg" && hasLesson(s.lessons, path.Base(dir)):
			s.tree.Put(serveFolder+name, data)
		}
	}
	// The browser decompresses these copies itself if the server does not compress responses.
	for name, data := range all {
		if path.Ext(name) == ".wasm" {
			s.tree.Put(s.app+name+".gz", s.gzippedWasm(name, data))
		}
	}
	index = bytes.ReplaceAll(index, []byte(serveFolder), []byte(folder))
	if s.Copies == OneCopy {
		index = withMeta(index, "informerscope-files", "gzip")
	}
	if len(s.parts) > 0 {
		index = withMeta(index, "informerscope-parts", string(s.partsJSON()))
	}
	if !s.EmbedOnly {
		index = bytes.Replace(index, []byte("</head>"), []byte(`<script src="`+up(v1)+s.assetPaths["offline.js"]+`" defer></script>`+"\n</head>"), 1)
	}
	s.tree.Put(v1+"index.html", index)
	return nil
}

// fetchedByApp reports whether download.js can decompress a file of the folder web. It has the same rule.
func fetchedByApp(name string) bool {
	return strings.HasPrefix(name, "dist/") && slices.Contains([]string{".wasm", ".txt", ".json"}, path.Ext(name)) && !strings.Contains(name, "licenses")
}

// hashed adds a file of the site's own under the sum of its content, and returns its name.
func (s *site) hashed(name string, data []byte) string {
	sum := sha256.Sum256(data)
	ext := path.Ext(name)
	name = strings.TrimSuffix(name, ext) + "-" + hex.EncodeToString(sum[:6]) + ext
	s.tree.Put(name, data)
	return name
}
