package source

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/recorder/goname"
	"github.com/informerscope/informerscope/internal/recorder/gosource"
	"github.com/informerscope/informerscope/internal/text/charset"
)

// file is what a Go file has on each line. Lines without code have no facts, and neither has a file
// that does not parse.
type file struct {
	saved time.Time
	hash  string // see trace.Code
	lines []string
	facts map[int]*line
}

type line struct {
	function string   // the enclosing declaration; "init" outside of functions
	call     bool     // a call can be attributed to this line
	callees  []string // in lower case
}

func normalise(data []byte) string {
	return strings.ReplaceAll(charset.Text(data), "\r\n", "\n")
}

// Hash returns what a recording has as trace.Code.Hash for a file. It ignores line endings.
func Hash(data []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(normalise(data)))) }

func parse(data []byte, saved time.Time) *file {
	code := normalise(data)
	f := &file{saved: saved, hash: Hash(data), lines: strings.Split(gosource.Redact(code), "\n"), facts: map[int]*line{}}
	positions := token.NewFileSet()
	tree, err := parser.ParseFile(positions, "", code, parser.SkipObjectResolution)
	if err != nil {
		return f
	}
	for _, declaration := range tree.Decls {
		function := "init"
		if d, ok := declaration.(*ast.FuncDecl); ok {
			function = d.Name.Name
		}
		at := func(pos token.Pos) *line {
			n := positions.PositionFor(pos, false).Line
			if f.facts[n] == nil {
				f.facts[n] = &line{function: function}
			}
			return f.facts[n]
		}
		defers := false
		ast.Inspect(declaration, func(n ast.Node) bool {
			_, isDefer := n.(*ast.DeferStmt)
			defers = defers || isDefer
			return true
		})
		ast.Inspect(declaration, func(n ast.Node) bool {
			switch n := n.(type) {
			case nil:
			case *ast.CallExpr:
				l := at(n.Lparen)
				l.call, l.callees = true, append(l.callees, strings.ToLower(goname.Last(n.Fun)))
			case *ast.RangeStmt, *ast.GoStmt, *ast.DeferStmt: // a range can call an iterator
				at(n.Pos()).call = true
			case *ast.ReturnStmt: // deferred calls run here
				at(n.Pos()).call = at(n.Pos()).call || defers
			case *ast.BlockStmt:
				if defers {
					at(n.Rbrace).call = true
				}
			default:
				at(n.Pos())
			}
			return true
		})
	}
	return f
}

// matches reports whether every recorded line is in its recorded function, and makes a call if it made one.
func (f *file) matches(q excerpt.Query) bool {
	_, name := excerpt.SplitFunc(q.Frame.Func)
	for _, site := range append([]excerpt.Site{{Func: name, Line: q.Frame.Line}}, q.Sites...) {
		l := f.facts[site.Line]
		if l == nil || site.Call && !l.call {
			return false
		}
		if site.Func == "" { // Ginkgo reports the place of a spec or a failure without its function
			continue
		}
		// The name of a closure includes the names of the functions around it.
		parts := strings.FieldsFunc(strings.Replace(site.Func, "glob..", "init.", 1), func(r rune) bool {
			return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r)
		})
		if !slices.Contains(parts, l.function) {
			return false
		}
	}
	return true
}

// calls reports whether a line calls a function whose name contains one of the words. It is true if
// there are no words.
func (f *file) calls(number int, words []string) bool {
	named := func(callee string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(callee, word) })
	}
	l := f.facts[number]
	return len(words) == 0 || l != nil && slices.ContainsFunc(l.callees, named)
}

// moved reports whether the expected call is on a line nearby. A file that is older than the recording
// can still be newer than the build. Otherwise an unexpected name is a function variable or a wrapper.
func (f *file) moved(q excerpt.Query) bool {
	const reach = 10
	for number := q.Frame.Line - reach; number <= q.Frame.Line+reach; number++ {
		if l := f.facts[number]; l != nil && l.function == f.facts[q.Frame.Line].function && f.calls(number, q.Callees) {
			return true
		}
	}
	return false
}
