package outfile

import (
	"bytes"
	"errors"
	"image"
	"image/gif"
	"image/png"
	"io"
	"os"
	"strings"
	"testing"
	"time"
)

const (
	oldTrace = `{"format":"informerscope-trace","version":1,"from":1}` + "\n"
	keptDate = ".20260131-093000"
)

var oldTime = time.Date(2026, 1, 31, 9, 30, 0, 0, time.Local)

func put(name, content string) {
	must(0, os.WriteFile(name, []byte(content), 0o640))
	must(0, os.Chtimes(name, oldTime, oldTime))
}

func compressed(name, content string) string {
	var b strings.Builder
	must(0, Compress(&b, name, func(w io.Writer) error {
		_, err := io.WriteString(w, content)
		return err
	}))
	return b.String()
}

// pictures returns a PNG and a GIF file.
func pictures(width int) (still, animation []byte) {
	var a, b bytes.Buffer
	img := image.NewGray(image.Rect(0, 0, width, 2))
	must(0, errors.Join(png.Encode(&a, img), gif.Encode(&b, img, nil)))
	return a.Bytes(), b.Bytes()
}

// The samples of our own files are the starts of those that release 08dd1d12 writes.
func TestWhatBecomesOfAnOldFile(t *testing.T) {
	still, animation := pictures(2)
	const htmlStart = "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
	cutOff := compressed("x.gz", strings.Repeat(oldTrace, 100))
	samples := map[Kind][]string{
		Capture: {
			oldTrace, compressed("x.gz", oldTrace), compressed("x.zip", oldTrace), cutOff[:len(cutOff)-8],
			`{"type":"BOOKMARK","time":"2026-01-01T00:00:00Z","informerscope":{"watch":1},"object":{}}`,
			htmlStart + "<title>operator – Informerscope</title>\n" + `<script>if (!location.hash) try { history.replaceState(null, "", "#p=controller\u0026rec=report"); }`,
			"{\n  \"a0001\": \"operator\"\n}\n", "{\n \"format\": \"informerscope-program\",\n",
		},
		Figure: {
			`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 6 2" width="6" height="2" font-family="&#39;Source Sans 3&#39;,&#39;Noto Sans SC&#39;,&#39;Noto Sans CJK SC&#39;,system-ui,sans-serif" role="img">`,
			strings.ReplaceAll(htmlStart, "\n", "\r\n") + `<meta name="generator" content="Informerscope">`,
			"digraph orders {\n  rankdir=LR\n  node [shape=circle, label=\"\", width=0.15]\n",
			string(Sign(still)), string(Sign(animation)),
		},
		Perfetto:      {`{"displayTimeUnit":"ms","traceEvents":[` + "\n" + `{"name":"process_name","ph":"M"}`},
		SavedFigure:   {`{"format":"informerscope-program-figure"}`, "{\n  \"version\": 1,\n  \"format\": \"informerscope-program-figure\"\n}"},
		unsignedImage: {string(still), string(animation)},
		foreign: {
			`{"name": "blog", "dependencies": {"informerscope": "1.0.0"}}`, `{"title": "only strings"}`, "apiVersion: v1\nkind: Pod\n",
			"# Notes\n\n" + oldTrace, "package main\n", "module example.com/m\n", "id: mine\nAdd a\n", "\n", compressed("x.gz", "a backup"),
			htmlStart + "<title>Informerscope</title>\n", `<svg xmlns="http://www.w3.org/2000/svg" role="img">`, "digraph orders {\n  a -> b\n}",
			`{"type":"ADDED","object":{"kind":"Pod"}}`, `{"traceEvents":[]}`,
		},
	}
	for old, contents := range samples {
		for _, content := range contents {
			for _, kind := range []Kind{Capture, Figure, Perfetto, SavedFigure, ""} {
				t.Chdir(t.TempDir())
				put("out.jsonl.gz", content)
				var log strings.Builder
				f := File{Name: "out.jsonl.gz", Kind: kind, Mode: Public, Log: &log}
				early, err := f.Check(), f.Save(t.Context(), []byte("new"))
				want, wantLog, isRefused := map[string]string{f.Name: "new"}, "", false
				switch {
				case old == Capture, old == unsignedImage && kind == Figure:
					kept := "out" + keptDate + ".jsonl.gz"
					want[kept], wantLog = content, "informerscope: kept the earlier out.jsonl.gz as "+kept+"\n"
				case old != kind:
					want[f.Name], isRefused = content, true
				}
				if errors.Is(early, ErrInTheWay) != isRefused || errors.Is(err, ErrInTheWay) != isRefused || log.String() != wantLog {
					t.Errorf("a %s over %q: got %v, %v and %q", kind, content, early, err, &log)
				}
				wantFiles(t, want)
			}
		}
	}
}

func TestNothingIsKeptIfNothingIsLost(t *testing.T) {
	still, _ := pictures(2)
	for old, fresh := range map[string]string{
		"": "new", oldTrace: oldTrace, compressed("a.zip", oldTrace): compressed("b.zip", oldTrace), string(still): string(Sign(still)),
	} {
		t.Chdir(t.TempDir())
		put("out", old)
		must(0, File{Name: "out", Kind: Figure, Mode: Public}.Save(t.Context(), []byte(fresh)))
		wantFiles(t, map[string]string{"out": fresh})
	}
}

func TestAKeptFileReplacesNoOther(t *testing.T) {
	kept := withOldCapture(t)
	put(kept, "mine")
	must(0, File{Name: "out", Kind: Capture, Mode: Private, Log: io.Discard}.Save(t.Context(), []byte("new")))
	wantFiles(t, map[string]string{"out": "new", kept: "mine", kept + "-2": oldTrace})
}

func TestAFileThatAppearsDuringTheWorkIsKept(t *testing.T) {
	t.Chdir(t.TempDir())
	b := &Batch{}
	must(0, b.WriteFile(File{Name: "out", Kind: Figure, Mode: Public, Log: io.Discard}, []byte("new")))
	put("out", "mine")
	must(0, b.Commit(t.Context()))
	wantFiles(t, map[string]string{"out": "new", "out" + keptDate: "mine"})
}

func TestTheRuleFollowsALink(t *testing.T) {
	withOldFile(t)
	if err := os.Symlink("out", "link"); err != nil {
		t.Skip(err)
	}
	if _, err := OpenStream("link", nil, io.Discard); !errors.Is(err, ErrInTheWay) {
		t.Errorf("got %v, want a refusal", err)
	}
	wantFiles(t, map[string]string{"out": "old", "link": "old"})
}

func TestASignedImageHasTheSamePixels(t *testing.T) {
	still, animation := pictures(3)
	for _, file := range [][]byte{still, animation} {
		signed := Sign(file)
		img, _, err := image.Decode(bytes.NewReader(signed))
		if err != nil || img.Bounds().Dx() != 3 || !bytes.Contains(signed, []byte("Informerscope")) {
			t.Errorf("%q does not decode, or has no mark: %v", signed, err)
		}
	}
	must(gif.DecodeAll(bytes.NewReader(Sign(animation))))
}
