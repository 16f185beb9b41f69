//go:build browser

package browser

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const layerTestPage = `<!doctype html>
<script src="web/dist/wasm_exec.js"></script>
<body>
<script>
const go = new Go();
go.argv = ["app.test", "-test.v"];
go.exit = (code) => { window.exitCode = code; };
window.output = "";
fs.writeSync = (fd, bytes) => { output += new TextDecoder().decode(bytes); return bytes.length; };
WebAssembly.instantiateStreaming(fetch("app.test.wasm"), go.importObject).then(({instance}) => go.run(instance));
</script>`

// TestBrowserLayer runs the tests of internal/ui/app in Chromium, where they have a real DOM.
func TestBrowserLayer(t *testing.T) {
	t.Parallel()
	binary := filepath.Join(t.TempDir(), "app.test.wasm")
	build := exec.Command("go", "test", "-c", "-vet=off", "-tags", "browser", "-o", binary, "./internal/ui/app")
	build.Dir, build.Env = Root(t), append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	program, err := os.ReadFile(binary)
	if err != nil {
		t.Fatal(err)
	}
	site := Serve(t)
	site.File("/app.test.wasm", http.StatusOK, "application/wasm", string(program))
	p := Open(t, site.Page("/layer.html", layerTestPage), Options{})
	p.Wait("'exitCode' in window")
	output := Eval[string](p, "output")
	ranDOMTests := strings.Contains(output, "--- PASS: TestPatchingGivesTheSameDOMAsMounting")
	if Eval[int](p, "exitCode") != 0 || !ranDOMTests {
		t.Fail()
	}
	t.Log(output)
}
