package extract

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func wholeLibrary(t *testing.T) *listing.Library {
	t.Helper()
	var warnings strings.Builder
	lib := Library(t.Context(), nil, &warnings)
	if warnings.Len() > 0 {
		t.Fatal(warnings.String())
	}
	return lib
}

func TestEveryFunctionHasItsText(t *testing.T) {
	lib := wholeLibrary(t)
	for _, f := range upstream.Funcs {
		lines := lib.Lines(f)
		if lines == nil || !strings.Contains(lines[0].Text, " "+upstream.Short(f.Name)) {
			t.Errorf("%s does not start at %s:%d", f.Name, f.File, f.First)
		}
	}
}

func TestOnlyABuiltFileWorksWithoutTheModules(t *testing.T) {
	built, _ := Pack(t.Context())
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv("GOPROXY", "off")
	for content, wantText := range map[string]bool{built: true, built[:len(built)/2] + "x": false, WithoutText(): false} {
		var warnings strings.Builder
		lib := Library(t.Context(), fstest.MapFS{listing.File: {Data: []byte(content)}}, &warnings)
		hasText := lib.Lines(upstream.Named("Typed.Add")) != nil
		warned := strings.Count(warnings.String(), "run: go mod download k8s.io/client-go@"+upstream.ClientGoVersion) == 1
		if hasText != wantText || warned == wantText {
			t.Errorf("a file of %d bytes: has text = %t, with the warnings %q", len(content), hasText, &warnings)
		}
	}
}

func TestAChangedFunctionLosesOnlyItsOwnText(t *testing.T) {
	add, module := upstream.Named("Typed.Add"), upstream.ClientGo
	dir, err := Dir(t.Context(), module)
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile(filepath.Join(dir, add.File))
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(source), "\n")
	lines[add.First] += " // changed"
	cache := t.TempDir()
	changed := fstest.MapFS{module.Path + "@" + module.Version + "/" + add.File: {Data: []byte(strings.Join(lines, "\n"))}}
	if err := os.CopyFS(cache, changed); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOMODCACHE", cache)
	t.Setenv("PATH", "")
	var warnings strings.Builder
	lib := Library(t.Context(), nil, &warnings)
	if lib.Lines(add) != nil || lib.Lines(upstream.Named("Typed.Get")) == nil {
		t.Error("want the text of Get, and none of Add")
	}
	if !strings.Contains(warnings.String(), "expected "+add.Sum) {
		t.Errorf("no warning names the checksum:\n%s", &warnings)
	}
}
