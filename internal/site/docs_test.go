package site

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/core/workqueue"
	"github.com/informerscope/informerscope/internal/cli/loadscript"
	appfiles "github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

// texts returns the pages of the manual by path, with their generated sections emptied.
func texts(t *testing.T) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := fs.WalkDir(informerscope.Docs, "docs", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".md" {
			return err
		}
		text, err := informerscope.Docs.ReadFile(name)
		all[name] = generatedSection.ReplaceAllString(string(text), "$1\n"+endGenerated)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// blocks are the texts between ``` and what stands behind the first of them.
var blocks = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")

// Every user page is published and indexed, and every section template is used.
func TestEveryTextIsAPage(t *testing.T) {
	all, used := texts(t), map[string]bool{"": true, "reference.tmpl": true, "rows": true, "flagList": true}
	for name, text := range all {
		for _, m := range generatedSection.FindAllStringSubmatch(text, -1) {
			used[m[2]] = true
		}
		file := strings.TrimPrefix(strings.TrimPrefix(name, "docs/"), "zh/")
		if file == "README.md" {
			continue
		}
		if index := strings.TrimSuffix(name, file) + "README.md"; !strings.Contains(all[index], "("+file+")") {
			t.Errorf("%s does not link to %s", index, name)
		}
		if path.Dir(file) != "development" && !slices.ContainsFunc(docPages, func(d docPage) bool { return d.file == file }) {
			t.Errorf("%s is not published; add it to docPages", name)
		}
	}
	for _, section := range sectionTemplates.Templates() {
		if !used[section.Name()] {
			t.Errorf("no page has the generated section %q", section.Name())
		}
	}
}

// What a page shows as a scenario is one that holds.
func TestScenariosInTheDocsHold(t *testing.T) {
	n := 0
	for name, text := range texts(t) {
		for _, m := range blocks.FindAllStringSubmatch(text, -1) {
			switch m[1] {
			case "iq":
				if loadfile.Is(m[2]) {
					if _, err := loadscript.Read(name, m[2], "en"); err != nil {
						t.Error(err)
					}
					continue
				}
				l, err := scenarios.Parse(name, m[2])
				if err != nil {
					t.Error(err)
				} else if bad := l.Check(); bad != nil {
					t.Error(bad)
				}
				n++
			case "exercise":
				x, err := scenarios.ParseExercise(name, m[2])
				if err != nil {
					t.Error(err)
				} else if bad := slices.Concat(x.Check(), x.Unfair()); bad != nil {
					t.Error(bad)
				}
				n++
			}
		}
	}
	if n < 2 {
		t.Errorf("only %d scenarios were found", n)
	}
}

// The calls of Example_trace produce a file that the web app opens.
func TestTheTraceInTheDocsCanBeOpened(t *testing.T) {
	seen := workqueue.NewTrace(1 << 16)
	queue := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[string]{Name: "web", Trace: seen})
	defer queue.ShutDown()
	queue.Add("default/web")
	key, _ := queue.Get()
	queue.Done(key)

	recorder := trace.New(0)
	seen.Drain(recorder)
	var file strings.Builder
	if err := recorder.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	if _, err := appfiles.ReadFile("web.jsonl", file.String(), nil); err != nil {
		t.Error(err)
	}
}

// A hash in the docs says what the page understands, of lessons and exercises that are there.
func TestLinksIntoTheProgramAreUnderstood(t *testing.T) {
	keys := []string{"token"}
	for _, p := range route.Params() {
		keys = append(keys, p.Name)
	}
	found := regexp.MustCompile("(?:v1/|`)#([a-z]+[=&`][^\\s\"`)]*)")
	n := 0
	for name, text := range texts(t) {
		for _, m := range found.FindAllStringSubmatch(text, -1) {
			hash := strings.TrimSuffix(m[1], "`")
			if strings.Contains(hash, "…") {
				continue
			}
			n++
			h, problems := route.Parse(hash)
			for _, p := range problems {
				t.Errorf("%s: #%s: %s=%s", name, hash, p.Name, p.Value)
			}
			for part := range strings.SplitSeq(hash, "&") {
				key, _, _ := strings.Cut(part, "=")
				own, hasPage := strings.CutPrefix(key, h.Page+".")
				isOwn := hasPage && slices.Contains(route.PageOf(h.Page).Params, own)
				if !isOwn && !slices.Contains(keys, key) {
					t.Errorf("%s: #%s: there is no key %q", name, hash, key)
				}
			}
			if h.Lesson != "" && scenarios.Find(h.Lesson) == nil {
				t.Errorf("%s: #%s: there is no lesson %q", name, hash, h.Lesson)
			}
			if h.Exercise != "" && scenarios.ExerciseNamed(h.Exercise) == nil {
				t.Errorf("%s: #%s: there is no exercise %q", name, hash, h.Exercise)
			}
		}
	}
	if n < 5 {
		t.Errorf("only %d hashes were found", n)
	}
}

// A key that the docs name in code is one that the page takes, an op one that a trace has, and a lesson's
// page one that there is.
func TestTheDocsNameWhatIsThere(t *testing.T) {
	var names []string
	for _, g := range (reference{page{Lang: "en"}}).Keys() {
		for _, r := range g.Rows {
			names = append(names, r.Keys...)
		}
	}
	names = append(names, "1", "2", "3", "4", "5", "6") // printed as 1…4 and 1…6

	// trace.Ops omits the ops of format 2.
	for op := range 256 {
		names = append(names, trace.Op(op).String())
	}
	viewerKeys := []string{"W", "0"} // the recording viewer has its own shortcuts
	shaped := regexp.MustCompile("`([A-Z0-9?]|Space|Esc|PgUp|PgDn|(?:Alt|Shift|Ctrl) \\S+|(?:queue|fifo|store|handler|reflector|server|worker)\\.[a-z]+)`")
	lesson := regexp.MustCompile(`\bs/([a-z0-9-]+)/`)
	for name, text := range texts(t) {
		text = blocks.ReplaceAllString(text, "")
		for _, m := range shaped.FindAllStringSubmatch(text, -1) {
			inViewer := path.Base(name) == "viewer.md" && slices.Contains(viewerKeys, m[1])
			if !inViewer && !slices.Contains(names, m[1]) {
				t.Errorf("%s: there is no key and no op %q", name, m[1])
			}
		}
		for _, m := range lesson.FindAllStringSubmatch(text, -1) {
			if l := scenarios.Find(m[1]); m[1] != "my-lesson" && (l == nil || l.ID != m[1]) { // the example of a user's lesson
				t.Errorf("%s: there is no lesson %q", name, m[1])
			}
		}
	}
}

// The reference has all that there is, in each language that it is written in.
func TestTheReferenceIsWhole(t *testing.T) {
	tree := madeSite(t)
	has := func(page string, what ...string) {
		t.Helper()
		for _, w := range what {
			if !strings.Contains(string(tree.Get(page)), w) {
				t.Errorf("%s lacks %s", page, w)
			}
		}
	}
	for _, v := range sim.Verbs() {
		has("docs/scenarios.html", "<code>"+v.Form()[:strings.IndexAny(v.Form()+" ", " (")])
	}
	for _, h := range scenarios.Headers() {
		has("docs/scenarios.html", "<code>"+h.Key+": ")
	}
	for _, op := range trace.Ops() {
		has("docs/trace.html", "<code>"+op.String()+"</code>")
	}
	for _, p := range route.Params() {
		has("docs/links.html", "<code>"+p.Name+"</code>")
	}
	for _, term := range scenarios.Glossary() {
		has("docs/glossary.html", `id="`+term.ID+`"`)
		has("zh/docs/glossary.html", `id="`+term.ID+`"`, term.Names("zh")[0])
	}
	has("docs/commands.html", "informerscope site -o DIR [flags]", "--scenarios folder")
	has("zh/docs/keys.html", "<kbd>空格</kbd>")
}

// What is wider than a page can be scrolled by the keyboard; in a cell it wraps.
func TestCodeOfTheDocsCanBeScrolled(t *testing.T) {
	tree, n := madeSite(t), 0
	for _, name := range tree.Names() {
		if page := string(tree.Get(name)); strings.Contains(name, "docs/") && path.Ext(name) == ".html" {
			n += strings.Count(page, `<pre tabindex="0">`)
			if bare := strings.Count(page, "<pre>") - strings.Count(page, "<td><pre>"); bare != 0 || strings.Contains(page, "<table>") {
				t.Errorf("%s: %d blocks of code, or a table, cannot be reached by the keyboard", name, bare)
			}
		}
	}
	if n < 20 {
		t.Errorf("only %d blocks were found", n)
	}
}

// Chinese texts are held to what lessons are held to: their words, punctuation and length.
func TestChineseTextsReadAsTheLessonsDo(t *testing.T) {
	hidden := regexp.MustCompile("<a id=\"[^\"]*\"></a>|`[^`]*`|\\]\\([^)]*\\)|!\\[|[\\[*]|(?m)^(?:#+|-|[{|]).? ?")
	all := texts(t)
	for _, name := range []string{"README.zh.md", "CHANGELOG.zh.md", "SECURITY.zh.md"} {
		text, err := fs.ReadFile(repository, name)
		if err != nil {
			t.Fatal(err)
		}
		all[name] = string(text)
	}
	for name, text := range all {
		if !strings.HasPrefix(name, "docs/zh/") && !strings.HasSuffix(name, ".zh.md") {
			continue
		}
		for paragraph := range strings.SplitSeq(blocks.ReplaceAllString(text, ""), "\n") {
			if strings.HasPrefix(paragraph, "<!--") {
				continue
			}
			plain := hidden.ReplaceAllStringFunc(paragraph, func(s string) string {
				if strings.HasPrefix(s, "`") {
					return "x"
				}
				return ""
			})
			for _, fault := range scenarios.ChineseFaults(plain) {
				t.Errorf("%s: %s\n%s", name, fault, paragraph)
			}
		}
	}
}

// Each key of a link is explained in Chinese, with every value and number that the English text names.
func TestKeysOfALinkAreExplainedInChinese(t *testing.T) {
	zh := reference{page{Lang: "zh"}}.Params()
	names := regexp.MustCompile(`\b[a-z]+[:-][a-z0-9|.-]+[a-z0-9]|\b[0-9][0-9a-z.]*[0-9a-z]|\b[0-9]`)
	values := regexp.MustCompile(`[a-z]+[a-z0-9:|-]*[a-z0-9]`)
	for i, p := range route.Params() {
		if zh[i].Means == p.Means {
			t.Errorf("words.zh.json lacks param.%s: %s", p.Name, p.Means)
		}
		for _, name := range names.FindAllString(strings.NewReplacer("what-if", "", "comma-separated", "").Replace(p.Means), -1) {
			if !strings.Contains(zh[i].Means, name) {
				t.Errorf("param.%s does not name %s: %s", p.Name, name, zh[i].Means)
			}
		}
		for _, fault := range scenarios.ChineseFaults(values.ReplaceAllString(zh[i].Means, "x")) {
			t.Errorf("param.%s: %s: %s", p.Name, fault, zh[i].Means)
		}
	}
}

var renderInChinese = regexp.MustCompile(`(?m)^(informerscope (?:render|run --figure) .*) --lang zh`)

// Only the English examples are run, so translations must have the same code and generated sections.
// A command that draws differs by --lang zh, which the tests of internal/cli/render require of render.
func TestDocsShowTheSameCodeInEachLanguage(t *testing.T) {
	all := texts(t)
	if n := len(blocks.FindAllString(all["docs/zh/guides/hosting.md"], -1)); n < 4 {
		t.Errorf("the Chinese hosting page has %d code blocks, want at least 4", n)
	}
	for _, d := range docPages {
		translation, ok := all[d.source("zh")]
		translation = renderInChinese.ReplaceAllString(translation, "$1")
		for _, part := range []*regexp.Regexp{blocks, generatedSection} {
			if en, zh := part.FindAllString(all[d.source("en")], -1), part.FindAllString(translation, -1); ok && !slices.Equal(en, zh) {
				t.Errorf("%s shows\n%s\nwant\n%s", d.source("zh"), strings.Join(zh, "\n"), strings.Join(en, "\n"))
			}
		}
	}
}
