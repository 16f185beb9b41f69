package main

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// closedAreas are the folders whose API must not grow by accident, because a released name stays forever.
var closedAreas = []string{"server", "wasm"}

// exportedNames lists the exported declarations, methods and fields of closedAreas, one on each line.
// It reads syntax only, so it covers every platform and build tag.
func (c checkout) exportedNames() (string, error) {
	var names []string
	visit := func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.Name() == "internal" || d.Name() == "testdata":
			return fs.SkipDir
		case path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source := filepath.Join(c.dir, name)
		file, err := parser.ParseFile(token.NewFileSet(), cmp.Or(c.overlay[source], source), nil, parser.SkipObjectResolution)
		if err != nil || file.Name.Name == "main" {
			return err
		}
		for _, declared := range declaredNames(file) {
			owner, member, isMember := strings.Cut(declared, ".")
			if token.IsExported(owner) && (!isMember || token.IsExported(member)) {
				names = append(names, path.Dir(name)+"."+declared+"\n")
			}
		}
		return nil
	}
	for _, area := range closedAreas {
		if err := fs.WalkDir(os.DirFS(c.dir), area, visit); err != nil {
			return "", err
		}
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), ""), nil
}

// declaredNames returns a file's top-level names, and its methods and fields as TYPE.NAME.
func declaredNames(file *ast.File) (names []string) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			name := n.Name.Name
			if n.Recv != nil {
				name = typeName(n.Recv.List[0].Type) + "." + name
			}
			names = append(names, name)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
			for _, member := range memberNames(n.Type) {
				names = append(names, n.Name.Name+"."+member)
			}
		}
		return false
	})
	return names
}

// memberNames returns the fields of a struct or the methods of an interface.
func memberNames(typ ast.Expr) (names []string) {
	var members []*ast.Field
	switch typ := typ.(type) {
	case *ast.StructType:
		members = typ.Fields.List
	case *ast.InterfaceType:
		members = typ.Methods.List
	}
	for _, member := range members {
		if member.Names == nil {
			names = append(names, typeName(member.Type))
		}
		for _, name := range member.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

// typeName returns the name of a receiver or an embedded type.
func typeName(typ ast.Expr) string {
	switch typ := typ.(type) {
	case *ast.Ident:
		return typ.Name
	case *ast.SelectorExpr:
		return typ.Sel.Name
	case *ast.StarExpr:
		return typeName(typ.X)
	case *ast.IndexExpr:
		return typeName(typ.X)
	case *ast.IndexListExpr:
		return typeName(typ.X)
	}
	return ""
}
