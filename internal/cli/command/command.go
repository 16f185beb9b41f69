// Package command assembles the informerscope command line.
package command

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	_ "golang.org/x/crypto/x509roots/fallback" // whom to trust where the system does not say, as in a container of nothing else

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/check"
	"github.com/informerscope/informerscope/internal/cli/explore"
	"github.com/informerscope/informerscope/internal/cli/play"
	"github.com/informerscope/informerscope/internal/cli/record"
	"github.com/informerscope/informerscope/internal/cli/render"
	"github.com/informerscope/informerscope/internal/cli/runcmd"
	"github.com/informerscope/informerscope/internal/cli/serve"
	"github.com/informerscope/informerscope/internal/cli/sitecmd"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/internal/site/firstuse"
)

// grace is how long what runs may take to end once it was told to.
const grace = 15 * time.Second

// Main runs the command that os.Args names and exits the process.
func Main() {
	runcmd.WrapGo()
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, release := signal.NotifyContext(context.Background(), signals...)
	// The first signal ends us politely; a second one, at once, and so does a read that
	// never returns.
	context.AfterFunc(ctx, func() {
		release()
		time.Sleep(grace)
		fmt.Fprintln(os.Stderr, "informerscope: timed out while shutting down")
		os.Exit(1)
	})
	os.Exit(run(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr, Root()))
}

// run is the command without the process: it returns the exit code.
func run(ctx context.Context, argv []string, stdin io.Reader, stdout, stderr io.Writer, root *cobra.Command) int {
	name, args := cli.Called(argv)
	cli.Name(root, name)
	return cli.Run(ctx, root, args, stdin, stdout, stderr)
}

// commands is all that can be called.
func commands(files serve.Page) *cobra.Command {
	b := thisBuild()
	root := &cobra.Command{
		Use:   "informerscope",
		Short: "See how a Kubernetes controller works, step by step",
		Long: `Informerscope shows what a Kubernetes controller does, and why.

"serve" opens the web app: a moving graph of an informer and a workqueue, with lessons,
a playground and a live view of a cluster. "render" draws a figure for a post.
"why" explains an object in a cluster or in a recording. The name sample is a built-in recording.`,
		Example: `  informerscope serve --demo
  informerscope play dirty-and-processing
  informerscope watch -A
  informerscope why deploy/web -n shop
  informerscope analyze sample
  informerscope run -- make run
  source <(informerscope completion bash)`,
		Version: b.String(),
		Args:    cli.Args(cobra.NoArgs),
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	app := &webApp{embedded: files.Web, build: firstuse.Archive}
	root.AddCommand(app.neededBy(serve.Command(b.version, serve.Page{Index: files.Index, Web: app})), check.Command(files.Web), explore.Command(), play.Command(files.Web), record.Command(b.version), render.Command(unbuilt{files.Web, app}), app.neededBy(sitecmd.Command(files.Index, app, informerscope.Docs)), &cobra.Command{
		Use:    "testcluster",
		Short:  "Run a real etcd and kube-apiserver until interrupted",
		Long:   "Run a real etcd and kube-apiserver until interrupted.\n\nRun this command inside a checkout of Informerscope. The first run needs Go, because it builds\nboth programs from tools/cluster.",
		Hidden: true,
		Args:   cli.Args(cobra.NoArgs),
		RunE:   func(cmd *cobra.Command, _ []string) error { return testcluster.Run(cmd.Context(), cmd.OutOrStdout()) },
	})
	root.AddCommand(recorderCommands(files.Index, app, render.Figures{Web: files.Web})...)
	root.AddCommand(watchCommand(b.version, files.Index, app))
	addGroups(root)
	addFilesHelp(root)
	followHabits(root)
	return root
}

// Root returns the command tree with the embedded web app.
func Root() *cobra.Command {
	return commands(serve.Page{Index: informerscope.IndexHTML, Web: informerscope.Web})
}
