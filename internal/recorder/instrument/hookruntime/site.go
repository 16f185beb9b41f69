package hookruntime

import (
	"runtime"
	"strings"
)

const (
	maxCachedSites = 1 << 12
	maxSiteFrames  = 6
	// searchedFrames is how far up a stack the user's frames are looked for. A callStack is deeper,
	// because it also holds the wrappers that the compiler generates.
	searchedFrames = 20
	callStackDepth = 32
)

// A callStack identifies a call site.
type callStack [callStackDepth]uintptr

// A callSite holds the user's frames of a stack, innermost first.
type callSite struct {
	definition
	Frames []stackFrame `json:"frames"`
}

type stackFrame struct {
	Func string `json:"func"`
	File string `json:"file"`
	Line int    `json:"line"`
}

// isLibrary reports whether a function is part of the libraries or of a generated client.
func isLibrary(function string) bool {
	for _, prefix := range [...]string{"k8s.io/client-go/", "k8s.io/apimachinery/", "sigs.k8s.io/controller-runtime/pkg/", "golang.org/x/sync/", "runtime.", "runtime/", "sync."} {
		if strings.HasPrefix(function, prefix) {
			return true
		}
	}
	for _, part := range [...]string{"/clientset/", "/listers/", "/informers/externalversions", "/hookruntime.(*"} {
		if strings.Contains(function, part) {
			return true
		}
	}
	return false
}

// isLibraryCode also recognizes a library's closure that was inlined into the user's function,
// and so has that function's name.
func isLibraryCode(function, file string) bool {
	return isLibrary(function) || !strings.Contains(file, "/examples/") &&
		(strings.Contains(file, "k8s.io/client-go") || strings.Contains(file, "sigs.k8s.io/controller-runtime"))
}

// caller returns the call site of the hook that is running.
func (r *recorder) caller() *callSite {
	var stack callStack
	returnAddresses(&stack)
	if s := r.sites[stack]; s != nil {
		return s
	}
	s, pcs := &callSite{}, make([]uintptr, searchedFrames)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(3, pcs)])
	for more := true; more && len(s.Frames) < maxSiteFrames; {
		var f runtime.Frame
		f, more = frames.Next()
		// An Add from source.Channel has no frame of the user's.
		if f.Function != "" && !isLibraryCode(f.Function, f.File) || len(s.Frames) == 0 && strings.Contains(f.Function, "/pkg/source.(*channel") {
			s.Frames = append(s.Frames, stackFrame{f.Function, f.File, f.Line})
		}
	}
	if r.sites == nil || len(r.sites) == maxCachedSites {
		r.sites = map[callStack]*callSite{}
	}
	r.sites[stack] = s
	return s
}

func (r *recorder) siteID(s *callSite) int64 {
	if s == nil || len(s.Frames) == 0 {
		return 0
	}
	if r.needs(&s.definition) {
		r.ids.site++
		s.id = r.ids.site
		r.define("site", s.id, s)
	}
	return s.id
}

// name returns the innermost function's short name.
func (s *callSite) name(fallback string) string {
	if s == nil || len(s.Frames) == 0 {
		return fallback
	}
	return shortFunction(s.Frames[0].Func)
}
