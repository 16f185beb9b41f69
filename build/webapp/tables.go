package main

import (
	"bytes"
	"encoding/binary"
)

// packTables returns a module that stores Go's function tables in a form that compresses better. Its start
// function restores them, so the program finds the same memory as in the original module.
func packTables(wasm []byte) ([]byte, error) {
	var restore function
	wasm, err := rewriteMemory(wasm, func(memory []byte) error {
		t, ok := findTables(memory)
		if !ok || !t.packRecords() {
			return errLayout
		}
		t.removeBuckets()
		restore = t.restorer()
		return nil
	})
	if err != nil {
		return nil, err
	}
	return addStart(wasm, restore)
}

// The layout of the tables, from pcHeader, functab, _func and findfuncbucket in package runtime.
const (
	tablesMagic = "\xf1\xff\xff\xff\x00\x00\x01\x08"
	wordSize    = 4

	headerCount    = 8
	headerNames    = 32
	headerPCTables = 56
	headerIndex    = 64
	headerSize     = 72

	indexEntrySize = 8

	recordName          = 4
	recordPCTables      = 16 // for the stack pointer, the file and the line
	recordPCDataCount   = 28
	recordFuncDataCount = 43
	recordSize          = 44 // without the pcdata and funcdata offsets that follow

	bucketSize = 20
	bucketBits = 4 // a function has 16 buckets
)

// A column is a series of words that grow from one function to the next.
const (
	columnIndexEntry = iota
	columnIndexRecord
	columnEntry
	columnName
	columnPCTable
	columnFuncData // the first of several
	columnCount    = columnFuncData + 7
)

// A packed word has the tag of its column in the top byte. The other bits are its signed difference
// from the value that the column predicts.
const (
	firstTag  = 0x40
	tagBits   = 8
	deltaBits = 24
)

// column predicts its previous value. If its values are offsets of zero-terminated strings, it predicts the next string.
type column struct {
	strings   int // the address of offset 0, if any
	predicted int
	seen      map[int]bool
}

// tables describes the function tables in a program's initial memory.
type tables struct {
	memory     []byte
	functions  int
	start, end int // of the index and the records that follow it
	columns    [columnCount]column

	firstBucket, buckets int
}

func findTables(memory []byte) (*tables, bool) {
	header := bytes.Index(memory, []byte(tablesMagic))
	if header < 0 || header+headerSize > len(memory) {
		return nil, false
	}
	t := &tables{memory: memory}
	t.functions, t.start = t.word(header+headerCount), header+t.word(header+headerIndex)
	for i := range t.columns {
		t.columns[i].seen = map[int]bool{0: true, -1: true} // both mean "none"
	}
	t.columns[columnName].strings = header + t.word(header+headerNames)
	t.columns[columnPCTable].strings = header + t.word(header+headerPCTables)
	t.end = t.start + t.functions*indexEntrySize
	return t, header < t.start && t.start < t.end && t.end <= len(memory)
}

func (t *tables) word(address int) int {
	return int(int32(binary.LittleEndian.Uint32(t.memory[address:])))
}

// assignColumns returns the column of each address that has one, and extends t.end to the last record.
func (t *tables) assignColumns() (columns map[int]int, ok bool) {
	columns = map[int]int{}
	for i := range t.functions {
		entry := t.start + i*indexEntrySize
		columns[entry], columns[entry+wordSize] = columnIndexEntry, columnIndexRecord
		record := t.start + t.word(entry+wordSize)
		if record < t.end || record+recordSize > len(t.memory) {
			return nil, false
		}
		columns[record], columns[record+recordName] = columnEntry, columnName
		for field := recordPCTables; field < recordPCDataCount; field += wordSize {
			columns[record+field] = columnPCTable
		}
		t.end = record + recordSize
		for range t.memory[record+recordPCDataCount] {
			columns[t.end] = columnPCTable
			t.end += wordSize
		}
		for kind := range int(t.memory[record+recordFuncDataCount]) {
			// The first two kinds are pointer maps, which the linker stores together.
			columns[t.end] = min(columnFuncData+max(kind-1, 0), columnCount-1)
			t.end += wordSize
		}
	}
	return columns, t.end <= len(t.memory)
}

// packRecords packs the words of all columns. It fails if any word already looks packed.
func (t *tables) packRecords() bool {
	columns, ok := t.assignColumns()
	if !ok {
		return false
	}
	for address := t.start; address < t.end; address += wordSize {
		if tag := t.word(address) >> deltaBits; firstTag <= tag && tag < firstTag+columnCount {
			return false
		}
		if index, found := columns[address]; found {
			t.packWord(address, index)
		}
	}
	return true
}

// packWord packs a word if it can. It keeps a repeated value, which the compressor finds by itself.
func (t *tables) packWord(address, index int) {
	c, value := &t.columns[index], t.word(address)
	delta := value - c.predicted
	if c.seen[value] || max(delta, -delta) >= 1<<(deltaBits-1) {
		return
	}
	length := 0
	if c.strings != 0 {
		// The string must end before the packed words, or the start function would read other bytes.
		text := c.strings + value
		if text < 0 || text >= t.start {
			return
		}
		length = bytes.IndexByte(t.memory[text:t.start], 0) + 1
		if length == 0 {
			return
		}
	}
	c.seen[value], c.predicted = true, value+length
	binary.LittleEndian.PutUint32(t.memory[address:], uint32((firstTag+index)<<deltaBits|delta&(1<<deltaBits-1)))
}

// removeBuckets clears the table that maps a program counter to its function. In WebAssembly, that table
// only counts up, but takes 320 bytes for each function. The last function has fewer buckets, which stay.
func (t *tables) removeBuckets() {
	count := (t.functions - 1) << bucketBits
	expected := make([]byte, count*bucketSize)
	for i := range count {
		binary.LittleEndian.PutUint32(expected[i*bucketSize:], uint32(i>>bucketBits))
	}
	if offset := bytes.Index(t.memory[t.end:], expected); offset >= 0 {
		t.firstBucket, t.buckets = t.end+offset, count
		clear(t.memory[t.firstBucket:][:len(expected)])
	}
}
