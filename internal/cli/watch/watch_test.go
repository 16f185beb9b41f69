package watch

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
)

func runWatch(ctx context.Context, f *fakeServer, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	code = cli.Run(ctx, Command("test", titlePage, nil), append(args, "--kubeconfig", f.kubeconfig, "--serve=false"), nil, &out, &errs)
	return code, out.String(), errs.String()
}

func TestWatchFindsALoopAndReportsWhatItCannotSee(t *testing.T) {
	f, saved := newFakeServer(t), filepath.Join(t.TempDir(), "watch.jsonl")
	ctx, interrupt := context.WithCancel(t.Context())
	go func() {
		defer interrupt()
		for version := 2; version < 200; version++ {
			f.modify("a", version)
		}
		f.events <- ""
		f.events <- `{"type":"ERROR","object":{"kind":"Status","code":410}}`
		f.events <- "" // the third watch has opened
		for f.count("configmaps", "watch=true") < 4 {
			time.Sleep(10 * time.Millisecond)
		}
	}()
	code, stdout, stderr := runWatch(ctx, f, "-l", "app=web", "-o", saved, "--fail-on", "hot-loop")
	if code != 1 || !strings.Contains(stderr, "--fail-on: found hot-loop") {
		t.Errorf("exit code %d: %s", code, stderr)
	}
	for _, want := range []string{"looper keeps changing data.syncedAt of ConfigMap default/a.", "Not allowed to watch pods.",
		"Cannot discover the resources of metrics.example.com/v1", "(410) and restarted: configmaps", "does not show failed writes"} {
		if !strings.Contains(stdout, want) {
			t.Errorf("the report lacks %q:\n%s", want, stdout)
		}
	}
	for _, c := range []struct {
		parts []string
		want  int
	}{
		{[]string{"/events"}, 0},
		{[]string{"/pods"}, 1},
		{[]string{"/secrets"}, 2},
		{[]string{"/secrets", "as=PartialObjectMetadata"}, 2},
		{[]string{"/configmaps?limit=1 "}, 2}, // at the start and after the 410
		{[]string{"/configmaps", "watch=true", "resourceVersion=199", "labelSelector=app%3Dweb"}, 1},
		{[]string{"GET "}, f.count()},
	} {
		if got := f.count(c.parts...); got != c.want {
			t.Errorf("%d requests have %q, want %d", got, c.parts, c.want)
		}
	}

	data, _ := os.ReadFile(saved)
	if info, _ := os.Stat(saved); bytes.Contains(data, []byte("PRIVATE")) || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("the file has mode %v, or the last-applied annotation", info.Mode())
	}
	file, err := input.Open(bytes.NewReader(data), input.MaxCLI)
	if err != nil {
		t.Fatal(err)
	}
	read, err := file.Trace()
	if err != nil {
		t.Fatal(err)
	}
	if s := read.Changes.Summary(0); !read.Saved || s.Changes != 198 || len(s.Findings) != 1 || len(s.Notices) != 3 {
		t.Errorf("the file gives %d changes, findings %+v and notices %+v", s.Changes, s.Findings, s.Notices)
	}
}

func TestAQuietClusterPasses(t *testing.T) {
	t.Chdir(t.TempDir())
	code, stdout, stderr := runWatch(t.Context(), newFakeServer(t), "configmaps", "--for", "10ms", "--json", "--fail-on", "all", "-o", "my watch.gz")
	if code != 0 || !strings.Contains(stdout, `"findings": []`) || !json.Valid([]byte(stdout)) {
		t.Errorf("exit code %d: %s%s", code, stdout, stderr)
	}
	if want := "saved the watch to my watch.gz; to view it, run: informerscope open 'my watch.gz'\n"; !strings.HasSuffix(stderr, want) {
		t.Errorf("got %q, want it to end with %q", stderr, want)
	}
}

func TestAWatchThatCannotStartKeepsTheOutputFile(t *testing.T) {
	f, saved := newFakeServer(t), filepath.Join(t.TempDir(), "old.jsonl")
	if err := os.WriteFile(saved, []byte(earlierWatch), 0o600); err != nil {
		t.Fatal(err)
	}
	f.mu.Lock()
	f.faults = map[string]http.HandlerFunc{"watch " + namespacePath + "/secrets": statuses(403)}
	f.mu.Unlock()
	for args, want := range map[string]string{
		"pods":                  `cannot watch any resource: the kubeconfig's user lacks the verb "list"`,
		"pods -n shop":          "can-i --list -n shop\n",
		"pods -A":               "or choose a namespace with -n",
		"secrets":               `lacks the verb "watch"`,
		"widgets":               `no resource type "widgets"`,
		"x.metrics.example.com": "the API group metrics.example.com/v1 is unavailable",
		"samples":               "may belong to an unavailable API: metrics.example.com/v1",
		"configmaps/a,b":        `there is no ConfigMap "a,b"`,
		"configmaps/a":          `there is no ConfigMap "a" in namespace default`,
		"configmaps a":          "write configmaps/a",
		"pods/a -A":             "cannot be used with -A",
		"pods/a secrets":        "either resources",
		"-n a -A":               "cannot be used together",
		"-n ../a":               "not a valid namespace",
		"-l a=b=c":              "--selector",
		"--for 0s":              "positive duration",
		"--fail-on loop":        "expected all, fight",
	} {
		code, _, stderr := runWatch(t.Context(), f, append(strings.Fields(args), "-o", saved)...)
		if data, _ := os.ReadFile(saved); code == 0 || !strings.Contains(stderr, want) || strings.Contains(stderr, "saved") || string(data) != earlierWatch {
			t.Errorf("%s: exit code %d, file %q, error %q; want %q", args, code, data, stderr, want)
		}
	}
}
