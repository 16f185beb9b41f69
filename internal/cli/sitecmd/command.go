// Package sitecmd implements the site command, which writes the static site into a folder.
package sitecmd

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/site"
)

// FlagGroups are the flags that several commands share.
var FlagGroups = []site.FlagGroup{
	{ID: "cluster", Names: clusterflags.Names},
	{ID: "report", Names: []string{"json", "all", "lang", "no-color"}},
}

// Command is site; index and web are the page and its files, docs is its documentation.
func Command(index []byte, web, docs fs.FS) *cobra.Command {
	o := site.Options{Index: index, Web: web, Docs: docs, FlagGroups: FlagGroups, Quality: 11}
	var dir string
	var fast, precompress, noPrecompress, keepWasm bool
	cmd := &cobra.Command{
		Use:   "site -o DIR",
		Short: "Write the web app, lessons and docs as a static site",
		Long: `Write a folder that any static web server can serve, under any path. It contains the web app,
the docs, and a page with images and a printable handout for each lesson.

To embed lessons in your own blog or docs, use --embed-only with --lessons for a much smaller
folder.

--base fills in the docs' snippets and adds canonical links, link previews, oEmbed and a sitemap.

A later run removes its own outdated files, and keeps the files that you added.`,
		Example: `  informerscope site -o public --base https://docs.example.org/informerscope/
  informerscope site -o public --lang en
  informerscope site -o public --scenarios lessons/
  informerscope site -o static/informerscope --embed-only --lessons dirty-and-processing`,
		Args: cli.Args(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if dir == "" {
				return cli.Usagef("-o is missing: specify the output folder, for example -o public")
			}
			if cmd.Flags().Changed("lessons") && len(o.Only) == 0 {
				return cli.Usagef("--lessons is empty: list at least one lesson, or omit the flag to write all lessons")
			}
			if precompress && noPrecompress {
				return cli.Usagef("--precompress and --no-precompress contradict each other; remove one")
			}
			switch {
			case noPrecompress && (keepWasm || !o.EmbedOnly): // --embed-only alone never has uncompressed binaries
				o.Copies = site.Uncompressed
			case precompress || keepWasm:
				o.Copies = site.Precompressed
			}
			var err error
			if o.Base, err = base(o.Base); err != nil {
				return err
			}
			if err := checkFolder(dir, !o.EmbedOnly); err != nil {
				return err
			}
			if fast {
				o.Quality = 1
			}
			o.Commands = cmd.Root()
			began := time.Now()
			o.Progress = func(line string) { fmt.Fprintln(cmd.ErrOrStderr(), line) }
			tree, err := site.Make(cmd.Context(), o)
			if _, ok := errors.AsType[site.SelectionError](err); ok {
				return cli.UsageError{Err: err}
			}
			if err != nil {
				return err
			}
			o.Progress("writing " + dir)
			if err := Write(cmd.Context(), tree, dir); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s, %.1f MB, in %.0f s\n", dir, cli.Count(len(tree.Names()), "file"), float64(tree.Size())/1e6, time.Since(began).Seconds())
			if !o.EmbedOnly {
				fmt.Fprintln(cmd.OutOrStdout(), "For hosting instructions, open", filepath.Join(dir, "docs", "hosting.html"))
			}
			return nil
		},
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.StringVarP(&dir, "output", "o", "", "output `folder`, created if it does not exist")
	set.StringVar(&o.Base, "base", "", "`URL` where you will publish the folder")
	set.StringVar(&o.Scenarios, "scenarios", "", "`folder` of your own .iq lessons to add to the site")
	set.StringSliceVar(&o.Only, "lessons", nil, "comma-separated `list` of lesson ids or numbers to write (default: all)")
	set.StringSliceVar(&o.Languages, "lang", nil, "comma-separated `list` of languages to write: en, zh (default: both)")
	set.BoolVar(&o.EmbedOnly, "embed-only", false, "write only the web app, the embed script, and the lessons' images")
	set.BoolVar(&precompress, "precompress", false, "also write uncompressed, .br and .gz copies, for a server that sends precompressed files")
	set.BoolVar(&keepWasm, "keep-wasm", false, "with --embed-only, keep the uncompressed WebAssembly binaries and the other copies of each file")
	set.BoolVar(&noPrecompress, "no-precompress", false, "also write the app's files uncompressed, for hosts that compress them with Brotli themselves")
	set.BoolVar(&fast, "fast", false, "compress faster, at the cost of larger .br and .gz copies")
	return cmd
}

// base is the address with a slash at its end; "" stays so.
func base(s string) (string, error) {
	if s == "" {
		return "", nil
	}
	u, err := url.Parse(s)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.RawQuery != "" || u.Fragment != "" || u.User != nil {
		return "", cli.Usagef("--base %q: expected an http or https URL without a query, fragment or user name, such as https://docs.example.org/informerscope/", s)
	}
	return strings.TrimSuffix(u.String(), "/") + "/", nil
}
