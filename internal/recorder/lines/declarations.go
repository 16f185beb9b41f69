package lines

import (
	"fmt"
	"strconv"
	"strings"
)

// The names that a rewritten package gains.
const (
	addedName = "informerscope"
	markFunc  = "_informerscope_mark"
	testFunc  = "_informerscope_test"
)

// The declarations reach package hookruntime through variables with the same link name, which need no
// import. In a program without the hooks they stay nil. The code must be valid in every version of Go.
const (
	// registration takes the package's name, further imports, and its path if it could not be rewritten.
	registration = `package %s

import _ "unsafe"
%s

//go:linkname _informerscope_packages informerscope.packages
var _informerscope_packages []string

var _ = _informerscope_register()

func _informerscope_register() bool {
	_informerscope_packages = append(_informerscope_packages, %q)
	return true
}
`
	markDeclarations = `
type _informerscope_file struct {
	id          uint32
	name, table string
}

var _informerscope_files = [...]_informerscope_file{%s}

//go:linkname _informerscope_marker informerscope.mark
var _informerscope_marker func(*_informerscope_file, uint32)

//go:norace
func _informerscope_mark(file int, block uint32) {
	if _informerscope_marker != nil {
		_informerscope_marker(&_informerscope_files[file], block)
	}
}

//go:linkname _informerscope_isDirect informerscope.isDirect
var _informerscope_isDirect func(ctx interface{}) bool

//go:linkname _informerscope_direct informerscope.direct
var _informerscope_direct func(controller string, method, ctx, request, result interface{}, err *error)

//go:linkname _informerscope_tester informerscope.test
var _informerscope_tester func(interface{}) func()

func _informerscope_test(t interface{}) func() {
	if _informerscope_tester == nil {
		return func() {}
	}
	return _informerscope_tester(t)
}
`
	ginkgoDeclarations = `
//go:linkname _informerscope_spec informerscope.spec
var _informerscope_spec func(report interface{}, ended bool)

var _ = _informerscope_spec != nil && _informerscope_ginkgo.ReportBeforeEach(_informerscope_before) &&
	_informerscope_ginkgo.ReportAfterEach(_informerscope_after)

func _informerscope_before(report _informerscope_ginkgo.SpecReport) { _informerscope_spec(report, false) }

func _informerscope_after(report _informerscope_ginkgo.SpecReport) { _informerscope_spec(report, true) }
`
)

// markedFile describes a file whose blocks have markers.
type markedFile struct{ name, table string }

// declarations returns the file that a rewritten package gains. It must be the package's first file:
// otherwise the markers' reference to it would change the order in which variables are initialized.
func declarations(name string, files []markedFile, ginkgo bool) []byte {
	var table strings.Builder
	for _, f := range files {
		fmt.Fprintf(&table, "\n\t{0, %q, %q},", f.name, f.table)
	}
	imports, specs := "", ""
	if ginkgo {
		imports, specs = "import _informerscope_ginkgo "+strconv.Quote(ginkgoPackage), ginkgoDeclarations
	}
	return append(fmt.Appendf(nil, registration+markDeclarations, name, imports, "", table.String()+"\n"), specs...)
}
