package watch

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

func stuck(name string) string {
	return fmt.Sprintf(`{"kind":"PartialObjectMetadata","metadata":{"name":%q,"namespace":"default","resourceVersion":"1",
		"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"PRIVATE"},
		"deletionTimestamp":"2020-01-01T00:00:00Z","finalizers":["example.com/%s"]}}`, name, name)
}

// pages serves a resource whose scan gets one page from each function. A function returns the page's items,
// or "" if it has answered itself.
func pages(f *fakeServer, resource string, serve ...func(http.ResponseWriter, *http.Request) string) {
	f.faults = map[string]http.HandlerFunc{namespacePath + "/" + resource: func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		page, items := len(query.Get("continue")), stuck("first")
		switch {
		case query.Has("watch"):
			f.watch(w, r, nil)
			return
		case query.Get("limit") != "1":
			items = serve[page](w, r)
		}
		next := strings.Repeat("x", (page+1)%len(serve))
		if items != "" {
			fmt.Fprintf(w, `{"metadata":{"resourceVersion":"1","continue":%q},"items":[%s]}`, next, items)
		}
	}}
}

func items(list ...string) func(http.ResponseWriter, *http.Request) string {
	return func(http.ResponseWriter, *http.Request) string { return strings.Join(list, ",") }
}

func refuse(code int) func(http.ResponseWriter, *http.Request) string {
	return func(w http.ResponseWriter, _ *http.Request) string {
		w.WriteHeader(code)
		return ""
	}
}

// reportOf returns the text report of a saved watch, without line breaks.
func reportOf(t *testing.T, path string) string {
	t.Helper()
	data, _ := os.ReadFile(path)
	if strings.Contains(string(data), "PRIVATE") || strings.Contains(string(data), "idle") {
		t.Errorf("the file has an annotation, or an object that is not being deleted:\n%s", data)
	}
	file, err := input.Open(strings.NewReader(string(data)), input.MaxCLI)
	if err != nil {
		t.Fatal(err)
	}
	tracker := changes.New()
	if err := file.Watch(func(e watchfile.Entry) { e.Apply(tracker) }); err != nil {
		t.Fatal(err)
	}
	var report strings.Builder
	if err := (watchreport.Report{Tracker: tracker, Lang: "en"}).Document().Text(&report); err != nil {
		t.Fatal(err)
	}
	return report.String()
}

func TestTheScanSaysWhatItChecked(t *testing.T) {
	t.Parallel()
	const idle, doubt = `{"metadata":{"name":"idle","annotations":{"deletionTimestamp":"x"},"deletionTimestamp":null}}`, "may have a stuck deletion"
	type page = func(http.ResponseWriter, *http.Request) string
	var throttled atomic.Bool
	throttleOnce := func(w http.ResponseWriter, r *http.Request) string {
		if throttled.Swap(true) {
			return stuck("a")
		}
		w.Header().Set("Retry-After", "1")
		return refuse(http.StatusTooManyRequests)(w, r)
	}
	hang := func(_ http.ResponseWriter, r *http.Request) string {
		<-r.Context().Done()
		return ""
	}
	for _, c := range []struct {
		name, flags string
		pages       []page
		code        int
		want        []string
		not         string
	}{
		{"healthy", "", []page{items(idle), items(idle)}, 0, []string{"No problem was found."}, "stuck"},
		{"stuck on the second page", "", []page{items(idle), items(idle, stuck("a"))}, 1, []string{"The deletion of Secret default/a waits for example.com/a.", "Nothing changed."}, "scan"},
		{"throttled", "", []page{throttleOnce}, 1, []string{"default/a waits"}, "scan"},
		{"expired", "", []page{items(stuck("a")), refuse(410)}, 1, []string{"default/a waits", "failed for secrets: the list's continue token expired"}, "not finished"},
		{"forbidden", "", []page{refuse(403)}, 1, []string{"The scan for stuck deletions failed for secrets", doubt}, "not finished"},
		{"unfinished", "--fail-on fight", []page{hang}, 0, []string{"has not finished for secrets", doubt}, "failed for"},
		{"skipped", "--scan=false --fail-on all", []page{items(stuck("a"))}, 0, []string{"were not checked (--scan=false)", doubt}, "default/a"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			f, saved := newFakeServer(t), filepath.Join(t.TempDir(), "watch.jsonl")
			pages(f, "secrets", c.pages...)
			if c.flags == "" {
				c.flags = "--fail-on stuck-deletion"
			}
			code, stdout, stderr := runWatch(t.Context(), f, append(strings.Fields(c.flags), "secrets", "--for", "1ms", "-l", "a=b", "-o", saved)...)
			if code != c.code {
				t.Errorf("exit code %d: %s", code, stderr)
			}
			for _, report := range []string{strings.ReplaceAll(stdout, saved, ""), reportOf(t, saved)} {
				for _, want := range c.want {
					if !strings.Contains(report, want) || strings.Contains(report, c.not) {
						t.Errorf("want %q without %q in:\n%s", want, c.not, report)
					}
				}
			}
			if n := f.count("limit=250"); f.count("limit=250", "labelSelector=a%3Db", metadataList) != n || f.count("/secrets", ",application/json") > 0 {
				t.Errorf("a request asks for more than the selected metadata: %q", f.requests)
			}
		})
	}
}

func TestWatchesDoNotWaitForTheScanAndOverruleIt(t *testing.T) {
	t.Parallel()
	f, asked, answer := newFakeServer(t), make(chan struct{}, 2), make(chan struct{})
	pages(f, "configmaps", func(http.ResponseWriter, *http.Request) string {
		asked <- struct{}{}
		<-answer
		return stuck("gone") + "," + stuck("stays")
	})
	r := newRunning(t, f)
	ctx, cancel := context.WithCancel(r.ctx)
	defer cancel()
	r.namespace, r.scanner = "default", newScanner(false)
	if r.scanner.limiter.Limit() != scanRate || r.scanner.limiter.Burst() != 1 {
		t.Errorf("the limit is %v after %d", r.scanner.limiter.Limit(), r.scanner.limiter.Burst())
	}
	if err := r.start(ctx, func(int, int) {}); err != nil {
		t.Fatal(err)
	}
	<-asked
	f.events <- `{"type":"DELETED","object":` + stuck("gone") + "}"
	for version := 2; version < 100; version++ {
		f.modify("a", version)
	}
	r.prints("looper keeps changing data.syncedAt")
	if got, want := r.scanner.progress(), "scanning for stuck deletions: 0 objects read, 1 resource left"; got != want {
		t.Errorf("the progress is %q, want %q", got, want)
	}
	close(answer)
	stuckNow := func() (names string) {
		r.until("the end of the scan", func() bool { return r.scanner.progress() == "" })
		r.session.feed.Do(func(tracker *changes.Tracker) {
			for _, f := range tracker.Findings() {
				if f.Kind == changes.KindStuck {
					names += f.Object.Name + " "
				}
			}
		})
		return names
	}
	if got := stuckNow(); got != "stays " {
		t.Errorf("%q are stuck, but the watch has reported that the first is gone", got)
	}
	f.events <- `{"type":"ERROR","object":{"kind":"Status","code":410}}`
	<-asked
	if got := stuckNow(); got != "gone stays " {
		t.Errorf("%q are stuck after a gap, want the objects of the second scan", got)
	}
}
