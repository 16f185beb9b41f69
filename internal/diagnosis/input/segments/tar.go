package segments

import (
	"archive/tar"
	"bytes"
	"cmp"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
)

const (
	tarBlock    = 512
	smallMember = 256 << 10 // is kept in memory, because reading it again means reading all that precedes it
	maxKept     = 32 << 20
)

// isTarHeader reports whether the first block of head is a valid header. A header for a long name or a sparse
// file continues in the next block, so it ends unexpectedly here.
func isTarHeader(head []byte) bool {
	_, err := nextEntry(tar.NewReader(bytes.NewReader(head[:tarBlock])))
	return err == nil || errors.Is(err, io.ErrUnexpectedEOF)
}

// nextEntry accepts any name, because no entry is extracted.
func nextEntry(entries *tar.Reader) (*tar.Header, error) {
	header, err := entries.Next()
	if errors.Is(err, tar.ErrInsecurePath) {
		return header, nil
	}
	return header, err
}

func listTar(f *Finder, archive File) (members []File, complete bool, _ error) {
	c, err := openContent(archive)
	if err != nil {
		return nil, false, err
	}
	defer c.Close()
	stream := f.newSequence(func() (io.ReadCloser, error) { return openContent(archive) })
	in := &counter{r: c}
	entries := tar.NewReader(in)
	var kept int64
	for index := 0; ; index++ {
		header, err := nextEntry(entries)
		if err == io.EOF && in.err == nil { // the end marker, not the end of the file
			return members, true, nil
		}
		if err != nil {
			return members, false, readFailure(in)
		}
		if err := cmp.Or(f.count(1), checkSize(in.n)); err != nil {
			return nil, false, err
		}
		if header.Typeflag != tar.TypeReg && header.Typeflag != tar.TypeGNUSparse {
			continue
		}
		start := in.n // package tar does not read ahead
		member := File{Path: memberPath(archive, header.Name), Size: header.Size}
		switch {
		case member.Size <= smallMember && kept+member.Size <= maxKept && Plausible(member.Path):
			kept += member.Size
			data, _ := io.ReadAll(entries) // the next call of nextEntry returns the error
			member = Bytes(member.Path, data)
		case isSparse(header):
			member.Open = func() (io.ReadCloser, error) { return openSparse(archive, index) }
		default:
			member.Open = func() (io.ReadCloser, error) { return stream.section(start, header.Size) }
		}
		member.Changed = archive.Changed
		members = append(members, member)
	}
}

// readFailure returns the error of in, or nil if the archive is only cut off or damaged. The entries before
// the damage can still be used.
func readFailure(in *counter) error {
	if in.err == io.EOF || isCorrupt(in.err) {
		return nil
	}
	return in.err
}

// isSparse reports whether an entry is stored without its runs of zero bytes, in the GNU or the pax format.
func isSparse(header *tar.Header) bool {
	for key := range header.PAXRecords {
		if strings.HasPrefix(key, "GNU.sparse.") {
			return true
		}
	}
	return header.Typeflag == tar.TypeGNUSparse
}

// openSparse opens the entry at index through package tar, which restores the zero bytes. They have the same
// limit as compressed data.
func openSparse(archive File, index int) (io.ReadCloser, error) {
	c, err := openContent(archive)
	if err != nil {
		return nil, err
	}
	in := &counter{r: c}
	entries := tar.NewReader(in)
	for range index + 1 {
		if _, err := nextEntry(entries); err != nil {
			c.Close()
			return nil, err
		}
	}
	return &content{Reader: &ratioLimit{counter{r: entries}, in}, Closer: c}, nil
}

func checkSize(n int64) error {
	if n > maxBytes {
		return &input.Message{Key: "input.large", Args: []string{"max", strconv.Itoa(maxBytes >> 20)}}
	}
	return nil
}
