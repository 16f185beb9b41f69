package segments

import (
	"bufio"
	"bytes"
	"io"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
)

// An export can be one segment of any size. This file divides such a segment into pieces that open alone:
// each has the header, the earlier definitions that its events use, and its own lines.

// The columns of an event row that this file reads; see docs/reference/trace-format.md.
const (
	colOp, colTime, colKey, colVal, colA, colB = 0, 1, 4, 9, 10, 11
	columns                                    = 13
)

// RowEvents returns the number of events that a line stands for, or 0 if it is not an array of integers.
func RowEvents(line []byte) int {
	line = bytes.TrimRight(line, " \t\r\n")
	if len(line) < len("[1]") || line[0] != '[' || line[len(line)-1] != ']' {
		return 0
	}
	for _, b := range line[1 : len(line)-1] {
		if b-'0' > 9 && b != ',' && b != '-' && b != ' ' {
			return 0
		}
	}
	// This row stands for the three events of a handler call that led to nothing. A test compares it with the decoder.
	if hasPrefix(line, "[191,") {
		return 3
	}
	return 1
}

// idSet is a set of ids in bounded memory. It can hold ids that were not added, which costs only time.
type idSet []uint64

const maxIDs = 1 << 24

func (s *idSet) add(id int64) {
	word := int(id&(maxIDs-1)) / 64
	for len(*s) <= word {
		*s = append(*s, 0)
	}
	(*s)[word] |= 1 << (id & 63)
}

func (s *idSet) join(other idSet) {
	for i, word := range other {
		if i == len(*s) {
			*s = append(*s, 0)
		}
		(*s)[i] |= word
	}
}

func (s idSet) has(id int64) bool {
	word := int(id&(maxIDs-1)) / 64
	return word < len(s) && s[word]&(1<<(id&63)) != 0
}

// piece is a run of lines that starts after an event.
type piece struct {
	start  int64  // in the file's text
	events uint64 // before it, in the segment
	at     int64  // the time of the last of those events

	texts, objects, diffs idSet // that its events use
}

// divider finds the pieces of one segment while it is scanned.
type divider struct {
	size   int64 // of a piece
	pieces []*piece
	events uint64
	at     int64
	// objectTexts holds the texts that objects use. Every piece has them, because it can have the object.
	objectTexts idSet
	cells       []int64
}

func newDivider(start, size int64) *divider {
	return &divider{size: size, pieces: []*piece{{start: start}}}
}

// parse puts the values of a JSON line into d.cells, in order. A value that is not an integer is 0.
func (d *divider) parse(line []byte) []int64 {
	cells, n, negative := d.cells[:0], int64(0), false
	for i := 0; i < len(line); i++ {
		switch b := line[i]; {
		case b-'0' <= 9:
			n = 10*n + int64(b-'0')
		case b == '-':
			negative = true
		case b == '"':
			for i++; i < len(line) && line[i] != '"'; i++ {
				if line[i] == '\\' {
					i++
				}
			}
		case b == ',' || b == ']' || b == '}':
			if negative {
				n = -n
			}
			cells, n, negative = append(cells, n), 0, false
		}
	}
	for len(cells) < columns {
		cells = append(cells, 0)
	}
	d.cells = cells
	return cells
}

func hasPrefix(line []byte, prefix string) bool {
	return len(line) >= len(prefix) && string(line[:len(prefix)]) == prefix
}

// take reads the next line of the segment. End is the offset that follows it.
func (d *divider) take(line []byte, end int64) {
	p := d.pieces[len(d.pieces)-1]
	switch events := RowEvents(line); {
	case events > 0:
		d.events += uint64(events)
		d.takeEvent(p, d.parse(line))
		if end-p.start >= d.size {
			d.pieces = append(d.pieces, &piece{start: end, events: d.events, at: d.at})
		}
	case hasPrefix(line, `["o",`):
		for _, id := range d.parse(line)[2:] {
			d.objectTexts.add(id)
		}
	case hasPrefix(line, `{"def":"list"`):
		for _, id := range d.parse(line) {
			p.texts.add(id)
			p.objects.add(id)
		}
	}
}

func (d *divider) takeEvent(p *piece, cells []int64) {
	op := trace.Op(cells[colOp])
	d.at += cells[colTime]
	if p.events == 0 { // the first piece has all its definitions
		return
	}
	p.texts.add(cells[colKey])
	p.texts.add(cells[colVal])
	p.objects.add(cells[colVal])
	switch op {
	case trace.WriteDone:
		p.texts.add(cells[colB])
	case trace.ObjectDiff, trace.WriteDiff, trace.CacheMutation:
		p.diffs.add(cells[colA])
	}
}

// needs reports whether a piece needs a line that precedes it.
func (d *divider) needs(p *piece, line []byte) bool {
	id := func() int64 { return d.parse(line[:min(len(line), 40)])[1] }
	switch {
	case hasPrefix(line, `{"def":"list"`):
		return false
	case hasPrefix(line, `["t",`):
		return p.texts.has(id()) || d.objectTexts.has(id())
	case hasPrefix(line, `["o",`):
		return p.objects.has(id())
	case hasPrefix(line, `{"def":"diff","id":`):
		return p.diffs.has(id())
	}
	return hasPrefix(line, `{"def":`)
}

// divide returns the pieces of s, which is a part of whole that ends at an offset.
func (d *divider) divide(whole, s *Segment, end int64, isLast bool) (list []*Segment) {
	// Each piece reads all that precedes it, so the short last one joins the one before it.
	if last := len(d.pieces) - 1; last > 0 {
		short, p := d.pieces[last], d.pieces[last-1]
		p.texts.join(short.texts)
		p.objects.join(short.objects)
		p.diffs.join(short.diffs)
		d.pieces = d.pieces[:last]
	}
	if len(d.pieces) == 1 {
		return []*Segment{s}
	}
	for i, p := range d.pieces {
		part, size := *s, end-p.start
		part.File, part.Encoded = whole.File, true
		isOpenEnded := isLast && i+1 == len(d.pieces) // the last part reports any damage at the end
		if i+1 < len(d.pieces) {
			size = d.pieces[i+1].start - p.start
		}
		if part.Size = size; i > 0 {
			part.From += p.events - 1
		}
		part.part = func() (io.ReadCloser, error) {
			r, err := whole.openFile()
			if err != nil {
				return nil, err
			}
			text := bufio.NewReaderSize(r, int(min(p.start+1, trace.MaxLine))) // it must hold any line before the piece
			head, err := d.head(p, text, part.From)
			if err != nil {
				r.Close()
				return nil, err
			}
			rest := io.Reader(text)
			if !isOpenEnded {
				rest = io.LimitReader(text, size)
			}
			return &content{Reader: io.MultiReader(bytes.NewReader(head), rest), Closer: r}, nil
		}
		list = append(list, &part)
	}
	return list
}

// head reads the text before a piece, and returns what the piece needs of it. A heartbeat stands in for the
// previous event and sets the time. A reader that has the previous piece skips it as a repetition.
func (d *divider) head(p *piece, text *bufio.Reader, from uint64) (head []byte, _ error) {
	offset := d.pieces[0].start
	if _, err := io.CopyN(io.Discard, text, offset); err != nil || p.events == 0 {
		return nil, err
	}
	for offset < p.start {
		line, err := text.ReadSlice('\n')
		if err != nil && err != bufio.ErrBufferFull {
			return nil, err
		}
		if offset += int64(len(line)); head == nil {
			head = append(head, line[:bytes.LastIndexByte(line, '}')]...) // the last of two equal keys counts
			head = append(head, `,"from":`+strconv.FormatUint(from, 10)+"}\n"...)
		} else if d.needs(p, line) {
			head = append(head, line...)
		}
	}
	return append(head, "["+strconv.Itoa(int(trace.Heartbeat))+","+strconv.FormatInt(p.at, 10)+"]\n"...), nil
}
