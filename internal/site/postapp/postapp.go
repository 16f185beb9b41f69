// Package postapp makes the copies of the web app that stand beside the figures of posts. A copy has one compressed
// program, and no subfolders. web/app/post-files.js tells the app where its files are.
package postapp

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

// contents says what a kind of copy has.
type contents struct {
	made    string   // the folder in which the npm package has this copy, instead of the built app
	fetched []string // the files that it fetches in a post, or after a link in it has opened a lesson
	scripts []string // those that the page would import when it needs them
	mode    string   // the value of data-single, for boot.js
}

var kinds = map[figure.AppKind]contents{
	figure.AppForCalls: {made: "calls", mode: "calls", fetched: []string{apparchive.Figure, ondemand.Translations.File}},
	figure.AppWithScreens: {made: "browser", scripts: []string{"viewer/diagnosis-client.js", "app/drawer.js"}, fetched: []string{
		apparchive.Wasm, apparchive.Worker, ondemand.Translations.File, ondemand.Source.File, ondemand.Search.File, listing.File,
		"dist/stills/notes.en.json", "dist/stills/notes.zh.json",
	}},
}

// Made returns the folder in which the npm package has the result of Read.
func Made(kind figure.AppKind) string { return kinds[kind].made }

// pageExtension is not .html, because hosts with clean URLs redirect such a page. "docusaurus serve" loses the site's
// base path when it does.
const pageExtension = ".htm"

// prefix starts the name of each file, and stands for "app-" and the hash of them all until that is known.
const prefix = "app-HASH"

var (
	sheetLink  = regexp.MustCompile(`<link rel="stylesheet" href="web/([^"]+)">\n`)
	scriptLink = regexp.MustCompile(`<script src="web/([^"]+)"( defer)?></script>\n`)
	unneeded   = regexp.MustCompile(`(?s)<link rel="(?:preload|icon)"[^>]*>\n| *<noscript>.*</noscript>\n`)
	fontURL    = regexp.MustCompile(`url\(\.\./fonts/([^)]+)\)`)
)

// builder collects the files. After an error, it reads nothing more.
type builder struct {
	web   fs.FS
	files []figure.File
	err   error
}

// Cached returns a function that reads each kind of copy at most once. It is safe for concurrent use.
func Cached(web fs.FS) func(figure.AppKind) (figure.App, error) {
	readers := map[figure.AppKind]func() (figure.App, error){}
	for kind := range kinds {
		readers[kind] = sync.OnceValues(func() (figure.App, error) { return Read(web, kind) })
	}
	return func(kind figure.AppKind) (figure.App, error) { return readers[kind]() }
}

// Read returns the files of a copy. web is the folder web, with the built app.
func Read(web fs.FS, kind figure.AppKind) (figure.App, error) {
	if made, _ := fs.Glob(web, Made(kind)+"/app-*"); len(made) > 0 {
		return readMade(web, made)
	}
	b := &builder{web: web}
	page := unneeded.ReplaceAllString(string(b.read(apparchive.Page)), "")
	script := b.read("app/post-files.js")
	for _, m := range scriptLink.FindAllStringSubmatch(page, -1) {
		script = append(script, b.read(m[1])...)
	}
	for _, name := range kinds[kind].scripts {
		script = append(script, b.read(name)...)
	}
	b.add(".js", script)
	for _, name := range kinds[kind].fetched {
		b.add("-"+path.Base(name)+".gz", b.gzipped(name))
	}
	// With data-single, the app expects no previews and no other copies of its files.
	links := `<link rel="icon" href="data:,">
<meta name="robots" content="noindex">
<script src="` + prefix + `.js" data-single="` + kinds[kind].mode + `"></script>
`
	if kind == figure.AppWithScreens { // the other copy shows nothing
		b.addStyle(page)
		links += `<link rel="stylesheet" href="` + prefix + `.css">` + "\n"
	}
	page = sheetLink.ReplaceAllString(scriptLink.ReplaceAllString(page, ""), "")
	b.add(pageExtension, []byte(strings.Replace(page, "</head>", links+"</head>", 1)))
	if b.err != nil {
		return figure.App{}, b.err
	}
	return b.named(), nil
}

// addStyle adds the style sheets of a page as one file, and their fonts.
func (b *builder) addStyle(page string) {
	var style []byte
	for _, m := range sheetLink.FindAllStringSubmatch(page, -1) {
		style = append(style, b.read(m[1])...)
	}
	for _, m := range fontURL.FindAllSubmatch(style, -1) {
		b.add("-"+string(m[1]), b.read("fonts/"+string(m[1])))
	}
	b.add(".css", fontURL.ReplaceAll(style, []byte("url("+prefix+"-$1)")))
}

func readMade(web fs.FS, names []string) (app figure.App, err error) {
	b := &builder{web: web}
	for _, name := range names {
		app.Files = append(app.Files, figure.File{Name: path.Base(name), Data: b.read(name)})
		if path.Ext(name) == pageExtension {
			app.URL = path.Base(name)
		}
	}
	return app, b.err
}

func (b *builder) read(name string) (data []byte) {
	if b.err == nil {
		data, b.err = fs.ReadFile(b.web, name)
	}
	return data
}

// gzipped prefers the copy that the build has compressed.
func (b *builder) gzipped(name string) []byte {
	if b.err != nil {
		return nil
	}
	if data, err := fs.ReadFile(b.web, name+".gz"); err == nil {
		return data
	}
	return apparchive.Gzip(b.read(name))
}

func (b *builder) add(suffix string, data []byte) {
	b.files = append(b.files, figure.File{Name: prefix + suffix, Data: data})
}

// named puts the hash of all files into their names, and into the files that link to others.
func (b *builder) named() figure.App {
	sum := sha256.New()
	for _, f := range b.files {
		sum.Write(f.Data)
	}
	name := fmt.Sprintf("app-%x", sum.Sum(nil)[:6])
	for i, f := range b.files {
		b.files[i].Name = strings.Replace(f.Name, prefix, name, 1)
		if ext := path.Ext(f.Name); ext == pageExtension || ext == ".css" {
			b.files[i].Data = []byte(strings.ReplaceAll(string(f.Data), prefix, name))
		}
	}
	return figure.App{URL: name + pageExtension, Files: b.files}
}
