//go:build browser

package web

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/internal/site/postapp"
)

// releaseLevel is the Brotli level of the programs in a release.
const releaseLevel = 10

// sizeAlarm is the download size of a program in a release, in bytes, above which a large import is the likely cause.
const sizeAlarm = 5_100_000

func TestEachProgramIsBelowTheSizeAlarm(t *testing.T) {
	for _, script := range []string{"../tools/release/run", "../tools/release/tag"} {
		if want := fmt.Sprint("wasm BROTLI=", releaseLevel); !bytes.Contains(readFile(t, script), []byte(want)) {
			t.Errorf("%s lacks %q", script, want)
		}
	}
	for _, name := range []string{apparchive.Wasm, apparchive.Diagnosis} {
		t.Run(filepath.Base(name), func(t *testing.T) {
			t.Parallel()
			wasm := readFile(t, name)
			// The release's level takes a minute. A program that passes at the build's lower one can do without it.
			if built := len(readFile(t, name+".br")); built <= sizeAlarm {
				t.Logf("%d bytes, %d with Brotli as built", len(wasm), built)
				return
			}
			packed := packedSize(t, wasm, releaseLevel)
			t.Logf("%d bytes, %d at Brotli %d", len(wasm), packed, releaseLevel)
			if packed > sizeAlarm {
				t.Errorf("want at most %d bytes; look for new imports with go list -deps", sizeAlarm)
			}
		})
	}
}

// tryItAlarm is the download of "Try it" with gzip, in bytes, above which a screen or a reader of files is the likely cause.
const tryItAlarm = 3_700_000

func TestTryItIsBelowItsSizeAlarm(t *testing.T) {
	app, err := postapp.Read(os.DirFS("."), figure.AppForCalls)
	if err != nil {
		t.Fatal(err)
	}
	english, chinese := 0, 0
	for _, f := range app.Files {
		size := len(f.Data)
		if filepath.Ext(f.Name) != ".gz" {
			size = len(apparchive.Gzip(f.Data))
		}
		chinese += size
		if !strings.Contains(f.Name, "translations") {
			english += size
		}
	}
	t.Logf("%d bytes with gzip, and %d in Chinese", english, chinese)
	if english > tryItAlarm {
		t.Errorf("want at most %d bytes; look for new imports with go list -deps", tryItAlarm)
	}
}

// Otherwise each render would spend most of its time on them.
func TestTheArchiveHasTheCompressedFilesOfPosts(t *testing.T) {
	packed := readFile(t, apparchive.Archive)
	stored, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []figure.AppKind{figure.AppForCalls, figure.AppWithScreens} {
		app, err := postapp.Read(apparchive.Mount(os.DirFS("."), packed), kind)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range app.Files {
			const small = 30_000 // bytes; compressing such a file takes a few milliseconds
			name := strings.SplitN(f.Name, "-", 3)
			if filepath.Ext(f.Name) != ".gz" || len(f.Data) < small {
				continue
			}
			if _, err := fs.Stat(stored, "dist/"+name[2]); err != nil {
				t.Errorf("%s has %d bytes: %v", f.Name, len(f.Data), err)
			}
		}
	}
}

// packedSize returns the size of data at a Brotli level.
func packedSize(t *testing.T, data []byte, level int) int {
	t.Helper()
	var packed bytes.Buffer
	w := apparchive.BrotliWriter(&packed, level)
	w.Write(data)
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return packed.Len()
}

func TestPackedSizeDependsOnContentAndLevel(t *testing.T) {
	short, long := []byte("a"), []byte("a text that does not repeat itself")
	first := packedSize(t, short, 11)
	if again, other := packedSize(t, short, 11), packedSize(t, long, 11); again != first || other <= first {
		t.Errorf("got %d bytes, then %d, and %d for a longer text", first, again, other)
	}
	repeated := bytes.Repeat(long, 100)
	if best, fast := packedSize(t, repeated, 11), packedSize(t, repeated, 0); best >= fast {
		t.Errorf("got %d bytes at quality 11 and %d at quality 0", best, fast)
	}
}

// The lessons program imports internal/diagnosis/input for Open, so arch_test.go cannot keep the importer out of it.
func TestTheLessonsProgramOmitsTheWatchImporter(t *testing.T) {
	for name, want := range map[string]bool{"app.wasm": false, "diagnosis.wasm": true} {
		wasm, err := os.ReadFile("dist/" + name)
		if err != nil {
			t.Fatalf("%v; run make wasm", err)
		}
		for _, function := range []string{"input.(*File).importObjects", "history.(*Store).Add", "detect.findLoops"} {
			if got := bytes.Contains(wasm, []byte(function)); got != want {
				t.Errorf("%s links %s: %t, want %t", name, function, got, want)
			}
		}
	}
}

// The linker cannot drop what a package's initialization refers to, so these imports cost about 25 kB each.
func TestTheLessonsProgramOmitsPackagesWithLargeInitializers(t *testing.T) {
	wasm := readFile(t, "dist/app.wasm")
	for name, trace := range map[string]string{"html": "CounterClockwiseContourIntegral", "crypto/sha256": "crypto/internal/fips140"} {
		if bytes.Contains(wasm, []byte(trace)) {
			t.Errorf("app.wasm links %s; see docs/development/wasm-build.md", name)
		}
	}
}

func TestTheDiagnosisProgramOmitsTheLessons(t *testing.T) {
	lesson, err := os.ReadFile("../scenarios/lessons/first-light.iq")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"app.wasm": true, "diagnosis.wasm": false} {
		wasm, err := os.ReadFile("dist/" + name)
		if err != nil {
			t.Fatalf("%v; run make wasm", err)
		}
		if got := bytes.Contains(wasm, lesson); got != want {
			t.Errorf("%s contains a lesson: %t, want %t", name, got, want)
		}
	}
}

func TestTheCommandHasOneCopyOfTheApp(t *testing.T) {
	t.Parallel()
	app, err := os.ReadFile("dist/.packed.zip")
	if err != nil {
		t.Fatalf("%v; run make wasm", err)
	}
	name := filepath.Join(t.TempDir(), "informerscope")
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", name, "../cmd/informerscope").CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	binary, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("informerscope: %.1f MB, of which the web app is %.1f MB", float64(len(binary))/1e6, float64(len(app))/1e6)
	if n := bytes.Count(binary, app); n != 1 {
		t.Errorf("the binary has %d copies of the web app, want one", n)
	}
}
