package analysis

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// standardRoots has the first elements of the standard library's import paths. The lack of a dot in a path is not
// enough, because a user's module can be named "operator".
var standardRoots = strings.Fields(`archive bufio bytes cmp compress container context crypto database debug embed encoding
	errors expvar flag fmt go hash html image index internal io iter log maps math mime net os path plugin reflect regexp
	runtime slices sort strconv strings sync syscall testing text time unicode unique vendor weak`)

// standardPrefix returns the start of a function's name, such as "reflect." or "net/", if the function is in the
// standard library. Otherwise it returns "".
func standardPrefix(function string) string {
	end := strings.IndexAny(function, "./")
	if end < 0 || !slices.Contains(standardRoots, function[:end]) {
		return ""
	}
	host, _, hasPath := strings.Cut(function, "/")
	if hasPath && len(host) > end { // as in go.uber.org/zap
		return ""
	}
	return function[:end+1]
}

// inlinedPackages return closures, which get the name of the user's function that the compiler inlines them into.
var inlinedPackages = []string{"bytes", "maps", "slices", "strings", "sync"}

// isStandard reports whether a frame is in Go's standard library.
func (a *Analysis) isStandard(f *trace.Frame) bool {
	if module := a.Rec.Process.Module; standardPrefix(f.Func) != "" {
		isUsers := module != "" && (strings.HasPrefix(f.Func, module+".") || strings.HasPrefix(f.Func, module+"/"))
		return !isUsers
	}
	dir := f.File[:max(0, strings.LastIndexByte(f.File, '/'))]
	isItsDirectory := func(name string) bool { return dir == name || strings.HasSuffix(dir, "/src/"+name) }
	return strings.Contains(f.Func, ".func") && slices.ContainsFunc(inlinedPackages, isItsDirectory)
}
