package apparchive

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"
)

func TestArchiveReturnsEveryEncoding(t *testing.T) {
	wasm, random := make([]byte, 300_000), rand.New(rand.NewPCG(1, 2))
	for i := range wasm {
		wasm[i] = byte(random.IntN(8))
	}
	var br bytes.Buffer
	w := brotli.NewWriter(&br)
	w.Write(wasm)
	w.Close()
	web := fstest.MapFS{
		"boot.js": {Data: []byte("boot")}, "dist/stills/a/0.svg": {Data: []byte("<svg/>")},
		Wasm: {Data: wasm}, Wasm + ".br": {Data: br.Bytes()}, Wasm + ".gz": {Data: Gzip(wasm)},
		Diagnosis: {Data: wasm}, Diagnosis + ".br": {Data: br.Bytes()},
	}
	archive, err := Pack(web)
	if err != nil || Verify(archive) != nil {
		t.Fatalf("Pack: %v; Verify: %v", err, Verify(archive))
	}
	mounted := Embedded(fstest.MapFS{"boot.js": web["boot.js"], Archive: {Data: archive}})
	for name, want := range web {
		if got, err := fs.ReadFile(mounted, name); err != nil || !bytes.Equal(got, want.Data) {
			t.Errorf("%s: %d bytes, %v; want %d bytes", name, len(got), err, len(want.Data))
		}
	}
	derived, err := mounted.Open(Diagnosis + ".gz")
	if err != nil {
		t.Fatal(err)
	}
	plain, err := gzip.NewReader(derived)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(plain); err != nil || !bytes.Equal(got, wasm) {
		t.Errorf("the derived .gz copy has %d bytes, %v", len(got), err)
	}
	dist, _ := fs.Sub(mounted, "dist")
	if err := fstest.TestFS(dist, "app.wasm", "app.wasm.gz", "app.wasm.br", "diagnosis.wasm.gz", "stills/a/0.svg"); err != nil {
		t.Error(err)
	}
	stored, _ := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if names, _ := fs.Glob(stored, "dist/*.wasm*"); !slices.Equal(names, []string{Wasm + ".br", Wasm + ".gz", Diagnosis + ".br"}) {
		t.Errorf("the archive stores %v, want the .br copies, and the .gz copy that posts get", names)
	}
	if Verify(archive[:len(archive)/2]) == nil {
		t.Error("Verify accepts a truncated archive")
	}
	if archive[len(archive)/2] ^= 1; Verify(archive) == nil {
		t.Error("Verify accepts a flipped bit")
	}
}

func TestArchiveIsAnOrdinaryZipFile(t *testing.T) {
	common := make([]byte, 20_000)
	rand.NewChaCha8([32]byte{}).Read(common)
	web := fstest.MapFS{Wasm: {Data: common}, "dist/stills/a/empty.svg": {}}
	for _, name := range []string{"a/0.svg", "a/1.svg", "a/page.en.json", "b/0.svg", "b/1.svg"} {
		web["dist/stills/"+name] = &fstest.MapFile{Data: append([]byte(name), common...)}
	}
	archive, err := Pack(web)
	if err != nil || Verify(archive) != nil {
		t.Fatalf("Pack: %v; Verify: %v", err, Verify(archive))
	}
	plain, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		t.Fatal(err)
	}
	if len(plain.File) != len(web) {
		t.Errorf("the archive has %d entries for %d files", len(plain.File), len(web))
	}
	var readers sync.WaitGroup
	for _, files := range []fs.FS{plain, Mount(fstest.MapFS{}, archive)} {
		for name, want := range web {
			readers.Go(func() {
				if got, err := fs.ReadFile(files, name); err != nil || !bytes.Equal(got, want.Data) {
					t.Errorf("%s in %T: %d bytes, %v; want %d bytes", name, files, len(got), err, len(want.Data))
				}
			})
		}
	}
	readers.Wait()
	if archive[len(common)/2] ^= 1; Verify(archive) == nil {
		t.Error("Verify accepts a flipped bit")
	}
}
