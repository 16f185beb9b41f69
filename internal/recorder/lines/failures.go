package lines

import (
	"go/ast"
	"os"
	"path/filepath"
	"slices"
)

// TestingPackage is rewritten too, because every assertion library reports its failures there.
const TestingPackage = "testing"

const failureDeclarations = `package testing

import _ "unsafe"

//go:linkname _informerscope_failure informerscope.failure
var _informerscope_failure func(test, message string)

func _informerscope_fail(test, message string) string {
	if _informerscope_failure != nil {
		_informerscope_failure(test, message)
	}
	return message
}
`

// compileTesting compiles package testing with markFailures. If that fails, recordings lack the messages.
func compileTesting(command []string) int {
	if changed, err := newCompilation(command).rewriteTesting(); err == nil && tryCompile(changed) == nil {
		return 0
	}
	return run(command)
}

func (c *compilation) rewriteTesting() ([]string, error) {
	i := slices.IndexFunc(c.files, func(name string) bool { return filepath.Base(name) == "testing.go" })
	if i < 0 {
		return nil, os.ErrNotExist
	}
	name, err := filepath.Abs(c.files[i])
	if err != nil {
		return nil, err
	}
	s, err := c.parse(name)
	if err != nil {
		return nil, err
	}
	s.markFailures()
	files := slices.Clone(c.files)
	if files[i], err = c.save(i, name, s); err != nil {
		return nil, err
	}
	return c.with(files, []byte(failureDeclarations))
}

// markFailures passes the message of Error, Errorf, Fatal and Fatalf to the runtime.
func (s *source) markFailures() {
	methods := []string{"(*common).Error", "(*common).Errorf", "(*common).Fatal", "(*common).Fatalf"}
	for _, declaration := range s.file.Decls {
		d, ok := declaration.(*ast.FuncDecl)
		if !ok || !slices.Contains(methods, functionName(d)) {
			continue
		}
		for n := range ast.Preorder(d) {
			if call, ok := n.(*ast.CallExpr); ok && typeName(call.Fun) == "c.log" && len(call.Args) > 0 {
				s.insert(call.Args[0].Pos(), "_informerscope_fail(c.name, ")
				s.insert(call.Args[0].End(), ")")
			}
		}
	}
}
