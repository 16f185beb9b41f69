package gate

import (
	"net/http"
	"slices"
	"testing"
	"testing/fstest"
)

// recordingFS records the files that are read.
type recordingFS struct {
	fstest.MapFS
	read []string
}

func (r *recordingFS) ReadFile(name string) ([]byte, error) {
	r.read = append(r.read, name)
	return r.MapFS.ReadFile(name)
}

func TestFilesAreReadOnceOnFirstRequest(t *testing.T) {
	web := &recordingFS{MapFS: fstest.MapFS{"app.wasm": {Data: []byte("plain")}, "app.wasm.br": {Data: []byte("br")}, "app.wasm.gz": {}}}
	g, err := New(Config{Source: nothing{}, Hosts: []string{"scope:1"}, Index: []byte("app"), Web: web})
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if got := ask(g, "GET", "/web/app.wasm", "Accept-Encoding: gzip, br").Body.String(); got != "br" {
			t.Errorf("body = %q, want the .br copy", got)
		}
	}
	if !slices.Equal(web.read, []string{"app.wasm.br"}) {
		t.Errorf("read %q, want only app.wasm.br, once", web.read)
	}
	delete(web.MapFS, "app.wasm.gz")
	if w := ask(g, "GET", "/web/app.wasm", "Accept-Encoding: gzip"); w.Code != http.StatusInternalServerError || w.Header().Get("Content-Encoding") != "" {
		t.Errorf("an unreadable file: status %d, headers %v", w.Code, w.Header())
	}
}
