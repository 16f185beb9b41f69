package command

import (
	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/cli/launch"
	"github.com/informerscope/informerscope/internal/cli/render"
	"github.com/informerscope/informerscope/internal/cli/runcmd"
	"github.com/informerscope/informerscope/internal/cli/viewserver"
	"github.com/informerscope/informerscope/internal/cli/watch"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// recorderCommands returns the commands that record a controller and read its recordings.
func recorderCommands(index []byte, app *webApp, figures render.Figures) []*cobra.Command {
	live := func(cmd *cobra.Command, dir, listen string) (string, func(), error) {
		return startViewer(cmd, viewserver.Config{Path: dir, Transient: true, Listen: listen, Index: index, Web: app})
	}
	commands := analyze.Commands(htmlreport.App{Index: index, Web: app})
	for _, cmd := range commands {
		app.neededBy(cmd)
	}
	return append(commands,
		app.neededBy(runcmd.Run(runcmd.Views{Live: live, Summary: analyze.Summary, Figure: figures.Draw, CheckFigure: figures.Check})),
		runcmd.Build(),
		app.neededBy(viewserver.Command(index, app)))
}

// watchCommand returns the command that finds what keeps changing in a cluster.
func watchCommand(version string, index []byte, app *webApp) *cobra.Command {
	page := analyze.WatchPage(htmlreport.App{Index: index, Web: app})
	return app.neededBy(watch.Command(version, page, func(cmd *cobra.Command, listen string, summary func(int) changes.Summary) (string, func(), error) {
		return startViewer(cmd, viewserver.Config{Changes: summary, Listen: listen, Index: index, Web: app})
	}))
}

// startViewer serves the viewer beside a command, and applies --open.
func startViewer(cmd *cobra.Command, config viewserver.Config) (url string, stop func(), err error) {
	server, err := viewserver.Start(config)
	if err != nil {
		return "", nil, err
	}
	if launch.Wanted(cmd, cmd.ErrOrStderr()) {
		server.OpenBrowser(cmd.ErrOrStderr())
	}
	return server.URL, func() { server.Close() }, nil
}
