package site_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/command"
	"github.com/informerscope/informerscope/internal/cli/sitecmd"
	"github.com/informerscope/informerscope/internal/site"
	"github.com/informerscope/informerscope/internal/site/flaghelp"
	"github.com/informerscope/informerscope/internal/testing/golden"
)

func init() {
	site.Command, site.Write, site.FlagGroups = sitecmd.Command, sitecmd.Write, sitecmd.FlagGroups
}

func TestDocsAreCurrent(t *testing.T) {
	for file, want := range site.CurrentDocs(t, command.Root()) {
		if !strings.Contains(want, "<!-- generated: ") {
			continue // make docs updates such a page from another package, at the same time
		}
		if golden.Was(t, filepath.Join("..", "..", file), want) != want {
			t.Errorf("%s has an outdated generated section; run make docs", file)
		}
	}
}

func TestGeneratedSectionsLackNoText(t *testing.T) {
	docs := site.CurrentDocs(t, command.Root())
	chinese := regexp.MustCompile(`\p{Han}`)
	described := regexp.MustCompile("(?m)^(?:## [a-z]+\n\n|\\| `-[^`]*` \\| )([^（\n]*)")
	rows := described.FindAllStringSubmatch(docs["docs/zh/reference/cli.md"], -1)
	for _, m := range rows {
		if !chinese.MatchString(m[1]) {
			t.Errorf("translate %q in templates/commands.zh.txt", m[1])
		}
	}
	if len(rows) < 100 {
		t.Errorf("the Chinese command reference has only %d descriptions", len(rows))
	}
}

// A flag that the command's own section omits must have the same help in a shared section that it links to.
func TestTheCommandPageHasEveryFlag(t *testing.T) {
	page := site.CurrentDocs(t, command.Root())["docs/reference/cli.md"]
	section := func(title string) string {
		_, text, _ := strings.Cut(page, "\n## "+title+"\n")
		text, _, _ = strings.Cut(text, "\n## ")
		return strings.Join(strings.Fields(text), " ")
	}
	for _, cmd := range command.Root().Commands() {
		if !cmd.IsAvailableCommand() || cmd.Name() == "completion" {
			continue
		}
		text := section(cmd.Name())
		for anchor, title := range map[string]string{"(#cluster-flags)": "Cluster flags", "(#report-flags)": "Report flags"} {
			if strings.Contains(text, anchor) {
				text += section(title)
			}
		}
		for line := range strings.Lines(flaghelp.Usages(cmd.LocalFlags())) {
			if help := strings.Join(strings.Fields(line), " "); !strings.Contains(text, help) {
				t.Errorf("the section of %s lacks %q", cmd.Name(), help)
			}
		}
	}
}
