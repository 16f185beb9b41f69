package dropin

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

const (
	// Folder is what a program gets; it holds all that was written.
	Folder = ".informerscope"

	clientGo = "k8s.io/client-go"
	ourPath  = "github.com/informerscope/informerscope/"
	// within is the folder of this module's packages in a copy of client-go.
	within = "informerscope/"
)

// The drop-in supports the minor versions of client-go from oldest to newest.
var oldest, newest = semver.MajorMinor(upstream.MinimumClientGo), semver.MajorMinor(upstream.ClientGoVersion)

// replaced are the packages of client-go that become aliases, each of one of ours, and what goes by
// feature gates.
var replaced = []struct{ theirs, ours, gated string }{
	{"tools/cache", "cache", "cache/gated"},
	{"util/workqueue", "workqueue", ""},
}

// Program puts the core under the program in dir and returns the go.work to run it with. root is this
// repository.
func Program(root, dir string) (work string, err error) {
	dir, err = filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return "", fmt.Errorf("%s is not a directory: specify a Go module, as in make dropin DIR=path/to/program", dir)
	}
	if dir, err = moduleOf(dir); err != nil {
		return "", err
	}
	version, err := requiredVersion(dir)
	if err != nil {
		return "", err
	}
	from, err := Fetched(version)
	if err != nil {
		return "", err
	}
	into := filepath.Join(dir, Folder)
	if err := Undo(dir); err != nil {
		return "", err
	}
	// The mark comes first, so that a run that was stopped can be undone, too.
	if err := os.MkdirAll(into, 0o755); err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(into, ".gitignore"), []byte(mark), 0o644); err != nil {
		return "", err
	}
	if err := ClientGo(root, from, filepath.Join(into, "client-go"), false); err != nil {
		return "", err
	}
	text, err := workspace(dir)
	if err != nil {
		return "", err
	}
	work = filepath.Join(into, "go.work")
	if err := os.WriteFile(work, text, 0o644); err != nil {
		return "", err
	}
	if err := proven(dir, into, work); err != nil {
		return "", err
	}
	return work, nil
}

// proven builds the packages of the aliases, and sees that the program gets them.
func proven(dir, into, work string) error {
	cache, queue := clientGo+"/tools/cache", clientGo+"/util/workqueue"
	build := command(dir, "build", cache, queue)
	build.Env = append(build.Env, "GOWORK="+work)
	if out, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("the generated code in %s does not build (%w):\n%s", into, err, bytes.TrimSpace(out))
	}
	list := command(dir, "list", "-f", "{{.Dir}}", cache)
	list.Env = append(list.Env, "GOWORK="+work)
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("go list %s: %w", cache, err)
	}
	if got := strings.TrimSpace(string(out)); !strings.HasPrefix(got, into) {
		return fmt.Errorf("with %s, the program loads %s from %s: check whether it is a module in your workspace", work, cache, got)
	}
	return nil
}

// mark is the .gitignore of a folder of ours: only such a folder is removed.
const mark = "# Written by Informerscope's make dropin; delete the folder to be rid of it.\n*\n"

// Undo removes what Program wrote, if it did.
func Undo(dir string) error {
	into := filepath.Join(dir, Folder)
	text, err := os.ReadFile(filepath.Join(into, ".gitignore"))
	if errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(into); err == nil {
			return fmt.Errorf("%s already exists and was not created by make dropin: move it first", into)
		}
		return nil
	}
	if err != nil {
		return err
	}
	if string(text) != mark {
		return fmt.Errorf("%s already exists and was not created by make dropin: move it first", into)
	}
	return os.RemoveAll(into)
}

// moduleOf is the folder of the module that dir lies in.
func moduleOf(dir string) (string, error) {
	out, err := run(dir, "env", "GOMOD")
	if err != nil {
		return "", err
	}
	mod := strings.TrimSpace(string(out))
	if mod == "" || mod == os.DevNull {
		return "", fmt.Errorf("%s is not in a Go module: specify the directory that contains your program's go.mod", dir)
	}
	return filepath.Dir(mod), nil
}

// requiredVersion returns the version of client-go in the module of dir, or why the drop-in does not support it.
func requiredVersion(dir string) (string, error) {
	out, err := run(dir, "mod", "edit", "-json")
	if err != nil {
		return "", err
	}
	type module struct{ Path, Version string }
	var mod struct {
		Module  module
		Require []module
		Replace []struct{ Old, New module }
	}
	if err := json.Unmarshal(out, &mod); err != nil {
		return "", err
	}
	if mod.Module.Path == clientGo {
		return "", fmt.Errorf("%s is %s itself: specify a program that uses it", dir, clientGo)
	}
	var version, how string
	for _, r := range mod.Require {
		if r.Path == clientGo {
			version, how = r.Version, "requires"
		}
	}
	if version == "" {
		return "", fmt.Errorf("%s does not require %s, so there is nothing to replace. If the program imports it, run go mod tidy first",
			filepath.Join(dir, "go.mod"), clientGo)
	}
	for _, r := range mod.Replace {
		if r.Old.Path == clientGo && (r.Old.Version == "" || r.Old.Version == version) {
			if r.New.Version == "" {
				return "", fmt.Errorf("%s replaces %s with the directory %s, but the drop-in needs a release: remove that replace directive and try again",
					filepath.Join(dir, "go.mod"), clientGo, r.New.Path)
			}
			version, how = r.New.Version, "replaces it with"
		}
	}
	if minor := semver.MajorMinor(version); semver.Compare(minor, oldest) < 0 || semver.Compare(minor, newest) > 0 {
		return "", fmt.Errorf("%s %s %s %s, but the drop-in needs %s to %s: run go get %s@%s and try again",
			filepath.Join(dir, "go.mod"), how, clientGo, version, oldest, newest, clientGo, upstream.ClientGoVersion)
	}
	return version, nil
}

// Fetched is the folder of a version of client-go in the module cache; it is fetched when it is not there.
func Fetched(version string) (string, error) {
	out, err := run(os.TempDir(), "mod", "download", "-json", clientGo+"@"+version)
	if err != nil {
		return "", fmt.Errorf("%w\nThe module is downloaded from the module proxy: check go env GOPROXY and your connection", err)
	}
	var m struct{ Dir string }
	if err := json.Unmarshal(out, &m); err != nil {
		return "", err
	}
	return m.Dir, nil
}

// workspace is a go.work with the module in dir, or with the workspace that it has, and our replace.
func workspace(dir string) ([]byte, error) {
	out, err := run(dir, "env", "GOWORK")
	if err != nil {
		return nil, err
	}
	lines := []string{"use " + quoted(dir)}
	goVersion := ""
	if theirs := strings.TrimSpace(string(out)); theirs != "" && theirs != "off" {
		var w struct {
			Go      string
			Use     []struct{ DiskPath string }
			Replace []struct {
				Old, New struct{ Path, Version string }
			}
		}
		out, err := run(dir, "work", "edit", "-json", theirs)
		if err != nil {
			return nil, err
		}
		if err := json.Unmarshal(out, &w); err != nil {
			return nil, err
		}
		from := func(p string) string {
			if filepath.IsAbs(p) {
				return p
			}
			return filepath.Join(filepath.Dir(theirs), p)
		}
		goVersion, lines = w.Go, nil
		for _, u := range w.Use {
			lines = append(lines, "use "+quoted(from(u.DiskPath)))
		}
		for _, r := range w.Replace {
			if r.Old.Path == clientGo {
				continue
			}
			to := quoted(r.New.Path) + " " + r.New.Version
			if r.New.Version == "" {
				to = quoted(from(r.New.Path))
			}
			lines = append(lines, fmt.Sprintf("replace %s %s => %s", r.Old.Path, r.Old.Version, to))
		}
	}
	if goVersion == "" {
		out, err := run(dir, "list", "-m", "-f", "{{.GoVersion}}")
		if err != nil {
			return nil, err
		}
		goVersion = strings.TrimSpace(string(out))
	}
	return fmt.Appendf(nil, "// Written by Informerscope's make dropin.\n\ngo %s\n\n%s\n\nreplace %s => ./client-go\n", goVersion, strings.Join(lines, "\n"), clientGo), nil
}

func quoted(p string) string { return fmt.Sprintf("%q", p) }

// ClientGo writes a copy of the client-go in from to into, with the core of the repository root in it, and
// with its tests when they are wanted.
func ClientGo(root, from, into string, tests bool) error {
	if err := copied(from, into, func(name string) bool { return tests || !strings.HasSuffix(name, "_test.go") }); err != nil {
		return err
	}
	if err := core(root, into); err != nil {
		return err
	}
	if err := matchSharedInformer(into); err != nil {
		return err
	}
	for _, r := range replaced {
		if err := replace(root, into, r.theirs, r.ours, r.gated); err != nil {
			return fmt.Errorf("%s: %w", r.theirs, err)
		}
	}
	return nil
}

// matchSharedInformer adds SetShardSelector to the SharedInformer in the copy of the core, if the client-go in
// dir has it there. From v0.38, generated factories call it. Before that, a program's own informers lack it.
func matchSharedInformer(dir string) error {
	theirs, err := os.ReadFile(filepath.Join(dir, "tools/cache/shared_informer.go"))
	if err != nil || !bytes.Contains(theirs, []byte("SetShardSelector(")) {
		return err
	}
	file := filepath.Join(dir, within, "core/cache/shared_informer_api.go")
	ours, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	const head = "type SharedInformer interface {\n"
	before, after, ok := strings.Cut(string(ours), head)
	if !ok {
		return fmt.Errorf("%s does not declare SharedInformer", file)
	}
	return os.WriteFile(file, []byte(before+head+"\tShardable\n"+after), 0o644)
}

// Copy copies a module out of the module cache, so that it can be written to.
func Copy(from, into string) error {
	return copied(from, into, func(string) bool { return true })
}

// core copies what the aliases stand for, and what that imports of ours.
func core(root, into string) error {
	var todo []string
	for _, r := range replaced {
		todo = append(todo, "core/"+r.ours)
		if r.gated != "" {
			todo = append(todo, "core/"+r.gated)
		}
	}
	done := map[string]bool{}
	for len(todo) > 0 {
		p := todo[0]
		if todo = todo[1:]; done[p] {
			continue
		}
		done[p] = true
		dir := filepath.Join(root, filepath.FromSlash(p))
		s, err := read(dir)
		if err != nil {
			return fmt.Errorf("the core: %w", err)
		}
		for _, f := range s.files {
			for _, spec := range f.Imports {
				if rest, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), ourPath); ours {
					todo = append(todo, rest)
				}
			}
		}
		to := filepath.Join(into, filepath.FromSlash(within+p))
		if err := os.MkdirAll(to, 0o755); err != nil {
			return err
		}
		for name, text := range s.text {
			text = bytes.ReplaceAll(text, []byte(`"`+ourPath), []byte(`"`+clientGo+"/"+within))
			if err := os.WriteFile(filepath.Join(to, name), text, 0o644); err != nil {
				return err
			}
		}
	}
	return nil
}

// replace puts aliases of one of our packages in the place of one of theirs.
func replace(root, into, name, our, gate string) error {
	dir := filepath.Join(into, filepath.FromSlash(name))
	theirs, err := read(dir)
	if err != nil {
		return err
	}
	ours, err := read(filepath.Join(root, "core", our))
	if err != nil {
		return err
	}
	var gated *source
	if gate != "" {
		if gated, err = read(filepath.Join(root, "core", filepath.FromSlash(gate))); err != nil {
			return err
		}
	}
	const corePath = clientGo + "/" + within + "core/"
	text, err := aliases(filepath.Base(name), theirs, ours, gated, corePath+our, corePath+gate)
	if err != nil {
		return err
	}
	for file := range theirs.files {
		if err := os.Remove(filepath.Join(dir, file)); err != nil {
			return err
		}
	}
	written := leftOut(theirs, ours)
	written["informerscope.go"] = text
	for file, text := range written {
		if err := os.WriteFile(filepath.Join(dir, file), text, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// copied copies the files of a folder that are wanted; the copies can be written to.
func copied(from, into string, wanted func(name string) bool) error {
	return filepath.WalkDir(from, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rest, err := filepath.Rel(from, name)
		if err != nil {
			return err
		}
		to := filepath.Join(into, rest)
		if d.IsDir() {
			return os.MkdirAll(to, 0o755)
		}
		if !wanted(d.Name()) {
			return nil
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		return os.WriteFile(to, text, 0o644)
	})
}

// command is the go command in dir, as if by hand.
func command(dir string, args ...string) *exec.Cmd {
	c := exec.Command("go", args...)
	c.Dir = dir
	c.Env = append(slices.Clone(os.Environ()), "PWD="+dir)
	return c
}

func run(dir string, args ...string) ([]byte, error) {
	c := command(dir, args...)
	var said bytes.Buffer
	c.Stderr = &said
	out, err := c.Output()
	if errors.Is(err, exec.ErrNotFound) {
		return nil, errors.New("the go command was not found: install Go from https://go.dev/dl")
	}
	if err != nil {
		return nil, fmt.Errorf("go %s in %s: %w: %s", strings.Join(args, " "), dir, err, bytes.TrimSpace(said.Bytes()))
	}
	return out, nil
}
