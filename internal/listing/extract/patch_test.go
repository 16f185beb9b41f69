package extract

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/informerscope/informerscope/internal/listing/release"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// ownFunc returns a listed function as a release has it, or nil.
func ownFunc(r *release.Release, f *upstream.Func) *upstream.Func {
	w := &walk.Walk{Calls: []walk.Call{{Func: f}}}
	r.Adapt(w)
	return w.Calls[0].Own
}

func TestKnownReleasesHaveTheTextThatIsShownForThem(t *testing.T) {
	lib := wholeLibrary(t)
	for _, version := range []string{"v0.37.2", "v0.37.4", upstream.ClientGoVersion} {
		module := upstream.ClientGo
		module.Version = version
		dir, err := Dir(t.Context(), module)
		if err != nil {
			t.Fatal(err)
		}
		r := release.Known(version)
		for _, f := range upstream.Funcs {
			own := ownFunc(r, f)
			if own == nil {
				if firstLine(dir, f) != 0 {
					t.Errorf("%s has the listed text of %s, but does not show it", version, f.Name)
				}
				continue
			}
			if firstLine(dir, own) != own.First || lib.Lines(own) == nil {
				t.Fatalf("%s of %s is not at line %d with the checksum %s", f.Name, version, own.First, own.Sum)
			}
			for i, line := range lib.Lines(f) {
				if old := f.LineIn(version, f.First+i); version == "v0.37.2" && old > 0 && lib.Lines(own)[old-own.First].Kind != line.Kind {
					t.Errorf("%s:%d is another kind of line in %s", f.Name, f.First+i, version)
				}
			}
		}
	}
}

func TestAPatchReleaseShowsOnlyItsUnchangedFunctions(t *testing.T) {
	add, get := upstream.Named("Typed.Add"), upstream.Named("Typed.Get")
	dir, err := Dir(t.Context(), upstream.ClientGo)
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile(filepath.Join(dir, add.File))
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(source), "\n")
	lines[add.First] += "\n\tpatched()"
	patch := upstream.ClientGoVersion + "9"
	cache := t.TempDir()
	if err := os.CopyFS(cache, fstest.MapFS{"k8s.io/client-go@" + patch + "/" + add.File: {Data: []byte(strings.Join(lines, "\n"))}}); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOMODCACHE", cache)
	t.Setenv("PATH", "")
	r := Patch(patch)
	if own := ownFunc(r, get); own == nil || own.First != get.First+1 || own.Module().Version != patch {
		t.Errorf("Get is %+v, want it one line further down in %s", own, patch)
	}
	if ownFunc(r, add) != nil {
		t.Error("the changed Add is shown")
	}
	for _, version := range []string{patch + "9", "v0.30.14", patch + "/../client-go@" + patch, ""} {
		if Patch(version) != nil {
			t.Errorf("%q has listings", version)
		}
	}
}
