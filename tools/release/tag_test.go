//go:build unix

package main

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const toyModule = "github.com/informerscope/informerscope"

// toy is a small repository with this project's module path and tag script. Go fetches the module from it.
type toy struct {
	*testing.T
	repo string
	env  []string
}

func newToy(t *testing.T) *toy {
	repo := t.TempDir()
	y := &toy{T: t, repo: repo, env: append(os.Environ(),
		"GOMODCACHE="+t.TempDir(), "GOFLAGS=-modcacherw", "GOPROXY=off", "GONOPROXY="+toyModule, "GOSUMDB=off", "GOWORK=off",
		"GIT_ALLOW_PROTOCOL=file", "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_COUNT=1",
		"GIT_CONFIG_KEY_0=url.file://"+repo+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+toyModule,
	)}
	script, err := os.ReadFile("tag")
	if err != nil {
		t.Fatal(err)
	}
	y.write(repo, "tools/release/tag", string(script))
	y.write(repo, "Makefile", "wasm:\n\tmkdir -p web/dist && echo app > web/dist/.packed.zip\n")
	y.write(repo, "go.mod", "module "+toyModule+"\n\ngo 1.26\n")
	y.write(repo, "cmd/informerscope/main.go", `package main; import "`+toyModule+`/core/workqueue"; func main() { print(workqueue.Code) }`)
	y.run(repo, "git", "init", "-qb", "main")
	y.run(repo, "git", "config", "user.name", "test")
	y.run(repo, "git", "config", "user.email", "test@example.com")
	y.commit("first")
	return y
}

func (y *toy) write(dir, name, text string) {
	path := filepath.Join(dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		y.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
		y.Fatal(err)
	}
}

func (y *toy) try(dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(y.Context(), args[0], args[1:]...)
	cmd.Dir, cmd.Env = dir, y.env
	out, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

func (y *toy) run(dir string, args ...string) string {
	y.Helper()
	out, err := y.try(dir, args...)
	if err != nil {
		y.Fatalf("%q: %v\n%s", args, err, out)
	}
	return out
}

// commit changes what the toy's command prints.
func (y *toy) commit(code string) {
	y.write(y.repo, "core/workqueue/code.go", `package workqueue; const Code = "`+code+`"`)
	y.run(y.repo, "git", "add", ".")
	y.run(y.repo, "git", "commit", "-qm", code)
}

// documented returns the arguments of the "go get" or "go install" commands for this module, in the manual and
// in messages.
func documented(t *testing.T, verb string) []string {
	command := regexp.MustCompile(`go ` + verb + ` (?:` + toyModule + `|" \+ module \+ ")(\S*@[\w.-]+)`)
	found, root := map[string]bool{}, os.DirFS("../..")
	err := fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		isSource := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		switch {
		case err != nil:
			return err
		case d.IsDir() && name != "." && (d.Name()[0] == '.' || d.Name() == "node_modules" || d.Name() == "dist"):
			return fs.SkipDir
		case !isSource && !strings.HasSuffix(name, ".md"):
			return nil
		}
		text, err := fs.ReadFile(root, name)
		for _, match := range command.FindAllSubmatch(text, -1) {
			found[toyModule+string(match[1])] = true
		}
		return err
	})
	if err != nil || len(found) == 0 {
		t.Fatalf("found no go %s command: %v", verb, err)
	}
	return slices.Sorted(maps.Keys(found))
}

func TestTheDocumentedCommandsSelectNoOlderCodeAfterARelease(t *testing.T) {
	y := newToy(t)
	y.run(y.repo, "tools/release/tag", "v0.1.0")
	if y.run(y.repo, "git", "ls-tree", "v0.1.0", "web") == "" || y.run(y.repo, "git", "ls-tree", "main", "web") != "" {
		t.Error("the tag must have the built web app, and main must not")
	}
	if status := y.run(y.repo, "git", "status", "--short"); status != "" {
		t.Errorf("the checkout has changed: %s", status)
	}
	y.commit("newest")

	for _, argument := range documented(t, "install") {
		bin := t.TempDir()
		y.run(bin, "env", "GOBIN="+bin, "go", "install", argument)
		if got := y.run(bin, "./informerscope"); got != "newest" {
			t.Errorf("go install %s installs the code %q", argument, got)
		}
	}
	for _, argument := range documented(t, "get") {
		// The user's module has a dependency that requires the release. A downgrade would remove it.
		user := t.TempDir()
		y.write(user, "plugin/go.mod", "module example.com/plugin\n\ngo 1.26\n\nrequire "+toyModule+" v0.1.0\n")
		y.write(user, "go.mod", "module example.com/user\n\ngo 1.26\n\nrequire example.com/plugin v1.0.0\n\nreplace example.com/plugin v1.0.0 => ./plugin\n")
		y.run(user, "go", "get", argument)
		want := "example.com/plugin v1.0.0 => ./plugin\n" + toyModule + " v0.1.1-0."
		if got := y.run(user, "go", "list", "-mod=mod", "-m", "all"); !strings.Contains(got, want) {
			t.Errorf("go get %s selects\n%s\nwant\n%s", argument, got, want)
		}
	}
}

func TestOnlyMainIsReleased(t *testing.T) {
	y := newToy(t)
	y.run(y.repo, "git", "switch", "-qc", "feature")
	out, err := y.try(y.repo, "tools/release/tag", "v0.1.0")
	if tags := y.run(y.repo, "git", "tag"); err == nil || !strings.Contains(out, "git switch main") || tags != "" {
		t.Errorf("got %v, the tags %q and the output %q", err, tags, out)
	}
}
