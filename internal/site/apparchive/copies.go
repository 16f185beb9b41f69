package apparchive

import (
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"
)

// copyInfo describes NAME or NAME.gz, which are derived from NAME.br each time that they are read.
type copyInfo struct {
	fs.FileInfo // of NAME.br

	files fs.FS
	name  string // the path of the copy
}

// derivedCopy returns the copy with the path name, if files has the .br file to derive it from.
func derivedCopy(files fs.FS, name string) (copyInfo, bool) {
	info, err := fs.Stat(files, brotliName(name))
	return copyInfo{info, files, name}, err == nil
}

func brotliName(name string) string { return strings.TrimSuffix(name, ".gz") + ".br" }

func (c copyInfo) Name() string { return path.Base(c.name) }

// Size derives the copy. It returns 0 if the .br file is damaged, which opening the copy reports.
func (c copyInfo) Size() int64 {
	data, _ := c.read()
	return int64(len(data))
}

func (c copyInfo) read() ([]byte, error) {
	packed, err := fs.ReadFile(c.files, brotliName(c.name))
	if err != nil {
		return nil, err
	}
	plain := brotli.NewReader(bytes.NewReader(packed))
	if path.Ext(c.name) != ".gz" {
		return io.ReadAll(plain)
	}
	// Streaming keeps the uncompressed program out of memory.
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	if _, err := io.Copy(w, plain); err != nil {
		return nil, err
	}
	err = w.Close()
	return out.Bytes(), err
}

// folder is an open folder that also lists the derived copies.
type folder struct {
	fs.File
	unread []fs.DirEntry
}

func openFolder(files fs.FS, dir string) (fs.File, error) {
	stored, err := fs.ReadDir(files, dir)
	if err != nil {
		return nil, err
	}
	entries := slices.Clone(stored)
	for _, entry := range stored {
		plain, isBrotli := strings.CutSuffix(entry.Name(), ".br")
		if !isBrotli {
			continue
		}
		for _, name := range []string{plain, plain + ".gz"} {
			isStored := slices.ContainsFunc(stored, func(e fs.DirEntry) bool { return e.Name() == name })
			if derived, ok := derivedCopy(files, path.Join(dir, name)); ok && !isStored {
				entries = append(entries, fs.FileInfoToDirEntry(derived))
			}
		}
	}
	f, err := files.Open(dir)
	if err != nil {
		return nil, err
	}
	return &folder{f, entries}, nil
}

// ReadDir implements fs.ReadDirFile.
func (f *folder) ReadDir(n int) ([]fs.DirEntry, error) {
	if n <= 0 {
		n = len(f.unread)
	} else if len(f.unread) == 0 {
		return nil, io.EOF
	}
	n = min(n, len(f.unread))
	entries := f.unread[:n:n]
	f.unread = f.unread[n:]
	return entries, nil
}
