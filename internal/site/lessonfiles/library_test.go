package lessonfiles

import (
	"bytes"
	"errors"
	"io/fs"
	"testing"
	"testing/fstest"
)

const lesson = "dirty-and-processing"

func TestReadRejectsUnknownFiles(t *testing.T) {
	lib := NewLibrary(fstest.MapFS{})
	for _, c := range [][3]string{
		{"fr", lesson, "3.svg"}, {"en", "missing", "3.svg"}, {"en", "S02", "3.svg"}, {"en", lesson, "99.svg"},
		{"en", lesson, "03.svg"}, {"en", lesson, "-1.svg"}, {"en", lesson, "first-light.iq"}, {"en", lesson, ""},
	} {
		if _, err := lib.Read(c[0], c[1], c[2]); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("Read(%q) = %v, want fs.ErrNotExist", c, err)
		}
	}
}

func TestReadCachesUpToTheLimit(t *testing.T) {
	lib := NewLibrary(fstest.MapFS{})
	read := func(lang string) []byte {
		t.Helper()
		data, err := lib.Read(lang, lesson, "3.svg")
		if err != nil || !bytes.Contains(data, []byte("<svg")) {
			t.Fatalf("Read = %.40q, %v", data, err)
		}
		return data
	}
	en := read("en")
	if &read("en")[0] != &en[0] {
		t.Error("the image was rendered twice")
	}
	lib.cached = maxCachedBytes
	zh := read("zh")
	if bytes.Equal(zh, en) {
		t.Error("both languages have the same image")
	}
	if len(lib.cache) != 1 || lib.cached != len(zh) {
		t.Errorf("the cache has %d images and %d bytes, want only the last image", len(lib.cache), lib.cached)
	}
}
