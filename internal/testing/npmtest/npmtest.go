// Package npmtest installs the result of make npm-package in new projects, as an author without Go would.
package npmtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// Project is a folder with the package. Its name has a space and Chinese.
type Project struct {
	Dir string

	t   testing.TB
	env []string
}

// Tarball returns the file of the package.
func Tarball() string {
	_, source, _, _ := runtime.Caller(0)
	return filepath.Join(filepath.Dir(source), "../../../.bin/informerscope.tgz")
}

// Installed returns a path in the folder that tools/need fills.
func Installed(path string) string {
	cache, _ := os.UserCacheDir() // without it, the path is reported as missing
	return filepath.Join(cache, "informerscope", path)
}

// Install returns a project that has the packages of a folder in tools/npm, and then installs ours. Its PATH has
// only Node, the shell and some other programs.
func Install(t testing.TB, packages string, programs ...string) *Project {
	t.Helper()
	return InstallTarball(t, Tarball(), packages, programs...)
}

// InstallTarball is like Install for another build of our package.
func InstallTarball(t testing.TB, tarball, packages string, programs ...string) *Project {
	t.Helper()
	p := &Project{Dir: filepath.Join(t.TempDir(), "我的 blog"), t: t}
	if said, err := exec.Command("cp", "-RP", Installed(packages), p.Dir).CombinedOutput(); err != nil {
		t.Fatalf("run tools/need %s: %v: %s", packages, err, said)
	}
	p.Remove("node_modules/.cache")
	bin := t.TempDir()
	for _, name := range append([]string{"node", "npm", "npx", "sh"}, programs...) {
		program, err := exec.LookPath(name)
		p.must(err)
		p.must(os.Symlink(program, filepath.Join(bin, name)))
	}
	isReplaced := func(setting string) bool {
		return strings.HasPrefix(setting, "PATH=") || strings.HasPrefix(setting, "NODE_ENV=")
	}
	p.env = append(slices.DeleteFunc(os.Environ(), isReplaced), "PATH="+bin, "ASTRO_TELEMETRY_DISABLED=1", "ASTRO_DISABLE_UPDATE_CHECK=true", "NO_UPDATE_NOTIFIER=1", "NO_COLOR=1")
	p.Run(`npm install --prefer-offline --ignore-scripts --no-audit --no-fund "$0"`, tarball)
	return p
}

// For returns the project for a subtest.
func (p *Project) For(t testing.TB) *Project { return &Project{Dir: p.Dir, t: t, env: p.env} }

func (p *Project) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

// Path returns the full name of a file in the project.
func (p *Project) Path(name string) string { return filepath.Join(p.Dir, name) }

// Write writes a file and its folders.
func (p *Project) Write(name, content string) {
	p.t.Helper()
	p.must(os.MkdirAll(filepath.Dir(p.Path(name)), 0o755))
	p.must(os.WriteFile(p.Path(name), []byte(content), 0o644))
}

// Read returns the content of a file.
func (p *Project) Read(name string) string {
	p.t.Helper()
	content, err := os.ReadFile(p.Path(name))
	p.must(err)
	return string(content)
}

// Remove deletes files and folders.
func (p *Project) Remove(names ...string) {
	p.t.Helper()
	for _, name := range names {
		p.must(os.RemoveAll(p.Path(name)))
	}
}

// Shell returns a command for a line of the shell. args are $0 and the following.
func (p *Project) Shell(line string, args ...string) *exec.Cmd {
	cmd := exec.Command("sh", append([]string{"-c", line}, args...)...)
	cmd.Dir, cmd.Env = p.Dir, p.env
	return cmd
}

// Run returns the output of a line that must succeed.
func (p *Project) Run(line string, args ...string) string {
	p.t.Helper()
	said, err := p.Shell(line, args...).CombinedOutput()
	if err != nil {
		p.t.Fatalf("%s: %v\n%s", line, err, said)
	}
	return string(said)
}

// WithoutProgram runs work while the package lacks its WebAssembly.
func (p *Project) WithoutProgram(work func()) {
	p.t.Helper()
	program := p.Path("node_modules/informerscope/dist/program.wasm")
	p.must(os.Rename(program, program+".away"))
	work()
	p.must(os.Rename(program+".away", program))
}
