package linecheck

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"regexp"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// Literals holds the strings in package walk that name a function or are a path.
type Literals struct{ Funcs, Paths []string }

var pathPattern = regexp.MustCompile(`^(\d{2,}[-+!>*]*(/\S+)? ?)+$`)

// ReadLiterals returns the literals of some files of package walk.
func ReadLiterals(t *testing.T, files ...string) (all Literals) {
	dir := walkDir(t)
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		check(t, err)
		for node := range ast.Preorder(file) {
			literal, ok := node.(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING {
				continue
			}
			text, _ := strconv.Unquote(literal.Value)
			if upstream.Named(text) != nil {
				all.Funcs = append(all.Funcs, text)
			} else if pathPattern.MatchString(text) {
				all.Paths = append(all.Paths, text)
			}
		}
	}
	return all
}

// walkDir returns the folder of package walk, also from another module.
func walkDir(t *testing.T) string {
	return goOutput(t, "list", "-find", "-f={{.Dir}}", reflect.TypeFor[walk.Walk]().PkgPath())
}
