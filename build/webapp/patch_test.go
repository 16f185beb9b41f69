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

func TestUntestedToolchainsAndUnpatchedBuildsKeepTheLinkersOutput(t *testing.T) {
	const twoSegments = "\x00asm\x01\x00\x00\x00\x05\x03\x01\x00\x01\x0b\x0d\x02" + "\x00\x41\x04\x0b\x01a" + "\x00\x41\x07\x0b\x01b"
	for _, c := range []struct {
		version              string
		unpatched, rewritten bool
	}{
		{version: "go1.27.5", rewritten: true},
		{version: "go1.27.1 X:nodwarf5", rewritten: true},
		{version: "go1.27.5", unpatched: true},
		{version: "go1.99.0"},
		{version: "devel go1.99-abcdef"},
	} {
		rewrite := toolchain{GOVERSION: c.version}.rewriter(c.unpatched)
		if got := string(rewrite([]byte(twoSegments))); (got != twoSegments) != c.rewritten {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

// Such an import would undo the patch of Ebitengine's shader compiler.
func TestTheWebAppImportsNoTemplatePackage(t *testing.T) {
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
			if name == "text/template" || name == "html/template" {
				t.Errorf("%s imports %s, which makes the linker keep every exported method", pkg, name)
			}
		}
	}
}
