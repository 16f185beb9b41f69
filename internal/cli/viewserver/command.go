package viewserver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/launch"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	code "github.com/informerscope/informerscope/internal/diagnosis/input/source"
	"github.com/informerscope/informerscope/scenarios"
)

// Command returns the open command.
func Command(index []byte, web fs.FS) *cobra.Command {
	config := Config{Index: index, Web: web}
	cmd := &cobra.Command{
		Use:   "open RECORDING",
		Short: "Show a recording of your controller in the browser",
		Long: `Serve the recording viewer and print its URL. In a desktop terminal, the URL also
opens in your browser. Press Ctrl+C to stop.

RECORDING is a directory from "informerscope run", a file from "informerscope export", or a zip or
tar archive of either. It can also be a watch. If the controller is still running, the viewer follows it.

The server is read-only and listens on loopback. The URL includes an access token.`,
		Example: `  informerscope open sample
  informerscope open rec
  informerscope open bug.jsonl.gz
  informerscope open rec --listen 127.0.0.1:8351 --open=false`,
		Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := code.Open(config.Source); err != nil {
				return cli.Usagef("%v", err)
			}
			canGrow, err := config.inspect(cmd.Context(), args[0], cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			s, err := Start(config)
			if err != nil {
				return err
			}
			defer s.Close()
			if !canGrow {
				s.feed.finish()
			}
			if _, err := fmt.Fprintln(cmd.OutOrStdout(), s.URL); err != nil {
				return fmt.Errorf("print the URL: %w", err)
			}
			if launch.Wanted(cmd, cmd.OutOrStdout()) {
				s.OpenBrowser(cmd.ErrOrStderr())
			}
			<-cmd.Context().Done()
			return nil
		},
	}
	cmd.Flags().StringVar(&config.Listen, "listen", "", "loopback `host:port` to listen on (default: a free port on 127.0.0.1)")
	cmd.Flags().StringVar(&config.Source, "source", "", "read source lines from this `directory` (default: the current Go module)")
	launch.AddFlag(cmd)
	return cmd
}

// inspect sets what to serve from a directory, a recording or a watch, and reports whether it can grow.
func (c *Config) inspect(ctx context.Context, path string, stderr io.Writer) (canGrow bool, err error) {
	if sample.Is(path) {
		c.Sample = path
		return false, nil
	}
	c.Path = path
	info, err := os.Stat(path)
	switch {
	case err != nil && scenarios.Find(path) != nil:
		return false, fmt.Errorf("%s is a lesson, not a recording; run: informerscope play %[1]s, or: informerscope serve", path)
	case err != nil:
		return false, cli.NotThere(path, err)
	case !info.IsDir() && !info.Mode().IsRegular():
		return false, cli.Usagef("%s is not a regular file: save the recording to a file first", path)
	}
	in, err := recordings.Find(ctx, path, nil)
	switch {
	case info.IsDir() && errors.Is(err, recordings.ErrEmpty):
		fmt.Fprintf(stderr, "%s has no recording yet; the viewer waits for one\n", path)
		return true, nil
	case err != nil:
		return false, errors.New(cli.Printable(err.Error()))
	}
	defer in.Close()
	if len(in.Processes) == 0 {
		return false, c.readWatch(in, path)
	}
	first := in.Processes[0].Segments[0]
	return info.IsDir() || in.IsRecording() && !first.Encoded && isFile(first.File.Path), nil
}

// readWatch takes a file that is not a recording. Unless it is a watch, the error says which command takes it.
func (c *Config) readWatch(in *recordings.Input, path string) error {
	const takes = `open takes a directory from "informerscope run" or a file from "informerscope export"`
	in.Simulate = input.SimulateNone
	switch rec, err := in.Read(); {
	case err != nil:
		return fmt.Errorf("%s\n%s", cli.Printable(err.Error()), takes)
	case rec.Changes != nil:
		c.Changes = summaries(rec.Changes, filepath.Base(path))
		return nil
	}
	return fmt.Errorf("%s is not a recording (expected a header in line 1); %s. For a scenario, run: %s", path, takes, evidence.Command("play", path))
}
