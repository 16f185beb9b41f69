package viewserver

import (
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/server/cli"
)

// Command returns the open command.
func Command(index []byte, web fs.FS) *cobra.Command {
	config, browser := Config{Index: index, Web: web}, false
	cmd := &cobra.Command{
		Use:   "open RECORDING",
		Short: "Show a recording of your controller in the browser",
		Long: `Serve the recording viewer and print its URL. In a desktop terminal, the URL also
opens in your browser. Press Ctrl+C to stop.

RECORDING is a directory from "informerscope run", or a file from "informerscope export".
If the controller is still running, the viewer follows it.

The server is read-only and listens on loopback. The URL includes an access token.`,
		Example: `  informerscope open rec
  informerscope open bug.jsonl.gz
  informerscope open rec --listen 127.0.0.1:8351 --open=false`,
		Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			config.Path = args[0]
			canGrow, err := inspect(config.Path, cmd.ErrOrStderr())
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
			if browser {
				s.launch(cmd.ErrOrStderr())
			} else if !cmd.Flags().Changed("open") {
				s.OpenBrowser(cmd.OutOrStdout())
			}
			<-cmd.Context().Done()
			return nil
		},
	}
	cmd.Flags().StringVar(&config.Listen, "listen", "", "loopback `host:port` to listen on (default: a free port on 127.0.0.1)")
	cmd.Flags().BoolVar(&browser, "open", false, "open the viewer in a browser (default: true in a desktop terminal, false over SSH)")
	return cmd
}

// inspect checks that path is a directory or starts like a trace, and reports whether it can grow.
func inspect(path string, stderr io.Writer) (canGrow bool, err error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return false, cli.NotThere(path, err)
	case info.IsDir():
		_, names, err := listProcesses(path)
		if err == nil && len(names) == 0 {
			fmt.Fprintf(stderr, "%s has no recording yet; the viewer waits for one\n", path)
		}
		return true, err
	case !info.Mode().IsRegular():
		return false, cli.Usagef("%s is not a regular file: save the recording to a file first", path)
	}
	f, err := os.Open(path)
	if err != nil {
		return false, cli.NotThere(path, err)
	}
	defer f.Close()
	in, err := input.Open(f, input.MaxCLI)
	if err == nil {
		d := trace.NewDecoder()
		_, _ = io.CopyN(d, in.Reader(), 64<<10) // Close returns the decoder's error, and a short file is fine
		if err = d.Close(); d.File().Recorder.Len() > 0 {
			err = nil // the viewer shows the events before the damage
		}
	}
	if err != nil {
		return false, fmt.Errorf("%s: %w; open takes a directory from \"informerscope run\" or a file from \"informerscope export\"", path, err)
	}
	_, encoded := dataSize(f)
	return in.IsRecording() && !encoded, nil
}
