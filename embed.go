// Package informerscope holds what a browser fetches, the one page and the files beside it; the
// work is in the folders.
package informerscope

import (
	"embed"
	"io/fs"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

// IndexHTML is the page, the same one for lessons, playground, live view and embeds.
//
//go:embed index.html
var IndexHTML []byte

// files is the folder web. From web/dist it takes only .keep and, if the web app has been built,
// the archive of the built files (assets.Archive).
//
//go:embed web/dist/.* web/fonts web/lab.zip web/samples web/app web/player web/viewer web/*.js web/*.ts web/*.svg
var files embed.FS

// Web is what the page fetches under web/. Without dist/app.wasm in it, the page is not built.
var Web = func() fs.FS {
	web, err := fs.Sub(files, "web")
	if err != nil {
		panic("informerscope: web is no folder: " + err.Error()) // only a name that is no path
	}
	return apparchive.Embedded(web)
}()
