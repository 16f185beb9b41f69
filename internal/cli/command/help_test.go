package command

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestHelpListsServeFirst(t *testing.T) {
	_, help, _ := command(t, "", "--help")
	var names []string
	for _, m := range regexp.MustCompile(`(?m)^  ([a-z]+)  +[A-Z]`).FindAllStringSubmatch(help, -1) {
		names = append(names, m[1])
	}
	const want = "serve play render check explore site watch why record run build analyze open export completion help version"
	if got := strings.Join(names, " "); got != want {
		t.Errorf("the help lists %s, want %s", got, want)
	}
}

func TestHelpShowsBothFormsOfWhy(t *testing.T) {
	expect(t, map[string]string{
		"--help":     "0 state in a cluster, or its reconciles in a recording",
		"why --help": "0 Usage:\n  informerscope why (KIND/NAME | -n NAMESPACE | RECORDING [KEY])",
	})
}

func TestHelpAndReferenceDescribeTheSameFiles(t *testing.T) {
	pages := docs(t)
	row := func(page, writer string) string {
		return regexp.MustCompile("(?m)^\\| `" + writer + "` .*").FindString(pages[page])
	}
	words := func(text string) string {
		return strings.Join(regexp.MustCompile(`[a-z-]+`).FindAllString(strings.ToLower(text), -1), " ")
	}
	code := regexp.MustCompile("`[^`]+`")
	for _, writer := range []string{"record", "watch -o", "run"} {
		english, chinese := row("docs/reference/cli.md", writer), row("docs/zh/reference/cli.md", writer)
		if english == "" || !slices.Equal(code.FindAllString(english, -1), code.FindAllString(chinese, -1)) {
			t.Errorf("the rows of %s must name the same commands:\n%s\n%s", writer, english, chinese)
		}
		for _, name := range []string{"record", "watch", "run"} {
			if _, help, _ := command(t, "", name, "--help"); !strings.Contains(words(help), words(english)) {
				t.Errorf("%s --help lacks this row of the reference: %s", name, english)
			}
		}
	}
}
