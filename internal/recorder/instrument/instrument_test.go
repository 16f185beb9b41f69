package instrument

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
	"testing"
	"testing/fstest"
)

// pinnedClientGo returns the files of client-go that have hooks.
func pinnedClientGo(t *testing.T) fstest.MapFS {
	dir, err := exec.Command("go", "list", "-f={{.Module.Dir}}", "-find", clientGoModule+"/"+workqueueDir).Output()
	if err != nil {
		t.Fatal(err)
	}
	module := fstest.MapFS{}
	for _, f := range ClientGo.files {
		text, err := fs.ReadFile(os.DirFS(strings.TrimSpace(string(dir))), f.path)
		if err != nil {
			t.Fatal(err)
		}
		module[f.path] = &fstest.MapFile{Data: text}
	}
	return module
}

func TestInstrumentKeepsLineNumbersAndAddsNoDependency(t *testing.T) {
	module := pinnedClientGo(t)
	// A Windows checkout of a vendor directory.
	windows := module["util/workqueue/queue.go"]
	windows.Data = bytes.ReplaceAll(append([]byte("\ufeff"), windows.Data...), []byte("\n"), []byte("\r\n"))
	for _, layout := range []Layout{Separate, Merged} {
		files, err := ClientGo.Instrument(module, layout)
		if err != nil {
			t.Fatal(err)
		}
		for name, original := range module {
			if got, want := bytes.Count(files[name], []byte("\n")), bytes.Count(original.Data, []byte("\n")); got != want {
				t.Errorf("%s has %d lines, want %d", name, got, want)
			}
		}
		for name, text := range files {
			if _, err := module.Stat(path.Dir(name)); err != nil && layout == Merged {
				t.Errorf("%s is in a new package", name)
			}
			if path.Ext(name) == ".s" {
				continue
			}
			s, err := parse(name, text)
			if err != nil {
				t.Fatal(err)
			}
			for _, i := range s.file.Imports {
				if p := i.Path.Value; module[name] == nil && strings.Contains(p, ".") && !strings.HasPrefix(p, `"k8s.io/`) {
					t.Errorf("%s imports %s", name, p)
				}
			}
		}
	}
}

func TestMissingHookPoint(t *testing.T) {
	module := pinnedClientGo(t)
	f := module["rest/request.go"]
	f.Data = bytes.Replace(f.Data, []byte("r.request(ctx,"), []byte("r.send(ctx,"), 1)
	const want = "rest/request.go: Request.Do does not contain `r.request(ctx)`"
	if _, err := ClientGo.Instrument(module, Merged); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
	delete(module, "rest/request.go")
	if _, err := ClientGo.Instrument(module, Merged); err != nil {
		t.Errorf("a package that is not vendored: %v", err)
	}
	delete(module, "tools/cache/reflector.go")
	if _, err := ClientGo.Instrument(module, Merged); err == nil {
		t.Error("a package without one of its files was instrumented")
	}
}
