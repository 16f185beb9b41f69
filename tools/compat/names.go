package main

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// closedAreas are the folders whose API must not grow by accident, because a released name stays forever.
var closedAreas = []string{"server", "wasm"}

// exportedNames lists the exported declarations, methods and fields of closedAreas, one on each line. An alias
// of an internal type exports that type's methods and fields. It reads syntax only, so it covers every platform
// and build tag.
func (c checkout) exportedNames() (string, error) {
	var names []string
	visit := func(dir string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || !d.IsDir():
			return err
		case d.Name() == "internal" || d.Name() == "testdata":
			return fs.SkipDir
		}
		all, err := c.packageNames(dir)
		for _, declared := range all {
			owner, member, isMember := strings.Cut(declared, ".")
			if token.IsExported(owner) && (!isMember || token.IsExported(member)) {
				names = append(names, dir+"."+declared+"\n")
			}
		}
		return err
	}
	for _, area := range closedAreas {
		if err := fs.WalkDir(os.DirFS(c.dir), area, visit); err != nil {
			return "", err
		}
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), ""), nil
}

// packageNames returns the declaredNames of the importable package in dir, and the members behind its aliases.
func (c checkout) packageNames(dir string) ([]string, error) {
	files, err := c.parseDir(dir, 0)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, file := range files {
		names = append(names, declaredNames(file)...)
		for alias, target := range importedAliases(file) {
			members, err := c.internalMembers(file, target)
			if err != nil {
				return nil, err
			}
			for _, member := range members {
				names = append(names, alias+"."+member)
			}
		}
	}
	return names, nil
}

// parseDir parses the files in dir, except tests and commands.
func (c checkout) parseDir(dir string, mode parser.Mode) ([]*ast.File, error) {
	sources, err := fs.Glob(os.DirFS(c.dir), dir+"/*.go")
	if err != nil {
		return nil, err
	}
	var files []*ast.File
	for _, source := range sources {
		if strings.HasSuffix(source, "_test.go") {
			continue
		}
		source = filepath.Join(c.dir, source)
		file, err := parser.ParseFile(token.NewFileSet(), cmp.Or(c.overlay[source], source), nil, mode|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		if file.Name.Name != "main" {
			files = append(files, file)
		}
	}
	return files, nil
}

// importedAliases returns the targets of a file's exported aliases of other packages' types, by alias. It
// counts a type that is defined as such a type too, because that exports the same fields.
func importedAliases(file *ast.File) map[string]*ast.SelectorExpr {
	targets := map[string]*ast.SelectorExpr{}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.TypeSpec:
			target, isImported := baseType(n.Type).(*ast.SelectorExpr)
			if isImported && n.Name.IsExported() {
				targets[n.Name.Name] = target
			}
		}
		return false
	})
	return targets
}

// internalMembers returns the methods and fields of a type that file imports from an internal package.
func (c checkout) internalMembers(file *ast.File, typ *ast.SelectorExpr) ([]string, error) {
	for _, spec := range file.Imports {
		dir, isOurs := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), modulePath+"/")
		if !isOurs || !isInternal("/"+dir) {
			continue
		}
		clauses, err := c.parseDir(dir, parser.PackageClauseOnly)
		if err != nil {
			return nil, err
		}
		if len(clauses) == 0 || cmp.Or(spec.Name, clauses[0].Name).Name != typeName(typ.X) {
			continue
		}
		names, err := c.packageNames(dir)
		var members []string
		for _, name := range names {
			if member, ok := strings.CutPrefix(name, typ.Sel.Name+"."); ok {
				members = append(members, member)
			}
		}
		return members, err
	}
	return nil, nil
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
	switch typ := baseType(typ).(type) {
	case *ast.Ident:
		return typ.Name
	case *ast.SelectorExpr:
		return typ.Sel.Name
	}
	return ""
}

// baseType returns a type without its pointer and its type arguments.
func baseType(typ ast.Expr) ast.Expr {
	switch typ := typ.(type) {
	case *ast.StarExpr:
		return baseType(typ.X)
	case *ast.IndexExpr:
		return baseType(typ.X)
	case *ast.IndexListExpr:
		return baseType(typ.X)
	}
	return typ
}
