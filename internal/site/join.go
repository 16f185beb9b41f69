package site

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"

	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// appCSS has the fonts and colours, which the site's pages share with the app.
const appCSS = "app/app.css"

// joins are the runs of tags in index.html that a site replaces with one file. A browser opens at most
// six HTTP/1.1 connections, so more files would delay the first picture by a round trip.
var joins = []struct {
	name, tag string
	run       *regexp.Regexp
}{
	{"app/joined.js", `<script src="%s"></script>`, regexp.MustCompile(`(<script src="web/app/[^"/]+"></script>\r?\n)+`)},
	{"app/joined.css", `<link rel="stylesheet" href="%s">`, regexp.MustCompile(`(<link rel="stylesheet" href="web/app/[^"/]+">\r?\n)+`)},
}

// lineStart matches a line's indentation, and a comment that starts there. Both delay the first picture.
var lineStart = regexp.MustCompile(`(?m)^[ \t]*(//.*|/\*(?s:.*?)\*/)?`)

var linkedFile = regexp.MustCompile(`"web/([^"]+)"`)

// isJoined reports whether join puts a file into another one, and no page links to it by itself.
func isJoined(index []byte, name string) bool {
	for _, j := range joins {
		if bytes.Contains(j.run.Find(index), []byte(`"web/`+name+`"`)) {
			// The editor's preview loads the player's scripts one by one.
			isInPlayer := path.Ext(name) == ".js" && slices.Contains(standalone.AssetFiles(), name)
			return name != appCSS && !isInPlayer // see page.AppCSS
		}
	}
	return false
}

// join adds the joined files to files, and returns an index that links to them.
func join(index []byte, files map[string][]byte) []byte {
	for _, j := range joins {
		at := j.run.FindIndex(index)
		if at == nil {
			continue
		}
		var joined []byte
		for _, link := range linkedFile.FindAllSubmatch(index[at[0]:at[1]], -1) {
			joined = append(append(joined, files[string(link[1])]...), '\n')
		}
		files[j.name] = lineStart.ReplaceAll(joined, nil)
		index = fmt.Appendf(nil, "%s"+j.tag+"\n%s", index[:at[0]], serveFolder+j.name, index[at[1]:])
	}
	return index
}
