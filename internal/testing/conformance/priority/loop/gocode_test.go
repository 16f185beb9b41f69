package loop

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/scenarios"
)

const imports = `import (
	"context"; "errors"; "fmt"; "slices"; "strings"; "sync"; "time"
	"golang.org/x/time/rate"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)
`

func TestCodePaneTypeChecks(t *testing.T) {
	lessons := scenarioFiles(t)
	for seed := *seedFlag; seed < *seedFlag+*scenariosFlag; seed++ {
		lessons = append(lessons, must(scenarios.Parse(fmt.Sprint("seed ", seed), newGenerator(seed).expand("<scenario>;start;"))))
	}
	c := newChecker()
	for _, l := range lessons {
		p := l.Program()
		c.api = must(c.check("package v1\n" + imports + apiTypes(p)))
		for _, v := range p.Variants {
			for _, controller := range v.Controllers {
				listing := gocode.File(p, v, controller)
				if _, err := c.check(fmt.Sprintf("package p\nimport \"v1\"\n%s//line %s:1\n%s", imports, listing.Name, listing)); err != nil {
					t.Fatalf("%s: %v\n%s", l.File, err, listing)
				}
			}
		}
	}
	if _, err := c.check("package p\n" + imports + "var _ = ctrl.Result{Retry: true}"); err == nil {
		t.Error("the checker accepts a field that does not exist")
	}
}

// apiTypes declares the custom resources as Kubebuilder would.
func apiTypes(p *script.Program) (source string) {
	for _, k := range p.Kinds {
		if k.Package != "" {
			continue
		}
		sections := map[string]string{}
		for _, f := range k.Fields {
			section, name, _ := strings.Cut(f.Path, ".")
			sections[section] += strings.ToUpper(name[:1]) + name[1:] + " " + strings.Replace(string(f.Type), "time", "metav1.MicroTime", 1) + ";"
		}
		source += fmt.Sprintf(`
			type %[1]s struct { metav1.TypeMeta; metav1.ObjectMeta; Spec struct{%[2]s}; Status struct{%[3]s} }
			type %[1]sList struct { metav1.TypeMeta; metav1.ListMeta; Items []%[1]s }
			func (o *%[1]s) DeepCopy() *%[1]s { return o }
			func (o *%[1]s) DeepCopyObject() runtime.Object { return o }
			func (o *%[1]sList) DeepCopyObject() runtime.Object { return o }`, k.Name, sections["spec"], sections["status"])
	}
	return source
}

// checker type-checks source against the compiled packages in the build cache.
type checker struct {
	files    *token.FileSet
	compiled types.Importer
	api      *types.Package
}

func newChecker() *checker {
	list := exec.Command("go", "list", "-export", "-f", "{{.ImportPath}} {{.Export}}")
	list.Stderr = os.Stderr
	for _, match := range regexp.MustCompile(`"(.+?)"`).FindAllStringSubmatch(imports, -1) {
		list.Args = append(list.Args, match[1])
	}
	exports := map[string]string{}
	for line := range strings.Lines(string(must(list.Output()))) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[path] = file
	}
	c := &checker{files: token.NewFileSet()}
	c.compiled = importer.ForCompiler(c.files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
	return c
}

func (c *checker) Import(path string) (*types.Package, error) {
	if path == "v1" {
		return c.api, nil
	}
	return c.compiled.Import(path)
}

// check returns the first error other than an unused import.
func (c *checker) check(source string) (*types.Package, error) {
	file, err := parser.ParseFile(c.files, "source.go", source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: c, Error: func(e error) {
		if err == nil && !strings.Contains(e.Error(), `" imported `) {
			err = e
		}
	}}
	pkg, _ := config.Check(file.Name.Name, c.files, []*ast.File{file}, nil)
	return pkg, err
}
