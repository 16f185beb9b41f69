//go:build !js

package core_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

var (
	// codeName matches a Go name in code style, such as `tell` or `Queue.Add`.
	codeName = regexp.MustCompile("`(\\w+(?:\\.\\w+)?)`")
	// namesInFile matches a list of names that ends with a link, such as "`a` and `b` in [x.go](x.go)".
	namesInFile = regexp.MustCompile("((?:`[\\w.]+`(?:, | and )?)+) in \\[[^]]+\\]\\(([^)]+\\.go)\\)")
	fileLink    = regexp.MustCompile(`\[([^]]+\.go)\]\(([^)]+)\)`)
)

// The guide in README.md names only what exists. A name before a link is declared in that file, a name in a
// "client-go" bullet is declared in client-go, and any other name is declared in one of the two libraries.
func TestTheReadingGuideNamesWhatExists(t *testing.T) {
	text, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, guide, _ := strings.Cut(string(text), "## Follow one update")
	guide, _, _ = strings.Cut(guide, "\n## ")

	clientGo, err := extract.Dir(t.Context(), upstream.ClientGo)
	if err != nil {
		t.Fatalf("cannot find client-go: %v", err)
	}
	theirs := declaredIn(t, clientGo+"/tools/cache/*.go", clientGo+"/util/workqueue/*.go")
	ours := declaredIn(t, "machine/*.go", "cache/*.go", "workqueue/*.go")

	for _, link := range fileLink.FindAllStringSubmatch(guide, -1) {
		if _, err := os.Stat(link[2]); err != nil || link[1] != link[2] {
			t.Errorf("the link %s does not lead to the file that it names: %v", link[0], err)
		}
	}
	lists := namesInFile.FindAllStringSubmatch(guide, -1)
	if len(lists) == 0 {
		t.Fatal("the guide names no function in a file")
	}
	for _, list := range lists {
		declared := declaredIn(t, list[2])
		for _, name := range codeName.FindAllStringSubmatch(list[1], -1) {
			if !declared[name[1]] {
				t.Errorf("%s does not declare %s", list[2], name[1])
			}
		}
	}
	for line := range strings.Lines(namesInFile.ReplaceAllString(guide, "")) {
		for _, match := range codeName.FindAllStringSubmatch(line, -1) {
			switch name := match[1]; {
			case strings.HasPrefix(line, "- client-go:"):
				if !theirs[name] {
					t.Errorf("client-go does not declare %s", name)
				}
			case strings.HasPrefix(line, "- "):
				t.Errorf("the guide gives no file for %s", name)
			case !ours[name] && !theirs[name]:
				t.Errorf("neither library declares %s", name)
			}
		}
	}
}

// declaredIn returns the names that the matching files declare, without test files. It has each method and
// field twice, as Name and as Type.Name.
func declaredIn(t *testing.T, patterns ...string) map[string]bool {
	t.Helper()
	names := map[string]bool{}
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s matches no file: %v", pattern, err)
		}
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			tree, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(tree, func(node ast.Node) bool { return addDeclared(names, node) })
		}
	}
	return names
}

// addDeclared adds the names that a node declares, and reports whether its children can declare more.
func addDeclared(names map[string]bool, node ast.Node) bool {
	add := func(owner string, ids ...*ast.Ident) {
		for _, id := range ids {
			names[id.Name] = true
			if owner != "" {
				names[owner+"."+id.Name] = true
			}
		}
	}
	switch node := node.(type) {
	case *ast.FuncDecl:
		add(receiverType(node), node.Name)
	case *ast.ValueSpec:
		add("", node.Names...)
	case *ast.TypeSpec:
		add("", node.Name)
		if structure, ok := node.Type.(*ast.StructType); ok {
			for _, field := range structure.Fields.List {
				add(node.Name.Name, field.Names...)
			}
		}
	default:
		return true
	}
	return false
}

// receiverType returns the name of a method's type, or "" for a function.
func receiverType(fn *ast.FuncDecl) string {
	if fn.Recv == nil {
		return ""
	}
	for node := range ast.Preorder(fn.Recv.List[0].Type) {
		if id, ok := node.(*ast.Ident); ok {
			return id.Name
		}
	}
	return ""
}
