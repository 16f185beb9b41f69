// Package npmpackage is the Go side of the npm package: the commands render and check, and the function that its
// plugins call. The folder program compiles it to WebAssembly, and web/npm has the JavaScript side.
package npmpackage

import (
	"context"
	"encoding/json"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/check"
	"github.com/informerscope/informerscope/internal/cli/fullcommand"
	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/cli/render"
	"github.com/informerscope/informerscope/internal/site/figurehost"
)

// OtherCommands are the commands that only the full command has.
var OtherCommands = strings.Fields("analyze build explore export open play record run serve site watch why")

// Version returns the text of --version. build is a version, with a commit if it has one.
func Version(build string) string { return "informerscope " + build + "; the npm package" }

// Root returns the command tree. web has the fonts, the scripts and the app for figures.
func Root(web fs.FS, version string) *cobra.Command {
	root := &cobra.Command{
		Use:   "informerscope",
		Short: "Draw how a Kubernetes controller works, as figures in posts",
		Long: `Informerscope shows what a Kubernetes controller does, and why.

This is the npm package, which renders and checks posts and scenarios. The full command
also serves the web app, watches a cluster and records a controller.`,
		Example: `  informerscope render post.md -o out/post.md
  informerscope check post.md`,
		Version:           version,
		Args:              cli.Args(cobra.NoArgs),
		RunE:              func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
	}
	checker := check.Command(web)
	checker.PreRunE = func(cmd *cobra.Command, _ []string) error {
		if cmd.Flags().Changed("client-go") {
			return fullcommand.Needed("--client-go")
		}
		return nil
	}
	root.AddCommand(render.Command(web), checker, &cobra.Command{
		Use: "version", Short: "Print the version", Args: cli.Args(cobra.NoArgs),
		Run: func(cmd *cobra.Command, _ []string) { cmd.Println(version) },
	})
	for _, name := range OtherCommands {
		root.AddCommand(&cobra.Command{
			Use: name, Hidden: true, DisableFlagParsing: true,
			RunE: func(*cobra.Command, []string) error { return fullcommand.Needed(name) },
		})
	}
	return root
}

// Plugins returns the function that answers a posts.Request in JSON. See [posts.Run.Answer] for starting.
func Plugins(web fs.FS, version string) func(request string, starting func(block, blocks int)) (response string) {
	ctx := context.Background()
	run := &posts.Run{Host: figurehost.New(ctx, web), Build: posts.BuildID(version, nil)}
	return func(request string, starting func(int, int)) string {
		var q posts.Request
		if err := json.Unmarshal([]byte(request), &q); err != nil {
			panic(err) // web/npm has written it
		}
		response, _ := json.Marshal(run.Answer(ctx, q, starting)) // it is plain data
		return string(response)
	}
}
