package lines

import (
	"fmt"
	"go/ast"
	"strings"
)

// markDirect makes a Reconcile method call itself through the runtime if a test calls it outside a reconcile.
// It adds no function literal, which would renumber the others in stack traces.
func (s *source) markDirect(d *ast.FuncDecl) {
	if !isReconciler(d) {
		return
	}
	receiver, parameters := d.Recv.List[0], d.Type.Params.List
	resultType := typeName(d.Type.Results.List[0].Type)
	qualifier, _, _ := strings.Cut(resultType, ".")
	names := []string{s.nameOf(receiver, "R"), s.nameOf(parameters[0], "C"), s.nameOf(parameters[1], "Q")}
	if localNames(&ast.FuncDecl{Recv: d.Recv, Name: d.Name, Type: d.Type})[qualifier] { // a parameter hides the package
		s.insert(d.Pos(), fmt.Sprintf("type _%s_%x = %s;", addedName, typeName(receiver.Type), resultType))
		resultType = fmt.Sprintf("_%s_%x", addedName, typeName(receiver.Type))
	}
	const call = "if _informerscope_isDirect != nil && _informerscope_isDirect(%[4]s) { var _informerscopeV %[1]s; var _informerscopeE error; " +
		"_informerscope_direct(%[2]q, %[3]s.Reconcile, %[4]s, %[5]s, &_informerscopeV, &_informerscopeE); return _informerscopeV, _informerscopeE };"
	controller := strings.TrimPrefix(typeName(receiver.Type), "*")
	s.insert(d.Body.Lbrace+1, fmt.Sprintf(call, resultType, controller, names[0], names[1], names[2]))
}

// isReconciler reports whether a function has the form of reconcile.Reconciler. A method that takes an object
// does not count: it changes its argument, so it cannot be retried.
func isReconciler(d *ast.FuncDecl) bool {
	parameters, results := d.Type.Params, d.Type.Results
	isPair := func(fields *ast.FieldList) bool { return fields.NumFields() == 2 && len(fields.List) == 2 }
	if d.Name.Name != "Reconcile" || d.Recv.NumFields() != 1 || !isPair(parameters) || !isPair(results) {
		return false
	}
	isImported := func(field *ast.Field, name string) bool {
		selector, ok := field.Type.(*ast.SelectorExpr)
		return ok && selector.Sel.Name == name
	}
	return isImported(parameters.List[0], "Context") && isImported(parameters.List[1], "Request") &&
		isImported(results.List[0], "Result") && typeName(results.List[1].Type) == "error"
}

// nameOf returns the name of a parameter. It gives a blank or unnamed one a name with the suffix.
func (s *source) nameOf(parameter *ast.Field, suffix string) string {
	name := "_" + addedName + suffix
	switch {
	case parameter.Names == nil:
		s.insert(parameter.Pos(), name+" ")
	case parameter.Names[0].Name == "_":
		s.insert(parameter.Names[0].End(), name[1:])
	default:
		return parameter.Names[0].Name
	}
	return name
}
