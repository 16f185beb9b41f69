package site_test

import (
	"path/filepath"
	"testing"

	"github.com/informerscope/informerscope/core/golden"
	"github.com/informerscope/informerscope/internal/cli/command"
	"github.com/informerscope/informerscope/server/site"
)

func TestDocsAreCurrent(t *testing.T) {
	for file, want := range site.CurrentDocs(t, command.Root()) {
		if golden.Was(t, filepath.Join("..", "..", file), want) != want {
			t.Errorf("%s has an outdated generated section; run make docs", file)
		}
	}
}
