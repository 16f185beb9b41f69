package tools_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// sourceFiles returns the files of the repository, relative to its root. It leaves out hidden folders, build
// output and downloaded packages. It does not use git, so it also works in an archive.
func sourceFiles(t *testing.T) (names []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(".."), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		base := entry.Name()
		isHidden := strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_")
		switch {
		case !entry.IsDir():
			names = append(names, name)
		case isHidden || slices.Contains([]string{"dist", "node_modules", "vendor"}, base):
			return fs.SkipDir
		}
		return nil
	})
	if err != nil || !slices.Contains(names, "go.mod") {
		t.Fatalf("cannot list the repository: %d files, %v", len(names), err)
	}
	return names
}

type file struct {
	name string
	test bool
	ast  *ast.File
	fset *token.FileSet
}

// parsed holds the result of packages. The tests share it, and must not change it.
var parsed map[string][]file

// packages returns the Go files outside testdata by folder. Folders are relative to the root of the repository.
func packages(t *testing.T) map[string][]file {
	t.Helper()
	if parsed != nil {
		return parsed
	}
	found, fset := map[string][]file{}, token.NewFileSet()
	for _, name := range sourceFiles(t) {
		if path.Ext(name) != ".go" || strings.Contains("/"+name, "/testdata/") {
			continue
		}
		tree, err := parser.ParseFile(fset, filepath.Join("..", name), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		dir := path.Dir(name)
		found[dir] = append(found[dir], file{name, strings.HasSuffix(name, "_test.go"), tree, fset})
	}
	parsed = found
	return found
}
