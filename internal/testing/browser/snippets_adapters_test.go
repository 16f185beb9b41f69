//go:build browser && snippets

package browser

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/testing/npmtest"
)

func mdBook() string {
	if path, err := exec.LookPath("mdbook"); err == nil {
		return path
	}
	return npmtest.Installed("mdbook/bin/mdbook")
}

// adapterSite is a site under /blog/ with one post.
type adapterSite struct {
	adapter string // where the adapter goes
	files   map[string]string
	post    string
	builds  []string // shell commands; the later ones start from the caches of the earlier ones
	servers []string // they run at the same time
	out     string
	pages   []string // that show the post
	devRoot string
}

const hexoCommand = "node node_modules/hexo/bin/hexo"

var adapterSites = map[string]adapterSite{
	"hexo": {
		adapter: "scripts/informerscope.js", post: "source/_posts/post.md", out: "public", pages: []string{"notes/post/", ""}, devRoot: "/blog/",
		files: map[string]string{
			"_config.yml": "url: https://blog.example/blog\npermalink: notes/:title/\n",
			"package.json": `{"hexo": {}, "dependencies": {"hexo-generator-index": "*", "hexo-renderer-ejs": "*", "hexo-renderer-marked": "*",
				"hexo-renderer-stylus": "*", "hexo-server": "*"}}`,
		},
		builds:  []string{hexoCommand + " generate", "rm -r .informerscope-cache public && " + hexoCommand + " generate", hexoCommand + " clean && " + hexoCommand + " generate"},
		servers: []string{hexoCommand + " server -i 127.0.0.1 -p $PORT"},
	},
	"mdbook": {
		adapter: "book.toml", post: "src/notes/post.md", out: "book", pages: []string{"notes/post.html", "", "print.html"}, devRoot: "/",
		files:   map[string]string{"book.toml": "[output.html]\nsite-url = \"/blog/\"\n", "src/SUMMARY.md": "- [Post](notes/post.md)\n"},
		builds:  []string{"mdbook build"},
		servers: []string{"mdbook serve -n 127.0.0.1 -p $PORT"},
	},
	"mkdocs": {
		adapter: "informerscope.py", post: "docs/notes/post.md", out: "site", pages: []string{"notes/post/"}, devRoot: "/blog/",
		files:   map[string]string{"mkdocs.yml": "site_name: x\nsite_url: https://blog.example/blog/\nhooks: [informerscope.py]\ntheme: {name: mkdocs, highlightjs: false}\n"},
		builds:  []string{"mkdocs build --strict"},
		servers: []string{"mkdocs serve -a 127.0.0.1:$PORT"},
	},
	"hugo": {
		adapter: "layouts/_default/_markup/render-codeblock-informerscope.html", post: "content/notes/post.md", out: "public", pages: []string{"notes/post/", ""}, devRoot: "/blog/",
		files: map[string]string{
			"config.toml":                  "baseURL = \"https://blog.example/blog/\"\n",
			"layouts/_default/single.html": begins + "{{ .Content }}",
			"layouts/_default/list.html":   begins + "{{ range site.RegularPages }}{{ .Summary }}{{ end }}",
		},
		builds:  []string{"hugo 2>&1 | grep 'post.md:.*run: informerscope render' && informerscope render content --generator hugo && hugo --minify"},
		servers: []string{"informerscope render content --generator hugo --watch", "hugo server --bind 127.0.0.1 -p $PORT"},
	},
}

const templateSyntax = `{{ x }} {% y %} {# z *a* <b>"`

// adapterPost returns a post with three figures, whose line 9 is step.
func adapterPost(step string) string {
	const other = "~~~informerscope\nplayable: false\nAdd db\n~~~"
	return "---\ntitle: Post\n---\n\nText\n```informerscope\nplayable: false\nalt: " + templateSyntax + "\n" + step + "\nW1 Get\n```\n**After**\n\n" +
		"-   Item\n\n    " + strings.ReplaceAll(other, "\n", "\n    ") + "\n\n> " + strings.ReplaceAll(other, "\n", "\n> ") + "\n\n<!--more-->\n\nEnd\n"
}

// project is an adapterSite on disk.
type project struct {
	adapterSite
	t   *testing.T
	dir string
}

func (p project) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p project) write(name, text string) {
	name = filepath.Join(p.dir, name)
	p.must(os.MkdirAll(filepath.Dir(name), 0o755))
	p.must(os.WriteFile(name, []byte(text), 0o644))
}

func (p project) shell(line string) *exec.Cmd {
	cmd := exec.Command("sh", "-c", line)
	cmd.Dir, cmd.Env = p.dir, append(os.Environ(), "PATH="+filepath.Dir(binary(p.t))+":"+os.Getenv("PATH")+":"+filepath.Dir(mdBook()))
	return cmd
}

// newProject writes a site with its adapter, but without posts.
func newProject(t *testing.T, name string, site adapterSite) project {
	p := project{site, t, t.TempDir()}
	for file, text := range p.files {
		p.write(file, text)
	}
	p.write(p.adapter, p.files[p.adapter]+clitest.Content(t, filepath.Join(Root(t), "examples/adapters", name, filepath.Base(p.adapter))))
	if name == "hexo" {
		p.must(os.Symlink(npmtest.Installed("hexo/node_modules"), filepath.Join(p.dir, "node_modules")))
	}
	return p
}

func TestSnippetAdapters(t *testing.T) {
	for name, site := range adapterSites {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, name, site)
			p.write(p.post, adapterPost("Ad web"))
			if said, err := p.shell(p.builds[0]).CombinedOutput(); err == nil || !strings.Contains(string(said), "post.md:9: ") {
				t.Errorf("a broken block gives %v:\n%s", err, said)
			}
			p.write(p.post, strings.ReplaceAll(adapterPost("Add web"), "\n", "\r\n"))
			for _, build := range p.builds {
				if said, err := p.shell(build).CombinedOutput(); err != nil {
					t.Fatalf("%s: %v\n%s", build, err, said)
				}
				p.checkPages()
			}
			p.checkServer()
		})
	}
}

func (p project) checkPages() {
	files := http.StripPrefix("/blog", http.FileServer(http.Dir(filepath.Join(p.dir, p.out))))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self' 'unsafe-inline' data:") // themes use other hosts
		files.ServeHTTP(w, r)
	}))
	p.t.Cleanup(server.Close)
	for _, path := range p.pages {
		page := Open(p.t, server.URL+"/blog/"+path, Options{Height: 2400, Width: 1280, Before: "window.print = () => {}", Allow: []string{"Content Security Policy", "favicon"}})
		page.Wait(`[...document.querySelectorAll("informerscope-figure")].filter((f) => f.shadowRoot?.querySelector("button")).length === 3`)
		page.Wait(fmt.Sprintf(`document.querySelector("informerscope-figure picture > img").alt === %q`, templateSyntax))
		page.Wait(`!!document.querySelector("li informerscope-figure") && !!document.querySelector("blockquote informerscope-figure")`)
		page.Wait(`[...document.querySelectorAll("strong")].some((e) => e.textContent === "After")`)
	}
}

// checkServer edits the post while the development server runs.
func (p project) checkServer() {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	p.must(err)
	p.must(free.Close())
	log, err := os.Create(filepath.Join(p.t.TempDir(), "log"))
	p.must(err)
	defer log.Close()
	for _, line := range p.servers {
		cmd := p.shell(fmt.Sprintf("PORT=%d; exec %s", free.Addr().(*net.TCPAddr).Port, line))
		cmd.Stdout, cmd.Stderr = log, log
		p.must(cmd.Start())
		defer func() { _, _ = cmd.Process.Kill(), cmd.Wait() }()
	}
	said := func() string { return clitest.Content(p.t, log.Name()) }
	await := func(what string, holds func() bool) {
		for deadline := time.Now().Add(time.Minute); !holds(); time.Sleep(200 * time.Millisecond) {
			if time.Now().After(deadline) {
				p.t.Fatalf("the server never %s:\n%s", what, said())
			}
		}
	}
	isIdle := func() bool {
		before := said()
		time.Sleep(3 * time.Second)
		return said() == before
	}
	page := &url.URL{Scheme: "http", Host: free.Addr().String(), Path: p.devRoot + p.pages[0]}
	shows := func(key string) {
		await("shows "+key, func() bool { return strings.Contains(firstFigure(page), ">"+key+"<") })
		await("stops building", isIdle)
	}
	shows("web")
	p.write(p.post, adapterPost("Add new"))
	shows("new")
	p.write(p.post, adapterPost("Ad typo"))
	await("reports the error", func() bool { return strings.Contains(said(), "post.md:9: ") })
	await("stops building", isIdle)
	p.write(p.post, adapterPost("Add fix"))
	shows("fix")
}

var figureScript = regexp.MustCompile(`<informerscope-figure src="([^"]+)"`)

// firstFigure returns the script of a page's first figure, or "" if it is not available.
func firstFigure(page *url.URL) string {
	get := func(u *url.URL) string {
		response, err := (&http.Client{Timeout: 10 * time.Second}).Get(u.String())
		if err != nil {
			return ""
		}
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		return string(body)
	}
	if m := figureScript.FindStringSubmatch(get(page)); m != nil {
		return get(page.ResolveReference(&url.URL{Path: m[1]}))
	}
	return ""
}

func TestSnippetAdaptersPublishTheApp(t *testing.T) {
	const post = "---\ntitle: Post\n---\n\n[Second](#my_keys-2)\n\n```informerscope\nid: my_keys\nAdd web\nW1 Get\nW1 Done\n```\n\n" +
		"```informerscope\nscreen: home\n```\n\n<!--more-->\n\nEnd\n"
	for name, site := range adapterSites {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, name, site)
			p.write(p.post, post)
			if said, err := p.shell(p.builds[0]).CombinedOutput(); err != nil {
				t.Fatalf("%v\n%s", err, said)
			}
			if programs, _ := filepath.Glob(filepath.Join(p.dir, p.out, "informerscope-figures/*.wasm*")); len(programs) != 2 {
				t.Errorf("the site has the programs %q, want one for the calls and one for the screen", programs)
			}
			files := http.StripPrefix("/blog", http.FileServer(http.Dir(filepath.Join(p.dir, p.out))))
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Security-Policy", "default-src 'self' 'unsafe-inline' 'wasm-unsafe-eval' data:") // themes use other hosts
				files.ServeHTTP(w, r)
			}))
			t.Cleanup(server.Close)
			page := Open(t, server.URL+"/blog/"+p.pages[0], Options{Height: 2400, Width: 1280, Before: playProbes, Allow: []string{"Content Security Policy", "favicon"}})
			page.Wait(figuresPlay)
			runScript(page, `document.querySelector("a[href$='#my_keys-2']").click()`)
			page.Wait(`state().startsWith("2 ")`)
			page.Wait(tryFigure + `(0)`)
			page.Wait(tryFigure + `(1)`)
		})
	}
}
