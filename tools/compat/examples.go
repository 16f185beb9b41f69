package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing/fstest"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
	"golang.org/x/tools/txtar"
)

// manualExamples returns the Go blocks of the user manual as a txtar archive. Each is named after its page and line.
func (c checkout) manualExamples() (string, error) {
	tree := os.DirFS(c.dir)
	pages := []string{"README.md", "README.zh.md", "core/README.md"}
	err := fs.WalkDir(tree, "docs", func(name string, _ fs.DirEntry, err error) error {
		if name == "docs/development" { // its examples are for code inside the checkout
			return fs.SkipDir
		}
		if path.Ext(name) == ".md" {
			pages = append(pages, name)
		}
		return err
	})
	if err != nil {
		return "", err
	}
	var examples txtar.Archive
	for _, page := range pages {
		source, err := fs.ReadFile(tree, page)
		if err != nil {
			return "", err
		}
		examples.Files = append(examples.Files, goBlocks(page, source)...)
	}
	return string(txtar.Format(&examples)), nil
}

func goBlocks(page string, source []byte) (blocks []txtar.File) {
	visit := func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		block, isBlock := node.(*ast.FencedCodeBlock)
		if entering && isBlock && string(block.Language(source)) == "go" {
			line := 1 + bytes.Count(source[:block.Info.Segment.Start], []byte("\n"))
			blocks = append(blocks, txtar.File{Name: fmt.Sprintf("%s:%d", page, line), Data: block.Lines().Value(source)})
		}
		return ast.WalkContinue, nil
	}
	_ = ast.Walk(goldmark.DefaultParser().Parse(text.NewReader(source)), visit) // visit returns no error
	return blocks
}

// exampleImports are the packages that an example without a package clause can use, by name.
var exampleImports = map[string]string{
	"bytes": "bytes", "context": "context", "fmt": "fmt", "time": "time",

	"corev1":      "k8s.io/api/core/v1",
	"dynamicfake": "k8s.io/client-go/dynamic/fake",
	"labels":      "k8s.io/apimachinery/pkg/labels",
	"scheme":      "k8s.io/client-go/kubernetes/scheme",

	"cache":     modulePath + "/core/cache",
	"clientgo":  modulePath + "/core/clientgo",
	"informers": modulePath + "/core/informers",
	"trace":     modulePath + "/core/trace",
	"workqueue": modulePath + "/core/workqueue",
}

// examplePlaceholders declares the names that the manual leaves to its reader.
const examplePlaceholders = "var web *corev1.Pod\nvar reconcile func(key string) error\n"

var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// exampleFile returns an example as a Go file, whose errors name the example's place in the manual.
func exampleFile(example txtar.File) []byte {
	code := fmt.Sprintf("//line /%s\n\n%s", example.Name, example.Data) // the blank line stands for the fence
	if packageClause.Match(example.Data) {
		return []byte(code)
	}
	code = examplePlaceholders + "func _() {\n" + code + "}\n"
	file := []byte("package example\n")
	for _, name := range slices.Sorted(maps.Keys(exampleImports)) {
		if regexp.MustCompile(`\b` + name + `\.[A-Z]`).MatchString(code) {
			file = fmt.Appendf(file, "import %s %q\n", name, exampleImports[name])
		}
	}
	return append(file, code...)
}

// compileExamples compiles a result of manualExamples in a module outside the checkout, as a user would.
func (c checkout) compileExamples(archive string) error {
	examples := txtar.Parse([]byte(archive)).Files
	if len(examples) == 0 {
		return fmt.Errorf("no Go example was found in %s", c.dir)
	}
	files, err := c.usersModule()
	if err != nil {
		return err
	}
	for i, example := range examples {
		files[fmt.Sprintf("example%d/example.go", i)] = &fstest.MapFile{Data: exampleFile(example)}
	}
	outside := c
	if outside.dir, err = os.MkdirTemp(c.tmp, "examples"); err != nil {
		return err
	}
	if err := os.CopyFS(outside.dir, files); err != nil {
		return err
	}
	return outside.goBuild(os.DevNull, "./...")
}

// usersModule returns go.mod and go.sum of a module that requires the checkout. It has the checkout's other
// requirements too, so that the go command looks nothing up.
func (c checkout) usersModule() (fstest.MapFS, error) {
	mod, err := os.ReadFile(filepath.Join(c.dir, "go.mod"))
	if err != nil {
		return nil, err
	}
	sum, err := os.ReadFile(filepath.Join(c.dir, "go.sum"))
	if err != nil {
		return nil, err
	}
	own := strings.Replace(string(mod), modulePath, "example.com/user", 1)
	own += fmt.Sprintf("\nrequire %s v0.0.0\nreplace %[1]s => %q\n", modulePath, c.dir)
	return fstest.MapFS{"go.mod": {Data: []byte(own)}, "go.sum": {Data: sum}}, nil
}
