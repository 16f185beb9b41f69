// Package gosource hides the credentials in the strings and comments of a Go file. The code stays as it is, and so
// does the number of each line.
package gosource

import (
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"strings"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// Redact returns a Go file without its credentials. It judges a string by its content, and by the variable, field or
// parameter that takes it. The lines must end in \n.
func Redact(source string) string {
	fields := fieldsOf(source)
	file := token.NewFileSet().AddFile("", -1, len(source))
	var words scanner.Scanner
	words.Init(file, []byte(source), nil, scanner.ScanComments)
	var out strings.Builder
	done := 0
	for at, kind, text := words.Scan(); kind != token.EOF; at, kind, text = words.Scan() {
		start := file.Offset(at)
		from, to := start, start+len(text)
		switch {
		case kind == token.STRING:
			from, to = from+len(`"`), to-len(`"`)
		case kind == token.COMMENT && strings.HasPrefix(text, "/*"):
			from, to = from+len("/*"), to-len("*/")
		case kind == token.COMMENT:
			from += len("//")
		default:
			continue
		}
		if from < to {
			out.WriteString(source[done:from])
			out.WriteString(withLinesOf(source[from:to], fields[start].Text(source[from:to])))
			done = to
		}
	}
	return out.String() + source[done:]
}

// withLinesOf gives a redacted text back the line breaks that its credentials had.
func withLinesOf(original, shown string) string {
	lost := strings.Count(original, "\n") - strings.Count(shown, "\n")
	if lost == 0 {
		return shown
	}
	at := strings.LastIndex(shown, redact.Hidden) + len(redact.Hidden)
	return shown[:at] + strings.Repeat("\n", lost) + shown[at:]
}

// naming finds what the code calls each string.
type naming struct {
	positions *token.FileSet
	// members holds the names of a struct's fields and of a function's parameters, for values without a name.
	members map[string][]string
	fields  map[int]redact.Field // by the offset of a string
}

func fieldsOf(source string) map[int]redact.Field {
	n := naming{positions: token.NewFileSet(), members: map[string][]string{}, fields: map[int]redact.Field{}}
	file, _ := parser.ParseFile(n.positions, "", source, parser.SkipObjectResolution) // a partial result will do
	for node := range ast.Preorder(file) {
		switch d := node.(type) {
		case *ast.FuncDecl:
			n.members[d.Name.Name] = namesIn(d.Type.Params)
		case *ast.TypeSpec:
			if fields, isStruct := d.Type.(*ast.StructType); isStruct {
				n.members[d.Name.Name] = namesIn(fields.Fields)
			}
		}
	}
	for node := range ast.Preorder(file) {
		n.visit(node)
	}
	return n.fields
}

func namesIn(list *ast.FieldList) (names []string) {
	for _, field := range list.List {
		if field.Names == nil { // an embedded field
			names = append(names, "")
		}
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

func (n naming) visit(node ast.Node) {
	switch d := node.(type) {
	case *ast.ValueSpec:
		for i := range min(len(d.Names), len(d.Values)) {
			n.assign(d.Values[i], named(d.Names[i].Name))
		}
	case *ast.AssignStmt:
		for i := range min(len(d.Lhs), len(d.Rhs)) {
			n.assign(d.Rhs[i], named(nameOf(d.Lhs[i])))
		}
	case *ast.BinaryExpr:
		if d.Op == token.EQL || d.Op == token.NEQ {
			n.assign(d.Y, named(nameOf(d.X)))
		}
	case *ast.CompositeLit:
		n.literal(d, nameOf(d.Type), redact.Field{})
	case *ast.CallExpr:
		n.call(d)
	}
}

func named(name string) redact.Field { return redact.Field{}.Member(name) }

func (n naming) call(call *ast.CallExpr) {
	function := nameOf(call.Fun)
	for i, argument := range call.Args {
		if parameters := n.members[function]; i < len(parameters) {
			n.assign(argument, named(parameters[i]))
		}
		// A name can precede its value, as in os.Setenv("DB_PASSWORD", "abc").
		if name := textOf(call.Args[max(i-1, 0)]); i > 0 && !strings.Contains(name, " ") && named(name).Sensitive() {
			n.assign(argument, named(name))
		}
		// The credential comes last in SetBasicAuth("me", "abc") and WithToken("abc").
		isLast := i == len(call.Args)-1
		if isLast && (function == "SetBasicAuth" || function == "UserPassword") {
			n.assign(argument, named("password"))
		} else if setting, isOption := cutVerb(function); isLast && isOption {
			n.assign(argument, named(setting))
		}
	}
}

func cutVerb(function string) (setting string, found bool) {
	if setting, found = strings.CutPrefix(function, "With"); found {
		return setting, true
	}
	return strings.CutPrefix(function, "Set")
}

// literal names the values of a struct, a map or a slice that is the value of a field.
func (n naming) literal(literal *ast.CompositeLit, kind string, f redact.Field) {
	label := ""
	for _, element := range literal.Elts {
		if pair, hasKey := element.(*ast.KeyValueExpr); hasKey && strings.EqualFold(nameOf(pair.Key), "name") {
			label = textOf(pair.Value)
		}
	}
	for i, element := range literal.Elts {
		pair, hasKey := element.(*ast.KeyValueExpr)
		inner, isLiteral := element.(*ast.CompositeLit)
		switch key := nameOf(element); {
		case hasKey && (key == "StringData" || key == "Data" && kind == "Secret"):
			n.assign(pair.Value, redact.Content())
		case hasKey:
			n.assign(pair.Value, f.Member(key))
			n.assign(pair.Value, redact.Field{}.Item(label).Member(key))
		case isLiteral && inner.Type == nil: // the slice names the type of its items
			n.literal(inner, kind, f.Item(""))
		case i < len(n.members[kind]):
			n.assign(element, f.Member(n.members[kind][i]))
		case i > 0 && redact.Argument(textOf(literal.Elts[i-1])).Sensitive():
			n.assign(element, redact.Argument(textOf(literal.Elts[i-1])))
		case f.Sensitive():
			n.assign(element, f.Item(""))
		}
	}
}

// wrappers are the functions whose result is one of their arguments.
var wrappers = map[string]bool{"byte": true, "string": true, "new": true, "To": true, "Ptr": true, "String": true, "Or": true}

// assign gives a field to the strings that make up a value. The argument of a call such as os.Getenv is none of them.
func (n naming) assign(value ast.Expr, f redact.Field) {
	switch v := ast.Unparen(value).(type) {
	case *ast.BasicLit:
		if text := textOf(v); f.Text(text) != redact.Text(text) {
			n.fields[n.positions.PositionFor(v.Pos(), false).Offset] = f
		}
	case *ast.BinaryExpr:
		n.assign(v.X, f)
		n.assign(v.Y, f)
	case *ast.UnaryExpr:
		n.assign(v.X, f)
	case *ast.CompositeLit:
		if f.Sensitive() { // visit reaches every literal, but without its field
			n.literal(v, nameOf(v.Type), f)
		}
	case *ast.CallExpr:
		isFlag := nameOf(v.Fun) == "String" && len(v.Args) > 1 // its name and its help are no credentials
		if wrappers[nameOf(v.Fun)] && !isFlag {
			for _, argument := range v.Args {
				n.assign(argument, f)
			}
		}
	}
}

// nameOf returns the last name in an expression such as cfg.Password, headers["Authorization"] or []job.
func nameOf(e ast.Expr) string {
	switch v := e.(type) {
	case *ast.Ident:
		return v.Name
	case *ast.SelectorExpr:
		return v.Sel.Name
	case *ast.KeyValueExpr:
		return nameOf(v.Key)
	case *ast.StarExpr:
		return nameOf(v.X)
	case *ast.ArrayType:
		return nameOf(v.Elt)
	case *ast.IndexExpr:
		if key := textOf(v.Index); key != "" {
			return key
		}
		return nameOf(v.X)
	}
	return textOf(e)
}

// textOf returns a string literal without its quotes, or "" for any other expression.
func textOf(e ast.Expr) string {
	if literal, ok := e.(*ast.BasicLit); ok && literal.Kind == token.STRING && len(literal.Value) > 1 {
		return literal.Value[1 : len(literal.Value)-1]
	}
	return ""
}
