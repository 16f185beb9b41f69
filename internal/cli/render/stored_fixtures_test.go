package render

import (
	"archive/zip"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/informerscope/informerscope/internal/figure/program"
)

// fixture is a stored file or folder that a user could pass to render.
type fixture struct{ name, path string }

var (
	fixtureFile = regexp.MustCompile(`\.(iq|jsonl|jsonl\.gz|rec)$|/(saved-v1|evidence\.zip|clips\.zip|runs\.zip)/[^/]*\.(json|yaml)$`)
	segmentFile = regexp.MustCompile(`^\d+\.jsonl(\.gz)?$`)
)

// storedFixtures returns the samples, and the fixtures in every testdata folder and in each release's archives. Files
// with the same content count once.
func storedFixtures(t *testing.T) (all []fixture) {
	seen := map[[sha256.Size]byte]bool{}
	add := func(name, path, identifiedBy string) {
		content, err := os.ReadFile(identifiedBy)
		if err != nil {
			t.Fatal(err)
		}
		if sum := sha256.Sum256(content); !seen[sum] {
			seen[sum] = true
			all = append(all, fixture{name, path})
		}
	}
	var search func(root, label string)
	search = func(root, label string) {
		err := fs.WalkDir(os.DirFS(root), ".", func(inRoot string, entry fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			name, path := label+inRoot, filepath.Join(root, inRoot)
			isStored := strings.Contains(name, "testdata/") || strings.HasPrefix(name, "web/samples/")
			switch {
			case entry.Name() == "node_modules", entry.Name() == ".git" && entry.IsDir():
				return fs.SkipDir
			case !isStored:
			case entry.IsDir() && program.IsRecording(path):
				add(name, path, filepath.Join(path, program.ManifestFile))
				return fs.SkipDir
			case entry.IsDir():
			case segmentFile.MatchString(entry.Name()): // its folder is the recording of one process
				add(filepath.Dir(name), filepath.Dir(path), path)
				return fs.SkipDir
			case filepath.Ext(name) == ".zip", entry.Name() == "stored.json.gz":
				search(unpack(t, path), name+"/")
			case fixtureFile.MatchString(name):
				add(name, path, path)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	search("../../..", "")
	return all
}

// unpack returns a folder with the files of a zip archive, or of a compressed JSON object from names to contents.
func unpack(t *testing.T, name string) string {
	check := func(err error) {
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	dir := t.TempDir()
	if filepath.Ext(name) == ".zip" {
		archive, err := zip.OpenReader(name)
		check(err)
		defer archive.Close()
		check(os.CopyFS(dir, archive))
		return dir
	}
	f, err := os.Open(name)
	check(err)
	defer f.Close()
	object, err := gzip.NewReader(f)
	check(err)
	var contents map[string]string
	check(json.NewDecoder(object).Decode(&contents))
	files := fstest.MapFS{}
	for path, content := range contents {
		files[path] = &fstest.MapFile{Data: []byte(content)}
	}
	check(os.CopyFS(dir, files))
	return dir
}
