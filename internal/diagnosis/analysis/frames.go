package analysis

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Library returns the part of a function's name that marks it as library or generated code, or "".
func Library(function string) string {
	for _, prefix := range [...]string{"k8s.io/client-go/", "k8s.io/apimachinery/", "sigs.k8s.io/controller-runtime", "golang.org/x/"} {
		if strings.HasPrefix(function, prefix) {
			return prefix
		}
	}
	if prefix := standardPrefix(function); prefix != "" {
		return prefix
	}
	for _, generated := range [...]string{"/typed/", "/listers/"} {
		if strings.Contains(function, generated) {
			return generated
		}
	}
	return ""
}

// origin ranks a frame by how likely the user can change it.
type origin uint8

const (
	inStandard   origin = iota // Go's standard library
	inLibrary                  // client-go or generated code
	inDependency               // another module, such as a framework
	inModule
)

func (a *Analysis) originOf(f *trace.Frame) origin {
	module := a.Rec.Process.Module
	switch {
	case a.isStandard(f):
		return inStandard
	case Library(f.Func) != "" && standardPrefix(f.Func) == "":
		return inLibrary
	case module != "" && strings.HasPrefix(f.Func, module), strings.HasPrefix(f.Func, "main."):
		return inModule
	case strings.Contains(f.File, "@v"), strings.Contains(f.File, "vendor/"): // the module cache, or a vendored copy
		return inDependency
	}
	return inModule
}

// Frame returns the innermost frame of a site that is in the user's module. If there is none, it returns
// the innermost frame outside client-go, or else the innermost one in it. It never returns a frame of the standard
// library.
func (a *Analysis) Frame(site trace.ID) (best trace.Frame) {
	frames, rank := a.Rec.Frames(site), inStandard
	for i := range frames {
		if its := a.originOf(&frames[i]); its > rank {
			best, rank = frames[i], its
		}
		if rank == inModule {
			break
		}
	}
	return best
}

// UserFrames returns Frame and those of its callers that have the same origin, or nil if all frames are
// in client-go.
func (a *Analysis) UserFrames(site trace.ID) (frames []trace.Frame) {
	first := a.Frame(site)
	if first == (trace.Frame{}) {
		return nil
	}
	rank := a.originOf(&first)
	for _, f := range a.Rec.Frames(site) {
		if rank != inLibrary && a.originOf(&f) == rank {
			frames = append(frames, f)
		}
	}
	return frames
}

// Site returns Frame as "file.go:88", or "".
func (a *Analysis) Site(site trace.ID) string {
	f := a.Frame(site)
	if f.File == "" {
		return f.Func
	}
	return f.File[strings.LastIndexAny(f.File, `/\`)+1:] + ":" + strconv.Itoa(f.Line)
}

// IsInTestFile reports whether all of the user's code at a site is in test files.
func (a *Analysis) IsInTestFile(site trace.ID) bool {
	frames := a.UserFrames(site)
	return len(frames) > 0 && !slices.ContainsFunc(frames, func(f trace.Frame) bool { return !strings.HasSuffix(f.File, "_test.go") })
}
