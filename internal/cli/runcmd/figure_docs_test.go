//go:build recorder && unix

package runcmd

import (
	"encoding/xml"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/render"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/internal/testing/golden"
)

// Each guide's picture is the figure of the guide's own program. make pictures redraws it.
func TestDocsShowTheFigureOfTheGuidesProgram(t *testing.T) {
	goBlock := regexp.MustCompile("(?ms)^```go\n(.*?)^```$")
	for lang, folder := range map[string]string{"en": "../../../docs", "zh": "../../../docs/zh"} {
		t.Run(lang, func(t *testing.T) {
			p := listed(t)
			docs, err := filepath.Abs(folder)
			p.must(err)
			source := goBlock.FindStringSubmatch(p.read(filepath.Join(docs, "guides/go-program.md")))
			if source == nil {
				t.Fatal("the guide has no Go block")
			}
			p.write("queue/main.go", source[1]) // the folder's name is the figure's title
			p.do("go", "list", "-mod=mod", "-deps", "./queue")
			t.Chdir(filepath.Join(p.dir, "queue"))

			figures := render.Figures{}
			draw := func(cmd *cobra.Command, dir string, flags []string) error {
				p.removeCallTimes(dir)
				return figures.Draw(cmd, dir, flags)
			}
			root := &cobra.Command{Use: "informerscope"}
			root.AddCommand(Run(Views{Figure: draw, CheckFigure: figures.Check}))
			args := []string{"run", "--figure", "program.svg", "--theme", "auto", "--lang", lang, "--", "go", "run", "."}
			var stdout, stderr strings.Builder
			if code := cli.Run(t.Context(), root, args, strings.NewReader(""), &stdout, &stderr); code != 0 {
				t.Fatalf("%q exited with %d:\n%s%s", args, code, &stdout, &stderr)
			}

			drawn, picture := p.read("program.svg"), filepath.Join(docs, "pictures/program.svg")
			p.must(xml.Unmarshal([]byte(drawn), new(struct{})))
			if golden.Was(t, picture, drawn) != drawn {
				t.Errorf("%s is outdated; run make pictures", picture)
			}
		})
	}
}

// removeCallTimes makes a recording's calls take no time. On a busy machine, the figure would otherwise show pauses
// that the program does not have.
func (p project) removeCallTimes(dir string) {
	p.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "*", hookruntime.CallsFile))
	if err != nil || len(names) != 1 {
		p.Fatalf("want the calls of one process, got %q: %v", names, err)
	}
	calls := regexp.MustCompile(`,"at":\d+`).ReplaceAllString(p.read(names[0]), "")
	p.must(os.WriteFile(names[0], []byte(calls), 0o600))
}
