package check

import (
	"os"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/server/cli/clitest"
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
		code, stdout, stderr := clitest.Run(t, Command(), "", strings.Fields(args)...)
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
