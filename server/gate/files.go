package gate

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"
	"sync"
)

// file is one of the page's files, as it is served. Which there are is settled when the Gate is made.
type file struct {
	contentType string
	plain       loader
	packed      map[string]loader // by content encoding, from name.br and name.gz beside it
	redirect    string            // if set, the response is a redirect to this URL
}

// content is a file in one encoding.
type content struct {
	body []byte
	etag string
}

type loader func() (content, error)

// contentTypes are those that the system's table may lack or get wrong.
var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".json": "application/json", ".wasm": "application/wasm", ".svg": "image/svg+xml", ".png": "image/png",
	".woff2": "font/woff2", ".txt": "text/plain; charset=utf-8", ".md": "text/plain; charset=utf-8",
	".iq": "text/plain; charset=utf-8", ".ts": "text/plain; charset=utf-8",
}

// readFiles lists the page and everything in web. The map is by URL path.
func readFiles(index []byte, web fs.FS) (map[string]*file, error) {
	files := map[string]*file{}
	if index == nil {
		return files, nil
	}
	page := newFile("index.html", index)
	files["/"], files["/index.html"] = page, page
	err := fs.WalkDir(web, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasPrefix(d.Name(), ".") {
			return err
		}
		files["/web/"+name] = lazyFile(name, func() ([]byte, error) { return fs.ReadFile(web, name) })
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("gate: read the web app's files: %w", err)
	}
	for encoding, ext := range map[string]string{"br": ".br", "gzip": ".gz"} {
		for name, f := range files {
			if base, ok := files[strings.TrimSuffix(name, ext)]; ok && strings.HasSuffix(name, ext) {
				if base.packed == nil {
					base.packed = map[string]loader{}
				}
				base.packed[encoding] = f.plain
			}
		}
	}
	addSiteURLs(files)
	return files, nil
}

func newFile(name string, body []byte) *file {
	return lazyFile(name, func() ([]byte, error) { return body, nil })
}

// lazyFile returns a file that is read once, on first request. Reading can be expensive,
// because the embedded assets are stored compressed.
func lazyFile(name string, read func() ([]byte, error)) *file {
	return &file{contentType: typeOf(name), plain: sync.OnceValues(func() (content, error) {
		body, err := read()
		sum := sha256.Sum256(body)
		return content{body, `"` + hex.EncodeToString(sum[:12]) + `"`}, err
	})}
}

func typeOf(name string) string {
	ext := path.Ext(name)
	if t, ok := contentTypes[ext]; ok {
		return t
	}
	if t := mime.TypeByExtension(ext); t != "" {
		return t
	}
	return "application/octet-stream"
}

// file is the page's file that r asks for, or nil. It may be asked for by HEAD, as link checkers do.
func (g *Gate) file(r *http.Request) *file {
	if r.URL.RawPath != "" {
		return nil
	}
	if f := g.files[r.URL.Path]; f != nil {
		return f
	}
	return g.lessonFile(r.URL.Path)
}

// serve writes the file.
func (f *file) serve(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	SetPageHeaders(h)
	if f.redirect != "" {
		target, hash, _ := strings.Cut(f.redirect, "#")
		h.Set("Location", (&url.URL{Path: target, RawQuery: r.URL.RawQuery, Fragment: hash}).String())
		w.WriteHeader(http.StatusFound)
		return
	}
	h.Set("Vary", "Accept-Encoding")
	load := f.plain
	for _, encoding := range []string{"br", "gzip"} {
		if packed, ok := f.packed[encoding]; ok && acceptsEncoding(r, encoding) {
			h.Set("Content-Encoding", encoding)
			load = packed
			break
		}
	}
	c, err := load()
	if err != nil {
		h.Del("Content-Encoding")
		http.Error(w, "cannot read this file of the web app; restart informerscope", http.StatusInternalServerError)
		return
	}
	h.Set("ETag", c.etag)
	if r.Header.Get("If-None-Match") == c.etag {
		h.Del("Content-Encoding")
		w.WriteHeader(http.StatusNotModified)
		return
	}
	h.Set("Content-Type", f.contentType)
	h.Set("Content-Length", strconv.Itoa(len(c.body)))
	_, _ = w.Write(c.body) // a client that has gone is no news
}

// acceptsEncoding reports whether the client takes encoding, which it must name.
func acceptsEncoding(r *http.Request, encoding string) bool {
	for _, option := range strings.Split(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		name, params, _ := strings.Cut(option, ";")
		if strings.EqualFold(strings.TrimSpace(name), encoding) {
			q, has := strings.CutPrefix(strings.ReplaceAll(params, " ", ""), "q=")
			return !has || strings.Trim(q, "0.") != ""
		}
	}
	return false
}
