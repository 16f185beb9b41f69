package site

import (
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
)

// carried are the files that the program asks for while it runs; what only makes the first moment shorter is
// left out.
func carried(web fs.FS) ([]string, error) {
	all := []string{"dist/app.wasm"}
	for _, pattern := range []string{"dist/stills/notes.*.json", "fonts/*.woff2", "samples/*.rec"} {
		names, err := fs.Glob(web, pattern)
		if err != nil {
			return nil, err
		}
		all = append(all, names...)
	}
	return all, nil
}

var (
	sheetLink  = regexp.MustCompile(`<link rel="stylesheet" href="web/([^"]+)">`)
	scriptLink = regexp.MustCompile(`<script src="web/([^"]+)"( defer)?></script>`)
	otherLink  = regexp.MustCompile(`<link rel="(?:preload|icon)"[^>]*>\n?`)
	fontURL    = regexp.MustCompile(`url\((fonts/[^)]+)\)`)
)

// viewerLinks are the files that boot.js otherwise loads when the recording viewer opens.
const viewerLinks = `<link rel="stylesheet" href="web/viewer.css">
<script src="web/viewer-dom.js"></script>
<script src="web/viewer-source.js"></script>
`

// single writes the page with everything in it: one file, to be opened from a disk.
func (s *site) single() error {
	var failed error
	read := func(name string) []byte {
		data, err := fs.ReadFile(s.Web, name)
		if err != nil && failed == nil {
			failed = err
		}
		return data
	}
	page := otherLink.ReplaceAllString(string(s.Index), "")
	page = strings.Replace(page, "</head>", viewerLinks+"</head>", 1)
	page = sheetLink.ReplaceAllStringFunc(page, func(link string) string {
		css := string(read(sheetLink.FindStringSubmatch(link)[1]))
		css = fontURL.ReplaceAllStringFunc(css, func(u string) string {
			font := read(fontURL.FindStringSubmatch(u)[1])
			return "url(data:font/woff2;base64," + base64.StdEncoding.EncodeToString(font) + ")"
		})
		return "<style>\n" + css + "</style>"
	})
	// What was deferred runs after the page is parsed, as a script in the page cannot be told to; Go's
	// runtime only names things, so it may as well run at once.
	page = scriptLink.ReplaceAllStringFunc(page, func(link string) string {
		name := scriptLink.FindStringSubmatch(link)[1]
		single := ""
		if name == "boot.js" {
			single = " data-single"
		}
		return "<script" + single + ">\n" + strings.ReplaceAll(string(read(name)), "</script", `<\/script`) + "</script>"
	})
	list, err := carried(s.Web)
	if err != nil {
		return err
	}
	var files strings.Builder
	for _, name := range list {
		gz := s.tree.Get(s.app + name + ".gz")
		if gz == nil {
			gz = gzipped(read(name), gzip.BestCompression)
		}
		fmt.Fprintf(&files, "<script type=\"text/plain\" data-file=\"web/%s\">%s</script>\n", name, base64.StdEncoding.EncodeToString(gz))
	}
	if failed != nil {
		return fmt.Errorf("single.html: %w", failed)
	}
	before, after, ok := strings.Cut(page, "</body>")
	if !ok || strings.Contains(page, `src="web/`) || strings.Contains(before, `href="web/app`) {
		return fmt.Errorf("single.html: index.html loads a file that cannot be inlined")
	}
	s.tree.Put("single.html", []byte(before+files.String()+"</body>"+after))
	return nil
}
