//go:build browser && snippets

package browser

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/testing/npmtest"
)

// draftHost is a host with its own ways to keep a post out of the built site.
type draftHost struct {
	packages string
	programs []string
	files    map[string]string
	adapter  [2]string // a file of examples/adapters, and where it goes
	posts    string    // the folder of the published posts
	// drafts are posts that the host does not publish. The value is their front matter.
	drafts map[string]string
	// list tells a host that has no folder of posts which ones it publishes.
	list       func(p *npmtest.Project, published, drafts []string)
	build, out string
	withDrafts string   // a build that has the drafts too
	server     string   // a development server that has them
	draftPage  string   // on that server
	static     string   // the folder that the host publishes unchanged
	caches     []string // besides ours
}

// withCommand starts a line whose adapter runs the package's command.
const withCommand = `PATH="$PWD/node_modules/.bin:$PATH"; `

func merged(files, more map[string]string) map[string]string {
	files = maps.Clone(files)
	maps.Copy(files, more)
	return files
}

func hexoBlog(files map[string]string, adapter [2]string) draftHost {
	return draftHost{
		packages: "hexo", adapter: adapter, posts: "source/_posts", out: "public", caches: []string{".informerscope-cache"},
		files: merged(files, map[string]string{"_config.yml": "url: https://blog.example/blog\npermalink: notes/:title/\nfuture: false\n"}),
		drafts: map[string]string{
			"source/_drafts/draft.md": "", "source/_posts/off.md": "published: false\n", "source/_posts/future.md": "date: 2999-01-01\n",
			"source/later/index.md": "date: 2999-01-01\n", "source/_posts/_hidden.md": "",
		},
		build: withCommand + hexoCommand + " generate", withDrafts: withCommand + hexoCommand + " generate --draft",
		server: `env PATH="$PWD/node_modules/.bin:$PATH" ` + hexoCommand + " server --draft -i 127.0.0.1 -p $PORT", draftPage: "notes/draft/",
	}
}

func astroBlog(extension string) draftHost {
	return draftHost{
		packages: "astro", posts: "src/posts", out: "dist", static: "public", build: "npx astro build",
		server: pluginSites["astro"].server, draftPage: "draft/",
		drafts: map[string]string{"src/posts/draft" + extension: "draft: true\n", "src/posts/future.md": "when: 2999\n"},
		files: map[string]string{
			"astro.config.mjs": astroFiles["astro.config.mjs"], "src/content.config.js": astroFiles["src/content.config.js"],
			"src/pages/index.astro": "<p>Home</p>",
			"src/pages/[id].astro": `---
import { getCollection, render } from "astro:content";
export async function getStaticPaths() {
  const posts = await getCollection("posts", ({ data }) => import.meta.env.DEV || !(data.draft || data.when > 2998));
  return posts.map((post) => ({ params: { id: post.id }, props: { post } }));
}
const { Content } = await render(Astro.props.post);
---
<html lang="en"><head><meta charset="utf-8"><title>x</title></head><body><Content /></body></html>`,
		},
	}
}

const hugoRender = withCommand + "informerscope render content --generator hugo && "

var draftHosts = map[string]draftHost{
	"hexo":         hexoBlog(pluginSites["hexo"].files, [2]string{}),
	"hexo-adapter": hexoBlog(map[string]string{}, [2]string{"hexo/informerscope.js", "scripts/informerscope.js"}),
	"astro":        astroBlog(".md"),
	"astro-mdx":    astroBlog(".mdx"),
	"hugo": {
		packages: "docsify", programs: []string{"hugo"}, posts: "content/notes", out: "public",
		files:   merged(adapterSites["hugo"].files, map[string]string{"static/robots.txt": ""}),
		adapter: [2]string{"hugo/render-codeblock-informerscope.html", adapterSites["hugo"].adapter},
		drafts: map[string]string{
			"content/notes/draft.md": "draft: true\n", "content/notes/future.md": "date: 2999-01-01\n", "content/notes/expired.md": "expiryDate: 2001-01-01\n",
			"content/later/_index.md": "draft: true\ncascade: {draft: true}\n", "content/later/cascaded.md": "",
		},
		// Hugo keeps the pages of an earlier build too, unless it has this flag.
		build: hugoRender + "hugo --minify --cleanDestinationDir", withDrafts: hugoRender + "hugo -D -F -E",
		server: "hugo server -D --bind 127.0.0.1 -p $PORT", draftPage: "notes/draft/",
	},
	"vitepress": {
		packages: "vitepress", posts: "docs/notes", out: "docs/.vitepress/dist", static: "docs/public",
		build: "npx vitepress build docs", server: pluginSites["vitepress"].server, draftPage: "notes/draft.html",
		drafts: map[string]string{"docs/notes/draft.md": "draft: true\n"},
		files: map[string]string{
			// The feed's loader renders every post, also an excluded one.
			"docs/.vitepress/config.mjs": `import fs from "node:fs"; import { createContentLoader } from "vitepress"; import informerscope from "informerscope/markdown-it";
export default {
  base: "/blog/", themeConfig: { search: { provider: "local" } }, srcExclude: process.argv.includes("build") ? ["**/draft*"] : [],
  markdown: { config: (md) => md.use(informerscope) },
  async buildEnd({ outDir }) {
    const posts = await createContentLoader("notes/*.md", { render: true }).load();
    fs.writeFileSync(outDir + "/feed.json", JSON.stringify(posts.filter((post) => !post.frontmatter.draft)));
  },
};`,
			"docs/index.md": "Home\n",
		},
	},
	"docusaurus": {
		packages: "docusaurus", posts: "docs", out: "build", static: "static",
		files: merged(pluginSites["docusaurus"].files, map[string]string{
			"docs/index.md":        "Home\n",
			"docusaurus.config.js": strings.Replace(pluginSites["docusaurus"].files["docusaurus.config.js"], "routeBasePath:", `exclude: process.env.ALL ? [] : ["off*"], routeBasePath:`, 1),
		}),
		drafts: map[string]string{"docs/draft.md": "draft: true\n", "docs/off.md": ""},
		build:  "npx docusaurus build --no-minify", withDrafts: "ALL=1 npx docusaurus build --no-minify", server: pluginSites["docusaurus"].server, draftPage: "draft/",
	},
	"slidev": {
		packages: "slidev", posts: "pages", out: "dist", static: "public", files: pluginSites["slidev"].files,
		drafts: map[string]string{"pages/draft.md": "hide: true\n", "pages/off.md": "disabled: true\n"}, build: pluginSites["slidev"].build,
		list: func(p *npmtest.Project, published, drafts []string) {
			slides, _, _ := strings.Cut(pluginSites["slidev"].files["slides.md"], "---\nsrc:")
			for _, post := range slices.Concat(published, drafts) {
				slides += "---\nsrc: ./" + post + "\n---\n\n"
			}
			p.Write("slides.md", slides)
		},
	},
	"mdbook": {
		packages: "docsify", posts: "src", out: "book", adapter: [2]string{"mdbook/book.toml", "book.toml"},
		drafts: map[string]string{"src/draft.md": ""}, build: withCommand + `"` + mdBook() + `" build`,
		withDrafts: withCommand + `echo '- [Draft](draft.md)' >> src/SUMMARY.md && "` + mdBook() + `" build`,
		list: func(p *npmtest.Project, published, _ []string) {
			summary := "- [Later]()\n"
			for _, post := range published {
				summary += "- [Post](" + path.Base(post) + ")\n"
			}
			p.Write("src/SUMMARY.md", summary)
		},
	},
	"mkdocs": {
		packages: "docsify", programs: []string{"mkdocs"}, posts: "docs", out: "site", caches: []string{".informerscope-cache"},
		files: adapterSites["mkdocs"].files, adapter: [2]string{"mkdocs/informerscope.py", "informerscope.py"},
		drafts: map[string]string{"docs/.draft.md": ""}, build: withCommand + "mkdocs build",
	},
}

// blogPost returns a post whose line 7 is step, if front is empty. A figure that is not playable needs no web app.
func blogPost(front, step string, isPlayable bool) string {
	return fmt.Sprintf("---\ntitle: Post\n%s---\n\n```informerscope\nplayable: %t\n%s\n# secretcomment\nW1 Get\n```\n", front, isPlayable, step)
}

func (h draftHost) install(t *testing.T) *npmtest.Project {
	p := npmtest.Install(t, h.packages, append(h.programs, "env")...)
	for file, content := range h.files {
		p.Write(file, content)
	}
	if example, place := h.adapter[0], h.adapter[1]; example != "" {
		p.Write(place, clitest.Content(t, filepath.Join(Root(t), "examples/adapters", example)))
	}
	if h.packages == "hexo" {
		p.Run(`npm pkg set --json hexo='{}'`)
	}
	return p
}

// Every key that must not be published starts with "secret".
func TestSnippetSitesHaveExactlyTheFiguresOfTheirPages(t *testing.T) {
	for name, h := range draftHosts {
		t.Run(name, func(t *testing.T) {
			p := h.install(t)
			kept, edited, deleted := h.posts+"/kept.md", h.posts+"/edited.md", h.posts+"/deleted.md"
			drafts := slices.Sorted(maps.Keys(h.drafts))
			publish := func(posts ...string) {
				if h.list != nil {
					h.list(p, posts, drafts)
				}
			}
			p.Write(kept, blogPost("", "Add kept", false))
			p.Write(edited, blogPost("", "Add secretold", true))
			p.Write(deleted, blogPost("", "Add secretgone", true))
			for i, draft := range drafts {
				p.Write(draft, blogPost(h.drafts[draft], fmt.Sprint("Add secret", i), true))
			}
			publish(kept, edited, deleted)
			if h.withDrafts != "" {
				p.Run(h.withDrafts)
			} else {
				p.Run(h.build)
			}
			first := figureFiles(t, p.Path(h.out))
			if !slices.ContainsFunc(slices.Collect(maps.Keys(first)), func(name string) bool { return strings.HasSuffix(name, ".wasm.gz") }) {
				t.Fatal("the first build has no web app")
			}
			t.Run("development", func(t *testing.T) {
				if h.server == "" {
					t.Skip("the host's server has the same pages as its build")
				}
				blog, _ := startInProject(t, p.For(t), h.server)
				options := blogPage
				options.Allow = append(options.Allow, "Outdated Optimize Dep", "net::ERR_")
				Open(t, blog+h.draftPage, options).Wait(`figures().length === 1 && part(0, "[data-key*=secret]")`)
			})

			// The drafts do not change, so the host's cache still has them.
			p.Remove(deleted)
			p.Write(edited, blogPost("", "Add edited", false))
			for _, draft := range slices.Clone(drafts) {
				if path.Base(draft) == "_index.md" {
					continue
				}
				stem, extension := strings.TrimSuffix(draft, path.Ext(draft)), path.Ext(draft)
				p.Write(stem+"-broken"+extension, blogPost(h.drafts[draft], "Ad secrettypo", true))
				p.Write(stem+"-plan"+extension, blogPost(h.drafts[draft]+"plan: true\n", "Add secretplan", true))
				drafts = append(drafts, stem+"-broken"+extension, stem+"-plan"+extension)
			}
			publish(kept, edited)
			p.Run(h.build)
			checkExactFigures(t, p.Path(h.out), "kept", "edited")

			// Nothing records these figures, as after an upgrade or npm ci.
			p.Remove(append(h.caches, "node_modules/.cache/informerscope")...)
			const foreign = "informerscope-figures/0123456789abcdef.svg"
			if h.static != "" {
				for name, content := range first {
					p.Write(path.Join(h.static, "informerscope-figures", name), content)
				}
				p.Write(path.Join(h.static, foreign), "<svg/>")
			}
			p.Run(h.build)
			if h.static != "" {
				if p.Read(path.Join(h.static, foreign))+p.Read(path.Join(h.out, foreign)) != "<svg/><svg/>" {
					t.Error("the author's file has changed")
				}
				p.Remove(path.Join(h.static, foreign), path.Join(h.out, foreign))
			}
			checkExactFigures(t, p.Path(h.out), "kept", "edited")

			for _, c := range []struct{ post, want string }{
				{blogPost("", "Ad typo", false), "edited.md:7: "},
				{blogPost("plan: true\n", "Add a", false), "edited.md:3: this file is a class plan"},
				{"---\ntitle: Post\nplan: true\n---\n\nNotes\n", "edited.md:3: this file is a class plan"},
			} {
				p.Write(edited, c.post)
				wantFailure(t, p, h.build, c.want)
			}
		})
	}
}

// siteFiles returns the content of each file in a built site.
func siteFiles(t *testing.T, site string) map[string]string {
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS(site), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name] = clitest.Content(t, filepath.Join(site, name))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func figureFiles(t *testing.T, site string) map[string]string {
	return siteFiles(t, filepath.Join(site, "informerscope-figures"))
}

var (
	figureURL = regexp.MustCompile(`informerscope-figures/([\w.-]+\.(?:js|svg|png|gif))`)
	// A figure's first script loads these itself.
	furtherScript = regexp.MustCompile(`-(?:calls|code|narrow)\.js$`)
)

// checkExactFigures compares the figures' files in a built site with those that its other files name. The site must
// have one figure for each key, and no web app.
func checkExactFigures(t *testing.T, site string, keys ...string) {
	t.Helper()
	named, present := map[string]bool{}, map[string]bool{}
	var scripts []string
	for name, content := range siteFiles(t, site) {
		if secret := regexp.MustCompile(`secret(?:\d|old|gone|typo|plan|comment)`).FindString(content); secret != "" {
			t.Errorf("%s has %s", name, secret)
		}
		_, file, isFigure := strings.Cut(name, "informerscope-figures/")
		switch {
		case !isFigure:
			for _, match := range figureURL.FindAllStringSubmatch(content, -1) {
				named[match[1]] = true
			}
		case strings.HasPrefix(file, ".posts/") && path.Base(site) == "book": // mdBook copies the records of its chapters
		case regexp.MustCompile(`^[0-9a-f]{16}\.js$`).MatchString(file):
			present[file], scripts = true, append(scripts, content)
		default:
			present[furtherScript.ReplaceAllString(file, ".js")] = true
		}
	}
	if !maps.Equal(named, present) {
		t.Errorf("the pages name\n%q\nand the site has\n%q", slices.Sorted(maps.Keys(named)), slices.Sorted(maps.Keys(present)))
	}
	for _, key := range keys {
		if !slices.ContainsFunc(scripts, func(script string) bool { return strings.Contains(script, ">"+key+"<") }) {
			t.Errorf("no figure shows %s", key)
		}
	}
	if len(scripts) != len(keys) {
		t.Errorf("the site has %d figures, want %d", len(scripts), len(keys))
	}
}

func wantFailure(t *testing.T, p *npmtest.Project, line, want string) {
	t.Helper()
	if said, err := p.Shell(line).CombinedOutput(); err == nil || !strings.Contains(string(said), want) {
		t.Errorf("want the error %q, got %v:\n%s", want, err, said)
	}
}

func TestSnippetAstroWithoutTheIntegration(t *testing.T) {
	h := draftHosts["astro"]
	p := h.install(t)
	p.Write("src/posts/kept.md", blogPost("", "Add kept", false))
	p.Write("astro.config.mjs", `import { unified } from "@astrojs/markdown-remark"; import informerscope from "informerscope/remark";
export default { markdown: { processor: unified({ remarkPlugins: [informerscope] }) } };`)
	for range 2 { // Astro must not cache its way around the error
		wantFailure(t, p, h.build, "integrations: [informerscope()]")
	}
}

func TestSnippetAstroWithAPageOnDemand(t *testing.T) {
	h := draftHosts["astro"]
	p := h.install(t)
	p.Write("src/posts/kept.md", blogPost("", "Add kept", false))
	p.Write("src/posts/draft.md", blogPost("draft: true\n", "Add secret1", false))
	p.Write("src/pages/now.astro", "---\nimport { getCollection } from \"astro:content\";\nexport const prerender = false;\n---\n"+`<p>{(await getCollection("posts")).length}</p>`)
	configure := func(options string) {
		p.Write("astro.config.mjs", `import { unified } from "@astrojs/markdown-remark"; import node from "@astrojs/node"; import informerscope from "informerscope/astro";
export default { adapter: node({ mode: "standalone" }), integrations: [informerscope(`+options+`)], markdown: { processor: unified() } };`)
	}
	configure("")
	wantFailure(t, p, h.build, "src/pages/now.astro: a page that is rendered on demand")
	configure("{ onDemand: false }")
	p.Run(h.build)
	checkExactFigures(t, p.Path("dist/client"), "kept")
	configure("{ onDemand: true }")
	p.Run(h.build)
	if scripts, _ := filepath.Glob(p.Path("dist/client/informerscope-figures/????????????????.js")); len(scripts) != 2 {
		t.Errorf("the site has the figures %q", scripts)
	}
}

func TestSnippetVitePressWithAnIncludedPlan(t *testing.T) {
	h := draftHosts["vitepress"]
	p := h.install(t)
	p.Write("docs/notes/draft.md", "---\ndraft: true\nplan: true\n---\n\nNotes\n")
	p.Write("docs/index.md", "<!--@include: ./notes/draft.md-->\n")
	wantFailure(t, p, h.build, "draft.md:3: this file is a class plan")
}

func TestSnippetHexoWithAnUnlistedPost(t *testing.T) {
	for _, name := range []string{"hexo", "hexo-adapter"} {
		t.Run(name, func(t *testing.T) {
			h := draftHosts[name]
			p := h.install(t)
			p.Write("scripts/unlist.js", `hexo.extend.generator.register("unlisted", () =>
				hexo.model("Post").find({ unlisted: true }).map((post) => ({ path: post.path, layout: "post", data: post })));`)
			p.Write("source/_posts/kept.md", blogPost("", "Add kept", false))
			p.Write("source/_drafts/kept.md", blogPost("", "Add secret1", true)) // it has the same path
			p.Write("source/_posts/unlisted.md", blogPost("published: false\nunlisted: true\n", "Add unlisted", false))
			p.Run(h.build)
			checkExactFigures(t, p.Path(h.out), "kept", "unlisted")
			if name == "hexo" {
				p.Remove("db.json")
				p.Write("source/_posts/kept.md", blogPost("", "Add edited", false))
				p.Run(h.build)
				checkExactFigures(t, p.Path(h.out), "edited", "unlisted")
			}
		})
	}
}

func TestSnippetJekyllWithADraft(t *testing.T) {
	const finishing = `node -e 'require("informerscope/finish")("_site")'`
	if !strings.Contains(clitest.Content(t, filepath.Join(Root(t), "docs/reference/generators.md")), finishing) {
		t.Error("the reference has another line")
	}
	p := npmtest.Install(t, "docsify", "jekyll")
	p.Write("posts/2020-01-01-kept.md", blogPost("", "Add kept", false))
	p.Write("posts/2020-01-01-draft.md", blogPost("published: false\n", "Add secret1", true))
	p.Write("posts/2999-01-01-future.md", blogPost("", "Add secret2", true))
	p.Run(withCommand + "informerscope render posts/ -o site/_posts/ --assets-dir site/assets --assets-url /blog/assets && jekyll build -s site && " + finishing)
	checkExactFigures(t, p.Path("_site"), "kept")
}
