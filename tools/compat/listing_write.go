package main

import (
	"fmt"
	"go/constant"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// dependencySuffix marks a package that is listed only because the API refers to its types.
const dependencySuffix = " (dependency)"

// listing collects the declarations of an API.
type listing struct {
	kept    keptAPI
	files   map[string]*listedFile // by import path
	pending []types.Object
}

// listedFile is the part of a listing for one package.
type listedFile struct {
	pkg          *types.Package
	public       bool
	imports      map[string]string // import path → local name
	declarations map[string]string // by name
}

// writeListing returns the kept names of the packages, and every type that they refer to, as Go
// declarations. The result is a txtar archive with one file for each package, named by its import path.
func writeListing(public []*types.Package, kept keptAPI) string {
	l := &listing{kept: kept, files: map[string]*listedFile{}}
	for _, pkg := range public {
		l.file(pkg).public = true
	}
	for _, pkg := range public {
		for _, name := range pkg.Scope().Names() {
			if obj := pkg.Scope().Lookup(name); obj.Exported() && kept.hasName(obj) {
				l.pending = append(l.pending, obj)
			}
		}
	}
	for len(l.pending) > 0 {
		obj := l.pending[0]
		l.pending = l.pending[1:]
		if f := l.file(obj.Pkg()); f.declarations[obj.Name()] == "" {
			f.declarations[obj.Name()] = l.declare(f, obj)
		}
	}
	var b strings.Builder
	for _, path := range slices.Sorted(maps.Keys(l.files)) {
		l.files[path].write(&b)
	}
	return b.String()
}

func (l *listing) file(pkg *types.Package) *listedFile {
	if l.files[pkg.Path()] == nil {
		l.files[pkg.Path()] = &listedFile{pkg: pkg, imports: map[string]string{}, declarations: map[string]string{}}
	}
	return l.files[pkg.Path()]
}

func (f *listedFile) write(b *strings.Builder) {
	name := f.pkg.Path()
	if !f.public {
		name += dependencySuffix
	}
	fmt.Fprintf(b, "-- %s --\npackage %s\n", name, f.pkg.Name())
	for _, path := range slices.Sorted(maps.Keys(f.imports)) {
		fmt.Fprintf(b, "import %s %q\n", f.imports[path], path)
	}
	for _, name := range slices.Sorted(maps.Keys(f.declarations)) {
		b.WriteString(f.declarations[name] + "\n")
	}
}

// qualify imports a package under a name that is free in the file.
func (f *listedFile) qualify(pkg *types.Package) string {
	if pkg.Path() == f.pkg.Path() {
		return ""
	}
	if f.imports[pkg.Path()] == "" {
		name, taken := pkg.Name(), slices.Collect(maps.Values(f.imports))
		for slices.Contains(taken, name) {
			name += "_"
		}
		f.imports[pkg.Path()] = name
	}
	return f.imports[pkg.Path()]
}

func (l *listing) declare(f *listedFile, obj types.Object) string {
	switch obj := obj.(type) {
	case *types.Const:
		if basic, ok := obj.Type().(*types.Basic); ok && basic.Info()&types.IsUntyped != 0 {
			return "const " + obj.Name() + " = " + literal(obj)
		}
		return "const " + obj.Name() + " " + l.typeText(f, obj.Type()) + " = " + literal(obj)
	case *types.Var:
		return "var " + obj.Name() + " " + l.typeText(f, obj.Type())
	case *types.Func:
		text := "func " + obj.Name() + strings.TrimPrefix(l.typeText(f, obj.Type()), "func")
		if obj.Signature().TypeParams().Len() > 0 {
			text += " {}" // a generic function must have a body
		}
		return text
	}
	if alias, ok := obj.Type().(*types.Alias); ok {
		return "type " + l.typeText(f, alias) + " = " + l.typeText(f, alias.Rhs())
	}
	named := obj.Type().(*types.Named)
	text := "type " + l.typeText(f, named) + " " + l.underlying(f, named)
	var methods []string
	for m := range named.Methods() {
		isVisible := m.Exported() || sealsInterface(m)
		if !isVisible || !l.kept.hasMember(obj, m.Name()) {
			continue
		}
		signature := strings.TrimPrefix(l.typeText(f, m.Type()), "func")
		methods = append(methods, "\nfunc ("+l.typeText(f, m.Signature().Recv().Type())+") "+m.Name()+signature)
	}
	slices.Sort(methods)
	return text + strings.Join(methods, "")
}

// sealsInterface reports whether an interface of its package requires an unexported method.
func sealsInterface(m *types.Func) bool {
	scope := m.Pkg().Scope()
	return slices.ContainsFunc(scope.Names(), func(name string) bool {
		typ := scope.Lookup(name).Type()
		required, _, _ := types.LookupFieldOrMethod(typ, false, m.Pkg(), m.Name())
		return required != nil && types.IsInterface(typ)
	})
}

// underlying returns the definition of a named type. Other packages cannot see a struct's unexported fields,
// except that one of them can make it incomparable.
func (l *listing) underlying(f *listedFile, named *types.Named) string {
	s, ok := named.Underlying().(*types.Struct)
	if !ok {
		return l.typeText(f, named.Underlying())
	}
	var fields []string
	incomparable := !l.kept.hasMember(named.Obj(), "*") // such a struct is free to gain any field
	for field := range s.Fields() {
		_, isTypeParam := field.Type().(*types.TypeParam)
		switch {
		case !l.kept.hasMember(named.Obj(), field.Name()):
		case field.Embedded():
			fields = append(fields, "\t"+l.typeText(f, field.Type())+"\n")
		case field.Exported(), isTypeParam: // whether a type parameter is comparable depends on its argument
			fields = append(fields, "\t"+field.Name()+" "+l.typeText(f, field.Type())+"\n")
		case !types.Comparable(field.Type()):
			incomparable = true
		}
	}
	if incomparable {
		fields = append(fields, "\t_ func() // incomparable\n")
	}
	return "struct {\n" + strings.Join(fields, "") + "}"
}

// literal returns a constant's exact value, written so that an untyped constant keeps its kind.
func literal(c *types.Const) string {
	value := c.Val()
	switch basic := c.Type().Underlying().(*types.Basic); {
	case basic.Kind() == types.UntypedRune:
		return `'\x00' + ` + value.ExactString()
	case basic.Info()&types.IsFloat != 0:
		return constant.Num(value).ExactString() + ".0 / " + constant.Denom(value).ExactString()
	}
	return value.ExactString()
}

// typeText returns a type as Go source, and adds the types that it names to the listing.
func (l *listing) typeText(f *listedFile, t types.Type) string {
	l.require(t)
	return types.TypeString(t, f.qualify)
}

// namedType is a *types.Named or a *types.Alias.
type namedType interface {
	Obj() *types.TypeName
	TypeArgs() *types.TypeList
	TypeParams() *types.TypeParamList
}

func (l *listing) require(t types.Type) {
	switch t := t.(type) {
	case namedType:
		if t.Obj().Pkg() != nil { // not predeclared
			l.pending = append(l.pending, t.Obj())
		}
		for argument := range t.TypeArgs().Types() {
			l.require(argument)
		}
		if t.TypeArgs().Len() == 0 {
			l.requireConstraints(t.TypeParams())
		}
	case *types.Map:
		l.require(t.Key())
		l.require(t.Elem())
	case interface{ Elem() types.Type }:
		l.require(t.Elem())
	case *types.Signature:
		l.requireConstraints(t.TypeParams())
		l.require(t.Params())
		l.require(t.Results())
	case *types.Tuple:
		for v := range t.Variables() {
			l.require(v.Type())
		}
	case *types.Struct:
		for field := range t.Fields() {
			l.require(field.Type())
		}
	case *types.Interface:
		for m := range t.ExplicitMethods() {
			l.require(m.Type())
		}
		for embedded := range t.EmbeddedTypes() {
			l.require(embedded)
		}
	case *types.Union:
		for term := range t.Terms() {
			l.require(term.Type())
		}
	}
}

func (l *listing) requireConstraints(params *types.TypeParamList) {
	for param := range params.TypeParams() {
		l.require(param.Constraint())
	}
}
