// Command webapp builds the web app into web/dist. It needs only Go, and runs in the root of the
// module. Both "make wasm" and an installed binary's first use (internal/site/firstuse) run it.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"path/filepath"
	"sync"
	"time"

	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/internal/site/onefile"
	"github.com/informerscope/informerscope/internal/site/stills"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

// Paths relative to the root of the module.
const (
	inputs = "build/webapp"
	dist   = "web/dist"
	work   = ".bin/webapp"
)

const progressInterval = 10 * time.Second

func main() {
	unpatched := flag.Bool("unpatched", false, "build with the stock Ebitengine, and do not rewrite the programs")
	noStills := flag.Bool("no-stills", false, "do not render the lesson steps")
	noListings := flag.Bool("no-listings", false, "leave out the source of client-go and controller-runtime")
	quality := flag.Int("quality", apparchive.BrotliLevel, "brotli quality, from 0 to 11")
	vendor := flag.Bool("vendor", false, "only update "+vendored+" from package-lock.json; needs npm")
	program := flag.String("program", "", "only build the `package` of a benchmark into "+built)
	rewrite := flag.String("rewrite", "", "only rewrite the WebAssembly `file` in place, like the app's programs")
	npm := flag.Bool("npm", false, "only write the files of the npm package to "+npmFolder+"; needs the built app")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()

	stages := []stage{{"compiling to WebAssembly", func() error { return compile(ctx, *unpatched) }}}
	if !*noStills {
		stages = append(stages, stage{"rendering the lesson steps", renderStills})
	}
	stages = append(stages, stage{"bundling scripts", bundleScripts}, stage{"bundling texts", bundleTexts}, stage{"writing the report template", writeTemplate},
		stage{"reading the source listings", func() error { return writeListings(ctx, *noListings, *quality) }},
		stage{"compressing", func() error { return pack(*quality) }})
	if *vendor {
		stages = []stage{{"updating " + vendored, func() error { return updateVendored(ctx) }}}
	}
	if *program != "" {
		stages = []stage{{"compiling " + *program, func() error { return link(ctx, *unpatched, *program) }}}
	}
	if *npm {
		stages = []stage{{"compiling the npm package", func() error { return writeNpmFolder(ctx, *unpatched) }}}
	}
	if *rewrite != "" {
		stages = []stage{{"rewriting " + filepath.Base(*rewrite), func() error { return rewriteFile(ctx, *unpatched, *rewrite) }}}
	}
	for _, s := range stages {
		if err := s.runWithProgress(ctx); err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", s.name, err)
			os.Exit(1)
		}
	}
}

type stage struct {
	name string
	run  func() error
}

func (s stage) runWithProgress(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	fmt.Printf("  %s\n", s.name)
	done := make(chan error)
	go func() { done <- s.run() }()
	for start := time.Now(); ; {
		select {
		case err := <-done:
			return err
		case <-time.After(progressInterval):
			fmt.Printf("  %s (%s)\n", s.name, time.Since(start).Round(time.Second))
		}
	}
}

func renderStills() error {
	dir := filepath.Join(dist, "stills")
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	_, err := stills.Write(dir)
	return err
}

func bundleTexts() error {
	for _, b := range ondemand.All {
		packed, err := b.Pack(os.DirFS("."))
		if err != nil {
			return err
		}
		if err := write(filepath.Join("web", b.File), packed); err != nil {
			return err
		}
	}
	return nil
}

// writeTemplate writes the files from which the browser makes an HTML report and a standalone file, and render
// the app for posts.
func writeTemplate() error {
	index, err := os.ReadFile("index.html")
	if err != nil {
		return err
	}
	page, err := onefile.Page(index, os.DirFS("web"), nil)
	if err != nil {
		return err
	}
	parts, err := standalone.ReadSources(os.DirFS("web"))
	if err == nil {
		parts, err = parts.Minified(minify)
	}
	if err != nil {
		return err
	}
	return errors.Join(
		write(filepath.Join("web", apparchive.Report), []byte(page)),
		write(filepath.Join("web", standalone.AssetsFile), []byte(parts.String())),
		write(filepath.Join("web", apparchive.Page), index))
}

// pack writes the .br and .gz copies of the large files, and then the archive that binaries embed.
func pack(quality int) error {
	names := []string{apparchive.Wasm, apparchive.Diagnosis, apparchive.Figure, apparchive.Report, "dist/editor.js", "dist/film.js", ondemand.Translations.File, ondemand.Source.File, ondemand.Search.File}
	previews, err := fs.Glob(os.DirFS("web"), "dist/stills/home/*.json") // the first motion waits for one of them
	if err != nil {
		return err
	}
	names = append(names, previews...)
	errs := make([]error, len(names)+1)
	var all sync.WaitGroup
	all.Go(func() { errs[len(names)] = compressLessonPreviews(quality) })
	for i, name := range names {
		all.Go(func() { errs[i] = compress(filepath.Join("web", name), quality) })
	}
	all.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	archive, err := apparchive.Pack(os.DirFS("web"))
	if err != nil {
		return err
	}
	return write(filepath.Join("web", apparchive.Archive), archive)
}

// compressLessonPreviews compresses the steps that the app shows while it loads.
func compressLessonPreviews(quality int) error {
	const quickQuality = 5 // there are hundreds of files
	names, err := filepath.Glob(dist + "/stills/*/*.json")
	for _, name := range names {
		if filepath.Base(filepath.Dir(name)) != "home" { // pack has these
			err = errors.Join(err, compress(name, min(quality, quickQuality)))
		}
	}
	return err
}

// compress writes name.gz and name.br, unless they were made from the same content and quality.
func compress(name string, quality int) error {
	data, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	stampFile, stamp := filepath.Join(work, "stamps", name), fmt.Appendf(nil, "%s %d", hash(data), quality)
	if _, err := os.Stat(name + ".br"); err == nil && contains(stampFile, stamp) {
		return nil
	}
	var br bytes.Buffer
	w := apparchive.BrotliWriter(&br, quality)
	_, _ = w.Write(data) // writing to memory does not fail
	_ = w.Close()
	if err := write(name+".gz", apparchive.Gzip(data)); err != nil {
		return err
	}
	if err := write(name+".br", br.Bytes()); err != nil {
		return err
	}
	return write(stampFile, stamp)
}
