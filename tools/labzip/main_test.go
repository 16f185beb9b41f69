package main

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/scenarios"
)

func labFiles(t *testing.T) map[string][]byte {
	t.Helper()
	files, err := sources(os.DirFS("../.."))
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestTheEmbeddedArchiveIsCurrent(t *testing.T) {
	data, err := fs.ReadFile(informerscope.Web, "lab.zip")
	if err != nil {
		t.Fatal(err)
	}
	packed, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	files := labFiles(t)
	if len(packed.File) != len(files) {
		t.Errorf("%s has %d files, want %d: run make lab-zip", archive, len(packed.File), len(files))
	}
	for name, want := range files {
		if got, err := fs.ReadFile(packed, name); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s differs in %s: run make lab-zip", name, archive)
		}
	}
	if !bytes.Contains(files["lab/go.mod"], []byte("k8s.io/client-go "+upstream.MinimumClientGo)) {
		t.Errorf("lab/go.mod does not use client-go %s", upstream.MinimumClientGo)
	}
}

func TestTheLabLinksToExistingSteps(t *testing.T) {
	link := regexp.MustCompile(`(?:#s=|lesson: )([a-z-]+)(?:&step=(\w+))?`)
	files := labFiles(t)
	for _, name := range []string{"lab/README.md", "lab/README.zh.md", "lab/internal/trial/text.yaml"} {
		links := link.FindAllStringSubmatch(string(files[name]), -1)
		if len(links) < 6 {
			t.Errorf("%s has %d lesson links, want one for each stage", name, len(links))
		}
		for _, m := range links {
			text, err := scenarios.Files(m[1] + ".iq")
			hasStep := m[2] == "" || strings.Contains(text, "\n@"+m[2]+" ") || strings.Contains(text, "\n@"+m[2]+"! ")
			if err != nil || !hasStep {
				t.Errorf("%s: no such lesson or step: %s", name, m[0])
			}
		}
	}
}
