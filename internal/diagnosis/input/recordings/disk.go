package recordings

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
)

// Files lists a file, or the files below a directory. It follows symbolic links.
func Files(path string) (files []segments.File, isDir bool, notices []*input.Message, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, false, nil, err
	}
	if !info.IsDir() {
		return []segments.File{diskFile(path, info)}, false, nil, nil
	}
	w := &walker{}
	err = w.walk(path, []fs.FileInfo{info})
	return w.files, true, w.notices, err
}

type walker struct {
	files   []segments.File
	notices []*input.Message
	entries int
}

// walk lists dir, which is the last of parents.
func (w *walker) walk(dir string, parents []fs.FileInfo) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	if w.entries += len(entries); w.entries > segments.MaxEntries {
		return &segments.FileError{Path: dir, Err: segments.ErrEntries}
	}
	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		info, err := os.Stat(name)
		switch {
		case err != nil || segments.Ignored(e.Name()): // a deleted segment or a broken link
		case info.Mode().IsRegular():
			w.files = append(w.files, diskFile(name, info))
		case !info.IsDir() || slices.ContainsFunc(parents, func(p fs.FileInfo) bool { return os.SameFile(p, info) }):
		case len(parents) > segments.MaxDepth:
			w.skip(name, "it is more than "+strconv.Itoa(segments.MaxDepth)+" folders deep")
		default:
			err := w.walk(name, append(parents, info))
			if errors.Is(err, fs.ErrPermission) {
				w.skip(name, "permission denied")
			} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return nil
}

func (w *walker) skip(name, why string) {
	w.notices = append(w.notices, &input.Message{Key: "files.unreadable", Args: []string{"file", name, "why", why}})
}

func diskFile(name string, info fs.FileInfo) segments.File {
	return segments.File{Path: filepath.ToSlash(name), Size: info.Size(), Changed: info.ModTime().UnixNano(), Open: func() (io.ReadCloser, error) {
		f, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		size, err := DataSize(f)
		if err != nil {
			f.Close()
			return nil, err
		}
		return openFile{io.LimitReader(f, size), f, f}, nil
	}}
}

type openFile struct {
	io.Reader
	io.ReaderAt
	io.Closer
}

// DataSize returns the size of a file without the space that a recorder has preallocated. Reading no
// further than that never meets NUL bytes that the recorder is about to fill.
func DataSize(f *os.File) (int64, error) {
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	block := make([]byte, 32<<10)
	if _, err := f.ReadAt(block[:2], 0); err != nil || block[0] != '{' || block[1] == 0 { // not a segment in UTF-8
		return info.Size(), nil
	}
	for end := info.Size(); end > 0; end -= int64(len(block)) {
		start := max(0, end-int64(len(block)))
		n, err := f.ReadAt(block[:end-start], start)
		if err != nil && err != io.EOF { // the recorder trims a finished segment
			return 0, err
		}
		if data := bytes.TrimRight(block[:n], "\x00"); len(data) > 0 {
			return start + int64(len(data)), nil
		}
	}
	return 0, nil
}
