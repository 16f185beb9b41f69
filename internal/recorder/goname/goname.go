// Package goname finds names in Go syntax trees.
package goname

import (
	_ "embed"
	"go/ast"
)

// Source is this file. It is part of the build cache's key for the packages that the recorder rewrites.
//
//go:embed goname.go
var Source string

// Last returns the last name in an expression such as f, x.f or x.f[T], or "" if there is none.
func Last(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.IndexExpr:
		return Last(e.X)
	case *ast.IndexListExpr:
		return Last(e.X)
	}
	return ""
}
