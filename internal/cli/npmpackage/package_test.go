//go:build npm

package npmpackage_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/command"
	"github.com/informerscope/informerscope/internal/cli/npmpackage"
	"github.com/informerscope/informerscope/internal/testing/npmtest"
)

const program = `"$0/node_modules/.bin/informerscope"`

func block(lines ...string) string {
	return "```informerscope\n" + strings.Join(lines, "\n") + "\n```\n\n"
}

func TestThePackage(t *testing.T) {
	p := npmtest.Install(t, "package")
	for name, test := range map[string]func(*testing.T, *npmtest.Project){
		"manifest": testManifest, "commands": testCommandsAgree, "refusals": testRefusals, "watch": testWatch, "lock": testLock, "plugins": testPlugins,
		"interrupt": testInterrupt, "ulimit": testLimitedAddressSpace,
	} {
		t.Run(name, func(t *testing.T) { test(t, p.For(t)) })
	}
}

func testManifest(t *testing.T, p *npmtest.Project) {
	p.Run(`npx --no-install publint run --strict "$0"`, npmtest.Tarball())
	var manifest struct{ Scripts, OptionalDependencies map[string]string }
	if err := json.Unmarshal([]byte(p.Read("node_modules/informerscope/package.json")), &manifest); err != nil || len(manifest.Scripts)+len(manifest.OptionalDependencies) > 0 {
		t.Errorf("package.json has %+v (%v)", manifest, err)
	}
	for _, want := range []string{"==== std", "github.com/yuin/goldmark", "github.com/hajimehoshi/ebiten", "the fonts", "The Kubernetes Authors"} {
		if !strings.Contains(p.Read("node_modules/informerscope/LICENSES-OF-OTHERS"), want) {
			t.Errorf("the licences lack %s", want)
		}
	}
	const uses = `
const md = new MarkdownIt().use(plugin, { lang: "zh", app: false });
hexo({}, { root: "." });
// @ts-expect-error
plugin(md, { assetsURL: 1 });
`
	p.Write("types.mts", `import MarkdownIt from "markdown-it"; import plugin from "informerscope/markdown-it"; import hexo from "informerscope/hexo";
import remark from "informerscope/remark"; import { unified } from "unified"; unified().use(remark).use(remark, { assetsDir: "static" });
import astro from "informerscope/astro"; import finish from "informerscope/finish"; astro({ onDemand: false, lang: "zh" }); finish("dist", { assetsDir: "public" });`+uses)
	p.Write("types.cts", `import MarkdownIt = require("markdown-it"); import plugin = require("informerscope/markdown-it"); import hexo = require("informerscope/hexo");`+uses)
	p.Run(`node "$0" --noEmit --strict --module nodenext --types node types.mts types.cts`, npmtest.Installed("lint/node_modules/typescript/bin/tsc"))
}

// outcome is all that a command does.
type outcome struct {
	code           int
	stdout, stderr string
}

func (o outcome) String() string {
	return fmt.Sprintf("%d\n%.2000s\n%.2000s", o.code, o.stdout, o.stderr)
}

var progressLine = regexp.MustCompile(`(?m)^drawing figure .*\n`)

func runPackage(p *npmtest.Project, dir, stdin string, args ...string) outcome {
	cmd := p.Shell(program+` "$@"`, append([]string{p.Dir}, args...)...)
	var stdout, stderr bytes.Buffer
	cmd.Dir, cmd.Stdin, cmd.Stdout, cmd.Stderr = dir, strings.NewReader(stdin), &stdout, &stderr
	_ = cmd.Run() // the exit code tells
	return outcome{cmd.ProcessState.ExitCode(), stdout.String(), progressLine.ReplaceAllString(stderr.String(), "")}
}

func filesIn(t *testing.T, dir string) map[string]string {
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			files[name] = clitest.Content(t, filepath.Join(dir, name))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func testCommandsAgree(t *testing.T, p *npmtest.Project) {
	const calls = "Add tea\nW1 Get\nAdd tea\nW1 Done\n"
	inputs := map[string]string{
		"posts/example.md":      clitest.Content(t, "../../../docs/guides/informer-and-workqueue.md"),
		`posts/文 章\a.md`:        "\ufeff中文的文章\r\n\r\n" + strings.ReplaceAll(block(`file: sub\队列 1.iq`, "code: true")+block("engine: classic,atomic", "create web"), "\n", "\r\n"),
		"posts/sub/队列 1.iq":     calls,
		"posts/sequence.md":     block("view: sequence", "key: tea", "lanes: queue W1", "", calls) + block("figure: stale-read", "lang: zh"),
		"small.md":              "中文的文章\n\n" + block(calls) + block("load: polling", "objects: 500"),
		"go/post.md":            block("file: workers.json") + block("file: workers.json", "format: svg", "step: 9", "lang: zh"),
		"go/workers.json":       clitest.Content(t, "../render/testdata/saved-v1/workers.json"),
		"one.md":                block(calls),
		"bad/typo.md":           block("Ad web") + block("stpe: 1", calls) + block("file: ../one.md") + block("file: link.iq") + block("file: none.iq") + block("file: sub"),
		"bad/sub/gbk.md":        "\xd6\xd0\xce\xc4\n\n" + block("alt: \xd6\xd0", calls),
		"bad/many.md":           strings.Repeat(block("Add a"), 501),
		"wrong.iq":              "Add a\n----\nq=[b]\n",
		"taken/example.md":      "mine",
		"content/notes/post.md": block(calls),
	}
	for _, side := range []string{"native", "node"} {
		for name, content := range inputs {
			p.Write(filepath.Join(side, name), content)
		}
		if err := os.Symlink("../wrong.iq", p.Path(side+"/bad/link.iq")); err != nil {
			t.Fatal(err)
		}
	}
	version := strings.TrimSpace(runPackage(p, p.Dir, "", "--version").stdout)
	t.Chdir(p.Path("native"))
	for _, test := range []struct {
		code int
		line string
	}{
		{0, "render posts -o out"},
		{0, "render posts -o out"},
		{2, "render posts -o taken"},
		{0, "check posts"},
		{0, "render go -o go-out"},
		{0, "render content --generator hugo"},
		{0, "render small.md --format png -o png/"},
		{0, "render one.md --animate -o svg/one.md"},
		{0, "render one.md --format gif --plain --to 2 -o gif/"},
		{0, "render indexer --lang zh -o a.html"},
		{0, "render - -o -"},
		{0, "render dirty-and-processing --all -o steps/"},
		{0, "render start -o start.html"},
		{1, "render bad -o never"},
		{1, "check bad"},
		{1, "check wrong.iq"},
		{0, "check --update wrong.iq"},
		{0, "check --syntax"},
		{0, "render --help"},
		{1, "render none.md -o x.md"},
		{1, "render one.md -o one.md/x.md"},
		{2, "render one.md --stpe 1"},
		{2, "render one.md"},
		{2, "render indexer --theme x -o a.svg"},
	} {
		line := test.line
		root := command.Root()
		root.Version = version
		var stdout, stderr bytes.Buffer
		code := cli.Run(t.Context(), root, strings.Fields(line), strings.NewReader(calls), &stdout, &stderr)
		want := outcome{code, stdout.String(), progressLine.ReplaceAllString(stderr.String(), "")}
		if got := runPackage(p, p.Path("node"), calls, strings.Fields(line)...); got != want {
			t.Errorf("%s:\nthe package gives %s\nthe command gives %s", line, got, want)
		}
		if code != test.code {
			t.Errorf("%s gives %s", line, want)
		}
	}
	native, node := filesIn(t, p.Path("native")), filesIn(t, p.Path("node"))
	for _, name := range slices.Sorted(maps.Keys(native)) {
		if content, isThere := node[name]; !isThere || content != native[name] {
			t.Errorf("%s differs, or the package has not written it", name)
		}
	}
	if len(native) != len(node) {
		t.Errorf("the command has left %d files and the package %d", len(native), len(node))
	}
}

func testRefusals(t *testing.T, p *npmtest.Project) {
	lines := []string{"render sample --finding 1 -o a.svg", "render sample --clip 1s..2s -o a.gif", "check --client-go 0.33 dirty-and-processing", "render indexer -o a.webm"}
	for _, c := range command.Root().Commands() {
		if !c.Hidden && !slices.Contains([]string{"render", "check", "version"}, c.Name()) && c.Runnable() {
			lines = append(lines, c.Name()+" --demo")
		}
	}
	if len(lines) != 4+len(npmpackage.OtherCommands) {
		t.Errorf("the full command has %q", lines[4:])
	}
	for _, line := range lines {
		if got := runPackage(p, p.Dir, "", strings.Fields(line)...); got.code == 0 || !strings.Contains(got.stderr, "the full informerscope command") {
			t.Errorf("%s gives %+v", line, got)
		}
	}
}

func testWatch(t *testing.T, p *npmtest.Project) {
	p.Write("watched.md", block("Add a"))
	cmd := p.Shell("exec "+program+" render watched.md --format svg -o watched/ --watch", p.Dir)
	log, _ := cmd.StderrPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(log)
	await := func(text string) {
		for lines.Scan() && !strings.Contains(lines.Text(), text) {
		}
		if !strings.Contains(lines.Text(), text) {
			t.Errorf("the command has ended before it said %q", text)
		}
	}
	await("wrote")
	p.Write("watched.md", block("Ad b"))
	await("watched.md:2: ")
	p.Write("watched.md", block("Add fixed"))
	await("wrote")
	// The signal has a handler only once the program waits.
	p.Write("watched.md", block("Add again"))
	await("wrote")
	_ = cmd.Process.Signal(os.Interrupt) // Wait fails if it has not arrived
	if err := cmd.Wait(); err != nil {
		t.Errorf("after Ctrl+C: %v", err)
	}
}

func testLimitedAddressSpace(t *testing.T, p *npmtest.Project) {
	p.Write("limited.md", block("Add a", "W1 Get"))
	p.Run(`ulimit -v 4000000 && node_modules/.bin/informerscope render limited.md -o limited/`)
}

func testInterrupt(t *testing.T, p *npmtest.Project) {
	var post string
	for i := range 200 {
		post += block(fmt.Sprint("Add key", i), "W1 Get")
	}
	for _, test := range []struct {
		line, temporaries string
		signal            syscall.Signal
	}{
		{"render long.md -o out/", "tmp/informerscope-*/*", syscall.SIGINT},
		{"render long.md -o out/", "tmp/informerscope-*/*", syscall.SIGTERM},
		{"render long.md --format svg -o out/", "out/informerscope-figures/.lock", syscall.SIGINT},
		{"render long.iq --all -o out/", "out/.informerscope-*", syscall.SIGINT},
	} {
		p.Remove("stopped")
		p.Write("stopped/long.md", post)
		p.Write("stopped/long.iq", strings.Repeat("Add a\nW1 Get\nW1 Done\n", 300))
		p.Write("stopped/tmp/informerscope-1/of-another-command", "")
		cmd := p.Shell(`cd stopped && TMPDIR="$PWD/tmp" exec `+program+" "+test.line, p.Dir)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		isOurs := func(name string) bool { return filepath.Base(name) != "of-another-command" }
		for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(time.Millisecond) {
			if names, _ := filepath.Glob(p.Path("stopped/" + test.temporaries)); slices.ContainsFunc(names, isOurs) {
				break
			}
		}
		_ = cmd.Process.Signal(test.signal) // the status tells whether it has arrived
		_ = cmd.Wait()
		if status := cmd.ProcessState.Sys().(syscall.WaitStatus); status.Signal() != test.signal {
			t.Errorf("%s ends with %v after %v", test.line, cmd.ProcessState, test.signal)
		}
		left, _ := filepath.Glob(p.Path("stopped/tmp/*"))
		if !slices.Equal(left, []string{p.Path("stopped/tmp/informerscope-1")}) {
			t.Errorf("%s leaves the temporary folders %q", test.line, left)
		}
		for name := range filesIn(t, p.Path("stopped")) {
			if strings.HasPrefix(filepath.Base(name), ".") {
				t.Errorf("%s leaves %s", test.line, name)
			}
		}
	}
}

func testLock(t *testing.T, p *npmtest.Project) {
	p.Write("locked.md", block("Add a"))
	// This shell holds the lock, and dies without releasing it once the command waits.
	holder := p.Shell(`printf $$ > locked/informerscope-figures/.lock; echo; read line`)
	p.Write("locked/informerscope-figures/.lock", "")
	release, _ := holder.StdinPipe()
	ready, _ := holder.StdoutPipe()
	if err := holder.Start(); err != nil {
		t.Fatal(err)
	}
	bufio.NewScanner(ready).Scan()
	cmd := p.Shell("exec "+program+" render locked.md --format svg -o locked/", p.Dir)
	log, _ := cmd.StderrPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(log)
	if lines.Scan(); !strings.HasPrefix(lines.Text(), "waiting for another command") {
		t.Errorf("the command says %q", lines.Text())
	}
	_, _ = release.Close(), holder.Wait()
	lines.Scan()
	if err := cmd.Wait(); err != nil || !strings.Contains(p.Read("locked/locked.md"), "<picture>") {
		t.Errorf("the command gives %v after %q", err, lines.Text())
	}
}

func testPlugins(t *testing.T, p *npmtest.Project) {
	p.Write("plugins.test.mjs", clitest.Content(t, "testdata/plugins.test.mjs"))
	p.Run("node --test plugins.test.mjs")
}
