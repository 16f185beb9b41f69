package command

import (
	"context"
	"image/png"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/server/serve"
)

// firstCommands says how to check each command of the READMEs and Getting started.
var firstCommands = map[string]func(t *testing.T, args []string){
	"serve --demo":                                               servesTheDemo,
	"play dirty-and-processing":                                  prints("step 10 of 10", "q=[]  d={a}  p={a:W1}"),
	"play dirty-and-processing --lang zh":                        prints("队列", "q=[]  d={a}  p={a:W1}"),
	"analyze sample":                                             prints("warning [hot-loop]", "warning [stale-read]", "// BUG hot-loop"),
	"analyze sample --lang zh":                                   prints("警告", "[hot-loop]", "// BUG hot-loop"),
	"why sample help-center":                                     prints("Website shop/help-center", "// BUG never-ready"),
	"why sample help-center --lang zh":                           prints("调谐", "// BUG never-ready"),
	"render dirty-and-processing --sheet -o sheet.png":           drawsAnImage,
	"render dirty-and-processing --sheet --lang zh -o sheet.png": drawsAnImage,
}

// notRun gives the reason for each of their other commands.
var notRun = map[string]string{
	"go install github.com/informerscope/informerscope/cmd/informerscope@main": "needs the network; see make install-check",
	"make run":                          "rebuilds the web app that other tests read, and then runs serve --demo",
	"make test":                         "runs this test",
	"why deploy/web":                    "needs a cluster",
	"watch -A --for 1m":                 "needs a cluster",
	"why deploy/web --lang zh":          "needs a cluster",
	"watch -A --for 1m --lang zh":       "needs a cluster",
	"run -o rec -- make run":            "needs a controller and its cluster",
	"run -- make test":                  "needs a module with tests; see make recorder-versions",
	"run --provoke errors -- make test": "needs a module with tests; see make recorder-versions",
}

// shellLines returns the distinct commands in the pages' sh blocks, without comments or our name.
func shellLines(t *testing.T, pages ...string) (lines []string) {
	block := regexp.MustCompile("(?ms)^```sh\n(.*?)^```")
	all := docs(t)
	for _, page := range pages {
		for _, m := range block.FindAllStringSubmatch(all[page], -1) {
			for line := range strings.Lines(m[1]) {
				line, _, _ = strings.Cut(line, " #")
				lines = append(lines, strings.TrimPrefix(strings.TrimSpace(line), "informerscope "))
			}
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

func TestTheFirstCommandsWork(t *testing.T) {
	lines := shellLines(t, "README.md", "docs/zh/README.md", "docs/getting-started.md", "docs/zh/getting-started.md")
	if known := len(firstCommands) + len(notRun); len(lines) != known {
		t.Errorf("the pages have %d commands, but this test lists %d: %q", len(lines), known, lines)
	}
	for _, line := range lines {
		if notRun[line] != "" {
			continue
		}
		t.Run(line, func(t *testing.T) {
			check := firstCommands[line]
			if check == nil {
				t.Fatal("add this command to firstCommands or notRun")
			}
			// A new user has no checkout and no cluster.
			dir := t.TempDir()
			t.Chdir(dir)
			t.Setenv("KUBECONFIG", filepath.Join(dir, "missing"))
			check(t, strings.Fields(line))
		})
	}
}

// prints returns a check that a command succeeds and prints each text.
func prints(texts ...string) func(*testing.T, []string) {
	return func(t *testing.T, args []string) {
		code, stdout, stderr := command(t, "", args...)
		if code != 0 {
			t.Fatalf("exit status %d: %s", code, stderr)
		}
		for _, text := range texts {
			if !strings.Contains(stdout, text) {
				t.Errorf("the output lacks %q:\n%s", text, stdout)
			}
		}
	}
}

func drawsAnImage(t *testing.T, args []string) {
	prints()(t, args)
	size, err := png.DecodeConfig(strings.NewReader(readText(t, args[len(args)-1])))
	if err != nil || min(size.Width, size.Height) < 1000 {
		t.Errorf("got %d×%d pixels (%v), want a sheet of several steps", size.Width, size.Height, err)
	}
}

// printedLines passes on each write.
type printedLines chan string

func (c printedLines) Write(p []byte) (int, error) {
	c <- string(p)
	return len(p), nil
}

// servesTheDemo checks the page and the simulated cluster at the printed URL. The WebAssembly binary
// is a placeholder, because it takes minutes to build; the browser tests run the real one.
func servesTheDemo(t *testing.T, args []string) {
	t.Setenv("INFORMERSCOPE_TOKEN", "")
	root := commands(serve.Page{Index: informerscope.IndexHTML, Web: fstest.MapFS{"dist/app.wasm": {}}})
	argv := slices.Concat([]string{"informerscope"}, args, []string{"--listen", "127.0.0.1:0"})
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	stdout := make(printedLines, 1)
	exited := make(chan int, 1)
	go func() { exited <- run(ctx, argv, strings.NewReader(""), stdout, io.Discard, root) }()

	var base string
	select {
	case line := <-stdout:
		base, _, _ = strings.Cut(strings.TrimSpace(line), "#")
	case code := <-exited:
		t.Fatalf("exit status %d without a URL", code)
	}
	for path, want := range map[string]string{"": "Informerscope", "api/v1/pods": `"PodList"`} {
		resp, err := http.Get(base + path)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err != nil || resp.StatusCode != http.StatusOK || !strings.Contains(string(body), want) {
			t.Errorf("GET /%s: %s, %v; want %s in %.200s", path, resp.Status, err, want, body)
		}
	}
	interrupt()
	if code := <-exited; code != 0 {
		t.Errorf("exit status %d after an interrupt", code)
	}
}

func readText(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
