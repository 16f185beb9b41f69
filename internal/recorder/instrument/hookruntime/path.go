package hookruntime

import (
	"encoding/binary"
	"encoding/json"
	"sort"
	"strconv"
	"strings"
)

const (
	maxIdleSets        = 64
	maxCachedPathBytes = 4 << 20
)

// pathState is what the recorder remembers about the paths of reconciles.
type pathState struct {
	idleSets    []*pathSet
	functions   map[uint32][]sourceFunction // by the id of their file
	paths       map[string]*definition      // by the ids of their blocks
	pathBytes   int
	pathKey     []byte
	linesStated definition
}

type sourceFunction struct {
	definition
	firstBlock uint32
	Frames     [1]stackFrame   `json:"frames"`
	Code       json.RawMessage `json:"code"`
}

// openPath starts the path of a reconcile, or starts it again. Without a free slot it has no path.
func (r *recorder) openPath(s *workScope) {
	if len(markedPackages) == 0 {
		return
	}
	r.closePath(s)
	bucket := bucketOf(s.labels)
	for i := range bucket {
		if slot := &bucket[i]; slot.labels.Load() == nil {
			if last := len(r.idleSets) - 1; last >= 0 && s.path == nil {
				s.path, r.idleSets = r.idleSets[last], r.idleSets[:last]
			} else if s.path == nil {
				s.path = &pathSet{}
			}
			s.path.state.Store((s.path.state.Load()>>32 + 1) << 32)
			slot.set.Store(s.path)
			slot.labels.Store((*byte)(s.labels))
			s.slot = slot
			return
		}
	}
}

// closePath makes the markers ignore a reconcile.
func (r *recorder) closePath(s *workScope) {
	if s.slot != nil {
		s.slot.labels.Store(nil)
		s.slot = nil
	}
}

// discardPath closes a path, and keeps its set for another.
func (r *recorder) discardPath(s *workScope) {
	r.closePath(s)
	if s.path != nil && len(r.idleSets) < maxIdleSets && s.path.state.Load()>>32 < 1<<32-3 {
		r.idleSets = append(r.idleSets, s.path)
	}
	s.path = nil
}

// pathID ends the path of a reconcile, and returns its site or 0.
func (r *recorder) pathID(s *workScope) int64 {
	set := s.path
	if set == nil {
		return 0
	}
	r.discardPath(s) // nothing reuses the set while the caller holds the lock
	state, key := set.state.Load(), r.pathKey[:0]
	for n := uint32(0); n < uint32(state) && n < maxPathBlocks; n++ {
		if word := set.order[n].Load(); word>>32 == state>>32 {
			key = binary.LittleEndian.AppendUint32(key, uint32(word))
		}
	}
	truncated := uint32(state) > maxPathBlocks
	r.pathKey = append(key, byte(bitIf(truncated, 1)))
	r.stateLines()
	if len(key) == 0 {
		return 0
	}
	d := r.paths[string(r.pathKey)]
	if d == nil {
		if r.pathBytes += len(key) + 64; r.paths == nil || r.pathBytes > maxCachedPathBytes {
			r.paths, r.pathBytes = map[string]*definition{}, 0
		}
		d = &definition{}
		r.paths[string(r.pathKey)] = d
	}
	if r.needs(d) {
		d.id = r.definePath(key, truncated)
	}
	return d.id
}

// stateLines records, once per segment, that there are paths, and the packages that they lack.
func (r *recorder) stateLines() {
	if !r.needs(&r.linesStated) {
		return
	}
	r.emit(traceEvent{op: opLinesState})
	for _, name := range markedPackages {
		if name != "" {
			r.emit(traceEvent{op: opLinesState, val: r.text(name)})
		}
	}
}

func (r *recorder) definePath(key []byte, truncated bool) int64 {
	var code struct {
		Ran       []int64 `json:"ran"`
		Truncated bool    `json:"truncated,omitempty"`
	}
	code.Truncated = truncated
	var last *sourceFunction
	for ; len(key) > 0; key = key[4:] {
		id := binary.LittleEndian.Uint32(key)
		functions, block := r.functionsOf(id>>blockBits), id&(1<<blockBits-1)
		f := &functions[sort.Search(len(functions), func(i int) bool { return functions[i].firstBlock > block })-1]
		if r.needs(&f.definition) {
			r.ids.site++
			f.id = r.ids.site
			r.define("site", f.id, f)
		}
		if f != last {
			code.Ran, last = append(code.Ran, -f.id), f
		}
		code.Ran = append(code.Ran, int64(block-f.firstBlock))
	}
	r.ids.site++
	r.define("site", r.ids.site, map[string]any{"code": code})
	return r.ids.site
}

func (r *recorder) functionsOf(fileID uint32) []sourceFunction {
	if functions := r.functions[fileID]; functions != nil {
		return functions
	}
	file := markedFiles[fileID].Load()
	var functions []sourceFunction
	for _, row := range strings.Split(strings.TrimSuffix(file.table, "\n"), "\n") {
		cells := strings.SplitN(row, "\t", 4)
		firstBlock, _ := strconv.Atoi(cells[0]) // package lines wrote the numbers
		line, _ := strconv.Atoi(cells[2])
		functions = append(functions, sourceFunction{firstBlock: uint32(firstBlock), Frames: [1]stackFrame{{cells[1], file.name, line}}, Code: json.RawMessage(cells[3])})
	}
	if r.functions == nil {
		r.functions = map[uint32][]sourceFunction{}
	}
	r.functions[fileID] = functions
	return functions
}
