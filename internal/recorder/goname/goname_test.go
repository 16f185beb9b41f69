package goname

import (
	"go/parser"
	"testing"
)

func TestLast(t *testing.T) {
	for code, want := range map[string]string{"f": "f", "x.y.f": "f", "x.f[T]": "f", "f[K, V]": "f", "f()": ""} {
		e, err := parser.ParseExpr(code)
		if got := Last(e); err != nil || got != want {
			t.Errorf("%s: got %q, %v; want %q", code, got, err, want)
		}
	}
}
