//go:build trials && unix

package runcmd

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/recorder/gobuild"
	"github.com/informerscope/informerscope/internal/recorder/instrument"
)

// supported pairs each minor version of client-go with its controller-runtime.
var supported = []struct{ clientGo, controllerRuntime, fifo string }{
	{"v0.27.16", "", "classic"},
	{"v0.28.8", "", ""},
	{"v0.29.15", "", ""},
	{"v0.30.14", "", ""},
	{"v0.31.14", "v0.19.4", ""},
	{"v0.32.13", "v0.20.4", ""},
	{"v0.33.13", "v0.21.0", ""},
	{"v0.34.13", "v0.22.5", "ordered"},
	{"v0.35.10", "v0.23.3", "batched"},
	{"v0.36.6", "v0.24.1", ""},
	{"v0.37.2", "v0.25.2", "atomic"},
}

func TestVersions(t *testing.T) {
	if l := instrument.ClientGo; len(supported) != l.Newest-l.Oldest+1 {
		t.Fatal("the table does not list every supported version")
	}
	for _, v := range supported {
		t.Run(v.clientGo, func(t *testing.T) {
			p := project{T: t, dir: t.TempDir()}.with("queue").with("informer")
			p.write("go.mod", "module example.com/versions\ngo 1.26.0\nrequire k8s.io/client-go "+v.clientGo+"\n")
			packages := []string{"k8s.io/client-go/tools/cache"}
			if v.controllerRuntime != "" {
				p.do("go", "mod", "edit", "-require=sigs.k8s.io/controller-runtime@"+v.controllerRuntime)
				packages = append(packages, "sigs.k8s.io/controller-runtime/pkg/internal/controller")
			}
			p.do(append([]string{"go", "list", "-mod=mod", "-deps", "./..."}, packages...)...)
			run := func(name string, check func(project)) {
				t.Run(name, func(t *testing.T) { check(project{T: t, dir: p.dir}) })
			}
			run("types", func(p project) { p.typeCheck(packages) })
			run("queue", func(p project) { p.checkQueueReplay() })
			run("queue-race", func(p project) { p.checkQueueReplay("-race") })
			if v.fifo != "" {
				run("informer", func(p project) {
					p.checkInformerReplay("shared", v.fifo)
					p.checkInformerReplay("direct", v.fifo)
				})
			}
			if v.fifo == "atomic" {
				run("informer-race", func(p project) { p.checkInformerReplay("shared", v.fifo, "-race") })
			}
			if v.controllerRuntime >= "v0.20" {
				p.trimControllerRuntime()
				p.do("go", "list", "-mod=mod", "-deps", "-tags=priority", "./queue")
				run("priority", func(p project) { p.checkQueueReplay("-tags=priority") })
				run("priority-race", func(p project) { p.checkQueueReplay("-tags=priority", "-race") })
			}
			// The merged layout must not collide with any version's names.
			run("vendored", func(p project) {
				p.must(os.Remove(filepath.Join(p.dir, "queue/priority.go")))
				p.do("go", "mod", "vendor", "-e") // go.sum lacks the imports of other platforms
				p.typeCheck(packages[:1])
			})
		})
	}
}

func TestOlderControllerRuntime(t *testing.T) {
	p := project{T: t, dir: t.TempDir()}.with("tiny")
	p.write("go.mod", "module example.com/old\ngo 1.26.0\nrequire k8s.io/client-go v0.30.14\nrequire sigs.k8s.io/controller-runtime v0.18.5\n")
	p.do("go", "list", "-mod=mod", "-deps", "./tiny", "sigs.k8s.io/controller-runtime/pkg/internal/controller")
	if _, stderr, code := p.try(runArgs(t.TempDir(), "go", "run", "./tiny", "a")...); code != 0 || !strings.Contains(stderr, "v0.18.5 is older than v0.19, so only client-go") {
		t.Errorf("exit %d with %q", code, stderr)
	}
}

func TestOtherSystemsCompile(t *testing.T) {
	for system, arch := range map[string]string{"darwin": "arm64", "windows": "amd64", "linux": "386"} {
		p := pinned(t).with("tiny")
		p.env = []string{"GOOS=" + system, "GOARCH=" + arch}
		p.do("informerscope", "build", "--", "-o", "manager", "./tiny")
	}
}

type listedPackage struct {
	ImportPath, Dir string
	GoFiles         []string
	Module          struct{ GoVersion string }
}

type packageSet map[string]*types.Package

func (s packageSet) Import(path string) (*types.Package, error) {
	if p := s[path]; p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("%s is not loaded", path)
}

// typeCheck checks the instrumented packages from source, which takes seconds instead of minutes.
// Of other packages it reads only the declarations.
func (p project) typeCheck(packages []string) {
	b, err := gobuild.Prepare(p.Context(), "go", append([]string{"-C", p.dir, "list", "-deps", "-json"}, packages...), os.Environ())
	p.must(err)
	var overlay struct{ Replace map[string]string }
	p.must(json.Unmarshal([]byte(p.read(strings.TrimPrefix(b.Args()[3], "-overlay="))), &overlay))
	loaded, positions := packageSet{}, token.NewFileSet()
	for list := json.NewDecoder(strings.NewReader(p.do(append([]string{"go"}, b.Args()...)...))); list.More(); {
		var listed listedPackage
		p.must(list.Decode(&listed))
		config := types.Config{Importer: loaded, IgnoreFuncBodies: true, Error: func(error) {}}
		var files []*ast.File
		for _, name := range slices.DeleteFunc(listed.GoFiles, func(name string) bool { return name == "generated.pb.go" }) {
			name = filepath.Join(listed.Dir, name)
			if actual, ok := overlay.Replace[name]; ok {
				delete(overlay.Replace, name)
				name, config.IgnoreFuncBodies, config.GoVersion = actual, false, "go"+listed.Module.GoVersion
				config.Error = func(err error) { p.Error(err) }
			}
			file, err := parser.ParseFile(positions, name, nil, parser.SkipObjectResolution)
			p.must(err)
			files = append(files, file)
		}
		loaded[listed.ImportPath], _ = config.Check(listed.ImportPath, positions, files, nil)
		loaded["unsafe"] = types.Unsafe
	}
	for name := range overlay.Replace {
		forOtherSystems := strings.HasSuffix(name, "file_plain.go") || strings.HasSuffix(name, "stack_other.go")
		if strings.HasSuffix(name, ".go") && !forOtherSystems {
			p.Errorf("%s was not checked", name)
		}
	}
}
