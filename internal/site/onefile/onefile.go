// Package onefile puts the web app into one HTML file that opens from a disk.
package onefile

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

// File is a file that the app fetches while it runs.
type File struct {
	Name string // relative to the folder web
	Gzip []byte
}

var (
	sheetLink  = regexp.MustCompile(`<link rel="stylesheet" href="web/([^"]+)">`)
	scriptLink = regexp.MustCompile(`<script src="web/([^"]+)"( defer)?></script>`)
	otherLink  = regexp.MustCompile(`<link rel="(?:preload|icon)"[^>]*>\n?`)
	lessonLink = regexp.MustCompile(`<[^>]*"web/(app/(preview|clip|home-preview|drawer)\.js|app/(start|home|tour)\.css|dist/wasm_exec\.js)".*\n`)
	fontURL    = regexp.MustCompile(`url\(\.\./(fonts/[^)]+)\)`)
)

// workerLinks are the files that programs.js otherwise loads with the diagnosis program, or with the editor's worker.
const workerLinks = `<link rel="stylesheet" href="web/viewer/viewer.css">
<link rel="stylesheet" href="web/viewer/graph.css">
<link rel="stylesheet" href="web/viewer/changes.css">
<script src="web/viewer/dom.js"></script>
<script src="web/viewer/graph.js"></script>
<script src="web/viewer/source.js"></script>
<script src="web/viewer/diagnosis-client.js"></script>
<script src="web/viewer/diagnosis.js"></script>
<script src="web/app/drawer.js"></script>
<script src="web/` + apparchive.Worker + `"></script>
`

// Page returns index.html with its styles, fonts and scripts inline, and with the files at its end.
// Without the lessons program among the files, the page is an HTML report.
func Page(index []byte, web fs.FS, files []File) (string, error) {
	var failed error
	read := func(name string) []byte {
		data, err := fs.ReadFile(web, name)
		if err != nil && failed == nil {
			failed = err
		}
		return data
	}
	page := otherLink.ReplaceAllString(string(index), "")
	hasLessons := slices.ContainsFunc(files, func(f File) bool { return f.Name == apparchive.Wasm })
	if _, err := fs.Stat(web, apparchive.Worker); err == nil {
		page = strings.Replace(page, "</head>", workerLinks+"</head>", 1)
	}
	if !hasLessons {
		page = lessonLink.ReplaceAllString(page, "")
	}
	page = sheetLink.ReplaceAllStringFunc(page, func(link string) string {
		css := string(read(sheetLink.FindStringSubmatch(link)[1]))
		css = fontURL.ReplaceAllStringFunc(css, func(u string) string {
			font := read(fontURL.FindStringSubmatch(u)[1])
			return "url(data:font/woff2;base64," + base64.StdEncoding.EncodeToString(font) + ")"
		})
		return "<style>\n" + css + "</style>"
	})
	// An inline script cannot be deferred. Go's runtime only defines names, so it can run at once.
	page = scriptLink.ReplaceAllStringFunc(page, func(link string) string {
		name := scriptLink.FindStringSubmatch(link)[1]
		marker := ""
		switch {
		case name == apparchive.Worker:
			marker = " data-worker"
		case name == "app/boot.js" && hasLessons:
			marker = " data-single"
		case name == "app/boot.js":
			marker = ` data-single="report"`
		}
		return "<script" + marker + ">\n" + strings.ReplaceAll(string(read(name)), "</script", `<\/script`) + "</script>"
	})
	if failed != nil {
		return "", failed
	}
	before, after, ok := strings.Cut(page, "</body>")
	if !ok || strings.Contains(page, `src="web/`) || strings.Contains(before, `href="web/app`) {
		return "", errors.New("index.html loads a file that cannot be inlined")
	}
	var b strings.Builder
	b.WriteString(before)
	if film, err := fs.ReadFile(web, "dist/film.js"); err == nil { // boot.js imports it to encode a GIF or a WebM
		fmt.Fprintf(&b, "<script type=\"text/plain\" data-module=\"film.js\">%s</script>\n", base64.StdEncoding.EncodeToString(film))
	}
	for _, f := range files {
		fmt.Fprintf(&b, "<script type=\"text/plain\" data-file=\"web/%s\">%s</script>\n", f.Name, base64.StdEncoding.EncodeToString(f.Gzip))
	}
	return b.String() + "</body>" + after, nil
}
