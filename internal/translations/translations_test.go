package translations

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
)

func TestTheBundleHasEveryTranslatedFileOfTheApp(t *testing.T) {
	module := os.DirFS("../..")
	bundle, err := Bundle(module)
	if err != nil {
		t.Fatal(err)
	}
	got, err := parse(string(bundle))
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for _, root := range []string{"scenarios", "web/locales"} {
		err := fs.WalkDir(module, root, func(name string, _ fs.DirEntry, err error) error {
			translated := strings.Contains(name, ".zh.") || path.Base(name) == "zh.json"
			elsewhere := strings.HasPrefix(name, "scenarios/notes/") || strings.Contains(name, "/testdata/")
			if err != nil || !translated || elsewhere {
				return err
			}
			count++
			want, err := fs.ReadFile(module, name)
			if got[name] != string(want) {
				t.Errorf("the bundle has %d bytes of %s, want %d", len(got[name]), name, len(want))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if count == 0 || len(got) != count {
		t.Errorf("the bundle has %d files, want %d", len(got), count)
	}
}

func TestADamagedBundleIsRefused(t *testing.T) {
	for _, bundle := range []string{"", "\f", "<!doctype html>", "\fa\ntext\fb\ncut he", "x\fa\ntext\f"} {
		if _, err := parse(bundle); err == nil {
			t.Errorf("parse(%q) succeeded", bundle)
		}
	}
}
