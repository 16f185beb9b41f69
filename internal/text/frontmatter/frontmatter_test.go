package frontmatter

import (
	"slices"
	"strings"
	"testing"
)

func yamlMatter(lines string) string { return "---\n" + lines + "\n---" }
func tomlMatter(lines string) string { return "+++\n" + lines + "\n+++" }

func TestATitleIsReadAsItsFormatSays(t *testing.T) {
	for front, want := range map[string]string{
		yamlMatter("title: >-\n  Week\n  three"):                    "Week three",
		yamlMatter("title:\n  Week\n  three"):                       "Week three",
		yamlMatter("title: 'It''s week 3' # note"):                  "It's week 3",
		yamlMatter(`title: "A \"key\" \u961f"`):                     `A "key" 队`,
		yamlMatter("title: 1.10"):                                   "1.10",
		yamlMatter("title: No"):                                     "No",
		yamlMatter(`title: "null"`):                                 "null",
		yamlMatter("name: &n Queues\nTitle: *n"):                    "Queues",
		yamlMatter("first name: x\ntitle: a"):                       "a",
		yamlMatter("{title: a, b: c}"):                              "a",
		yamlMatter("  title: a\n  b: c"):                            "a",
		yamlMatter("title: a\nparams:\n  title: b"):                 "a",
		yamlMatter("cover:\n  title: b\nnotes: |\n  title: c"):      "",
		yamlMatter("# only a comment"):                              "",
		"title: a\ntags:\n- b\n---":                                 "a",
		tomlMatter("title = \"\"\"\nWeek \\\n  three\"\"\" # note"): "Week three",
		tomlMatter("title = 'a\\b'\n[[resources]]\ntitle = 'c'"):    `a\b`,
		tomlMatter("notes = '''\ntitle = 'c'\n'''"):                 "",
		tomlMatter("params = {title = 'a'}"):                        "a",
		tomlMatter("extra.title = 'a'"):                             "a",
		`{"title": "a\u0020b", "params": {"title": "c"}}`:           "a b",
		"\"title\": \"a\",\n\"tags\": [1]\n;;;":                     "a",

		// No parser accepts these.
		yamlMatter("title: Week 3: queues # note"):        "Week 3: queues",
		yamlMatter("title: [WIP] `Add`"):                  "[WIP] `Add`",
		yamlMatter("title: 'It's #3' # note"):             "It's #3",
		yamlMatter("title：第三周: 队列"):                       "第三周: 队列",
		yamlMatter("title:a\nb:c"):                        "a",
		yamlMatter("title = \"a\""):                       "a",
		yamlMatter("title: a\ntitle: b"):                  "b",
		yamlMatter("x: a: b\ntitle: >-\n  a\n  b\ny: @c"): "a b",
		tomlMatter("title: a"):                            "a",
		tomlMatter("x = {{ .X }}\ntitle = 'a'\ny = ["):    "a",
	} {
		for _, lineBreak := range []string{"\n", "\r\n"} {
			front := strings.ReplaceAll(front, "\n", lineBreak)
			m := Read(front + lineBreak + "Text" + lineBreak + "---" + lineBreak)
			if got := m.Get("title").Text; got != want || strings.TrimSpace(m.Source) != front {
				t.Errorf("%q has the title %q in %q, want %q", front, got, m.Source, want)
			}
		}
	}
}

func TestNoMistakeHidesAKey(t *testing.T) {
	for _, front := range []string{
		yamlMatter("date: {{ .Date }}\ndraft: true"),
		yamlMatter("{% if x %}\n  draft: true\n{% endif %}"),
		yamlMatter("a: b\n{{ if .X }}draft: true\n{{ end }}"),
		yamlMatter("draft: true\ndraft: false"),
		yamlMatter("draft: false\ndraft: true\ndraft: false"),
		yamlMatter("params: {draft: true, draft: false}"),
		yamlMatter("params:\n\tdraft: true"),
		yamlMatter("title: \"open\ndraft: true"),
		yamlMatter("base: &b {draft: true, x: 1}\n<<: *b\nx: 2"),
		tomlMatter("draft = true\ndraft = false"),
		tomlMatter("[taxonomies]\ntags = []\ndraft = true"),
		tomlMatter("notes = \"\"\"open\ndraft = true"),
		tomlMatter("# note\n[params]\nx = \ndraft = true"),
		`{"draft": true, "draft": false}`,
		"\"date\": {{ date }}, \"draft\": true,\n\"x\": 1\n;;;",
	} {
		if values := Read(front + "\n").All("draft"); !slices.Contains(values, Value{Text: "true"}) {
			t.Errorf("%q has the values %v", front, values)
		}
	}
}

func TestTextIsNoFrontMatter(t *testing.T) {
	for _, text := range []string{"", "---\n\nSome text.\n\n---\n", "---\ntitle: a\n", "Goal: queues\n---\n", "{{< note >}}\n", "# A\n---\na: b\n---\n"} {
		if m := Read(text); m.Source != "" {
			t.Errorf("%q has the front matter %q", text, m.Source)
		}
	}
}

func TestLine(t *testing.T) {
	if got := Read("\n" + yamlMatter("title: ten minutes: a talk\nMinutes: 5")).Line("minutes"); got != 4 {
		t.Errorf("got line %d, want 4", got)
	}
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{yamlMatter("a: &a [b]\nparams:\n  c: *a"), tomlMatter("[a.b]\nc = [{d = 1}] # e"), `{"params": {"a": [[]]}}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if m := Read(text); !strings.HasPrefix(text, m.Source) {
			t.Errorf("%q has the front matter %q", text, m.Source)
		}
	})
}
