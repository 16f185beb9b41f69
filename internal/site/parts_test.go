package site

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"hash/adler32"
	"html"
	"io"
	"math/rand/v2"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"
)

// noise returns incompressible bytes.
func noise(size int) []byte {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	return data
}

func TestOnlyOversizedBinariesAreSplit(t *testing.T) {
	zeros := make([]byte, 2*maxUnsplit)
	for size, want := range map[int]int{maxUnsplit: 0, maxUnsplit + 1: 2, 2*maxUnsplit - 3: 2, 2 * maxUnsplit: 3} {
		files := map[string][]byte{wasmFile: zeros[:size]}
		parts := (&site{Options: Options{Copies: Uncompressed}}).splitBinaries(files)["app.wasm"]
		if len(parts) != want || len(files) != max(want, 1) {
			t.Errorf("%d bytes: got %d parts and %d files, want %d parts", size, len(parts), len(files), want)
		}
		for name, data := range files {
			if len(data) > maxUnsplit {
				t.Errorf("%d bytes: %s has %d bytes", size, name, len(data))
			}
		}
	}
}

var partsMeta = regexp.MustCompile(`<meta name="informerscope-parts" content="([^"]*)">`)

// joinParts reassembles a binary as download.js does, from the copies with the given suffix.
func joinParts(t *testing.T, tree *Tree, binary, suffix string) (joined []byte) {
	t.Helper()
	index := string(tree.Get(v1 + "index.html"))
	meta := partsMeta.FindStringSubmatch(index)
	if meta == nil {
		t.Fatal("the app's page lists no parts")
	}
	var parts map[string][]binaryPart
	if err := json.Unmarshal([]byte(html.UnescapeString(meta[1])), &parts); err != nil {
		t.Fatal(err)
	}
	folder := v1 + regexp.MustCompile(`web-[0-9a-f]+/`).FindString(index) + "dist/"
	for _, p := range parts[binary] {
		var r io.Reader = bytes.NewReader(tree.Get(folder + p.Name + suffix))
		var err error
		switch suffix {
		case ".br":
			r = brotli.NewReader(r)
		case ".gz":
			if r, err = gzip.NewReader(r); err != nil {
				t.Fatalf("%s.gz: %v", p.Name, err)
			}
		}
		data, err := io.ReadAll(r)
		if err != nil || len(data) != p.Size || adler32.Checksum(data) != p.Adler || data[0] != 0 {
			t.Fatalf("%s%s has %d bytes and does not match %+v (error: %v)", p.Name, suffix, len(data), p, err)
		}
		joined = append(joined, data[1:]...)
	}
	return joined
}

func wantNoLargeFile(t *testing.T, tree *Tree) {
	t.Helper()
	for _, name := range tree.Names() {
		if size := len(tree.Get(name)); size > 25<<20 {
			t.Errorf("%s has %d bytes, want at most 25 MiB", name, size)
		}
	}
}

// One binary is split. The other is the largest that is not, and its compressed copies are larger still.
func TestNoFileExceedsTheLimitOfStaticHosts(t *testing.T) {
	if testing.Short() {
		t.Skip("compresses several hundred megabytes")
	}
	large := noise(30 << 20)
	for name, c := range map[string]struct {
		embedOnly bool
		forms     Copies
		copies    []string
	}{
		"--precompress":    {false, Precompressed, []string{"", ".gz", ".br"}},
		"--no-precompress": {false, Uncompressed, []string{"", ".gz"}},
		"--embed-only":     {true, OneCopy, []string{".gz"}},
	} {
		t.Run(name, func(t *testing.T) {
			o := options(t)
			o.EmbedOnly, o.Copies, o.Only = c.embedOnly, c.forms, []string{}
			o.Web.(fstest.MapFS)[wasmFile].Data = large[:maxUnsplit]
			o.Web.(fstest.MapFS)["dist/diagnosis.wasm"].Data = large
			var progress strings.Builder
			o.Progress = func(line string) { progress.WriteString(line) }
			tree := mustMake(t, o)
			wantNoLargeFile(t, tree)
			for _, suffix := range c.copies {
				if !bytes.Equal(joinParts(t, tree, "diagnosis.wasm", suffix), large) {
					t.Errorf("the parts with the suffix %q do not add up to the binary", suffix)
				}
				if !slices.ContainsFunc(tree.Names(), func(name string) bool { return path.Base(name) == "app.wasm"+suffix }) {
					t.Errorf("app.wasm%s is missing", suffix)
				}
			}
			if warned := strings.Contains(progress.String(), "omitting single.html"); warned == c.embedOnly {
				t.Errorf("warned about single.html: %t, want %t", warned, !c.embedOnly)
			}
			if bytes.Contains(tree.Get("index.html"), []byte(singleName)) {
				t.Error("the home page links to single.html, which was omitted")
			}
		})
	}
}

func TestABinaryStaysWholeIfItsOnlyCopyFits(t *testing.T) {
	o, large := options(t), make([]byte, maxFileSize+1)
	built := gzipped(large, 1)
	o.EmbedOnly, o.Copies, o.Only = true, OneCopy, []string{}
	o.Web.(fstest.MapFS)[wasmFile].Data = large
	o.Web.(fstest.MapFS)[wasmFile+".gz"] = &fstest.MapFile{Data: built}
	tree := mustMake(t, o)
	copies := slices.DeleteFunc(tree.Names(), func(name string) bool { return !strings.Contains(name, "/dist/app.") })
	if len(copies) != 1 || !bytes.Equal(tree.Get(copies[0]), built) {
		t.Errorf("the site has %q, want only the build's .gz copy", copies)
	}
}

func TestRewritingASiteLeavesNoPartOfTheOlderBinary(t *testing.T) {
	o, dir := options(t), t.TempDir()
	o.EmbedOnly, o.Copies, o.Only = true, OneCopy, []string{}
	seen := map[string]bool{}
	for version, size := range []int{maxFileSize, maxFileSize, 8} {
		binary := make([]byte, size)
		binary[size-1] = byte(version) // the first parts of the versions are equal
		o.Web.(fstest.MapFS)["dist/diagnosis.wasm"].Data = binary
		if err := Write(t.Context(), mustMake(t, o), dir); err != nil {
			t.Fatal(err)
		}
		names, _ := filepath.Glob(filepath.Join(dir, "v1/*/dist/diagnosis.*gz"))
		if want := size/maxFileSize + 1; len(names) != want {
			t.Errorf("version %d: the folder has %q, want %d files", version, names, want)
		}
		for _, name := range names {
			if seen[name] {
				t.Errorf("version %d reuses the path %s", version, name)
			}
			seen[name] = true
		}
	}
}
