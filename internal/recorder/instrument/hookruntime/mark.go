package hookruntime

import (
	"sync/atomic"
	"unsafe"
)

// Package lines declares variables with the same link names in each of the user's packages.

//go:linkname markHook informerscope.mark
var markHook func(file *sourceFile, block uint32)

// markedPackages has "" for each package with markers, and the path of each that could not be rewritten.
//
//go:linkname markedPackages informerscope.packages
var markedPackages []string

// sourceFile is static data of the user's package. The table has one line per function, with tabs between
// the number of its first block, its name, its line and its trace.Code as JSON.
type sourceFile struct {
	id          atomic.Uint32 // its index in markedFiles; 0 before its first marker runs in a reconcile
	name, table string
}

const (
	maxPathBlocks = 1 << 12
	seenBits      = 13   // the hash table stays half empty
	probeStep     = 5063 // odd, and long enough to leave a run of another file's blocks
	blockBits     = 18   // of a block's id; the others are its file's id
	bucketBits    = 10
)

// A pathSet collects the blocks of one reconcile. A marker takes no lock and allocates nothing.
//
// Sets are reused, and a goroutine can outlive its reconcile. So the high half of every word is the
// generation that wrote it, and a word of an earlier generation counts as empty.
type pathSet struct {
	state atomic.Uint64 // the low half counts the blocks
	seen  [1 << seenBits]atomic.Uint64
	order [maxPathBlocks]atomic.Uint64
}

// A pathSlot connects a reconcile's profiler labels to its set. Only the recorder's lock changes it.
type pathSlot struct {
	labels atomic.Pointer[byte]
	set    atomic.Pointer[pathSet]
}

var (
	pathSlots   [1 << bucketBits][4]pathSlot
	markedFiles [1 << (32 - blockBits)]atomic.Pointer[sourceFile]
	fileIDs     atomic.Uint32
)

func bucketOf(labels unsafe.Pointer) *[4]pathSlot {
	return &pathSlots[uint64(uintptr(labels))*0x9e3779b97f4a7c15>>(64-bucketBits)]
}

// markBlock adds a block to the path of the goroutine's reconcile, if it has one.
func markBlock(file *sourceFile, block uint32) {
	labels := goroutineLabels()
	if labels == nil {
		return
	}
	ignoreSynchronization()
	bucket := bucketOf(labels)
	for i := range bucket {
		if slot := &bucket[i]; slot.labels.Load() == (*byte)(labels) {
			set := slot.set.Load()
			state := set.state.Load()
			// Nearly every marker has run before, and finds its block in the first place that add would try.
			id := file.id.Load()<<blockBits | block
			if set.seen[seenIndex(id)].Load() == state>>32<<32|uint64(id) {
				break
			}
			if slot.labels.Load() == (*byte)(labels) { // otherwise the generation may be another reconcile's
				set.add(state, file, block)
			}
			break
		}
	}
	heedSynchronization()
}

// seenIndex keeps the blocks of a file next to each other, so that a function touches few cache lines.
func seenIndex(id uint32) uint32 {
	start := (id >> blockBits) * 0x9e3779b1 >> (32 - seenBits)
	return (start + id) % (1 << seenBits)
}

func (p *pathSet) add(state uint64, file *sourceFile, block uint32) {
	if file.id.Load() == 0 && int(fileIDs.Load()) < len(markedFiles) {
		if id := fileIDs.Add(1); int(id) < len(markedFiles) {
			markedFiles[id].Store(file)
			file.id.CompareAndSwap(0, id)
		}
	}
	generation, id := state>>32, file.id.Load()<<blockBits|block
	if uint32(state) > maxPathBlocks || id>>blockBits == 0 || block>>blockBits != 0 {
		return
	}
	word := generation<<32 | uint64(id)
	for i := seenIndex(id); !claim(&p.seen[i], word); i = (i + probeStep) % uint32(len(p.seen)) {
		if other := p.seen[i].Load(); other == word || other>>32 > generation {
			return
		}
	}
	for ; state>>32 == generation; state = p.state.Load() {
		if p.state.CompareAndSwap(state, state+1) {
			if n := uint32(state); n < maxPathBlocks {
				claim(&p.order[n], word)
			}
			return
		}
	}
}

// claim stores a word in place of one of an earlier generation.
func claim(place *atomic.Uint64, word uint64) bool {
	for old := place.Load(); old>>32 < word>>32; old = place.Load() {
		if place.CompareAndSwap(old, word) {
			return true
		}
	}
	return false
}
