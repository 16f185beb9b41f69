package site

import (
	"context"
	"io/fs"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/scenarios"
)

// These come from package sitecmd, which imports this package. An external test file therefore sets them.
var (
	Command    func(index []byte, web, docs fs.FS) *cobra.Command
	Write      func(ctx context.Context, tree *Tree, dir string) error
	FlagGroups []FlagGroup
)

// CurrentDocs returns the up-to-date Markdown of every page, by path. It is exported for an external
// test, because the command tree imports this package.
func CurrentDocs(t *testing.T, root *cobra.Command) map[string]string {
	t.Helper()
	s := &site{Options: options(t)}
	s.Options.Commands = root
	all := map[string]string{}
	for _, lang := range scenarios.Languages {
		for _, d := range docPages {
			if lang != scenarios.Languages[0] && !s.hasDoc(d.url(lang)) {
				continue
			}
			text, err := s.docText(d, lang)
			if err != nil {
				t.Fatalf("%s: %v", d.source(lang), err)
			}
			all[d.source(lang)] = text
		}
	}
	return all
}
