package analyze

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	code "github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

// openCode checks --source. Without the flag, it opens the current module.
func (s *source) openCode() (*code.Tree, error) {
	tree, err := code.Open(s.codeDir)
	if err != nil {
		return nil, cli.Usagef("%v", err)
	}
	return tree, nil
}

// checkCode checks the flags of export that concern source code.
func (e *export) checkCode() error {
	switch {
	case e.codeDir == "":
		return nil
	case e.anonymise:
		return cli.Usagef("--source cannot be used with --anonymise, because source code cannot be anonymised")
	case e.format == perfettoFormat:
		return cli.Usagef("--source applies only to the formats trace and html")
	}
	_, err := e.openCode()
	return err
}

// setExcerpts gives each process the source that --source asks for, and no other.
func (e *export) setExcerpts(cmd *cobra.Command, files []*trace.File) error {
	if e.codeDir == "" {
		for _, f := range files {
			f.SetExcerpts(nil)
		}
		return nil
	}
	tree, err := e.openCode()
	if err != nil {
		return err
	}
	included, changed := 0, 0
	for _, f := range files {
		list, n := tree.All(f)
		f.SetExcerpts(list)
		included, changed = included+len(list)-n, changed+n
	}
	if included == 0 && changed == 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: %s has none of the recorded source files; pass the directory of the controller's Go module\n", e.codeDir)
	} else if included > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: the file contains the source code around %s\n", cli.Count(included, "recorded line"))
	}
	if changed > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: left out the source of %s, because the files differ from the recorded build\n", cli.Count(changed, "call"))
	}
	return nil
}
