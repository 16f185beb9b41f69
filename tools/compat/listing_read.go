package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/txtar"
)

// readListing type-checks a result of writeListing and returns its public packages.
func readListing(text string) ([]*types.Package, error) {
	r := &listingReader{sources: map[string][]byte{}, loaded: map[string]*types.Package{"unsafe": types.Unsafe}}
	var paths []string
	for _, f := range txtar.Parse([]byte(text)).Files {
		path, isDependency := strings.CutSuffix(f.Name, dependencySuffix)
		r.sources[path] = f.Data
		if !isDependency {
			paths = append(paths, path)
		}
	}
	if len(paths) == 0 {
		return nil, errors.New("the listing has no public package")
	}
	var public []*types.Package
	for _, path := range paths {
		pkg, err := r.Import(path)
		if err != nil {
			return nil, err
		}
		public = append(public, pkg)
	}
	return public, nil
}

type listingReader struct {
	sources map[string][]byte
	loaded  map[string]*types.Package
}

// Import implements types.Importer.
func (r *listingReader) Import(path string) (*types.Package, error) {
	if pkg := r.loaded[path]; pkg != nil {
		return pkg, nil
	}
	if r.sources[path] == nil {
		return nil, fmt.Errorf("the listing has no package %s", path)
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, r.sources[path], parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	config := types.Config{IgnoreFuncBodies: true, Importer: r}
	pkg, err := config.Check(path, fset, []*ast.File{file}, nil)
	if err != nil {
		return nil, err
	}
	r.loaded[path] = pkg
	return pkg, nil
}
