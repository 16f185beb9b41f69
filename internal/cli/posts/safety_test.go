package posts_test

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/render"
)

// envWeb makes the test binary run render, with this folder as the web app.
const envWeb = "INFORMERSCOPE_TEST_RENDER"

var web, _ = filepath.Abs("../../../web")

func TestMain(m *testing.M) {
	if dir := os.Getenv(envWeb); dir != "" {
		ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt)
		os.Exit(cli.Run(ctx, render.Command(os.DirFS(dir)), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
	}
	os.Exit(m.Run())
}

// process returns render as a process of its own, which can be killed.
func process(t testing.TB, dir string, args ...string) *exec.Cmd {
	self, err := os.Executable()
	must(t, err)
	cmd := exec.Command(self, args...)
	cmd.Dir, cmd.Stderr = dir, &bytes.Buffer{}
	cmd.Env = append(os.Environ(), envWeb+"="+web, "TMPDIR="+t.TempDir(), "GOGC=", "GOMEMLIMIT=")
	return cmd
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func put(t testing.TB, name, content string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(name), 0o755))
	must(t, os.WriteFile(name, []byte(content), 0o644))
}

func block(lines ...string) string {
	return "```informerscope\n" + strings.Join(lines, "\n") + "\n```\n\n"
}

// blog is a folder with posts in src, which an author renders into two folders.
type blog struct {
	*testing.T
	random  *rand.Rand
	dir     string
	own     map[string]string // the content of each file that the author wrote or changed
	sources map[string]bool   // the base name and the first line of each source, past or present
	history []string
}

func (b *blog) pick(choices ...string) string { return choices[b.random.IntN(len(choices))] }

func (b *blog) name(folder string) string {
	return filepath.Join(b.dir, folder, b.pick("a.md", "b.md", "README.md", "sub/a.md", "sub/c.md"))
}

func (b *blog) out() string { return b.pick("out", "out", "src/public") }

func (b *blog) note(format string, args ...any) {
	b.history = append(b.history, strings.ReplaceAll(fmt.Sprintf(format, args...), b.dir+"/", ""))
}

func (b *blog) write(name, content string) {
	b.note("write %s", name)
	put(b, name, content)
	b.own[name] = content
}

// rename moves a post within its folder, so that its links stay right.
func (b *blog) rename(from string) {
	to := filepath.Join(filepath.Dir(from), b.pick("a.md", "b.md", "published.md", "kept.html"))
	content, err := os.ReadFile(from)
	if _, exists := os.Stat(to); err != nil || exists == nil {
		return
	}
	if strings.Contains(from, "src/public") && !figureLink.Match(content) {
		return // nothing would tell it from a new post in the input
	}
	b.note("mv %s %s", from, to)
	must(b, os.Rename(from, to))
	delete(b.own, from)
	if !b.couldBeCopy(to, string(content)) {
		b.own[to] = string(content)
	}
}

// couldBeCopy reports whether render may take a renamed file for its own: the author has renamed the source too, or
// has renamed the copy back. The first line of each post is unique.
func (b *blog) couldBeCopy(name, content string) bool {
	title, _, _ := strings.Cut(content, "\n")
	isOutput := !strings.HasPrefix(name, b.dir+"/src/") || strings.HasPrefix(name, b.dir+"/src/public/")
	if !isOutput {
		// The copy of this source is in the same position from now on.
		b.sources[filepath.Base(name)+title] = true
		maps.DeleteFunc(b.own, func(other, text string) bool {
			return other != name && filepath.Base(other) == filepath.Base(name) && strings.HasPrefix(text, title+"\n")
		})
	}
	return isOutput && b.sources[filepath.Base(name)+title]
}

func (b *blog) edit() {
	title := fmt.Sprint("Text ", len(b.history))
	content := title + "\n\n"
	for range b.random.IntN(3) {
		content += block("Add " + b.pick("x", "y", "z", "w")) // so that posts share figures
	}
	name := b.name("src")
	b.sources[filepath.Base(name)+title] = true
	b.write(name, content)
}

func (b *blog) startRender() *exec.Cmd {
	input := b.name("src")
	if _, err := os.Stat(input); err != nil || b.random.IntN(3) > 0 {
		input = "src"
	}
	args := []string{input, "-o", b.out() + "/", "--format=svg", b.pick("--plain", "--theme=dark", "--theme=dark")}
	if b.random.IntN(4) == 0 {
		args = append(args, "--prune")
	}
	b.note("render %s", strings.Join(args, " "))
	cmd := process(b, b.dir, args...)
	must(b, cmd.Start())
	return cmd
}

// finish waits for a render, which may refuse to overwrite a file or find no posts, but must not fail otherwise.
func (b *blog) finish(cmd *exec.Cmd) {
	err := cmd.Wait()
	said := fmt.Sprint(cmd.Stderr)
	if err != nil && !regexp.MustCompile(`would overwrite|without Markdown`).MatchString(said) {
		b.Fatalf("%v: %s\nafter\n%s", err, said, strings.Join(b.history, "\n"))
	}
}

func (b *blog) act() {
	switch b.random.IntN(12) {
	case 0, 1, 2:
		b.edit()
	case 3:
		b.rename(b.name(b.pick("src", "out", "out", "src/public")))
	case 4:
		b.write(b.name("out"), fmt.Sprintf("By hand %d\n", len(b.history)))
	case 5:
		name := b.name(b.pick("src", "out", "out"))
		b.note("rm %s", name)
		os.Remove(name)
		delete(b.own, name)
	case 6:
		first, second := b.startRender(), b.startRender()
		b.finish(first)
		b.finish(second)
	case 7:
		b.edit()
		b.interruptRender()
	default:
		b.finish(b.startRender())
	}
}

// interruptRender stops a render as soon as it starts to write.
func (b *blog) interruptRender() {
	before, cmd := b.files(), b.startRender()
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	stop := []os.Signal{os.Kill, os.Interrupt}[b.random.IntN(2)]
	delay := time.Duration(b.random.IntN(2000)) * time.Microsecond
	for slices.Equal(before, b.files()) {
		select {
		case <-ended:
			return
		default:
		}
	}
	time.Sleep(delay)
	b.note("%v", stop)
	_ = cmd.Process.Signal(stop) // it may have ended
	<-ended
}

func (b *blog) files() (names []string) {
	_ = filepath.WalkDir(b.dir, func(name string, entry fs.DirEntry, err error) error { // a render may be deleting files
		if err == nil && !entry.IsDir() {
			names = append(names, name)
		}
		return nil
	})
	return names
}

var figureLink = regexp.MustCompile(`[./]*informerscope-figures/[\w.-]+`)

func (b *blog) check() {
	fail := func(format string, args ...any) {
		b.Fatalf("%s, after\n%s", fmt.Sprintf(format, args...), strings.Join(b.history, "\n"))
	}
	for name, want := range b.own {
		got, err := os.ReadFile(name)
		if err != nil || string(got) != want {
			fail("%s has changed from %q to %q (%v)", name, want, got, err)
		}
	}
	for _, name := range b.files() {
		content, _ := os.ReadFile(name)
		if strings.Contains(name, "public/public") || strings.Contains(name, "out/public") {
			fail("%s is a copy of a copy", name)
		}
		if isPost := filepath.Ext(name) == ".md" || filepath.Ext(name) == ".html"; !isPost {
			continue
		}
		for _, link := range figureLink.FindAllString(string(content), -1) {
			if _, err := os.Stat(filepath.Join(filepath.Dir(name), link)); err != nil {
				fail("%s links to a missing figure: %v", name, err)
			}
		}
	}
}

func TestRandomRendersLoseNoFileAndNoFigure(t *testing.T) {
	seeds := 25
	if testing.Short() {
		seeds = 4
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			b := &blog{T: t, random: rand.New(rand.NewPCG(uint64(seed), 0)), dir: t.TempDir(), own: map[string]string{}, sources: map[string]bool{}}
			b.write(filepath.Join(b.dir, "out/informerscope-figures/0123456789abcdef.svg"), "By hand")
			for range 4 {
				b.edit()
			}
			for range 50 {
				b.act()
				b.check()
			}
		})
	}
}
