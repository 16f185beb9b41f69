//go:build browser

package main

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"maps"
	"os"
	"testing"
)

func TestVendoredPackagesMatchTheLockFile(t *testing.T) {
	t.Chdir("../..")
	hashes := func(data []byte, err error) map[string]string {
		if err != nil {
			t.Fatal(err)
		}
		archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
		if err != nil {
			t.Fatal(err)
		}
		all := map[string]string{}
		for _, f := range archive.File {
			content, err := fs.ReadFile(archive, f.Name)
			if err != nil {
				t.Fatal(err)
			}
			all[f.Name] = hash(content)
		}
		return all
	}
	got, want := hashes(os.ReadFile(vendored)), hashes(fetchPackages(t.Context(), t.TempDir()))
	if len(want) == 0 || !maps.Equal(got, want) {
		t.Errorf("%s differs from what npm installs; run: go run ./build/webapp -vendor", vendored)
	}
}
