package lines

import (
	"go/ast"
	"slices"

	"github.com/informerscope/informerscope/internal/recorder/goname"
)

const ginkgoPackage = "github.com/onsi/ginkgo/v2"

// markTests marks each function that can be a test or a subtest. The runtime ignores the helpers among
// them, because it already knows their *testing.T. It reports whether the file runs a Ginkgo suite.
func (s *source) markTests() (runsSpecs bool) {
	testingT, ginkgo := "", false
	for _, i := range s.file.Imports {
		switch {
		case i.Path.Value == `"`+ginkgoPackage+`"`:
			ginkgo = true
		case i.Path.Value != `"testing"`:
		case i.Name == nil:
			testingT = "*testing.T"
		case i.Name.Name == ".":
			testingT = "*T"
		default:
			testingT = "*" + i.Name.Name + ".T"
		}
	}
	mark := func(signature *ast.FuncType, body *ast.BlockStmt) {
		if body == nil || signature.Params.NumFields() != 1 || signature.Results.NumFields() != 0 {
			return
		}
		parameter := signature.Params.List[0]
		if testingT == "" || typeName(parameter.Type) != testingT {
			return
		}
		name := s.nameOf(parameter, "")
		s.insert(body.Lbrace+1, "defer "+testFunc+"("+name+")();")
	}
	for n := range ast.Preorder(s.file) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			mark(n.Type, n.Body)
		case *ast.FuncLit:
			mark(n.Type, n.Body)
		case *ast.CallExpr:
			runsSpecs = runsSpecs || ginkgo && slices.Contains([]string{"RunSpecs", "RunSpecsWithDefaultAndCustomReporters"}, goname.Last(n.Fun))
		}
	}
	return runsSpecs
}
