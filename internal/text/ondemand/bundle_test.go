package ondemand

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

func roundTrip(t *testing.T, b *Bundle) *Bundle {
	packed, err := b.Pack(os.DirFS("../../.."))
	if err != nil {
		t.Fatal(err)
	}
	unpacked := &Bundle{}
	if err := unpacked.unpack(string(packed)); err != nil {
		t.Fatal(err)
	}
	return unpacked
}

func TestTheSourceBundleHasTheFilesThatOtherBuildsEmbed(t *testing.T) {
	directives, err := os.ReadFile("../../../core/source_files.go")
	if err != nil {
		t.Fatal(err)
	}
	var want []string
	for line := range strings.Lines(string(directives)) {
		if names, ok := strings.CutPrefix(line, "//go:embed "); ok {
			for _, name := range strings.Fields(names) {
				want = append(want, "core/"+name)
			}
		}
	}
	slices.Sort(want)
	if got := slices.Sorted(slices.Values(roundTrip(t, Source).Names())); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTheBundleHasEveryTranslatedFileOfTheApp(t *testing.T) {
	module := os.DirFS("../../..")
	got := roundTrip(t, Translations).files
	count := 0
	for _, root := range []string{"scenarios", "internal/text/locales", "internal/figure/catalog"} {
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
		if err := new(Bundle).unpack(bundle); err == nil {
			t.Errorf("unpack(%q) succeeded", bundle)
		}
	}
}

func TestAReportsTranslationsHaveNoLessons(t *testing.T) {
	kept := "\finternal/text/locales/zh.json\n{}\fscenarios/labels.zh.txt\na = b"
	if got := WithoutLessons(kept + "\fscenarios/glossary.zh.md\n# key\fscenarios/owns.zh.md\n# title\f"); got != kept+"\f" {
		t.Errorf("got %q, want the messages and the labels", got)
	}
}
