package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLicencesComeOnlyFromLinkedModules(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("GOPROXY", "off")
	for name, text := range map[string]string{
		"go.mod": "module example.com/main\n\ngo 1.26\n\nrequire (\n\texample.com/bare v1.0.0\n\texample.com/good v1.0.0\n)\n\n" +
			"replace example.com/bare => ./bare\n\nreplace example.com/good => ./good\n",
		"bare/go.mod":                  "module example.com/bare\n\ngo 1.26\n",
		"good/go.mod":                  "module example.com/good\n\ngo 1.26\n",
		"good/LICENSE":                 "good terms",
		"web/fonts/LICENSE":            "font terms",
		"web/dist/bundle.licenses.txt": "script terms",
	} {
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	text, err := licences(map[string]string{"std": "go1.26", "example.com/good": "v1.0.0"})
	for _, want := range []string{"The Go Authors", "example.com/good v1.0.0: LICENSE\n\ngood terms", "font terms", "script terms"} {
		if err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%q is missing: %v", want, err)
		}
	}
	for module, want := range map[string]string{"example.com/bare": "without a licence", "example.com/unknown": "go list -m fails"} {
		_, err := licences(map[string]string{module: "v1.0.0"})
		if err == nil || !strings.Contains(err.Error(), module) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with its name and %q", module, err, want)
		}
	}
}
