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
		"Chromium":     {installed: []string{"apt-get", "chromium"}},
		"Chrome":       {installed: []string{"apt-get", "google-chrome"}},
		"CHROME":       {installed: []string{"apt-get", "my browser"}, chrome: "my browser"},
		"wrong CHROME": {installed: []string{"chromium"}, chrome: "/missing", want: "CHROME=/missing is not a program", fails: true},
		"apt":          {installed: []string{"apt-get"}, want: "--no-install-recommends chromium fonts-noto-cjk"},
		"Homebrew":     {installed: []string{"brew"}, want: "brew install --cask google-chrome\n"},
		"neither":      {want: "install these packages: chromium", fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			cmd := exec.Command(script("tools/need"), "chromium")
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

func TestNeedEndsWithACurrentNodeOrAnError(t *testing.T) {
	const refusal = "Node 26 or later and npm must be in PATH; found "
	for name, c := range map[string]struct {
		installed []string
		version   string // of the installed Node
		brewed    string // the version in PATH after Homebrew has run, or "" without Homebrew
		want      string
	}{
		"current":              {installed: []string{"npm"}, version: "v26.0.0"},
		"newer":                {installed: []string{"npm"}, version: "v100.1.0"},
		"old":                  {installed: []string{"npm", "apt-get"}, version: "v18.20.4", want: refusal + "v18.20.4"},
		"missing":              {installed: []string{"apt-get"}, want: refusal + "no Node"},
		"without npm":          {version: "v26.0.0", want: refusal + "v26.0.0, no npm"},
		"Homebrew installs":    {installed: []string{"npm"}, brewed: "v26.0.0", want: "brew install node"},
		"Homebrew upgrades":    {installed: []string{"npm"}, version: "v24.1.0", brewed: "v26.0.0", want: "brew install node"},
		"old hides Homebrew's": {installed: []string{"npm"}, version: "v24.1.0", brewed: "v24.1.0", want: refusal + "v24.1.0"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := pathWith(t, c.installed)
			scripts := map[string]string{"node": `read -r version <"$PATH/version" && echo "$version"`}
			if c.brewed != "" {
				scripts["brew"] = `echo brew "$@"; echo ` + c.brewed + ` >"$PATH/version"`
			}
			for name, line := range scripts {
				if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+line), 0o755); err != nil {
					t.Fatal(err)
				}
			}
			if c.version != "" {
				if err := os.WriteFile(filepath.Join(dir, "version"), []byte(c.version+"\n"), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			cmd := exec.Command(script("tools/need"), "node")
			cmd.Env = []string{"HOME=" + t.TempDir(), "PATH=" + dir}
			out, err := cmd.CombinedOutput()
			if (err != nil) != strings.HasPrefix(c.want, refusal) {
				t.Errorf("got the error %v", err)
			}
			if !strings.Contains(string(out), c.want) || c.want == "" && len(out) > 0 {
				t.Errorf("got %q, want %q", out, c.want)
			}
			if strings.Contains(string(out), "apt-get") {
				t.Errorf("installs Debian's Node: %q", out)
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
