package main

import (
	"archive/zip"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// bundle is a file that the web app or the site loads on demand.
type bundle struct {
	file, entry string
	format      api.Format
}

var bundles = []bundle{
	{"editor.js", "./web/editor/editor.js", api.FormatIIFE},
	{"film.js", "./web/film/film.js", api.FormatESModule},
	{"reveal.js", "reveal.js", api.FormatESModule},
	{"reveal.css", "reveal.js/reveal.css", api.FormatDefault},
}

// bundleScripts writes the bundles and the licences of the packages in them.
func bundleScripts() error {
	packages, err := zip.OpenReader(vendored)
	if err != nil {
		return err
	}
	defer packages.Close()
	modules := filepath.Join(work, "node_modules")
	if err := os.RemoveAll(modules); err != nil {
		return err
	}
	if err := os.CopyFS(modules, packages); err != nil {
		return err
	}
	for _, b := range bundles {
		result, err := b.build(modules)
		if err != nil {
			return err
		}
		if err := write(filepath.Join(dist, b.file), result.OutputFiles[0].Contents); err != nil {
			return err
		}
	}
	text, err := licences(packages)
	if err != nil {
		return err
	}
	return write(filepath.Join(dist, "bundle.licenses.txt"), append(text, listingsNotice...))
}

// build bundles b with the npm packages in the folder modules.
func (b bundle) build(modules string) (api.BuildResult, error) {
	root, err := os.Getwd()
	if err != nil {
		return api.BuildResult{}, err
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir: root, EntryPoints: []string{b.entry}, NodePaths: []string{modules}, Outdir: dist,
		Bundle: true, Format: b.format, Target: api.ES2022, Charset: api.CharsetUTF8,
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true,
		Metafile: true, LogLevel: api.LogLevelWarning,
	})
	if len(result.Errors) > 0 {
		return result, fmt.Errorf("%s: %s", b.file, result.Errors[0].Text)
	}
	return result, nil
}

// minify shortens a classic script or a style sheet. The script's top-level names stay, because other scripts use them.
func minify(code, extension string) (string, error) {
	options := api.TransformOptions{Loader: api.LoaderCSS, Charset: api.CharsetUTF8, MinifyWhitespace: true}
	if extension == ".js" {
		options.Loader, options.Target = api.LoaderJS, api.ES2022
		options.MinifyIdentifiers, options.MinifySyntax = true, true
	}
	result := api.Transform(code, options)
	if len(result.Errors) > 0 {
		return "", errors.New(result.Errors[0].Text)
	}
	return string(result.Code), nil
}

func isLicence(name string) bool { return strings.TrimSuffix(path.Base(name), ".md") == "LICENSE" }

// licences returns each distinct licence text after the names of the packages that use it.
func licences(packages fs.FS) ([]byte, error) {
	users := map[string][]string{}
	err := fs.WalkDir(packages, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !isLicence(name) {
			return err
		}
		text, err := fs.ReadFile(packages, name)
		users[string(text)] = append(users[string(text)], path.Dir(name))
		return err
	})
	var all []string
	for text, names := range users {
		all = append(all, strings.Join(names, ", ")+"\n\n"+strings.TrimSpace(text)+"\n")
	}
	slices.Sort(all)
	return []byte(strings.Join(all, "\n\n")), err
}
