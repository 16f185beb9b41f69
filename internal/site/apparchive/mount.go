package apparchive

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"strings"
	"sync"
)

// Mount returns web with its folder dist replaced by the content of archive.
func Mount(web fs.FS, archive []byte) fs.FS {
	return mount(web, bytes.NewReader(archive), int64(len(archive)))
}

// Embedded mounts the archive that web, a part of an embed.FS, contains. If there is none, it
// returns web.
func Embedded(web fs.FS) fs.FS {
	f, err := web.Open(Archive)
	if err != nil {
		return web
	}
	info, _ := f.Stat() // does not fail for an embedded file
	return mount(web, f.(io.ReaderAt), info.Size())
}

func mount(web fs.FS, archive io.ReaderAt, size int64) fs.FS {
	return &mounted{web: web, archive: sync.OnceValues(func() (*zip.Reader, error) { return zip.NewReader(archive, size) })}
}

type mounted struct {
	web     fs.FS
	archive func() (*zip.Reader, error)
}

func inDist(name string) bool { return name == "dist" || strings.HasPrefix(name, "dist/") }

// Stat implements fs.StatFS. It decompresses a file only if the caller asks for the size of a derived copy.
func (m *mounted) Stat(name string) (fs.FileInfo, error) {
	if !inDist(name) {
		return fs.Stat(m.web, name)
	}
	archive, err := m.archive()
	if err != nil {
		return nil, err
	}
	info, err := fs.Stat(archive, name)
	if derived, ok := derivedCopy(archive, name); err != nil && ok {
		return derived, nil
	}
	return info, err
}

// Open implements fs.FS. Files can seek, which http.FileServerFS requires.
func (m *mounted) Open(name string) (fs.File, error) {
	if !inDist(name) {
		return m.web.Open(name)
	}
	archive, err := m.archive()
	if err != nil {
		return nil, err
	}
	info, err := m.Stat(name)
	if err != nil {
		return nil, err
	}
	if info.IsDir() {
		return openFolder(archive, name)
	}
	var data []byte
	if derived, ok := info.(copyInfo); ok {
		data, err = derived.read()
	} else {
		data, err = fs.ReadFile(archive, name)
	}
	if err != nil {
		return nil, &fs.PathError{Op: "open", Path: name, Err: err}
	}
	return NewFile(data, info), nil
}

// NewFile returns an open file that has the content data, and the name and mode of info.
func NewFile(data []byte, info fs.FileInfo) fs.File { return file{bytes.NewReader(data), info} }

type file struct {
	*bytes.Reader
	fs.FileInfo
}

func (f file) Size() int64                { return f.Reader.Size() }
func (f file) Stat() (fs.FileInfo, error) { return f, nil }
func (f file) Close() error               { return nil }
