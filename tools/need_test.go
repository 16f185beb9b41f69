//go:build linux

package tools_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestNeedUsesAnInstalledBrowserOrInstallsOne(t *testing.T) {
	for name, c := range map[string]struct {
		installed    []string
		chrome, want string
		fails        bool
	}{
		"Chromium":     {installed: []string{"node", "apt-get", "chromium"}},
		"Chrome":       {installed: []string{"node", "apt-get", "google-chrome"}},
		"CHROME":       {installed: []string{"node", "apt-get", "my browser"}, chrome: "my browser"},
		"wrong CHROME": {installed: []string{"chromium"}, chrome: "/missing", want: "CHROME=/missing is not a program", fails: true},
		"apt":          {installed: []string{"apt-get"}, want: "--no-install-recommends nodejs chromium fonts-noto-cjk"},
		"Homebrew":     {installed: []string{"brew"}, want: "brew install node\nbrew install --cask google-chrome\n"},
		"neither":      {want: "install these packages: nodejs chromium", fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			cmd := exec.Command(script("tools/need"), "node", "chromium")
			cmd.Env = []string{"HOME=" + t.TempDir(), "PATH=" + pathWith(t, c.installed), "CHROME=" + c.chrome}
			out, err := cmd.CombinedOutput()
			if (err != nil) != c.fails {
				t.Errorf("got the error %v", err)
			}
			if !strings.Contains(string(out), c.want) || c.want == "" && len(out) > 0 {
				t.Errorf("got %q, want %q", out, c.want)
			}
		})
	}
}

// pathWith returns a folder with basic utilities, and with programs that only print their command line.
func pathWith(t *testing.T, programs []string) string {
	dir := t.TempDir()
	for _, name := range []string{"dirname", "env", "id"} {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(path, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range append(programs, "sudo") {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\necho "+name+` "$@"`), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
