package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"strings"
)

// listedPackage is a package as "go list" describes it.
type listedPackage struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	DepOnly         bool
}

type importerFunc func(path string) (*types.Package, error)

func (f importerFunc) Import(path string) (*types.Package, error) { return f(path) }

// loadAPI returns the packages with the import paths. It type-checks declarations from source, because
// go/packages would first compile every dependency.
func (c checkout) loadAPI(paths []string) ([]*types.Package, error) {
	args := []string{"list", "-buildvcs=false", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap,DepOnly"}
	out, err := c.run([]string{"GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0"}, "", "go", append(args, paths...)...)
	if err != nil {
		return nil, err
	}
	var public []*types.Package
	fset := token.NewFileSet()
	loaded := map[string]*types.Package{"unsafe": types.Unsafe}
	for list := json.NewDecoder(strings.NewReader(out)); list.More(); { // Dependencies come first.
		var l listedPackage
		if err := list.Decode(&l); err != nil {
			return nil, err
		}
		if l.ImportPath == "unsafe" {
			continue
		}
		var files []*ast.File
		for _, name := range l.GoFiles {
			name = filepath.Join(l.Dir, name)
			f, err := parser.ParseFile(fset, cmp.Or(c.overlay[name], name), nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			files = append(files, f)
		}
		config := types.Config{IgnoreFuncBodies: true, Sizes: types.SizesFor("gc", "amd64")}
		config.Importer = importerFunc(func(path string) (*types.Package, error) {
			if pkg := loaded[cmp.Or(l.ImportMap[path], path)]; pkg != nil {
				return pkg, nil
			}
			return nil, fmt.Errorf("go list did not report %s", path)
		})
		pkg, err := config.Check(l.ImportPath, fset, files, nil)
		if err != nil {
			return nil, err
		}
		loaded[l.ImportPath] = pkg
		if !l.DepOnly {
			public = append(public, pkg)
		}
	}
	return public, nil
}
