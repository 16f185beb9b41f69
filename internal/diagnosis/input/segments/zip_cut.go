package segments

import (
	"archive/zip"
	"bufio"
	"bytes"
	"compress/flate"
	"encoding/binary"
	"io"
	"strings"
)

const zipEntryMagic = "PK\x03\x04"

// zipHeader precedes the name and the content of each entry of a zip archive.
type zipHeader struct {
	Magic                    [4]byte
	Version, Flags, Method   uint16
	Modified, Checksum       uint32
	Compressed, Uncompressed uint32
	NameLength, ExtraLength  uint16
}

// listCutZip lists a zip archive that has lost its end, where the directory is. Package zip cannot do that. The
// last entry can be incomplete.
func listCutZip(f *Finder, archive File, data io.ReaderAt, size int64) (members []File, _ error) {
	const encrypted, maxDescriptor = 1, 24
	room := freeBytes + maxRatio*size
	for offset := int64(0); ; {
		var h zipHeader
		r := io.NewSectionReader(data, offset, size-offset)
		if binary.Read(r, binary.LittleEndian, &h) != nil || h.Flags&encrypted != 0 || h.Method != zip.Store && h.Method != zip.Deflate {
			return members, nil
		}
		name, _ := io.ReadAll(io.LimitReader(r, int64(h.NameLength))) // if it is cut off, no content follows
		start := min(size, offset+int64(binary.Size(h))+int64(h.NameLength)+int64(h.ExtraLength))
		stored := min(size-start, int64(h.Compressed))
		length := stored
		open := func() (io.ReadCloser, error) { return io.NopCloser(io.NewSectionReader(data, start, stored)), nil }
		if h.Method == zip.Deflate { // the sizes can follow the content, so only decompressing finds its end
			raw := &counter{r: io.NewSectionReader(data, start, size-start)}
			buffered := bufio.NewReader(raw)
			length, _ = io.CopyN(io.Discard, flate.NewReader(buffered), room) // reading the entry reports any damage
			stored = raw.n - int64(buffered.Buffered())
			open = func() (io.ReadCloser, error) { return flate.NewReader(io.NewSectionReader(data, start, stored)), nil }
		}
		if room -= length; room <= 0 {
			return nil, errRatio
		}
		if err := f.count(1); err != nil {
			return nil, err
		}
		if length > 0 && !strings.HasSuffix(string(name), "/") {
			members = append(members, File{memberPath(archive, string(name)), length, archive.Changed, open})
		}
		after, _ := io.ReadAll(io.NewSectionReader(data, start+stored, maxDescriptor+int64(len(zipEntryMagic)))) // it can be cut off
		next := bytes.Index(after, []byte(zipEntryMagic))
		if next < 0 {
			return members, nil
		}
		offset = start + stored + int64(next)
	}
}
