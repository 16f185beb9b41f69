package segments

import (
	"bytes"
	"cmp"
	"io"
	"path"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/input"
)

// This file reads the ustar, GNU and pax formats. Package archive/tar would add its writer's
// dependencies to the web app, and does not tell where an entry starts.

const (
	tarBlock    = 512
	maxTarName  = 64 << 10
	smallMember = 256 << 10 // is kept in memory, because reading it again means reading all that precedes it
	maxKept     = 32 << 20
)

func tarText(field []byte) string {
	text, _, _ := bytes.Cut(field, []byte{0})
	return string(text)
}

func tarNumber(field []byte) int64 {
	n, err := strconv.ParseInt(strings.Trim(string(field), " \x00"), 8, 64)
	if err != nil {
		return -1
	}
	return n
}

// isTarHeader verifies the checksum, which counts its own field as spaces.
func isTarHeader(block []byte) bool {
	var sum int64
	for i, b := range block[:tarBlock] {
		if i >= 148 && i < 156 {
			b = ' '
		}
		sum += int64(b)
	}
	return sum == tarNumber(block[148:156]) && tarNumber(block[124:136]) >= 0
}

func tarName(block []byte) string {
	if string(block[257:263]) == "ustar\x00" {
		return path.Join(tarText(block[345:500]), tarText(block[:100]))
	}
	return tarText(block[:100])
}

func listTar(f *Finder, archive File) (members []File, complete bool, _ error) {
	c, err := openContent(archive)
	if err != nil {
		return nil, false, err
	}
	defer c.Close()
	stream := f.newSequence(func() (io.ReadCloser, error) { return openContent(archive) })
	in, block, longName, kept := &counter{r: c}, make([]byte, tarBlock), "", int64(0)
	for err == nil {
		if _, err = io.ReadFull(in, block); err != nil {
			break
		}
		if !isTarHeader(block) {
			return members, len(bytes.Trim(block, "\x00")) == 0, nil
		}
		if err = cmp.Or(f.count(1), checkSize(in.n)); err != nil {
			break
		}
		start, size, name := in.n, tarNumber(block[124:136]), memberPath(archive, cmp.Or(longName, tarName(block)))
		var data []byte
		longName = ""
		switch kind := block[156]; {
		case kind == 'L':
			data, err = io.ReadAll(io.LimitReader(in, min(size, maxTarName)))
			longName = tarText(data)
		case kind == 'x':
			data, err = io.ReadAll(io.LimitReader(in, min(size, maxTarName)))
			_, value, _ := strings.Cut(string(data), " path=")
			longName, _, _ = strings.Cut(value, "\n")
		case kind != '0' && kind != 0: // a folder or a link
		case size <= smallMember && kept+size <= maxKept && Plausible(name):
			data, err = io.ReadAll(io.LimitReader(in, size))
			member := Bytes(name, data)
			member.Changed = archive.Changed
			members, kept = append(members, member), kept+size
		default:
			members = append(members, File{name, size, archive.Changed, func() (io.ReadCloser, error) { return stream.section(start, size) }})
		}
		if err == nil {
			_, err = io.CopyN(io.Discard, in, start+(size+tarBlock-1)/tarBlock*tarBlock-in.n)
		}
	}
	if err == io.EOF || isCorrupt(err) {
		return members, false, nil
	}
	return nil, false, err
}

func checkSize(n int64) error {
	if n > maxBytes {
		return &input.Message{Key: "input.large", Args: []string{"max", strconv.Itoa(maxBytes >> 20)}}
	}
	return nil
}
