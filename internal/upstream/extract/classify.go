package extract

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/internal/upstream/listing"
)

// telemetry matches the start of a statement that only logs, traces or measures.
var telemetry = regexp.MustCompile(`^\s*(defer )?(\w+\.)?(metrics|ctrlmetrics|klog|logger|log|\w*[tT]race)(\.| :?= )`)

// classify returns the lines of one function's source with their kinds.
func classify(source string) ([]listing.Line, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", "package p;"+source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var lines []listing.Line
	for text := range strings.Lines(source) {
		lines = append(lines, listing.Line{Kind: listing.Continuation, Text: strings.TrimSuffix(text, "\n")})
	}
	index := func(pos token.Pos) int { return files.Position(pos).Line - 1 }
	mark := func(from, to token.Pos, kind listing.Kind) {
		for i := index(from); i <= index(to); i++ {
			lines[i].Kind = kind
		}
	}
	function := file.Decls[0].(*ast.FuncDecl)
	ast.Inspect(function.Body, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.BlockStmt:
			if index(n.Rbrace) > index(n.Lbrace) {
				mark(n.Rbrace, n.Rbrace, listing.Brace)
			}
		case *ast.LabeledStmt:
			mark(n.Pos(), n.Pos(), listing.Brace)
		case ast.Stmt:
			if telemetry.MatchString(lines[index(n.Pos())].Text) {
				mark(n.Pos(), n.End(), listing.Telemetry)
				return false
			}
			mark(n.Pos(), n.Pos(), listing.Statement)
		}
		return true
	})
	mark(function.Pos(), function.Body.Lbrace, listing.Signature)
	for i, line := range lines {
		if code := strings.TrimSpace(line.Text); code == "" || strings.HasPrefix(code, "//") {
			lines[i].Kind = listing.Comment
		}
	}
	return lines, nil
}
