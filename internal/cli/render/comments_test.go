package render

import (
	"bytes"
	"compress/flate"
	"compress/gzip"
	"encoding/base64"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
)

var encodedRun = regexp.MustCompile(`[\w+/-]{24,}`)

// unpacked returns data with everything that is encoded and compressed in it, such as a link's scenario.
func unpacked(data []byte) []byte {
	all := bytes.Clone(data)
	for _, run := range encodedRun.FindAll(data, -1) {
		packed, _ := base64.RawStdEncoding.DecodeString(strings.NewReplacer("-", "+", "_", "/").Replace(string(run)))
		var r io.Reader = flate.NewReader(bytes.NewReader(packed))
		if zipped, err := gzip.NewReader(bytes.NewReader(packed)); err == nil {
			r = zipped
		}
		if inner, err := io.ReadAll(r); err == nil {
			all = append(all, unpacked(inner)...)
		}
	}
	return all
}

func TestNoFileOfRenderHasAComment(t *testing.T) {
	web, _ := filepath.Abs("../../../web")
	t.Chdir(t.TempDir())
	const (
		queue    = "# SECRET\ntitle: Tea # SECRET\nworkers: W1  W2 # SECRET\n\nAdd tea\n// SECRET\nW1 Get\n"
		informer = "view: store # SECRET\n\ncreate a\n| # SECRET\n| spec: {x: 1} # SECRET\nrun until idle\n"
		loop     = "kind Widget # SECRET\nobject Widget web\ncontroller widget {\n  For Widget # SECRET\n  Reconcile {\n    w = Get Widget // SECRET\n  }\n}\n\nstart\nrun until idle\n"
	)
	var post string
	for _, block := range []string{"code: true # SECRET\n" + queue, informer, loop, "# SECRET\nload: polling # SECRET\nobjects: 50#SECRET\n", "file: q.iq # SECRET\nlang: zh\n"} {
		post += "```informerscope\n" + block + "```\n\n"
	}
	for name, content := range map[string]string{
		"post.md": post, "q.iq": queue, "q.zh.md": "# title\n茶\n\n==== course\n# SECRET\n", "i.iq": informer, "l.iq": loop,
		"plan.md": "---\nplan: true\n---\n\nSECRET\n\n```informerscope\n" + queue + "```\n\nSECRET\n",
	} {
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	// want is a line that only the scenario's source has. It shows that the search finds the source.
	for args, want := range map[string]string{
		"post.md -o out/post.md":       "workers: W1  W2",
		"q.iq -o out/q.html":           "workers: W1  W2",
		"q.iq --lang zh -o out/q.html": "==== course",
		"plan.md -o out/q.html":        "workers: W1  W2",
		"i.iq -o out/i.html":           "| spec: {x: 1}",
		"l.iq -o out/l.html":           "For Widget",
	} {
		if err := os.Mkdir("out", 0o755); err != nil {
			t.Fatal(err)
		}
		if code, _, stderr := clitest.Run(t, Command(os.DirFS(web)), "", strings.Fields("render --base https://example.com/ "+args)...); code != 0 {
			t.Fatalf("render %s = %d: %s", args, code, stderr)
		}
		hasSource := false
		err := filepath.WalkDir("out", func(name string, entry os.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			content := unpacked([]byte(clitest.Content(t, name)))
			if bytes.Contains(content, []byte("SECRET")) {
				t.Errorf("render %s: %s has a comment", args, name)
			}
			hasSource = hasSource || bytes.Contains(content, []byte(want))
			return nil
		})
		if err != nil || !hasSource {
			t.Errorf("render %s: found no %q: %v", args, want, err)
		}
		if err := os.RemoveAll("out"); err != nil {
			t.Fatal(err)
		}
	}
}
