package excerpt

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Query asks for the source of a frame. For a call site, it lists what the recording knows about the file.
// A file that contradicts any of it has changed.
type Query struct {
	Frame trace.Frame
	Start string // when the recording started, in RFC 3339
	Sites []Site // other recorded lines of the same file
	// Callees has words of which the name of a function that Frame's line calls should contain one.
	// It is empty if they are unknown.
	Callees []string

	// Hash identifies the file of a line that comes from the path of a reconcile; see trace.Code. If the line
	// declares a function, End is the function's last line, and the answer is the whole function.
	Hash string `json:",omitempty"`
	End  int    `json:",omitempty"`
}

// Site is a recorded line of a file.
type Site struct {
	Func string // without the package
	Line int
	Call bool // the line makes a call; the top of a stack can also be any other statement
}

// maxSites limits Query.Sites, so that a query fits in a URL.
const maxSites = 40

// Index holds what a recording knows about source files.
type Index struct {
	rec    *trace.Recorder
	read   uint64
	seen   map[trace.ID]bool
	frames map[trace.Frame]*facts
	funcs  map[trace.Frame]*trace.Code // that reconciles ran
}

type facts struct {
	call    bool
	callees []string
}

// NewIndex returns an Index that follows a recording as it grows.
func NewIndex(rec *trace.Recorder) *Index {
	return &Index{rec: rec, seen: map[trace.ID]bool{0: true}, frames: map[trace.Frame]*facts{}, funcs: map[trace.Frame]*trace.Code{}}
}

// callees has parts of the names of the library functions that cause each op.
var callees = map[trace.Op]string{
	trace.CacheGet:  "get createor",
	trace.CacheList: "list index",
	trace.WriteSend: "create update patch apply delete evict bind do",
	trace.Enqueue:   "add enqueue",
}

func (x *Index) update() {
	for x.read < x.rec.Len() {
		x.read++
		if site := x.rec.SiteOf(x.read); !x.seen[site] {
			x.add(site, strings.Fields(callees[x.rec.Event(x.read).Op]))
		}
	}
	for _, c := range x.rec.Components() {
		x.add(c.Site, nil)
	}
	for _, e := range x.rec.Edges() {
		x.add(e.Site, nil)
	}
}

func (x *Index) add(site trace.ID, words []string) {
	if x.seen[site] {
		return
	}
	x.seen[site] = true
	if path := x.rec.Code(site); path != nil {
		for _, n := range path.Ran {
			if function := trace.ID(max(0, -n)); len(x.rec.Frames(function)) > 0 {
				x.funcs[x.rec.Frames(function)[0]] = x.rec.Code(function)
			}
		}
		return
	}
	for i, frame := range x.rec.Frames(site) {
		if x.frames[frame] == nil {
			x.frames[frame] = &facts{}
		}
		f := x.frames[frame]
		f.call = f.call || i > 0 || len(words) > 0
		for _, word := range words {
			if !slices.Contains(f.callees, word) {
				f.callees = append(f.callees, word)
			}
		}
		words = nil
		if !IsClosure(frame.Func) { // the caller of a closure does not name it
			words = []string{strings.ToLower(FuncName(frame.Func))}
		}
	}
}

// Frames returns all recorded frames and the declarations of the functions that ran, in order of file and line.
func (x *Index) Frames() []trace.Frame {
	x.update()
	frames := slices.AppendSeq(slices.Collect(maps.Keys(x.frames)), maps.Keys(x.funcs))
	slices.SortFunc(frames, func(a, b trace.Frame) int {
		return cmp.Or(strings.Compare(a.File, b.File), a.Line-b.Line, strings.Compare(a.Func, b.Func))
	})
	return frames
}

// Query returns the query for a frame.
func (x *Index) Query(frame trace.Frame) Query {
	x.update()
	q := Query{Frame: frame, Start: x.rec.Process.Start}
	if f := x.frames[frame]; f != nil {
		q.Callees = f.callees
	}
	for declared, code := range x.funcs {
		if declared == frame {
			return Query{Frame: frame, Hash: code.Hash, End: code.End}
		} else if declared.Func == frame.Func && declared.File == frame.File {
			q.Hash = code.Hash
		}
	}
	for other, f := range x.frames {
		if other.File == frame.File {
			_, name := SplitFunc(other.Func)
			q.Sites = append(q.Sites, Site{name, other.Line, f.call})
		}
	}
	distance := func(s Site) int { return max(s.Line-frame.Line, frame.Line-s.Line) }
	slices.SortFunc(q.Sites, func(a, b Site) int {
		return cmp.Or(distance(a)-distance(b), a.Line-b.Line, strings.Compare(a.Func, b.Func))
	})
	q.Sites = q.Sites[:min(len(q.Sites), maxSites)]
	return q
}

// SplitFunc splits the name of a frame's function into its import path and the rest.
func SplitFunc(function string) (pkg, name string) {
	slash := strings.LastIndexByte(function, '/') + 1
	last, name, _ := strings.Cut(function[slash:], ".")
	return function[:slash] + strings.ReplaceAll(last, "%2e", "."), name
}

// FuncName returns the name of a frame's function without its package and receiver, such as
// "Reconcile" or "Reconcile.func1".
func FuncName(function string) string {
	_, name := SplitFunc(strings.ReplaceAll(function, "[...]", ""))
	if IsClosure(function) {
		return strings.TrimPrefix(name[strings.LastIndexByte(name, ')')+1:], ".")
	}
	return name[strings.LastIndexByte(name, '.')+1:]
}

// IsClosure reports whether the compiler made up the name of a function, as it does for function literals.
func IsClosure(function string) bool {
	last := function[strings.LastIndexAny(function, ".-")+1:]
	switch strings.TrimRight(last, "0123456789") {
	case "", "func", "gowrap", "deferwrap", "range", "fm":
		return true
	}
	return false
}
