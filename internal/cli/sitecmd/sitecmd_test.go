package sitecmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/site"
)

// A second writing takes away what is gone, leaves alone what is not ours, and is refused before it
// touches anything where a file of another's is in its way.
func TestAFolderIsWrittenOverAndOthersFilesAreNot(t *testing.T) {
	dir := t.TempDir()
	put := func(files map[string]string) error {
		tree := &site.Tree{}
		for name, text := range files {
			tree.Put(name, []byte(text))
		}
		return Write(t.Context(), tree, dir)
	}
	read := func(name string) string {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return "none"
		}
		return string(data)
	}
	if err := put(map[string]string{"a.html": "1", "s/x/b.html": "1"}); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "CNAME"), []byte("mine"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := put(map[string]string{"a.html": "2"}); err != nil {
		t.Fatal(err)
	}
	if a, b, own := read("a.html"), read("s/x/b.html"), read("CNAME"); a != "2" || b != "none" || own != "mine" {
		t.Errorf("a.html is %s, want 2; b.html %s, want none; CNAME %s, want mine", a, b, own)
	}
	if _, err := os.Stat(filepath.Join(dir, "s")); err == nil {
		t.Error("an empty folder is left")
	}
	err := put(map[string]string{"a.html": "3", "CNAME": "ours"})
	if err == nil || !strings.Contains(err.Error(), "was not written by this command") || read("a.html") != "2" || read("CNAME") != "mine" {
		t.Errorf("a file in the way: %v; a.html is %s, want 2; CNAME %s, want mine", err, read("a.html"), read("CNAME"))
	}
	if err := os.WriteFile(filepath.Join(dir, manifest), []byte(`["../../etc/passwd"]`), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := put(map[string]string{"a.html": "4"}); err == nil || !strings.Contains(err.Error(), "outside of the folder") {
		t.Errorf("a manifest that points outside: %v", err)
	}
}

func TestABaseIsAnAddress(t *testing.T) {
	for in, want := range map[string]string{"": "", "https://a.b": "https://a.b/", "http://a.b/c/": "http://a.b/c/", "a.b": "bad", "ftp://a": "bad", "https://a.b/?x": "bad", "https://u:p@a.b/": "bad"} {
		got, err := base(in)
		if err != nil {
			got = "bad"
		}
		if got != want {
			t.Errorf("base(%q) = %q, want %q", in, got, want)
		}
	}
}
