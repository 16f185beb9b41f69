package web

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"
)

// A host page loads only one script for the web component.
func TestTheElementImportsNothing(t *testing.T) {
	data, err := os.ReadFile("embed.js")
	if err != nil {
		t.Fatal(err)
	}
	if found := regexp.MustCompile(`\bimport[ ({"].*`).Find(data); found != nil {
		t.Errorf("embed.js loads another module: %s", found)
	}
}

// Elements of one article keep apart, whatever reader and author do with them, in any order: see testdata/article.mjs.
func TestElementsOfAnArticleKeepApart(t *testing.T) {
	node, err := exec.LookPath("node")
	if err != nil {
		t.Fatal("node is not on the PATH: install it, or let make unit do that")
	}
	data, err := os.ReadFile("embed.js")
	if err != nil {
		t.Fatal(err)
	}
	module := filepath.Join(t.TempDir(), "embed.mjs")
	if err := os.WriteFile(module, data, 0o600); err != nil {
		t.Fatal(err)
	}
	for seed := range 2 {
		if out, err := exec.Command(node, "testdata/article.mjs", strconv.Itoa(seed), module).CombinedOutput(); err != nil || len(out) > 0 {
			t.Fatalf("seed %d: %v\n%s", seed, err, out)
		}
	}
}
