//go:build browser && snippets

package browser

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/testing/npmtest"
)

// pluginSite is a site under /blog/ whose first page leads to a post.
type pluginSite struct {
	packages string
	files    map[string]string
	setup    map[string]string // a heading of the reference, by the file that has its code
	post     string
	build    string
	server   string
	preview  string // serves the output
	out      string
	assets   string // what the plugin writes outside the output
	enter    string // goes from the first page to the post
	page     string // of the post
	darken   string
	isSPA    bool // enter does not load a page
	// watchesFiles is set if the development server notices a change of a block's file.
	watchesFiles bool
}

const followLink = `document.querySelector("a[href*='post']").click()`

var astroFiles = map[string]string{
	"src/content.config.js": `import { defineCollection } from "astro:content"; import { glob } from "astro/loaders";
export const collections = { posts: defineCollection({ loader: glob({ pattern: "*.{md,mdx}", base: "./src/posts" }) }) };`,
	"src/layouts/Page.astro": "---\nimport { ClientRouter } from \"astro:transitions\";\n---\n" +
		`<html lang="en"><head><meta charset="utf-8"><title>x</title><ClientRouter /></head><body><slot /></body></html>`,
	"src/pages/index.astro": "---\nimport Page from \"../layouts/Page.astro\";\n---\n" + `<Page><a href="/blog/post/">Post</a></Page>`,
	"src/pages/post.astro": "---\nimport { getEntry, render } from \"astro:content\"; import Page from \"../layouts/Page.astro\";\n" +
		"const { Content } = await render(await getEntry(\"posts\", \"post\"));\n---\n<Page><Content /></Page>",
	"astro.config.mjs": `import { defineConfig } from "astro/config";
import { unified } from "@astrojs/markdown-remark";
import mdx from "@astrojs/mdx";
import informerscope from "informerscope/astro";
const documented = {
  integrations: [informerscope()],
  markdown: { processor: unified() },
};
export default defineConfig({ ...documented, base: "/" + "blog", integrations: [mdx(), ...documented.integrations], devToolbar: { enabled: false } });`,
}

// astroSite returns a site with one post. Without --ignore-lock, Astro can detach its server, which would outlive the test.
func astroSite(post string) pluginSite {
	return pluginSite{
		packages: "astro", files: astroFiles, setup: map[string]string{"astro.config.mjs": "Astro"}, post: post,
		build: "npx astro build", server: "node_modules/.bin/astro dev --ignore-lock --host 127.0.0.1 --port $PORT", out: "dist", assets: "public",
		enter: followLink, page: "post/", darken: `document.body.style.color = "#eee"`, isSPA: true,
	}
}

var pluginSites = map[string]pluginSite{
	"hexo": {
		packages: "hexo", post: "source/_posts/post.md", setup: map[string]string{"scripts/informerscope.js": "Hexo"},
		files: map[string]string{
			"_config.yml":              "url: https://blog.example/blog\npermalink: notes/:title/\n",
			"scripts/informerscope.js": `require("informerscope/hexo")(hexo);`,
		},
		build: hexoCommand + " generate", server: hexoCommand + " server -i 127.0.0.1 -p $PORT", out: "public",
		enter: `document.querySelector("a.article-title").click()`, page: "notes/post/", watchesFiles: true,
		darken: `document.querySelector(".article-entry").style.color = "#eee"`,
	},
	"vitepress": {
		packages: "vitepress", post: "docs/notes/post.md", setup: map[string]string{"docs/.vitepress/config.mjs": "VitePress"},
		files: map[string]string{
			"docs/index.md": "[Post](notes/post.md)\n",
			"docs/.vitepress/config.mjs": `import informerscope from "informerscope/markdown-it";
export default {
  base: "/blog/", themeConfig: { search: { provider: "local" } },
  markdown: { config: (md) => md.use(informerscope) },
};`,
		},
		build: "npx vitepress build docs", server: "node_modules/.bin/vitepress dev docs --host 127.0.0.1 --port $PORT",
		out: "docs/.vitepress/dist", assets: "docs/public", page: "notes/post.html", isSPA: true, watchesFiles: true,
		enter:  `window.__VP_HASH_MAP__ && !document.querySelector("#app").__vue_app__ || ` + followLink,
		darken: `document.querySelector(".VPSwitchAppearance").click()`,
	},
	"docusaurus": {
		packages: "docusaurus", post: "docs/post.mdx", setup: map[string]string{"docusaurus.config.js": "Docusaurus"},
		files: map[string]string{
			"docs/index.md": "[Post](post.mdx)\n",
			"docusaurus.config.js": `import informerscope from "informerscope/remark";
export default { title: "x", url: "https://blog.example", baseUrl: "/blog/", onBrokenAnchors: "throw", themes: ["@docusaurus/theme-classic"],
  plugins: [["@docusaurus/plugin-content-docs", {
    routeBasePath: "/",
    remarkPlugins: [informerscope],
  }]] };`,
		},
		build: "npx docusaurus build", server: "node_modules/.bin/docusaurus start --no-open --host 127.0.0.1 --port $PORT",
		preview: "node_modules/.bin/docusaurus serve --no-open --host 127.0.0.1 --port $PORT",
		out:     "build", assets: "static", page: "post/", isSPA: true,
		enter:  `document.documentElement.dataset.hasHydrated === "true" && ` + followLink,
		darken: `document.documentElement.dataset.theme = "dark"`,
	},
	"astro":     astroSite("src/posts/post.md"),
	"astro-mdx": astroSite("src/posts/post.mdx"),
	"slidev": {
		packages: "slidev", post: "pages/post.md", setup: map[string]string{"vite.config.js": "Slidev"},
		files: map[string]string{
			"slides.md": "---\ntheme: none\nfonts:\n  provider: none\nfavicon: data:,\nrouterMode: hash\nwakeLock: false\n---\n\n# x\n\n---\nsrc: ./pages/post.md\n---\n",
			"vite.config.js": `import informerscope from "informerscope/markdown-it";
export default {
  server: { host: "127.0.0.1" },
  slidev: { markdown: { markdownSetup: (md) => md.use(informerscope) } },
};`,
		},
		build: "npx slidev build --base /blog/", server: "node_modules/.bin/slidev --base /blog/ --port $PORT", out: "dist", assets: "public",
		enter: `document.querySelector("h1") && (location.hash = "#/2")`, page: "#/2", isSPA: true,
		darken: `document.querySelector(".slidev-page-2").style.color = "#eee"`,
	},
}

// pluginPost returns a post with three figures, whose line 11 is step.
func pluginPost(step string) string {
	return "---\ntitle: Post\n---\n\n[Second](#my_keys-2)\n\n```informerscope\nid: my_keys\nalt: " + templateSyntax + "\n\n" + step + "\n@said " + captionSyntax + "\nW1 Get\nW1 Done\n```\n\n" +
		"- Item\n\n  ~~~informerscope\n  file: 队列 one.iq\n  ~~~\n\n```informerscope\nscreen: home\n```\n\n**After**\n"
}

const captionSyntax = `{{ 1 + 1 }} {% raw %} <Foo v-if="x"/> </script> &amp; $1`

// shownKeys is true if the figures are running, and the first two have these keys.
func shownKeys(first, second string) string {
	return fmt.Sprintf(`figures().length === 3 && %s && part(0, "[data-key$=%s]") && part(1, "[data-key$=%s]")`, figuresPlay, first, second)
}

// wantInReference checks that the manual gives the lines that a site is set up with.
func wantInReference(t *testing.T, heading, file string) {
	_, section, _ := strings.Cut(clitest.Content(t, filepath.Join(Root(t), "docs/reference/generators.md")), "\n## "+heading+"\n")
	if heading == "Hexo" { // the reference links to the guide for this line
		section = clitest.Content(t, filepath.Join(Root(t), "docs/guides/posts.md"))
	}
	_, code, _ := strings.Cut(section, "```js\n")
	code, _, _ = strings.Cut(code, "```")
	lines := map[string]bool{}
	for line := range strings.Lines(code) {
		if strings.Contains(line, "informerscope") {
			lines[line] = true
			if !strings.Contains(file, strings.TrimSpace(line)) {
				t.Errorf("the reference for %s has the untested line %q", heading, line)
			}
		}
	}
	if len(lines) < 1 || len(lines) > 2 {
		t.Errorf("%s takes %d lines to set up", heading, len(lines))
	}
}

// serveBlog serves a folder under /blog/, and returns that URL.
func serveBlog(t *testing.T, folder string) string {
	return withOwnHostOnly(t, http.StripPrefix("/blog", http.FileServer(http.Dir(folder))))
}

// withOwnHostOnly serves a blog whose pages cannot use other hosts, as themes do.
func withOwnHostOnly(t *testing.T, files http.Handler) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self' 'unsafe-inline' 'unsafe-eval' data: blob:")
		w.Header().Set("Cache-Control", "no-store")
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/blog/"
}

var blogPage = Options{Height: 2400, Width: 1280, Before: playProbes, Allow: []string{"Content Security Policy", "favicon"}}

// checkFigures uses the figures of pluginPost.
func checkFigures(page *Page, darken string) {
	page.T.Helper()
	page.Wait(shownKeys("web", "db"))
	page.Wait(fmt.Sprintf(`figures()[0].querySelector("img").alt === %q`, templateSyntax))
	page.Wait(fmt.Sprintf(`figures()[0].shadowRoot.textContent.includes(%q)`, captionSyntax))
	page.Wait(`figures().every((f) => f.querySelector("img").naturalWidth > 0) && !!figures()[1].closest("li")`)
	runScript(page, `document.querySelector("a[href$='my_keys-2']").click()`)
	page.Wait(`state().startsWith("2 ")`)
	page.Wait(`part(0, "[data-theme=light]")`)
	runScript(page, darken)
	page.Wait(`part(0, "[data-theme=dark]") && state().startsWith("2 ")`)
	page.Wait(tryFigure + `(0)`)
	page.Wait(tryFigure + `(2)`)
}

func TestSnippetPlugins(t *testing.T) {
	for name, site := range pluginSites {
		t.Run(name, func(t *testing.T) {
			p := npmtest.Install(t, site.packages)
			for file, content := range site.files {
				p.Write(file, content)
			}
			for file, heading := range site.setup {
				wantInReference(t, heading, site.files[file])
			}
			if name == "hexo" {
				p.Run(`npm pkg set --json hexo='{}'`)
			}
			scenario := filepath.Join(filepath.Dir(site.post), "队列 one.iq")
			p.Write(scenario, "Add db\n")

			p.Write(site.post, pluginPost("Ad web"))
			for range 2 { // a host must not cache its way around the error
				if said, err := p.Shell(site.build).CombinedOutput(); err == nil || !strings.Contains(string(said), site.post+":11: ") {
					t.Fatalf("a broken block gives %v:\n%s", err, said)
				}
			}

			p.Write(site.post, strings.ReplaceAll(pluginPost("Add web"), "\n", "\r\n"))
			p.Run(site.build)
			blog := serveBlog(t, p.Path(site.out))
			page := Open(t, blog, blogPage)
			runScript(page, `window.isFirstPage = true`)
			page.Wait(`figures().length > 0 && !!window.isFirstPage === ` + fmt.Sprint(site.isSPA) + ` && location.href.includes("` + strings.TrimSuffix(site.page, "/") + `") || void (` + site.enter + `)`)
			checkFigures(page, site.darken)

			if site.preview != "" {
				preview, _ := startInProject(t, p, site.preview)
				checkFigures(Open(t, preview+site.page, blogPage), site.darken)
			}
			if name == "slidev" {
				checkClicker(Open(t, blog+site.page, blogPage))
			}

			// A build service starts from a new checkout, with the old node_modules.
			p.Remove(site.out, filepath.Join(site.assets, "informerscope-figures"), "db.json")
			p.WithoutProgram(func() { p.Run(site.build) })
			checkFigures(Open(t, blog+site.page, blogPage), site.darken)

			p.Write(scenario, "Add cart\n")
			p.Run(site.build)
			Open(t, blog+site.page, blogPage).Wait(shownKeys("web", "cart"))
			if scripts, _ := filepath.Glob(p.Path(site.out + "/informerscope-figures/[0-9a-f][0-9a-f]??????????????.js")); len(scripts) != 3 {
				t.Errorf("the site has the figures %q", scripts)
			}

			checkDevelopmentServer(t, p, site, scenario)
		})
	}
}

// checkClicker clicks on a figure, and then goes to the slide before with a key.
func checkClicker(page *Page) {
	page.Wait(shownKeys("web", "db"))
	at := Eval[[]float64](page, `(({ x, y }) => [x + 10, y + 10])(part(0, "#back").getBoundingClientRect())`)
	page.ClickAt(at[0], at[1])
	page.Wait(`!part(0, "#play.playing") && !state().startsWith("3 ") && !figures()[0].shadowRoot.activeElement`)
	page.Key(kb.PageUp)
	page.Wait(`location.hash === "#/1"`)
}

// startInProject runs a server until the test ends, and returns its URL and a function that returns its output.
func startInProject(t *testing.T, p *npmtest.Project, line string) (blog string, said func() string) {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	free.Close()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	cmd := p.Shell(fmt.Sprintf("PORT=%d; exec %s", free.Addr().(*net.TCPAddr).Port, line))
	cmd.Stdout, cmd.Stderr = log, log
	keptOpen, _ := cmd.StdinPipe() // some servers end with their input
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	said = func() string { return clitest.Content(t, log.Name()) }
	t.Cleanup(func() {
		_, _, _, _ = cmd.Process.Kill(), keptOpen.Close(), cmd.Wait(), log.Close()
		if t.Failed() {
			t.Log(said())
		}
	})
	target := &url.URL{Scheme: "http", Host: "localhost:" + fmt.Sprint(free.Addr().(*net.TCPAddr).Port)}
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(200 * time.Millisecond) {
		if response, err := http.Get(target.String() + "/blog/"); err == nil {
			response.Body.Close()
			proxy := httputil.NewSingleHostReverseProxy(target)
			// A busy Node closes an idle connection although a request has arrived on it, and Go does not repeat a POST.
			proxy.Transport = &http.Transport{DisableKeepAlives: true}
			return withOwnHostOnly(t, proxy), said
		}
	}
	t.Fatal("the server does not answer")
	return "", nil
}

func checkDevelopmentServer(t *testing.T, p *npmtest.Project, site pluginSite, scenario string) {
	p.Remove(filepath.Join(site.assets, "informerscope-figures"), "node_modules/.cache/informerscope")
	blog, said := startInProject(t, p, site.server)
	options := blogPage
	options.Allow = append(options.Allow, "Outdated Optimize Dep", "net::ERR_", "Failed to patch FloatingVue")
	page := Open(t, blog+site.page, options)
	await := func(condition string) {
		t.Helper()
		if site.packages == "hexo" { // its server does not reload the page
			condition = `(` + condition + `) || void (window.reloads ??= setTimeout(() => location.reload(), 2000))`
		}
		page.Wait(condition)
	}
	await(shownKeys("web", "cart"))
	p.Write(site.post, pluginPost("Add new"))
	await(shownKeys("new", "cart"))
	p.Write(site.post, pluginPost("Ad {{typo}}"))
	await(fmt.Sprintf(`document.querySelector(".informerscope-error")?.textContent.includes(%q) && figures().length === 2 && %s`, site.post+":11: ", figuresPlay))
	if !strings.Contains(said(), site.post+":11: ") {
		t.Error("the terminal does not have the error")
	}
	p.Write(site.post, pluginPost("Add fix"))
	await(shownKeys("fix", "cart"))
	if site.watchesFiles {
		p.Write(scenario, "Add tea\n")
		await(shownKeys("fix", "tea"))
	}
	page.Wait(tryFigure + `(0)`)
}

func TestSnippetHugoWithThePackage(t *testing.T) {
	site, p := adapterSites["hugo"], npmtest.Install(t, "docsify", "hugo")
	for file, content := range site.files {
		p.Write(file, content)
	}
	p.Write(site.adapter, clitest.Content(t, filepath.Join(Root(t), "examples/adapters/hugo", filepath.Base(site.adapter))))
	p.Write(site.post, pluginPost("Add web"))
	p.Write("content/notes/队列 one.iq", "Add db\n")
	p.Run("npx --no-install informerscope render content --generator hugo && hugo --minify")
	checkFigures(Open(t, serveBlog(t, p.Path("public"))+"notes/post/", blogPage), `document.body.style.color = "#eee"`)
}

func TestSnippetScriptTagInDocsify(t *testing.T) {
	p := npmtest.Install(t, "docsify", "cp")
	const tag = `<script src="informerscope/informerscope.js"></script>`
	const copying = "cp -R node_modules/informerscope/browser docs/informerscope"
	reference := clitest.Content(t, filepath.Join(Root(t), "docs/reference/generators.md"))
	if !strings.Contains(reference, tag) || !strings.Contains(reference, copying) {
		t.Error("the reference has another script tag, or another way to copy its folder")
	}
	p.Write("docs/index.html", begins+`<link rel="stylesheet" href="docsify/themes/core.min.css"><body><div id="app"></div><script>window.$docsify = {}</script><script src="docsify/docsify.min.js"></script>`+tag)
	p.Write("docs/README.md", "[Post](post.md)\n")
	post := strings.Replace(pluginPost("Add web"), "file: 队列 one.iq", "Add db", 1)
	p.Write("docs/post.md", post)
	p.Write("docs/zh.md", "这是一篇中文文章。\n\n```informerscope\nAd web\n```\n\n```informerscope\ncode: true\nAdd web\n```\n\n```informerscope\nformat: png\nAdd web\n```\n\n```informerscope\nfile: a.iq\n```\n")
	p.Run(copying + " && cp -R node_modules/docsify/dist docs/docsify")
	page := Open(t, serveBlog(t, p.Path("docs")), blogPage)
	page.Wait(`document.querySelector("a[href*='post']")`)
	if Eval[bool](page, `!!document.querySelector("iframe")`) {
		t.Error("a page without blocks loads the app")
	}
	runScript(page, followLink)
	checkFigures(page, `document.querySelector("article").style.color = "#eee"; figures().forEach((f) => f.style.color = "#eee")`)

	runScript(page, `location.hash = "#/zh"`)
	page.Wait(`figures().length === 1 && ` + figuresPlay + ` && part(0, "[lang^=zh]") && figures()[0].shadowRoot.textContent.includes("q.dirty")`)
	page.Wait(`document.querySelectorAll(".informerscope-error").length === 3`)
	errors := Eval[string](page, `[...document.querySelectorAll(".informerscope-error")].map((e) => e.textContent).join("\n")`)
	for _, want := range []string{"informerscope:1: ", "画不了 PNG", "无法读取文件夹"} {
		if !strings.Contains(errors, want) {
			t.Errorf("the errors lack %q:\n%s", want, errors)
		}
	}
}

// The steps of the guide's workflow run in a new clone of a blog, whose tarball is committed.
func TestSnippetWorkflowOfABlog(t *testing.T) {
	site, p := pluginSites["hexo"], npmtest.Install(t, "hexo", "git", "cp")
	for file, content := range site.files {
		p.Write(file, content)
	}
	p.Write(site.post, pluginPost("Add web"))
	p.Write("source/_posts/队列 one.iq", "Add db\n")
	p.Write(".gitignore", "node_modules\n")
	p.Run(`cp "$0" . && npm install --prefer-offline --no-audit ./informerscope.tgz && npm pkg set --json hexo='{}'`, npmtest.Tarball())
	p.Run(`git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm blog && git clone -q . ../clone`)
	steps := regexp.MustCompile(`- run: (.*)`).FindAllStringSubmatch(clitest.Content(t, filepath.Join(Root(t), "examples/blog/pages.yml")), -1)
	p.Remove("node_modules", "informerscope.tgz")
	for _, step := range steps {
		p.Run("cd ../clone && " + step[1])
	}
	checkFigures(Open(t, serveBlog(t, p.Path("../clone/public"))+site.page, blogPage), site.darken)
}
