package main

import (
	"archive/zip"
	"fmt"
	"go/token"
	"go/types"
	"path/filepath"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
)

const modulePath = "github.com/informerscope/informerscope"

// platform is a build configuration with its own exported API.
type platform struct{ goos, goarch, pattern string }

var platforms = []platform{
	{"linux", "amd64", "./..."},
	{"js", "wasm", "./wasm/..."},
}

func (p platform) file() string { return "api-" + p.goos + ".zip" }

// exportAPI serializes the checkout's API. The empty file set keeps local paths out of the result.
func (c checkout) exportAPI(p platform) (string, error) {
	pkgs, err := c.loadAPI(p, p.pattern)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	archive := zip.NewWriter(&b)
	for _, pkg := range pkgs {
		w, err := archive.Create(pkg.Path())
		if err != nil {
			return "", err
		}
		if err := gcexportdata.Write(w, token.NewFileSet(), pkg); err != nil {
			return "", err
		}
	}
	err = archive.Close()
	return b.String(), err
}

// importAPI reads a file that exportAPI produced.
func importAPI(name string) ([]*types.Package, error) {
	archive, err := zip.OpenReader(name)
	if err != nil {
		return nil, err
	}
	defer archive.Close()
	var pkgs []*types.Package
	for _, f := range archive.File {
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		pkg, err := gcexportdata.Read(r, token.NewFileSet(), map[string]*types.Package{}, f.Name)
		r.Close()
		if err != nil {
			return nil, fmt.Errorf("%s: %s: %w", name, f.Name, err)
		}
		pkgs = append(pkgs, pkg)
	}
	return pkgs, nil
}

// apiChanges returns the incompatible changes between a release's record and the current packages.
func apiChanges(release string, p platform, current []*types.Package) ([]string, error) {
	released, err := importAPI(filepath.Join(release, p.file()))
	if err != nil {
		return nil, err
	}
	report := apidiff.ModuleChanges(
		&apidiff.Module{Path: modulePath, Packages: released},
		&apidiff.Module{Path: modulePath, Packages: current})
	var messages []string
	for _, change := range report.Changes {
		message := strings.TrimPrefix(strings.ReplaceAll(change.Message, modulePath+"/", ""), "./")
		if !change.Compatible && !countsNewOps(message) {
			messages = append(messages, message)
		}
	}
	return messages, nil
}

// countsNewOps reports whether a change only raises trace.NumOps. It must grow when an op is appended, because
// programs size arrays with it. Each op's own number is checked separately.
func countsNewOps(message string) bool {
	var released, current int
	_, err := fmt.Sscanf(message, "core/trace.NumOps: value changed from %d to %d", &released, &current)
	return err == nil && current > released
}
