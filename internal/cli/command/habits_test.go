package command

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestHabitsOfKubectlUsers(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("rec", 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{
		"rec/000001.jsonl": `{"format":"informerscope-trace","version":2,"process":{"start":"2026-01-02T03:04:05Z"}}` + "\n[145]\n",
		"pods.yaml":        "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n",
		"kubeconfig":       "contexts: [{name: staging}]\n",
		"star.iq":          "id: star\nworkers: W1\n\nAdd *a\n",
	} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]string{
		"record -- make run":  "2 informerscope run -- make run",
		"analyze -- make run": "2 informerscope run -- make run",
		"play rec":            "1 informerscope open rec",
		"check rec":           "1 informerscope open rec",
		"serve rec":           "2 informerscope open rec",
		"serve pods.yaml":     "2 informerscope serve --replay pods.yaml",
		"serve status-loop":   "2 informerscope play status-loop",
		"analyze pods":        "1 informerscope watch pods",
		"check status-loop":   "0 ok    status-loop",
		"version":             "0 lessons verified against",
		"completion tcsh":     "2 bash, fish, powershell or zsh",
		"completion bash":     "0 __start_informerscope",
		"play star.iq":        "0 `*a`",

		"__complete record --kubeconfig kubeconfig --context s": "0 staging\n",
	} {
		code, stdout, stderr := command(t, "", strings.Fields(line)...)
		if fmt.Sprint(code) != want[:1] || !strings.Contains(stdout+stderr, want[2:]) || strings.Contains(stdout, "∗") {
			t.Errorf("%s: got %d %.300s%s, want %s", line, code, stdout, stderr, want)
		}
	}
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	if err := errors.Join(w.AddFS(os.DirFS("rec")), w.Close(), os.WriteFile("rec.zip", archive.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	if code, _, stderr := command(t, "", "play", "rec.zip"); code != 1 || !strings.HasPrefix(stderr, "informerscope: rec.zip is a recording") {
		t.Errorf("play rec.zip: got %d %s", code, stderr)
	}
}

func TestEveryReaderTakesTheRecordingOfAFigure(t *testing.T) {
	const dir = "../render/testdata/programs-v1/fake"
	if code, _, stderr := command(t, "", "analyze", dir); code != 0 || strings.Contains(stderr, "Skipped") {
		t.Errorf("analyze: got %d %s", code, stderr)
	}
	if code, _, stderr := command(t, "", "render", dir, "--step=999", "-o", "-"); code == 0 || strings.Contains(stderr, "is a recording") {
		t.Errorf("render: got %d %s", code, stderr)
	}
}

func TestASavedFigureIsSentToRender(t *testing.T) {
	const file = "../render/testdata/saved-v1/workers.json"
	for _, name := range []string{"play", "check", "analyze"} {
		if code, _, stderr := command(t, "", name, file); code == 0 || !strings.Contains(stderr, "informerscope render "+file+" -o figure.html") {
			t.Errorf("%s: got %d %s", name, code, stderr)
		}
	}
}
