// Package apparchive stores the built web app (web/dist) in an ordinary zip archive and reads it back.
package apparchive

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"
)

// Paths relative to the folder web.
const (
	Archive   = "dist/.packed.zip"
	Wasm      = "dist/app.wasm" // the lessons program
	Diagnosis = "dist/diagnosis.wasm"
	Figure    = "dist/figure.wasm"         // behind "Try it" in a post
	Worker    = "dist/diagnosis-worker.js" // runs Diagnosis
	Page      = "dist/page.txt"            // a copy of index.html, for the app beside the figures of posts
	Report    = "dist/report.txt"          // the template of an HTML report; web/viewer/diagnosis.js names it too
)

// BrotliLevel is the level of the .br copies in a build that a user waits for. Releases use the next level, which makes
// them a tenth smaller and takes five times as long.
const BrotliLevel = 9

// BrotliWriter returns the compressor of a WebAssembly program. Its window is the largest that browsers accept,
// 16 MB, because similar code lies far apart in a program.
func BrotliWriter(w io.Writer, level int) *brotli.Writer {
	return brotli.NewWriterOptions(w, brotli.WriterOptions{Quality: level, LGWin: 24})
}

// Gzip returns the content of the .gz copy of a file, at the highest level.
func Gzip(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // the level is valid
	_, _ = w.Write(data)                                    // writing to memory does not fail
	_ = w.Close()
	return out.Bytes()
}

// forPosts are the .gz copies that "render" writes beside figures, and must not wait for.
var forPosts = []string{
	Wasm + ".gz", Figure + ".gz", "dist/translations.txt.gz", "dist/source.txt.gz", "dist/search.txt.gz", "dist/listings.txt.gz",
}

// Pack returns an archive of the folder dist in web, without hidden files. Of a file that has a .br copy, it stores
// that copy, from which [Mount] derives the others, and the .gz copy if posts need it. The same files always give the
// same bytes.
func Pack(web fs.FS) ([]byte, error) {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	err := fs.WalkDir(web, "dist", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasPrefix(d.Name(), ".") {
			return err
		}
		if _, isDerived := derivedCopy(web, name); isDerived && !slices.Contains(forPosts, name) {
			return nil
		}
		data, err := fs.ReadFile(web, name)
		if err != nil {
			return err
		}
		header := &zip.FileHeader{Name: name}
		if ext := path.Ext(name); ext != ".br" && ext != ".gz" {
			header.Method = zip.Deflate
		}
		w, err := archive.CreateHeader(header)
		if err == nil {
			_, err = w.Write(data)
		}
		return err
	})
	if err == nil {
		err = archive.Close()
	}
	return out.Bytes(), err
}

// Verify returns an error if archive is damaged or lacks the WebAssembly binary.
func Verify(archive []byte) error {
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	for _, f := range files.File {
		r, err := f.Open()
		if err == nil {
			_, err = io.Copy(io.Discard, r)
			r.Close()
		}
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	_, err = fs.Stat(Mount(nil, archive), Wasm)
	return err
}
