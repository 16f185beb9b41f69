package main

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// vendored holds the unmodified files that the bundles use from the packages in package-lock.json,
// with their licences. It is committed so that building the web app does not need npm.
const vendored = inputs + "/npm/packages.zip"

func updateVendored(ctx context.Context) error {
	archive, err := fetchPackages(ctx, filepath.Join(work, "npm"))
	if err != nil {
		return err
	}
	return write(vendored, archive)
}

// fetchPackages runs "npm ci" in dir and returns the content for vendored.
func fetchPackages(ctx context.Context, dir string) ([]byte, error) {
	for _, name := range []string{"package.json", "package-lock.json"} {
		if err := copyFile(filepath.Join(dir, name), filepath.Join(inputs, "npm", name)); err != nil {
			return nil, err
		}
	}
	npm := exec.CommandContext(ctx, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline")
	npm.Dir = dir
	if out, err := npm.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("npm ci: %w\n%s", err, out)
	}
	modules := filepath.Join(dir, "node_modules")
	used, err := usedFiles(modules)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	err = fs.WalkDir(os.DirFS(modules), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !used[name] && !isLicence(name) && d.Name() != "package.json" {
			return err
		}
		data, err := os.ReadFile(filepath.Join(modules, name))
		if err != nil {
			return err
		}
		w, err := archive.Create(name)
		if err == nil {
			_, err = w.Write(data)
		}
		return err
	})
	if err == nil {
		err = archive.Close()
	}
	return out.Bytes(), err
}

// usedFiles returns the files in the folder modules that the bundles import.
func usedFiles(modules string) (map[string]bool, error) {
	used := map[string]bool{}
	for _, b := range bundles {
		result, err := b.build(modules)
		if err != nil {
			return nil, err
		}
		var meta struct{ Inputs map[string]any }
		if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
			return nil, err
		}
		for input := range meta.Inputs {
			if _, name, ok := strings.Cut(input, "node_modules/"); ok {
				used[name] = true
			}
		}
	}
	return used, nil
}
