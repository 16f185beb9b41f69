package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func TestPatchFailsIfEbitengineChanges(t *testing.T) {
	var stock struct{ Dir string }
	if err := goJSON(t.Context(), &stock, "mod", "download", "-json", ebitengine); err != nil {
		t.Fatal(err)
	}
	files := fstest.MapFS{frameLoop: {}}
	for _, r := range replacements {
		files[r.file] = &fstest.MapFile{}
	}
	for name, f := range files {
		f.Data, _ = os.ReadFile(filepath.Join(stock.Dir, name))
	}
	if loop, err := checkPatch(files); err != nil || bytes.Equal(loop, files[frameLoop].Data) {
		t.Fatalf("the pinned version is not patched: %v", err)
	}
	refused := func(name, from, to string) {
		changed := maps.Clone(files)
		changed[name] = &fstest.MapFile{Data: bytes.Replace(files[name].Data, []byte(from), []byte(to), 1)}
		if _, err := checkPatch(changed); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s with %q changed: got %v, want an error that names the file", name, from, err)
		}
	}
	for _, r := range replacements {
		refused(r.file, "package", "package ")
	}
	for _, e := range loopEdits {
		refused(frameLoop, e.from, "")
		refused(frameLoop, e.from, e.from+e.from)
	}
}

func TestUntestedToolchainsKeepTheirStandardLibrary(t *testing.T) {
	for _, c := range []struct {
		version, root string
		stubbed       bool
	}{
		{"go1.26.8", "/usr/go", true},
		{"go1.26.1 X:nodwarf5", "/usr/go", true},
		{"go1.27.3", "/usr/go", true},
		{"go1.26.0", filepath.Join("mod", "toolchain"), false},
		{"go1.99.0", "/usr/go", false},
		{"devel go1.99-abcdef", "/usr/go", false},
	} {
		if reason := (toolchain{c.version, c.root, "mod"}).whyNoStubs(); (reason == "") != c.stubbed {
			t.Errorf("%+v: got %q", c, reason)
		}
	}
}

// A stub compiles but panics when it is called, and unit tests run without the stubs.
func TestTheWebAppImportsNoStubbedPackage(t *testing.T) {
	out, err := runGo(t.Context(), []string{"GOOS=js", "GOARCH=wasm"}, "list", "-deps", "-f", `{{if .Module}}{{.ImportPath}} {{join .Imports " "}}{{end}}`, module+"/wasm")
	if err != nil || len(out) == 0 {
		t.Fatalf("go list: %q, %v", out, err)
	}
	for line := range strings.Lines(string(out)) {
		pkg, imports, _ := strings.Cut(line, " ")
		if strings.HasPrefix(pkg, ebitengine) {
			continue
		}
		for name := range strings.FieldsSeq(imports) {
			if stubs[name] != "" {
				t.Errorf("%s imports %s, which is a stub in the web app", pkg, name)
			}
		}
	}
}
