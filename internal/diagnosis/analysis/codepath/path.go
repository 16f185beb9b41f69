// Package codepath reads what a recording knows about the user's own code: the blocks that each reconcile
// ran, the tests, and the status of objects.
package codepath

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Func is a function or a function literal of the user's module.
type Func struct {
	Name       string // without its package, such as "(*Reconciler).Reconcile"
	File       string // as in stack traces
	Hash       string // see source.Hash; "" in an anonymised recording
	First, End int    // its first and last line
}

// Block is a block of a function. Equal blocks are the same block, also in another process of the same
// build. The zero Block means none.
type Block struct {
	Func  Func
	Index int // in Func; 0 is the entry
	trace.Block
}

// Path holds the blocks that a reconcile and its goroutines ran, each once, in the order of their first run.
type Path struct {
	Blocks    []Block
	Truncated bool // later blocks are missing
}

// maxBlocks is the recorder's limit for a path.
const maxBlocks = 1 << 12

// Of returns the path of the reconcile that ended with the event end. It is empty if there is none. If two
// such events have the same Recorder.SiteOf, they have the same path.
func Of(rec *trace.Recorder, end uint64) (p Path) {
	code := rec.Code(rec.SiteOf(end))
	if code == nil {
		return p
	}
	var f Func
	var blocks []trace.Block
	p.Truncated = code.Truncated
	for _, n := range code.Ran {
		if len(p.Blocks) == maxBlocks {
			p.Truncated = true
			break
		}
		if n >= 0 {
			p.Blocks = append(p.Blocks, Block{f, int(n), blocks[n]})
			continue
		}
		function := rec.Code(trace.ID(-n))
		f, blocks = Func{Hash: function.Hash, End: function.End}, function.Blocks
		if frames := rec.Frames(trace.ID(-n)); len(frames) > 0 {
			f.Name, f.File, f.First = frames[0].Func, frames[0].File, frames[0].Line
		}
	}
	return p
}

// Funcs returns the functions that ran, in the order of their first block.
func (p Path) Funcs() (funcs []Func) {
	for _, b := range p.Blocks {
		if !slices.Contains(funcs, b.Func) {
			funcs = append(funcs, b.Func)
		}
	}
	return funcs
}

// Ran reports whether a line of a file is in a block that ran.
func (p Path) Ran(file string, line int) bool {
	return slices.ContainsFunc(p.Blocks, func(b Block) bool { return b.Func.File == file && b.First <= line && line <= b.Last })
}

// Root returns the function that did the reconcile: the first Reconcile method, or else the function that
// covers most of the path. A worker loop counts only if it called nothing else.
func (p Path) Root() (root Func) {
	last := map[Func]int{}
	for i, b := range p.Blocks {
		if b.Kind == trace.BlockReconcile {
			return b.Func
		}
		last[b.Func] = i
	}
	widest := -1
	for i, b := range p.Blocks {
		if b.Index != 0 {
			continue
		}
		end := last[b.Func]
		for entry := p.tailCall(end); entry >= 0; entry = p.tailCall(end) { // it lasts as long as its callee
			end = last[p.Blocks[entry].Func]
		}
		width := end - i
		if b.Kind == trace.BlockWorker {
			width = 0
		}
		if width > widest {
			root, widest = b.Func, width
		}
	}
	if widest < 0 && len(p.Blocks) > 0 {
		return p.Blocks[0].Func
	}
	return root
}

// Returns returns the return statement that ended the reconcile. If that statement passes on the results of
// another function, as in "return r.finalize(ctx)", that function's return follows, and so on. It is empty
// if the reconcile panicked, or if the return is not known.
func (p Path) Returns() (returns []Block) {
	if p.Truncated {
		return nil
	}
	for at := p.onlyReturn(p.Root(), 0); at >= 0; {
		returns = append(returns, p.Blocks[at])
		entry := p.tailCall(at)
		if entry < 0 {
			break
		}
		at = p.onlyReturn(p.Blocks[entry].Func, entry)
	}
	return returns
}

// onlyReturn returns the index of f's return, or -1 if none or several ran from the index from on.
func (p Path) onlyReturn(f Func, from int) int {
	found := -1
	for i := from; i < len(p.Blocks); i++ {
		if b := &p.Blocks[i]; b.Func == f && b.Kind == trace.BlockReturn {
			if found >= 0 {
				return -1
			}
			found = i
		}
	}
	return found
}

// tailCall returns the index of the entry of the function whose results a return passes on, or -1.
func (p Path) tailCall(at int) int {
	name := p.Blocks[at].Call
	if name == "*" && at+1 < len(p.Blocks) && p.Blocks[at+1].Index == 0 { // a call of a variable
		return at + 1
	}
	for i := at + 1; name != "" && i < len(p.Blocks); i++ {
		if b := &p.Blocks[i]; b.Index == 0 && (b.Func.Name == name || strings.HasSuffix(b.Func.Name, "."+name)) {
			return i
		}
	}
	return -1
}

// Taken reports whether the statement at Branch chose the block, as an if, else, case or loop body. If not,
// and Branch is set, the block follows that statement.
func (b Block) Taken() bool { return b.Kind >= trace.BlockThen && b.Kind <= trace.BlockLoop }

// BranchTo returns the block that led to a return. Its Branch is the line of the decision, or 0 if the
// function made none before it returned.
func (p Path) BranchTo(ret Block) Block {
	i := slices.IndexFunc(p.Blocks, func(b Block) bool { return b.Func == ret.Func && b.Index == ret.Index-1 })
	if i < 0 {
		return Block{}
	}
	return p.Blocks[i]
}

// Fork is a branch at which two paths differ.
type Fork struct {
	Func  Func
	Line  int  // of the if, case or for
	Taken bool // the first path entered the branch's body, and the second did not; or else the reverse
}

// Diverge returns the first branch that only one of two paths took. It reports false if there is none.
func Diverge(a, b Path) (Fork, bool) {
	inA, commonA := firstMissing(a, b)
	inB, commonB := firstMissing(b, a)
	switch {
	case inA.Taken() && (!inB.Taken() || commonA < commonB || commonA == commonB && inA.Index <= inB.Index):
		return Fork{inA.Func, inA.Branch, true}, true
	case inB.Taken():
		return Fork{inB.Func, inB.Branch, false}, true
	}
	return Fork{}, false
}

// Forks returns the result of Diverge, and then the other branches that both paths reached and only one took.
func Forks(a, b Path) (forks []Fork) {
	first, differs := Diverge(a, b)
	if !differs {
		return nil
	}
	forks = []Fork{first}
	for i, pair := range [...][2]Path{{a, b}, {b, a}} {
		for _, body := range pair[0].Blocks {
			reaches := func(o Block) bool { return o.First <= body.Branch && body.Branch <= o.Last && o.Func == body.Func }
			known := func(f Fork) bool { return f.Line == body.Branch && f.Func == body.Func }
			if other := pair[1]; body.Taken() && !other.Truncated && !slices.Contains(other.Blocks, body) && slices.ContainsFunc(other.Blocks, reaches) && !slices.ContainsFunc(forks, known) {
				forks = append(forks, Fork{body.Func, body.Branch, i == 0})
			}
		}
	}
	return forks
}

// firstMissing returns the first branch body of p that other lacks although it ran that function, and the
// number of common blocks before it.
func firstMissing(p, other Path) (body Block, common int) {
	if other.Truncated {
		return Block{}, 0
	}
	blocks, funcs := map[Block]bool{}, map[Func]bool{}
	for _, b := range other.Blocks {
		blocks[b], funcs[b.Func] = true, true
	}
	for _, b := range p.Blocks {
		if blocks[b] {
			common++
		} else if b.Taken() && funcs[b.Func] {
			return b, common
		}
	}
	return Block{}, 0
}

// State says whether a recording has the lines that ran.
type State uint8

// The states.
const (
	TooOld State = iota // the recorder could not record lines, or the trace is a simulation
	Off                 // the program was built with --lines=false, or no reconcile ended
	On
)

// Lines returns whether a process recorded lines, and the packages that could not be rewritten. It reads
// every event.
func Lines(rec *trace.Recorder) (state State, skipped []string) {
	if rec.Process.Hooks < 3 {
		return TooOld, nil
	}
	state = Off
	for e := range rec.Range(rec.Oldest(), rec.Len()) {
		if e.Op != trace.LinesState {
			continue
		}
		state = On
		if name := rec.Text(e.Val); name != "" && !slices.Contains(skipped, name) {
			skipped = append(skipped, name)
		}
	}
	return state, skipped
}
