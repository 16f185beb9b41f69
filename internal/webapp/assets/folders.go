package assets

import (
	"archive/zip"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/andybalholm/brotli"
)

// folderQuality is the Brotli level of a joined folder. Higher levels slow down every build and save little.
const folderQuality = 5

// joinable reports whether a file is compressed together with the rest of its folder. The rendered steps
// of a lesson are so similar that this makes them several times smaller.
func joinable(name string) bool {
	return strings.HasPrefix(name, "dist/stills/") && path.Ext(name) != ".br"
}

// folderEntry returns the name of the entry that holds a joined file. It is outside dist, so Mount hides it.
func folderEntry(name string) string { return "joined/" + path.Dir(name) + ".br" }

// folderWriter holds the content of each joined folder, by the name of its entry.
type folderWriter map[string][]byte

// add appends data to its folder, and stores its offset as the comment of header.
func (f folderWriter) add(header *zip.FileHeader, data []byte) {
	entry := folderEntry(header.Name)
	header.Comment = strconv.Itoa(len(f[entry]))
	f[entry] = append(f[entry], data...)
}

func (f folderWriter) writeTo(archive *zip.Writer) error {
	compressor := brotli.NewWriterLevel(nil, folderQuality)
	for _, name := range slices.Sorted(maps.Keys(f)) {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name})
		if err != nil {
			return err
		}
		compressor.Reset(w)
		if _, err := compressor.Write(f[name]); err != nil {
			return err
		}
		if err := compressor.Close(); err != nil {
			return err
		}
	}
	return nil
}

func isJoined(header *zip.FileHeader) bool { return header.Comment != "" }

// folderReader reads joined files. It keeps the last folder, so that a copy of all files decompresses each folder once.
type folderReader struct {
	mu      sync.Mutex
	entry   string
	content []byte
}

// read returns the content of a joined file, which the caller must not change.
func (f *folderReader) read(archive fs.FS, header *zip.FileHeader) ([]byte, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if entry := folderEntry(header.Name); entry != f.entry {
		content, err := decompress(archive, entry)
		if err != nil {
			return nil, err
		}
		f.entry, f.content = entry, content
	}
	offset, err := strconv.ParseUint(header.Comment, 10, 64)
	total := uint64(len(f.content))
	if err != nil || offset > total || header.UncompressedSize64 > total-offset {
		return nil, zip.ErrFormat
	}
	return f.content[offset:][:header.UncompressedSize64], nil
}

// decompress returns the content of a .br entry.
func decompress(archive fs.FS, name string) ([]byte, error) {
	f, err := archive.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(brotli.NewReader(f))
}
