package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

const (
	npmFolder  = ".bin/npm" // build/webapp -npm writes it
	npmTarball = "informerscope.tgz"
	// unversioned is the default VERSION of the Makefile.
	unversioned = "v0.0.0-dev"
)

// writeNpmPackage writes the tarball alone. r.commit is "" if the files differ from their commit.
func (r release) writeNpmPackage() error {
	if !versionForm.MatchString(r.version) {
		return fmt.Errorf("version %q: want one such as v0.1.0", r.version)
	}
	tarball, err := r.npmPackage()
	if err != nil {
		return err
	}
	name := filepath.Join(r.out, npmTarball)
	fmt.Printf("wrote %s, %.1f MB\n", name, float64(len(tarball))/1e6)
	return os.WriteFile(name, tarball, 0o644)
}

// npmPackage returns the tarball.
func (r release) npmPackage() ([]byte, error) {
	files, err := readFolder(npmFolder)
	if err != nil {
		return nil, fmt.Errorf("the npm package is not built; run make npm-package: %w", err)
	}
	modules, err := modulesOf("./wasm", "./internal/cli/npmpackage/program")
	if err != nil {
		return nil, err
	}
	others, err := licences(modules)
	if err != nil {
		return nil, err
	}
	own, err := os.ReadFile("LICENSE")
	if err != nil {
		return nil, err
	}
	files = append(files, entry{"build.txt", 0o644, []byte(r.npmBuild(files))}, entry{"LICENSE", 0o644, own}, entry{"LICENSES-OF-OTHERS", 0o644, others})
	for i, f := range files {
		switch f.name {
		case "package.json":
			f.data = bytes.Replace(f.data, []byte(`"version": "0.0.0"`), fmt.Appendf(nil, `"version": %q`, strings.TrimPrefix(r.version, "v")), 1)
		case "command.cjs":
			f.mode = 0o755
		}
		files[i] = entry{"package/" + f.name, f.mode, f.data}
	}
	var tarball bytes.Buffer
	err = pack(&tarball, false, files, r.time)
	return tarball.Bytes(), err
}

// npmBuild names the source as the command's --version does, so that both give a figure the same name.
func (r release) npmBuild(files []entry) string {
	version := r.version
	if version == unversioned {
		version = "dev"
	}
	if r.commit != "" {
		return version + ", commit " + r.commit[:min(12, len(r.commit))]
	}
	sum := sha256.New()
	for _, f := range files {
		sum.Write(f.data)
	}
	return fmt.Sprintf("%s, content %x", version, sum.Sum(nil)[:6])
}

func readFolder(folder string) (files []entry, err error) {
	all := os.DirFS(folder)
	err = fs.WalkDir(all, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := fs.ReadFile(all, name)
		files = append(files, entry{name, 0o644, data})
		return err
	})
	return files, err
}

// modulesOf returns the version of each other module in some WebAssembly programs.
func modulesOf(packages ...string) (map[string]string, error) {
	const format = "{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}}{{end}}{{end}}"
	list := exec.Command("go", append([]string{"list", "-deps", "-f", format}, packages...)...)
	list.Env, list.Stderr = append(os.Environ(), "GOOS=js", "GOARCH=wasm"), os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	modules := map[string]string{}
	for line := range strings.Lines(string(out)) {
		if path, version, ok := strings.Cut(strings.TrimSpace(line), " "); ok {
			modules[path] = version
		}
	}
	return modules, nil
}
