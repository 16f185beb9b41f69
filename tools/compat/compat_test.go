package main

import (
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// maxReported bounds the failures that one comparison prints.
const maxReported = 40

// workingTree is shared, so that the tests build each program once.
var workingTree checkout

func TestMain(m *testing.M) {
	dir, err := filepath.Abs("../..")
	if err != nil {
		log.Fatal(err)
	}
	tmp, err := os.MkdirTemp("", "compat")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(tmp)
	workingTree = newCheckout(dir, tmp)
	m.Run()
}

// releasesWith returns the directories of the releases whose record has the file.
func releasesWith(t *testing.T, file string) []string {
	t.Helper()
	dirs, err := filepath.Glob(filepath.Join("testdata", "releases", "*", file))
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no release has %s: %v", file, err)
	}
	for i := range dirs {
		dirs[i] = filepath.Dir(dirs[i])
	}
	return dirs
}

func fixture(t *testing.T, release, file string) string {
	t.Helper()
	text, err := readFixture(filepath.Join(release, file))
	if err != nil || text == "" {
		t.Fatalf("%s of %s is empty or unreadable: %v", file, release, err)
	}
	return text
}

// compare checks a file of every release against what observe finds in the working tree.
func compare(t *testing.T, file string, observe func(release string) (string, error)) {
	t.Helper()
	for _, release := range releasesWith(t, file) {
		current, err := observe(release)
		if err != nil {
			t.Fatal(err)
		}
		changes := broken(fixture(t, release, file), current)
		changes = slices.DeleteFunc(changes, func(change string) bool { return accepted(t, release, change) })
		if len(changes) > 0 {
			t.Errorf("%d incompatible changes since %s:\n%s", len(changes), filepath.Base(release),
				strings.Join(changes[:min(len(changes), maxReported)], "\n"))
		}
	}
}

// accepted reports whether a line of the release's accepted.txt is a prefix of the change.
func accepted(t *testing.T, release, change string) bool {
	t.Helper()
	text, err := readFixture(filepath.Join(release, "accepted.txt"))
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	return slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool {
		return strings.Contains(line, ": ") && strings.HasPrefix(change, line)
	})
}

func TestGoAPI(t *testing.T) {
	t.Parallel()
	for _, p := range platforms {
		t.Run(p.goos, func(t *testing.T) {
			current, err := workingTree.loadAPI(p, p.pattern)
			if err != nil {
				t.Fatal(err)
			}
			for _, release := range releasesWith(t, p.file()) {
				changes, err := apiChanges(release, p, current)
				if err != nil {
					t.Fatal(err)
				}
				for _, change := range changes {
					if !accepted(t, release, change) {
						t.Errorf("since %s: %s", filepath.Base(release), change)
					}
				}
			}
		})
	}
}

// compareOnce is compare for an observation that reads nothing of a release.
func compareOnce(t *testing.T, file string, observe func(checkout) (string, error)) {
	t.Helper()
	t.Parallel()
	current, err := observe(workingTree)
	compare(t, file, func(string) (string, error) { return current, err })
}

func TestCommandsAndFlags(t *testing.T) {
	compareOnce(t, "commands.txt", func(c checkout) (string, error) { return c.commands("./server") })
}

func TestRoutes(t *testing.T) {
	compareOnce(t, "routes.txt", func(c checkout) (string, error) { return c.probe("routes", "") })
}

func TestLinksAndEmbedProtocol(t *testing.T) {
	compareOnce(t, "app.txt", func(c checkout) (string, error) { return c.probe("app", "", "links") })
}

func TestScenarioFilesAndTraces(t *testing.T) {
	t.Parallel()
	compare(t, "stored.txt", workingTree.readStored)
}

func TestStoredProgress(t *testing.T) {
	t.Parallel()
	compare(t, "progress.txt", func(release string) (string, error) {
		return workingTree.probe("app", fixture(t, release, "progress.txt"), "read-progress")
	})
}

// The subtests of TestCommand share one build of the command.
func TestCommand(t *testing.T) {
	t.Parallel()
	command, err := workingTree.newCLI()
	if err != nil {
		t.Fatal(err)
	}
	for _, check := range []struct {
		name, archive string
		list          func(cli) (string, error)
	}{
		{"analyze", "files.zip", cli.analyzeFields},
		{"behaviour", "files.zip", cli.behaviour},
		{"cuts", "shared.zip", cli.cuts},
		{"watches", "shared.zip", cli.watches},
		{"evidence", "evidence.zip", cli.evidence},
		{"details", "details.zip", cli.details},
		{"authored", "authored.zip", cli.authored},
		{"posts", "posts.zip", cli.posts},
		{"adapters", "posts.zip", cli.adapters},
		{"outputs", "posts.zip", cli.outputs},
		{"programs", "programs.zip", cli.programs},
		{"clips", "clips.zip", cli.clips},
	} {
		t.Run(check.name, func(t *testing.T) {
			compare(t, check.name+".txt", func(release string) (string, error) {
				return command.observe(release, check.archive, check.list)
			})
		})
	}
}
