package site

import (
	"compress/gzip"
	"fmt"
	"io/fs"

	"github.com/informerscope/informerscope/internal/ondemand"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/internal/webapp/assets"
	"github.com/informerscope/informerscope/internal/webapp/onefile"
)

// carried are the files that the program asks for while it runs; what only makes the first moment shorter is
// left out.
func carried(web fs.FS) ([]string, error) {
	all := []string{"dist/app.wasm"}
	for _, pattern := range []string{assets.Diagnosis, assets.Report, standalone.AssetsFile, ondemand.Translations.File, ondemand.Source.File, "dist/stills/notes.*.json", "fonts/*.woff2", "samples/*.rec", labFile} {
		names, err := fs.Glob(web, pattern)
		if err != nil {
			return nil, err
		}
		all = append(all, names...)
	}
	return all, nil
}

// single writes the page with everything in it: one file, to be opened from a disk.
func (s *site) single() error {
	names, err := carried(s.Web)
	if err != nil {
		return err
	}
	var files []onefile.File
	for _, name := range names {
		gz := s.tree.Get(s.app + name + ".gz")
		if gz == nil {
			data, err := fs.ReadFile(s.Web, name)
			if err != nil {
				return fmt.Errorf("single.html: %w", err)
			}
			gz = gzipped(data, gzip.BestCompression)
		}
		files = append(files, onefile.File{Name: name, Gzip: gz})
	}
	page, err := onefile.Page(s.Index, s.Web, files)
	if err != nil {
		return fmt.Errorf("single.html: %w", err)
	}
	s.tree.Put("single.html", []byte(page))
	return nil
}
