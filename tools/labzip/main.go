// Labzip packs the folder lab as web/lab.zip, the learner's download. Run it with make lab-zip.
//
// The archive is committed because the lab is its own module, which go:embed and go install leave out.
package main

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"log"
	"maps"
	"os"
	"path"
	"slices"
	"time"
)

const archive = "web/lab.zip"

func main() {
	if err := write(); err != nil {
		log.Fatal(err)
	}
}

// sources returns the files of the download, by their path in the archive.
func sources(repository fs.FS) (map[string][]byte, error) {
	license, err := fs.ReadFile(repository, "LICENSE")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{"lab/LICENSE": license}
	err = fs.WalkDir(repository, "lab", func(name string, _ fs.DirEntry, err error) error {
		if name == "lab/selftest" {
			return fs.SkipDir
		}
		if err == nil && slices.Contains([]string{".go", ".mod", ".sum", ".md", ".yaml"}, path.Ext(name)) {
			files[name], err = fs.ReadFile(repository, name)
		}
		return err
	})
	return files, err
}

func write() error {
	files, err := sources(os.DirFS("."))
	if err != nil {
		return err
	}
	var data bytes.Buffer
	w := zip.NewWriter(&data)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		// A fixed time makes the archive reproducible.
		header := &zip.FileHeader{Name: name, Method: zip.Deflate, Modified: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)}
		header.SetMode(0o644)
		file, err := w.CreateHeader(header)
		if err != nil {
			return err
		}
		if _, err := file.Write(files[name]); err != nil {
			return err
		}
	}
	if err := w.Close(); err != nil {
		return err
	}
	return os.WriteFile(archive, data.Bytes(), 0o644)
}
