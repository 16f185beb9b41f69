package posts_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/figure/post"
)

const asking = "Add a\n? who Who gets it? => W1 | none\nW1 Get"

// week has SECRET in each place where a teacher can write a note.
var week = "# Week 3 <!-- SECRET -->\n\nSECRET above the stops.\n\n## Our `<!--` bug\n\nSECRET before.\n\n" + block(asking) +
	"\nSECRET after.\n\n### SECRET heading without a block\n\n```go\n// SECRET listing\n```\n\n" +
	"<!-- SECRET\n## SECRET stop\n" + block("Add SECRET") + "-->\n\n" +
	"Later <!-- maybe\n\n## SECRET stop\n\n" + block("Add SECRET2") + "\n-->\n\n" +
	"Quiz <!-- SECRET -->\n----\n\n- SECRET item\n\n  ```informerscope\n  screen: quiz\n  ```\n\n[SECRET]: https://example.com/\n"

var figureLine = regexp.MustCompile(`(?m)^.*informerscope-figures/.*$`)

// filesWith returns the files of a folder that contain a text.
func filesWith(t *testing.T, dir, text string) (names []string) {
	t.Helper()
	must(t, filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && strings.Contains(clitest.Content(t, name), text) {
			names = append(names, name)
		}
		return err
	}))
	return names
}

func TestACopyOfAPlanHasOnlyWhatItsClassSees(t *testing.T) {
	const yaml = "---\ntitle: 'It''s #3' # SECRET\nplan: true # really\n# SECRET\nnotes: |\n  SECRET\ndescription: SECRET\ndraft: true\n---\n"
	const want = "---\ntitle: \"It's #3\"\ndraft: true\n---\n\n# Week 3\n\n## Our `<!--` bug\n\nFIGURE\n\n## Quiz\n\nFIGURE\n"
	for name, source := range map[string]string{
		"YAML":          yaml + week,
		"BOM and CRLF":  "\ufeff" + strings.ReplaceAll(yaml+week, "\n", "\r\n"),
		"CR":            strings.ReplaceAll(yaml+week, "\n", "\r"),
		"yes":           strings.Replace(yaml, "plan: true", "Plan：Yes", 1) + week,
		"TOML":          "+++\ntitle = \"It's #3\" # SECRET\ndraft = true\nnotes = 'SECRET'\n[params]\nplan = true\n+++\n" + week,
		"JSON":          `{"title": "It's #3", "plan": true, "draft": true, "notes": "SECRET"}` + "\n" + week,
		"Hexo's YAML":   strings.TrimPrefix(yaml, "---\n") + week,
		"Hexo's JSON":   "\"title\": \"It's #3\",\n\"plan\": true, \"draft\": true, \"notes\": [\"SECRET\"]\n;;;\n" + week,
		"flow style":    "---\n{title: \"It's #3\", plan: true, draft: true, notes: SECRET}\n---\n" + week,
		"a template":    strings.Replace(yaml, "draft: true", "draft: {{ .Draft }}\nplan: false\nx: a: SECRET", 1) + week,
		"Hugo's params": strings.Replace(yaml, "plan: true", "params:\n  plan: true", 1) + week,
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			put(t, "docs/week.md", source)
			put(t, "docs/no-stops.md", "---\nplan: true\n---\n\nSECRET\n")
			renderSVG(t, 0, "docs -o out", "note: docs/week.md is a class plan")
			if got := figureLine.ReplaceAllString(clitest.Content(t, "out/week.md"), "FIGURE"); got != want {
				t.Errorf("the copy is\n%s\nwant\n%s", got, want)
			}
			if names := filesWith(t, "out", "SECRET"); names != nil {
				t.Errorf("%v have notes", names)
			}
		})
	}
}

func TestAFileThatMayBeAPlanStopsRenderAndSites(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "asks.iq", asking)
	front := func(fields string) string { return "---\n" + fields + "\n---\n\nSome English text.\n\n" }
	plain := block("Add a")
	for source, want := range map[string]string{
		block("screen: Quiz"):                                  "p.md:1: this file looks like a class plan, because it has a quiz",
		front("minutes: 20") + block(asking):                   "p.md:7: this file looks like a class plan, because it has minutes",
		front("minutes: 20") + block("file: asks.iq"):          "because it has minutes",
		front("minutes: 20") + block("lesson: backoff-ladder"): "because it has minutes",
		"{\"minutes\": 20}\n" + block(asking):                  "because it has minutes",
		front("title: x\nplan: ture") + plain:                  `p.md:3: plan "ture": expected true`,
		front("plan:") + plain:                                 `plan "": expected true`,
		front("plan: false\nplan: true") + plain:               "twice",
		front("paln: true") + plain:                            `p.md:2: unknown key "paln"`,
		front("extra:\n  plan: true") + plain:                  "p.md:3: this line does not mark a plan",
		"# Week\n\n" + front("plan: true") + plain:             "p.md:4: this line does not mark a plan",
		"---\nplan: true\n\n" + plain:                          "p.md:2: this line does not mark a plan",
		"——-\nplan：true\n——-\n" + plain:                        "p.md:2: this line does not mark a plan",

		front("minutes: 5") + plain:                                               "",
		front("title: x") + block(asking):                                         "",
		front("plan: false\nminutes: 20") + block(asking) + block("screen: quiz"): "",
		front("plan: enterprise"):                                                 "",
		"Write `plan: true` at the top.\n\n```yaml\nplan: true\n```\n" + plain:    "",
	} {
		put(t, "p.md", source)
		must(t, os.RemoveAll("out"))
		if want != "" {
			renderSVG(t, 1, "p.md -o out/p.md", want)
			wantFiles(t, "out", 0)
		} else {
			renderSVG(t, 0, "p.md -o out/p.md")
			if text, _, _ := strings.Cut(source, "informerscope"); !strings.HasPrefix(clitest.Content(t, "out/p.md"), strings.TrimRight(text, "`~")) {
				t.Errorf("the copy of %q lacks its text", source)
			}
		}
		if err := refusal(t, "p.md"); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("a site refuses %q with %v, want %q", source, err, want)
		}
	}
	put(t, "p.md", front("title: x\nplan: true")+plain)
	if err := refusal(t, "p.md"); err == nil || !strings.Contains(err.Error(), "p.md:3: this file is a class plan") {
		t.Errorf("a site refuses a plan with %v", err)
	}
}

func refusal(t *testing.T, name string) error {
	t.Helper()
	folder, err := posts.NewFolder(name, post.Any)
	must(t, err)
	pages, err := folder.Pages(func(string) {})
	must(t, err)
	return pages[0].RefusePlan()
}

func TestAnEarlierCopyWithNotesIsReplacedOrNamed(t *testing.T) {
	t.Chdir(t.TempDir())
	stop := "# Week\n\n" + block(asking) + "\nSECRET\n"
	put(t, "week.md", stop)
	renderSVG(t, 0, "week.md -o out/week.md")
	renderSVG(t, 0, "week.md -o out/other.md")

	put(t, "week.md", "---\nminutes: 20\n---\n"+stop)
	renderSVG(t, 1, "week.md -o out/week.md", "out/week.md still has the notes of week.md")

	put(t, "week.md", "---\nplan: true\n---\n"+stop)
	renderSVG(t, 0, "week.md -o out/week.md", "out/other.md still has the notes of week.md")
	if names := filesWith(t, "out", "SECRET"); len(names) != 1 || filepath.Base(names[0]) != "other.md" {
		t.Errorf("%v have the notes, want only other.md", names)
	}
}
