package informerscope_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/scenarios/versions"
)

// tracked returns the source files of the module. It does not use git, so it also works in an archive.
func tracked(t *testing.T) (names []string) {
	t.Helper()
	untracked := []string{".git", ".bin", ".informerscope", "_site", "dist", "node_modules", "vendor"}
	err := fs.WalkDir(os.DirFS("."), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains(untracked, entry.Name()):
			return fs.SkipDir
		case entry.Type().IsRegular() && !slices.Contains([]string{"", ".exe", ".test", ".zip", ".gif", ".png"}, path.Ext(name)):
			names = append(names, name)
		}
		return nil
	})
	if err != nil || !slices.Contains(names, "go.mod") {
		t.Fatalf("cannot list the module: %d files, %v", len(names), err)
	}
	return names
}

// The newest and the minimum version of client-go are spelled once, in internal/listing/upstream; older ones in
// scenarios/versions. go.mod asks for the minimum, prose and comments name the newest, and no other code spells one.
func TestEveryPlaceMeansOneVersionOfClientGo(t *testing.T) {
	mod, err := os.ReadFile("go.mod")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"client-go", "api", "apimachinery"} {
		if want := "k8s.io/" + name + " " + upstream.MinimumClientGo + "\n"; !strings.Contains(string(mod), want) {
			t.Errorf("go.mod does not ask for %s: set upstream.MinimumClientGo to what it asks for, or the other way round", strings.TrimSpace(want))
		}
	}
	if !slices.Contains(versions.All, upstream.MinimumClientGo) || versions.All[len(versions.All)-1] != upstream.ClientGoVersion {
		t.Errorf("versions.All is %s: want it to have %s and to end with %s", versions.All, upstream.MinimumClientGo, upstream.ClientGoVersion)
	}
	version := regexp.MustCompile(`\bv0\.\d\d\.\d+\b`)
	comment := regexp.MustCompile(`(^|\s)//.*`)
	named := regexp.MustCompile(`client-go\s+(?://\s+)?(v0\.\d\d\.\d+)`)
	// These tests name the versions of recorded programs, which do not follow ours.
	otherVersions := []string{"internal/recorder/gobuild/gobuild_test.go", "internal/cli/runcmd/modes_test.go", "internal/cli/runcmd/versions_test.go",
		"internal/cli/runcmd/commands_test.go", "internal/cli/runcmd/types_test.go", "internal/diagnosis/analysis/markdown/markdown_test.go"}
	// The line numbers in users' files keep their version after an upgrade.
	otherVersions = append(otherVersions, "internal/listing/upstream/numbering.go", "internal/listing/upstream/numbering_test.go",
		"internal/listing/listing_test.go", "internal/listing/release/release.go", "internal/listing/extract/patch_test.go",
		"internal/figure/programfigure/walk_test.go")
	// Only these files describe what the library is built with.
	namesMinimum := []string{"docs/guides/go-library.md", "docs/zh/guides/go-library.md"}
	for _, name := range tracked(t) {
		ext := path.Ext(name)
		if slices.Contains(otherVersions, name) {
			continue
		}
		if ext != ".go" && ext != ".md" || name == "CHANGELOG.md" || name == "internal/listing/upstream/upstream.go" || strings.HasPrefix(name, "scenarios/versions/") {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			continue // removed, and not committed yet
		}
		for _, m := range named.FindAllStringSubmatch(string(text), -1) {
			isMinimum := m[1] == upstream.MinimumClientGo && slices.Contains(namesMinimum, name)
			if m[1] != upstream.ClientGoVersion && !isMinimum {
				t.Errorf("%s says client-go %s, want %s", name, m[1], upstream.ClientGoVersion)
			}
		}
		if ext != ".go" || strings.HasPrefix(name, "internal/cli/testcluster/") {
			continue
		}
		for line := range strings.Lines(string(text)) {
			if version.MatchString(comment.ReplaceAllString(line, "")) {
				t.Errorf("%s spells a version: use upstream.ClientGoVersion:\n%s", name, line)
			}
		}
	}
}
