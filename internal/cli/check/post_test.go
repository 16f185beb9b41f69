package check

import (
	"embed"
	"os"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
)

func TestCheckReadsEveryBlockOfAPost(t *testing.T) {
	t.Chdir(t.TempDir())
	const source = `# Title
~~~informerscope
Add a
~~~
~~~informerscope
alt: A wrong assertion
Add a
----
q=[b]
~~~
~~~informerscope
figure: workqueue
step: 99
~~~
~~~informerscope
lesson: two-fifos
~~~
~~~informerscope
engine: classic
create a
~~~
`
	for name, content := range map[string]string{"p.md": source, "README.md": "Run informerscope."} {
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range []string{"check p.md", "check .", "check --update p.md"} {
		code, stdout, stderr := clitest.Run(t, Command(embed.FS{}), "", strings.Fields(args)...)
		for _, want := range []string{"ok    p.md:2 ", "FAIL  p.md:5\n", "p.md:9: after step 1", "FAIL  p.md:13: step", "ok    p.md:15 ", "1 step on classic\n", "2 of 5"} {
			if code != 1 || !strings.Contains(stdout+stderr, want) {
				t.Errorf("%s = %d, without %q:\n%s%s", args, code, want, stdout, stderr)
			}
		}
	}
	if clitest.Content(t, "p.md") != source {
		t.Error("the post has changed")
	}
}

func TestCheckFailsForALinkToAMissingStep(t *testing.T) {
	t.Chdir(t.TempDir())
	const figures = "\n\nThis text makes the post an English one.\n\n## Retry policy\n\n## Other {#retry-other}\n\n" +
		"~~~informerscope\nid: retry\nto: 2\n\nAdd a\nW1 Get\n@taken Taken.\nW1 Done\n@done Done.\n~~~\n\n" +
		"~~~informerscope\nid: retry-tour\nscreen: tour\n~~~\n\n~~~informerscope\nid: 重试\nfigure: workqueue\n~~~\n"
	for text, want := range map[string]string{
		"[a](#retry) [b](#retry-taken) [c](#retry-1) [d](#retry-last) [e](#retry-tour) [f](#retry-tour-with) [g](#%E9%87%8D%E8%AF%95-2)": "",
		"[heading](#retry-policy), [own](#retry-other), [other page](a.md#retry-x), [other place](#retrying), `[code](#retry-x)`":        "",
		"One\n[typo](#retry-takne)":                                        `p.md:2: the link #retry-takne leads nowhere, because the figure retry has no step "takne" (did you mean "taken"?)`,
		"[after the range](#retry-done)":                                   "p.md:1: the link #retry-done",
		"[number][n]\n\n[n]: #retry-9":                                     "p.md:1: the link #retry-9",
		`A <a href="#retry-tour-dirty">stop</a>`:                           "expected without, with, 1, 2 or last",
		"[第九步](#重试-99)，这是中文的文章。":                                           "链接 #重试-99 无效",
		"[a](#retry-1)\n\n~~~informerscope\nid: retry\nAdd b\nW1 Get\n~~~": "the block on line 3 has the id retry too",
	} {
		if err := os.WriteFile("p.md", []byte(text+figures), 0o644); err != nil {
			t.Fatal(err)
		}
		code, stdout, stderr := clitest.Run(t, Command(embed.FS{}), "", "check", "p.md")
		if (code == 0) != (want == "") || !strings.Contains(stdout, want) {
			t.Errorf("%q: exit code %d, want %q:\n%s%s", text, code, want, stdout, stderr)
		}
	}
}

func TestCheckTestsAPlanAsAClassWouldRunIt(t *testing.T) {
	t.Chdir(t.TempDir())
	const quiz, lesson = "~~~informerscope\nscreen: quiz\n~~~\n", "~~~informerscope\nlesson: backoff-ladder\n~~~\n"
	for source, want := range map[string]string{
		"---\nplan: true\n---\n" + lesson: "ok    p.md  a class plan; stops: 1",
		"---\nplan: ture\n---\n" + lesson: `FAIL  p.md:2: plan "ture"`,
		"---\nplan: true\n---\nNotes\n":   "FAIL  p.md:1: the plan has no stops",
		// A class would refuse these minutes and this quiz.
		"---\nminutes: 0.5\n---\n~~~informerscope\nAdd a\n~~~\n": "ok    p.md:4",
		"---\nplan: false\n---\n" + quiz:                         "ok    p.md:4",
		lesson + quiz:                                            "ok    p.md  a class plan; stops: 2",
		quiz + lesson:                                            "FAIL  p.md:2: a quiz repeats the questions of the stops above it",
		"~~~informerscope\nAd a\n~~~\n" + quiz:                   "FAIL  p.md:2: unknown verb",
	} {
		if err := os.WriteFile("p.md", []byte(source), 0o644); err != nil {
			t.Fatal(err)
		}
		code, out, _ := clitest.Run(t, Command(embed.FS{}), "", "check", "--update", "p.md")
		if strings.Count(out, want) != 1 || (code == 0) != strings.HasPrefix(want, "ok") {
			t.Errorf("%q: exit code %d with\n%s\nwant %q once", source, code, out, want)
		}
	}
}
