//go:build unix

package tools_test

import (
	"bufio"
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// output runs a command in the root of the repository.
func output(t *testing.T, env []string, args ...string) string {
	t.Helper()
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir, cmd.Stderr = "..", t.Output()
	cmd.Env = append(cmd.Environ(), env...)
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%q: %v\n%s", args, err, out)
	}
	return string(out)
}

// script returns the path of a script. It reads the file, so that Go's test cache notices a change.
func script(name string) string {
	path := must(filepath.Abs(filepath.Join("..", name)))
	must(os.ReadFile(path))
	return path
}

func needCheckout(t *testing.T) {
	if _, err := os.Stat("../.git"); err != nil {
		t.Skip("not a checkout:", err)
	}
}

func writeProgram(name, text string) {
	must(0, os.MkdirAll(filepath.Dir(name), 0o755))
	must(0, os.WriteFile(name, []byte("#!/bin/sh\n"+text+"\n"), 0o755))
}

func TestProgressRepeatsItsTextAndKeepsTheExitStatus(t *testing.T) {
	cmd := exec.Command(script("tools/progress"), "Working", "sh", "-c", "cat; echo done; exit 3")
	cmd.Env = append(cmd.Environ(), "PROGRESS_SECONDS=1")
	stdin, lines := must(cmd.StdinPipe()), bufio.NewScanner(must(cmd.StdoutPipe()))
	must(0, cmd.Start())
	var printed string
	for lines.Scan() {
		printed += lines.Text() + "\n"
		if strings.Count(printed, "Working (") == 2 {
			stdin.Close()
		}
	}
	cmd.Wait()
	if code := cmd.ProcessState.ExitCode(); code != 3 || !strings.HasPrefix(printed, "Working\nWorking (") || !strings.Contains(printed, "\ndone\n") {
		t.Errorf("got the status %d and the output:\n%s", code, printed)
	}
}

func TestInstallChoosesAFolderInPath(t *testing.T) {
	for name, c := range map[string]struct{ path, gobin, want, advice string }{
		"Go's folder":       {path: "~/.local/bin:~/go/bin", want: "~/go/bin"},
		"the user's folder": {path: "~/.local/bin/", want: "~/.local/bin"},
		"GOBIN":             {path: "~/go/bin:~/my tools", gobin: "~/my tools", want: "~/my tools"},
		"none in PATH":      {path: "~/other", want: "~/go/bin", advice: `export PATH="~/go/bin:$PATH"`},
		"an older command":  {path: "~/old:~/go/bin", want: "~/go/bin", advice: "finds ~/old/scope first"},
	} {
		t.Run(name, func(t *testing.T) {
			expand := strings.NewReplacer("~", t.TempDir()).Replace
			writeProgram(expand("~/built/scope"), "echo new")
			writeProgram(expand("~/old/scope"), "echo old")
			writeProgram(expand("~/sdk/go"), `printenv "$2"`)
			env := []string{expand("HOME=~"), expand("GOPATH=~/go:~/second"), expand("GOBIN=" + c.gobin), expand("PATH=~/sdk:" + c.path + ":/usr/bin:/bin")}

			first, advice, _ := strings.Cut(output(t, env, script("tools/install"), expand("~/built/scope")), "\n")
			target := expand(c.want + "/scope")
			if first != "Installed "+target || output(t, nil, target) != "new\n" {
				t.Errorf("got %q, want the new command in %s", first, target)
			}
			if !strings.Contains(advice, expand(c.advice)) || c.advice == "" && advice != "" {
				t.Errorf("got the advice %q, want %q", advice, c.advice)
			}
		})
	}
}

func TestACloneWithWindowsLineEndingsHasTheSameFiles(t *testing.T) {
	needCheckout(t)
	must(os.ReadFile("../.gitattributes")) // for Go's test cache
	checkout := func(autocrlf string) fs.FS {
		dir := t.TempDir()
		output(t, nil, "git", "-c", "core.autocrlf="+autocrlf, "checkout-index", "--all", "--prefix="+dir+"/")
		return os.DirFS(dir)
	}
	unix, windows := checkout("false"), checkout("true")
	for name := range strings.SplitSeq(strings.TrimSuffix(output(t, nil, "git", "ls-files", "-z"), "\x00"), "\x00") {
		if !bytes.Equal(must(fs.ReadFile(unix, name)), must(fs.ReadFile(windows, name))) {
			t.Fatalf("core.autocrlf=true changes %s; correct .gitattributes", name)
		}
	}
}
