package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/site/postapp"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

// npmFolder receives the files of the npm package. tools/release adds the version and the licences, and packs them.
const npmFolder = ".bin/npm"

const npmProgram = "internal/cli/npmpackage/program"

// writeNpmFolder writes the package. Its root is laid out like the folder web, which the program reads from there.
func writeNpmFolder(ctx context.Context, unpatched bool) error {
	t, err := findToolchain(ctx)
	if err == nil {
		err = errors.Join(link(ctx, unpatched, npmProgram), os.RemoveAll(npmFolder))
	}
	if err != nil {
		return err
	}
	wasm, err := os.ReadFile(built + path.Base(npmProgram))
	if err != nil {
		return err
	}
	web := os.DirFS("web")
	problems := []error{os.CopyFS(npmFolder, os.DirFS("web/npm")), write(npmFolder+"/dist/program.wasm", t.rewriter(unpatched)(wasm))}
	problems = append(problems, writeApp(web, figure.AppForCalls), writeApp(web, figure.AppWithScreens))
	for _, name := range filesForNode(web) {
		data, err := fs.ReadFile(web, name)
		problems = append(problems, err, write(filepath.Join(npmFolder, name), data))
	}
	// These only check the package's own source.
	problems = append(problems, os.Remove(npmFolder+"/hosts.d.ts"), os.Remove(npmFolder+"/protocol.d.cts"))
	return errors.Join(problems...)
}

// writeApp writes one of the web app's copies for posts.
func writeApp(web fs.FS, kind figure.AppKind) error {
	app, err := postapp.Read(web, kind)
	if err != nil {
		return err
	}
	if kind == figure.AppWithScreens { // a page without a build step can have any block
		script, err := postapp.Script(web, app)
		if err != nil {
			return err
		}
		app.Files = append(app.Files, script)
	}
	for _, f := range app.Files {
		err = errors.Join(err, write(filepath.Join(npmFolder, postapp.Made(kind), f.Name), f.Data))
	}
	return err
}

// filesForNode returns the files of the folder web that the program reads.
func filesForNode(web fs.FS) []string {
	names := append(standalone.AssetFiles(), standalone.AssetsFile, "dist/wasm_exec.js", listing.File)
	names = append(names, standalone.CommonFontFiles...)
	for _, b := range ondemand.All {
		names = append(names, b.File)
	}
	for _, pattern := range []string{"fonts/*.woff2", "samples/*.rec"} {
		found, _ := fs.Glob(web, pattern) // the pattern is valid
		names = append(names, found...)
	}
	return names
}
