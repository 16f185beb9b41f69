package informerscope_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// retiredNames lists the second names of things, with the name to use. See "Names" in docs/development/extending.md.
var retiredNames = []struct {
	name    *regexp.Regexp
	use     string
	allowed []string // prefixes of the files in which the words mean something else
}{
	{name: regexp.MustCompile(`^(Opening: )?How it works$|["“]How it works|^(开场：)?工作原理$|“工作原理”`), use: "Tour (导览)"},
	{
		name: regexp.MustCompile(`(?i)\b(the|whole|interactive) course\b|^Course$`), use: "Lessons, or the lessons",
		allowed: []string{"docs/development/"}, // the package, and the section of a lesson's file
	},
	{
		name: regexp.MustCompile(`\b([Tt]he|its|[Aa]n?|informer's|whole|same|empty) store\b|^\*?store\*?$|^Store and index|\p{Han} store|(^|[^.、])store \p{Han}`),
		use:  "the cache (缓存), or client-go's type Store or Indexer",
		allowed: []string{
			"docs/development/", "docs/zh/reference/trace-format.md", // a component's role in a trace
			"internal/text/locales/program/", // a Go program's own Store, which no informer need fill
		},
	},
	{name: regexp.MustCompile(`^Resume$|\*\*Resume\*\*|^单步$|“单步”`), use: "Play (播放) or Step (下一步)"},
	{name: regexp.MustCompile(`API 服务器`), use: "API server"},
	{name: regexp.MustCompile(`事件处理器`), use: "handler"},
}

// notProse matches code, the targets of links, and the lines of a lesson that hold syntax or a search's phrases.
var notProse = regexp.MustCompile("(?s:```.*?```)|`[^`\n]*`|\\]\\([^)]*\\)|(?m:^(@@|# |phrases:|= [^\n]*\\|).*$)")

// sentencesOf returns the messages of a JSON file, or the lines of prose of another file.
func sentencesOf(t *testing.T, name string) (texts []string) {
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	if filepath.Ext(name) != ".json" {
		return strings.Split(notProse.ReplaceAllString(string(data), "_"), "\n")
	}
	var messages map[string]string
	if err := json.Unmarshal(data, &messages); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	for _, message := range messages {
		texts = append(texts, notProse.ReplaceAllString(message, "_"))
	}
	return texts
}

func TestEachThingHasOneName(t *testing.T) {
	files := strings.Fields("README.md README.zh.md scenarios/glossary.md scenarios/glossary.zh.md internal/site/words.en.json internal/site/words.zh.json")
	for folder, types := range map[string]string{"internal/text/locales": ".json", "docs": ".md", "scenarios/lessons": ".iq .md", "scenarios/exercises": ".iq .md", "scenarios/notes": ".md"} {
		err := filepath.WalkDir(folder, func(name string, _ fs.DirEntry, err error) error {
			if slices.Contains(strings.Fields(types), filepath.Ext(name)) {
				files = append(files, filepath.ToSlash(name))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, file := range files {
		for _, sentence := range sentencesOf(t, file) {
			for _, retired := range retiredNames {
				isAllowed := slices.ContainsFunc(retired.allowed, func(prefix string) bool { return strings.HasPrefix(file, prefix) })
				if found := retired.name.FindString(sentence); found != "" && !isAllowed {
					t.Errorf("%s says %q; write %s: %s", file, found, retired.use, sentence)
				}
			}
		}
	}
}
