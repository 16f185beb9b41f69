package lessonfiles

import (
	"io/fs"
	"path"
	"slices"
	"sync"

	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/scenarios"
)

// maxCachedBytes limits the rendered images that a Library keeps. A full cache is emptied.
const maxCachedBytes = 16 << 20

// A Library renders the files of the built-in lessons on demand. It is safe for concurrent
// use, and renders one image at a time so that requests occupy at most one core.
type Library struct {
	fonts func() (*raster.Fonts, error)

	mu     sync.Mutex
	cache  map[string][]byte
	cached int // bytes in cache
}

// NewLibrary returns a Library that loads its fonts from the web app's files.
func NewLibrary(web fs.FS) *Library {
	return &Library{
		fonts: sync.OnceValues(func() (*raster.Fonts, error) { return raster.LoadFonts(web, nil, nil) }),
		cache: map[string][]byte{},
	}
}

// Read returns an image of a lesson, or its source for the name ID.iq. The caller must not
// modify the result. An unknown language, id or name returns fs.ErrNotExist.
func (lib *Library) Read(lang, id, name string) ([]byte, error) {
	l := scenarios.Find(id)
	if l == nil || l.ID != id || !slices.Contains(scenarios.Languages, lang) {
		return nil, fs.ErrNotExist
	}
	if name == id+".iq" {
		source, err := scenarios.Files(name)
		return []byte(source), err
	}
	lib.mu.Lock()
	defer lib.mu.Unlock()
	key := lang + "/" + id + "/" + name
	if data, ok := lib.cache[key]; ok {
		return data, nil
	}
	data, err := lib.render(l, lang, name)
	if err != nil {
		return nil, err
	}
	if lib.cached+len(data) > maxCachedBytes {
		clear(lib.cache)
		lib.cached = 0
	}
	lib.cache[key] = data
	lib.cached += len(data)
	return data, nil
}

func (lib *Library) render(l *scenarios.Lesson, lang, name string) ([]byte, error) {
	f, err := Record(l)
	if err != nil {
		return nil, err
	}
	render, ok := Images(f, lang)[name]
	if !ok {
		return nil, fs.ErrNotExist
	}
	var fonts *raster.Fonts
	if path.Ext(name) == ".png" {
		if fonts, err = lib.fonts(); err != nil {
			return nil, err
		}
	}
	return render(fonts, DefaultScale)
}
