package extract

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing"
)

// telemetry matches the first line of a simple statement that only logs, traces or measures.
var telemetry = regexp.MustCompile(`^\s*(defer )?(` + strings.Join([]string{
	`(\w+\.)?(metrics|ctrlmetrics|klog|logger|log|\w*[tT]race)(\.| :?= )`,
	`utilruntime\.HandleError`,
	`\w*[sS]tart(Time|TS) := `,
	`(var )?(rvInt|parseErr)\b`,
	`\w+\.updateMetrics\(`,
	`\w+ = logf\.`,
}, "|") + `)`)

// isTelemetry reports whether a statement serves only logging, tracing or metrics. text returns a node's first line.
func isTelemetry(statement ast.Stmt, text func(ast.Node) string) bool {
	var body []ast.Stmt
	switch s := statement.(type) {
	case *ast.IfStmt:
		dropsError := strings.Contains(text(s), "err != nil") // that is behaviour, even if the body only logs
		if s.Else != nil || strings.Contains(text(s), "} else ") || dropsError {
			return false
		}
		body = s.Body.List
	case *ast.DeferStmt:
		if closure, ok := s.Call.Fun.(*ast.FuncLit); ok {
			body = closure.Body.List
		}
	}
	if len(body) == 0 {
		return telemetry.MatchString(text(statement))
	}
	preparesTrace := strings.Contains(text(body[len(body)-1]), ".LogIfLong(")
	return preparesTrace || !slices.ContainsFunc(body, func(s ast.Stmt) bool { return !isTelemetry(s, text) })
}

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
	firstLine := func(n ast.Node) string { return lines[index(n.Pos())].Text }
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
			if isTelemetry(n, firstLine) {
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
