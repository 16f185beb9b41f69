// Package assets stores the built web app (web/dist) in one zip archive and reads it back.
//
// The archive holds each file once. If a file has a .br copy, only that copy is stored. The plain
// file and its .gz copy are entries without content, and are derived when they are opened.
// The rendered lesson steps are such entries too: each of their folders is compressed as a whole.

package assets

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
)

// Paths relative to the folder web.
const (
	Archive   = "dist/.packed.zip"
	Wasm      = "dist/app.wasm" // the lessons program
	Diagnosis = "dist/diagnosis.wasm"
	Worker    = "dist/diagnosis-worker.js" // runs Diagnosis
	Report    = "dist/report.txt"          // the template of an HTML report; web/diagnosis.js names it too
)

// brotliSource returns the .br file in files from which name is derived, if there is one.
func brotliSource(files fs.FS, name string) (source string, derived bool) {
	source = strings.TrimSuffix(name, ".gz") + ".br"
	_, err := fs.Stat(files, source)
	return source, err == nil
}

// Gzip returns the content of the .gz copy of a file.
func Gzip(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // every HTML report holds such a copy
	_, _ = w.Write(data)                                    // writing to memory does not fail
	_ = w.Close()
	return out.Bytes()
}

// Pack returns an archive of the folder dist in web, without hidden files. The same files always
// give the same bytes.
func Pack(web fs.FS) ([]byte, error) {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	folders := folderWriter{}
	err := fs.WalkDir(web, "dist", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasPrefix(d.Name(), ".") {
			return err
		}
		data, err := fs.ReadFile(web, name)
		if err != nil {
			return err
		}
		header := &zip.FileHeader{Name: name}
		_, derived := brotliSource(web, name)
		if !derived && joinable(name) {
			folders.add(header, data)
		}
		if derived || isJoined(header) {
			header.UncompressedSize64 = uint64(len(data))
			_, err := archive.CreateRaw(header)
			return err
		}
		if path.Ext(name) != ".br" {
			header.Method = zip.Deflate
		}
		w, err := archive.CreateHeader(header)
		if err == nil {
			_, err = w.Write(data)
		}
		return err
	})
	if err == nil {
		err = errors.Join(folders.writeTo(archive), archive.Close())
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
		if _, derived := brotliSource(files, f.Name); derived || isJoined(&f.FileHeader) {
			continue
		}
		r, err := f.Open()
		if err == nil {
			_, err = io.Copy(io.Discard, r)
			r.Close()
		}
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	_, err = fs.Stat(files, Wasm)
	return err
}
