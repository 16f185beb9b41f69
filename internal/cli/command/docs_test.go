package command

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/serve"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/spf13/cobra"
)

// shown are the command lines in a text, one a line.
var shown = regexp.MustCompile(`(?m)^\s*(?:\./|kubectl )?(informerscope .*)$`)

// A command line that the docs or a help text show is one that the program takes, of a lesson that is there.
func TestCommandLinesInTheDocsAreTaken(t *testing.T) {
	texts := docs(t)
	for _, c := range commands(serve.Page{}).Commands() {
		texts["help "+c.Name()] = c.Example
	}
	n := 0
	for name, text := range texts {
		for _, m := range shown.FindAllStringSubmatch(text, -1) {
			n++
			line, _, _ := strings.Cut(m[1], " | ")
			line, _, _ = strings.Cut(line, " #")
			line, _, _ = strings.Cut(line, " >")
			root := commands(serve.Page{})
			root.InitDefaultCompletionCmd()
			root.InitDefaultVersionFlag()
			c, rest, err := root.Find(strings.Fields(line)[1:])
			if err == nil {
				err = c.ParseFlags(rest)
			}
			if err == nil {
				err = c.ValidateArgs(c.Flags().Args())
			}
			if err != nil {
				t.Errorf("%s: %s: %v", name, line, err)
				continue
			}
			if _, isFigure := catalog.Find(c.Flags().Arg(0)); isFigure && c.Name() == "render" || c.Flags().Arg(0) == "sample" {
				continue
			}
			isPosts := path.Ext(c.Flags().Arg(0)) == ".md" || strings.HasSuffix(c.Flags().Arg(0), "/") || c.Flags().Changed("generator")
			isProgram := regexp.MustCompile(`run --figure .* -o ` + regexp.QuoteMeta(c.Flags().Arg(0)) + ` -- `).MatchString(text)
			if (isPosts || isProgram) && c.Name() == "render" {
				continue
			}
			if args := c.Flags().Args(); (c.Name() == "play" || c.Name() == "render" && !c.Flags().Changed("finding")) && len(args) > 0 && !slices.Contains([]string{".iq", ".json", ".jsonl"}, path.Ext(args[0])) && scenarios.Find(args[0]) == nil {
				t.Errorf("%s: %s: there is no lesson %q", name, line, args[0])
			}
		}
	}
	if n < 20 {
		t.Errorf("only %d command lines were found", n)
	}
}

// A flag or command that the docs name in code is one of ours.
func TestFlagsInTheDocsAreThere(t *testing.T) {
	all, names := commands(serve.Page{}).Commands(), []string{"completion"}
	for _, c := range all {
		names = append(names, c.Name())
	}
	flag, named := regexp.MustCompile("`--([a-z][a-z-]+)"), regexp.MustCompile("`informerscope ([a-z]+)")
	for name, text := range docs(t) {
		for _, m := range flag.FindAllStringSubmatch(text, -1) {
			if m[1] != "help" && m[1] != "version" && !slices.ContainsFunc(all, func(c *cobra.Command) bool { return c.Flags().Lookup(m[1]) != nil }) {
				t.Errorf("%s: no command has the flag --%s", name, m[1])
			}
		}
		for _, m := range named.FindAllStringSubmatch(text, -1) {
			if !slices.Contains(names, m[1]) {
				t.Errorf("%s: there is no command %s", name, m[1])
			}
		}
	}
}

// docs are the texts of the docs, by their files.
func docs(t *testing.T) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := fs.WalkDir(informerscope.Docs, "docs", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".md" {
			return err
		}
		text, err := informerscope.Docs.ReadFile(name)
		all[name] = generated.ReplaceAllString(string(text), "")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"README.md", "README.zh.md"} {
		all[name] = readText(t, "../../../"+name)
	}
	return all
}

// generated matches a section that make docs writes. Help texts are checked at their source.
var generated = regexp.MustCompile(`(?s)<!-- generated: .*?<!-- end generated -->`)
