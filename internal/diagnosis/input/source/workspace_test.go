package source

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

func TestReadsTheModulesOfTheWorkspace(t *testing.T) {
	code := func(module string) string { return "package " + module + "\nfunc f() {}\n" }
	files := []string{"go.work", "go 1.26\nuse ./app\nuse (\n\t\"./lib\" // shared\n\t// ./unused\n)\n"}
	for _, module := range []string{"app", "lib", "unused"} {
		files = append(files, module+"/go.mod", "module example.com/"+module, module+"/a.go", code(module))
	}
	root := tree(t, time.Now(), files...).dir
	for _, c := range []struct {
		in, gowork, source, module string
		found                      bool
	}{
		{"app", "", "", "lib", true},
		{".", "", "", "app", true},
		{"app", filepath.Join(root, "go.work"), "", "lib", true},
		{"app", "", "", "unused", false},
		{"app", "off", "", "lib", false},
		{"app", "", ".", "lib", false},
	} {
		t.Chdir(filepath.Join(root, c.in))
		t.Setenv("GOWORK", c.gowork)
		current, err := Open(c.source)
		frame := trace.Frame{Func: "f", File: "/ci/" + c.module + "/a.go", Line: 2}
		e := current.Excerpt(excerpt.Query{Frame: frame, Hash: Hash([]byte(code(c.module)))})
		if err != nil || (len(e.Lines) > 0) != c.found {
			t.Errorf("%+v: got %+v, %v", c, e, err)
		}
	}
}
