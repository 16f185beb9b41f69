package plan_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/screen/plan"
)

func withMargin(margin, lines string) string {
	return margin + strings.ReplaceAll(strings.TrimSuffix(lines, "\n"), "\n", "\n"+margin) + "\n"
}

func stopNames(p *plan.Plan) string {
	var names []string
	for _, s := range p.Stops {
		names = append(names, s.Name)
	}
	return strings.Join(names, ", ")
}

func TestTextBetweenStopsNeitherAddsNorHidesOne(t *testing.T) {
	one := block("Add a")
	for _, between := range []string{
		"<present the slide first>\n", "<preview>\n\n", "<img src=a.png>\n", "<details>\n<summary>Why</summary>\n", "<script> is no tag here.\n\n",
		"To write one:\n\n" + withMargin("    ", one), withMargin("\t", "## Example\n"+one), "- item\n\n" + withMargin("       ", one),
		"<pre>\n## Example\n" + one + "</pre>\n", "<textarea>\n" + one + "</textarea>\n", "{% codeblock %}\n" + one + "{% endcodeblock %}\n",
		"~~~md\n## Example\n" + one + "~~~\n", "```md\n" + withMargin("    ", one) + "```\n", "> ```go\n> x := 1\n\n", "- ```go\n  x := 1\n\n",
		"```go\nx := 1\n    ```\n", "- item\n  <!--\n## Off\n" + one + "-->\n", "`<!--` starts a comment.\n", "Text[^n]\n\n[^n]: Note\n\n",
	} {
		for _, lineBreak := range []string{"\n", "\r\n"} {
			source := strings.ReplaceAll("## A\n"+one+"\n"+between+"## B\n"+one+"\nC\n-----\n"+one, "\n", lineBreak)
			if got := stopNames(read(t, source)); got != "A, B, C" {
				t.Errorf("with %q, the stops are %s", between, got)
			}
		}
	}
}

func TestABlockIsAStopWhereverItStands(t *testing.T) {
	one := block("Add a\nW1 Get")
	for _, placed := range []string{
		one, "~~~informerscope\nAdd a\nW1 Get\n~~~~\n", withMargin("> ", one), withMargin("> > ", one), "1. item\n\n" + withMargin("   ", one),
		"- a\n  - b\n" + withMargin("    ", one), "> - item\n" + withMargin(">   ", one), "<div>\n" + one + "</div>\n", "Text\n" + withMargin("    ", one),
		// CommonMark would end these blocks elsewhere.
		"- item\n  ```informerscope\nAdd a\nW1 Get\n  ```\n", "- ```informerscope\nAdd a\nW1 Get\n```\n", "> ```informerscope\nAdd a\nW1 Get\n```\n",
		"```informerscope\nAdd a\nW1 Get\n    ```\n", "```informerscope\nAdd a\nW1 Get\n```\u3000\n",
	} {
		p := read(t, "## A\n\n"+placed+"\n## B\n\n"+placed)
		if got := stopNames(p); got != "A, B" || p.Stops[1].File.Text != "title: B\nAdd a\nW1 Get\n" {
			t.Errorf("%q gives the stops %s, and the first has %q", placed, got, p.Stops[0].File.Text)
		}
	}
}

func TestWhichHeadingNamesAStop(t *testing.T) {
	for above, want := range map[string]string{
		"## B ##\n": "B", "## C#\n": "C#", "   ## B {#id}\n": "B", "##\u3000队列\n": "队列", "B\n=\n": "B", " B \n  ---\n": "B",
		// These are notes, and a stop's name is public.
		"> ## Tip\n\n": "A", "- ## Tip\n\n": "A", "One\nTwo\n---\n": "A", "Ask\n-\n\n": "A", "- Ask\n---\n": "A", "    ## Tip\n": "A", "#3 is next\n": "A", "##\n": "A",
		"## B\n\nAsk Bob\n---\n": "B", "### B\r\n\r\nAsk Bob\r\n--- \r\n\r\n": "B",
	} {
		if got := stopNames(read(t, "# T\n\n# A\n\n"+above+block("Add a"))); got != want {
			t.Errorf("below %q, the stop is %q, want %q", above, got, want)
		}
	}
}

func TestTitleAndMinutes(t *testing.T) {
	for front, want := range map[string]plan.Plan{
		"---\ntitle: >\n  Week\n  three\nminutes: 1h\n---":       {Title: "Week three", Minutes: 60},
		"---\ntitle: 'It''s week 3'\nminutes: 45 mins # c\n---":  {Title: "It's week 3", Minutes: 45},
		"---\ntitle: Week 3: queues\nminutes: \"45\"\n---":       {Title: "Week 3: queues", Minutes: 45},
		"---\ntitle: |\n  a\n  b\nminutes: 45m\nminutes: 9\n---": {Title: "a b", Minutes: 9},
		"---\nminutes:\n---":            {Title: "week3"},
		`{"title": "a", "minutes": 20}`: {Title: "a", Minutes: 20},
	} {
		if p := read(t, front+"\n"+block("Add a")); p.Title != want.Title || p.Minutes != want.Minutes || p.About != "" {
			t.Errorf("%q gives %q of %d minutes, about %q", front, p.Title, p.Minutes, p.About)
		}
	}
	for _, minutes := range []string{"45s", "90 seconds", "45 units", "0", "1.5", "[45]", "2 days"} {
		_, err := plan.Read(plan.Source{Name: "a.md", Text: "---\nplan: true\nminutes: " + minutes + "\n---\n" + block("Add a"), Lang: "en"})
		if err == nil || !strings.HasPrefix(err.Error(), "a.md:3: minutes") {
			t.Errorf("%s: got %v", minutes, err)
		}
	}
}

func TestAPlanCanBeInUTF16(t *testing.T) {
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(week)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := read(t, wide).JSON(), read(t, week).JSON(); got != want {
		t.Errorf("got\n%s, want\n%s", got, want)
	}
	// Without its mark it is still a plan, so that the error names the cause.
	for _, source := range []string{wide, wide[2:]} {
		if n, hasText := plan.CountBlocks("a.md", source); n != 3 || !hasText {
			t.Errorf("got %d blocks, with text: %t", n, hasText)
		}
	}
}

func TestTheOutlineOfARandomPlanHasEachLineOnce(t *testing.T) {
	margins := []string{"", "", "", "> ", "- ", "  ", "    ", "\t", "10.  ", ": ", "[^a]: "}
	contents := []string{"```informerscope", "```", "~~~", "Add a", "", "", "---", "===", "## A", "!!! note", "<pre>", "</pre>", "<!--", "-->"}
	for seed := range uint64(5000) {
		random, lines := rand.New(rand.NewPCG(seed, 0)), make([]string, 10)
		for i := range lines {
			lines[i] = margins[random.IntN(len(margins))] + contents[random.IntN(len(contents))]
		}
		source := "Text\n" + strings.Join(lines, "\n")
		next := 1
		for _, p := range post.ReadOutline("a.md", source).Parts {
			isUnderline := p.Line == next+1 && strings.Trim(lines[next-2], " \t-=") == ""
			if p.Line != next && !isUnderline {
				t.Fatalf("seed %d: a part of %q starts at line %d, want %d", seed, source, p.Line, next)
			}
			next = p.Line + 1 + strings.Count(p.Text, "\n")
		}
		plan.NotesView(source)
	}
}
