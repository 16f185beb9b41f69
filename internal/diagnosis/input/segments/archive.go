package segments

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"path"
	"strconv"
	"strings"
)

const (
	// maxBuffered limits an archive that has to be held in memory, in bytes.
	maxBuffered = 256 << 20
	// maxDirectory limits the list of entries in a zip archive, in bytes.
	maxDirectory = 32 << 20
)

// opener lists the files of an archive, and reports whether it could read to the end.
type opener func(f *Finder, archive File) (members []File, complete bool, err error)

func archiveOf(head []byte) opener {
	switch {
	case bytes.HasPrefix(head, []byte(zipEntryMagic)), bytes.HasPrefix(head, []byte("PK\x05\x06")):
		return listZip
	case len(head) >= tarBlock && isTarHeader(head):
		return listTar
	}
	return nil
}

// memberPath returns the path to show for an entry of an archive.
func memberPath(archive File, name string) string {
	return archive.Path + path.Clean("/"+strings.ReplaceAll(name, `\`, "/"))
}

// Bytes returns a file that is in memory.
func Bytes(path string, data []byte) File {
	return File{Path: path, Size: int64(len(data)), Open: func() (io.ReadCloser, error) { return memory{bytes.NewReader(data)}, nil }}
}

type memory struct{ *bytes.Reader }

func (memory) Close() error { return nil }

// Stream returns a file for input that can be read only once, such as a pipe. It holds an archive in
// memory. Any other file can be searched once, without SplitAbove, and then read once.
func Stream(path string, r io.Reader) (file File, isArchive bool, err error) {
	head, err := io.ReadAll(io.LimitReader(r, 8*headBytes))
	if err != nil {
		return File{}, false, err
	}
	whole, start := io.MultiReader(bytes.NewReader(head), r), Bytes(path, head)
	if c, err := openContent(start); err == nil && archiveOf(c.head) != nil {
		data, err := readBuffered(whole)
		return Bytes(path, data), true, err
	}
	searched := false
	return File{Path: path, Open: func() (io.ReadCloser, error) {
		if !searched {
			searched = true
			return start.Open()
		}
		return io.NopCloser(whole), nil
	}}, false, nil
}

func readBuffered(r io.Reader) ([]byte, error) {
	const step = 1 << 20 // chunks avoid the copies of a growing buffer
	var chunks [][]byte
	for len(chunks) <= maxBuffered/step {
		chunk, err := io.ReadAll(io.LimitReader(r, step))
		if chunks = append(chunks, chunk); err != nil || len(chunk) < step {
			return bytes.Join(chunks, nil), err
		}
	}
	return nil, notice("buffered", "max", strconv.Itoa(maxBuffered>>20))
}

func isCorruptZip(err error) bool {
	return errors.Is(err, zip.ErrChecksum) || errors.Is(err, zip.ErrFormat)
}

func listZip(f *Finder, archive File) ([]File, bool, error) {
	data, size, err := f.randomAccess(archive)
	if err != nil {
		return nil, false, err
	}
	directory := &directoryLimit{r: data, listing: true}
	z, err := zip.NewReader(directory, size)
	directory.listing = false
	switch {
	case isCorrupt(err) || errors.Is(err, io.EOF):
		members, err := listCutZip(f, archive, data, size)
		if err == nil && len(members) == 0 {
			err = notice("zip")
		}
		return members, false, err
	case err != nil && !errors.Is(err, zip.ErrInsecurePath):
		return nil, false, err
	}
	if err := f.count(len(z.File)); err != nil {
		return nil, false, err
	}
	var members []File
	room := uint64(freeBytes + maxRatio*size)
	for _, entry := range z.File {
		if !entry.Mode().IsRegular() {
			continue
		}
		if Plausible(entry.Name) || f.Objects && canHoldObjects(entry.Name) || len(z.File) == 1 {
			const encrypted = 1
			switch {
			case entry.Flags&encrypted != 0, entry.Method != zip.Store && entry.Method != zip.Deflate:
				return nil, false, notice("method")
			case entry.UncompressedSize64 > room:
				return nil, false, errRatio
			}
			room -= entry.UncompressedSize64
		}
		members = append(members, File{memberPath(archive, entry.Name), int64(entry.UncompressedSize64), archive.Changed, entry.Open})
	}
	return members, true, nil
}

// randomAccess opens a zip archive until the Finder is closed.
func (f *Finder) randomAccess(archive File) (io.ReaderAt, int64, error) {
	c, err := openContent(archive)
	if err != nil {
		return nil, 0, err
	}
	if data, ok := c.Closer.(io.ReaderAt); ok && !c.compressed {
		f.newSequence(nil).idle = &section{closer: c}
		return data, archive.Size, nil
	}
	defer c.Close()
	data, err := readBuffered(c)
	if f.buffered += len(data); err == nil && f.buffered > maxBuffered {
		err = notice("buffered", "max", strconv.Itoa(maxBuffered>>20))
	}
	return bytes.NewReader(data), int64(len(data)), err
}

// directoryLimit stops package zip from listing millions of entries.
type directoryLimit struct {
	r       io.ReaderAt
	listing bool
	read    int
}

func (d *directoryLimit) ReadAt(p []byte, offset int64) (int, error) {
	if d.listing {
		if d.read += len(p); d.read > maxDirectory {
			return 0, ErrEntries
		}
	}
	return d.r.ReadAt(p, offset)
}
