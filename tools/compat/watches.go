package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

const sampleWatch = "web/samples/changes.rec"

// storeWatches saves a watch of a fake API server, and exports the sample watch in every way that can be
// opened again.
func (c cli) storeWatches() error {
	if _, err := c.watch(fightServer, "-o", filepath.Join(c.files, "watches", "live.jsonl.gz")); err != nil {
		return err
	}
	for _, flags := range []string{
		"sample.jsonl", "anonymised.jsonl.gz --anonymise", "carried.jsonl.gz --format trace",
		"key.jsonl.gz --key deployment/shop/web", "writer.jsonl.gz --controller autoscaler", "period.jsonl.gz --since 5s --until 20s",
	} {
		if _, err := c.call(nil, "export "+sampleWatch+" -o $F/watches/"+flags); err != nil {
			return err
		}
	}
	return nil
}

// watchCalls are the command lines for watches whose exit codes scripts can rely on.
var watchCalls = []string{
	"analyze $F/watches/sample.jsonl --fail-on fight", "analyze $F/watches/sample.jsonl --fail-on stale-read",
	"analyze $F/watches/sample.jsonl --format markdown --finding 1", "analyze $F/watches/sample.jsonl --format markdown --finding 99",
	"analyze $F/watches/sample.jsonl --format github",
	"why $F/watches/sample.jsonl deployment/shop/web", "why $F/watches/sample.jsonl shop/missing",
	"export $F/watches/sample.jsonl -o $T/watch.zip", "export $F/watches/sample.jsonl -o $T/none.jsonl --since 1h",
	"export status-loop -o $T/none.jsonl --format watch", "render $F/watches/sample.jsonl --finding 1 -o $T/finding.svg",
	"watch --for 0s", "watch -n shop -A", "watch --fail-on unknown", "watch -o json", "watch --kubeconfig $T/missing",
}

// watches lists the counts of each stored watch, and the JSON fields and exit codes for watches.
func (c cli) watches() (string, error) {
	names, err := fs.Glob(os.DirFS(c.files), "watches/*")
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	var reports []string
	for _, name := range names {
		out, err := c.callOnce("analyze --json $F/" + name)
		if err != nil {
			return "", err
		}
		var report struct {
			Watch struct {
				Changes, Objects int
				Seconds          float64
			}
		}
		if err := json.Unmarshal([]byte(out), &report); err != nil {
			return "", fmt.Errorf("%s: %w", name, err)
		}
		fmt.Fprintf(&facts, "%s\t%+v\n", name, report.Watch)
		reports = append(reports, out)
	}
	live, err := c.once("watch --json", func() (string, error) { return c.watch(fightServer, "--json") })
	if err != nil {
		return "", err
	}
	for _, list := range []func() (string, error){
		func() (string, error) { return listFields("analyze --json WATCH", reports...) },
		func() (string, error) { return listFields("watch --json", live) },
		func() (string, error) { return c.fields("why --json", "$F/watches/sample.jsonl deployment/shop/web") },
	} {
		fields, err := list()
		if err != nil {
			return "", err
		}
		facts.WriteString(fields)
	}
	err = c.listExitCodes(&facts, watchCalls)
	return facts.String(), err
}

// watch runs "watch" against a fake API server, interrupts it if the server calls done, and returns its output.
func (c cli) watch(newServer func(done func()) http.Handler, flags ...string) (string, error) {
	ctx, interrupt := context.WithTimeout(context.Background(), time.Minute)
	defer interrupt()
	server := httptest.NewServer(newServer(interrupt))
	defer server.Close()
	kubeconfig := filepath.Join(c.work, "kubeconfig")
	config := "apiVersion: v1\nkind: Config\ncurrent-context: a\ncontexts: [{name: a, context: {cluster: a}}]\nclusters: [{name: a, cluster: {server: %q}}]\n"
	if err := os.WriteFile(kubeconfig, fmt.Appendf(nil, config, server.URL), 0o600); err != nil {
		return "", err
	}
	var stdout, stderr strings.Builder
	cmd := exec.CommandContext(ctx, c.binary, append([]string{"watch", "configmaps", "--serve=false", "--kubeconfig", kubeconfig}, flags...)...)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &stdout, &stderr, time.Minute
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	if err := cmd.Run(); cmd.ProcessState == nil || !cmd.ProcessState.Success() {
		return "", fmt.Errorf("watch: %w\n%s", err, &stderr)
	}
	return stdout.String(), nil
}

// fightServer is an API server with one ConfigMap that two managers overwrite. It calls done when a client
// resumes its watch after the last event, which shows that the client has read all of them.
func fightServer(done func()) http.Handler {
	const lastVersion = 41
	configMap := func(version int) string {
		return fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings","namespace":"default","uid":"1","resourceVersion":"%d",`+
			`"managedFields":[{"manager":%q,"operation":"Update","time":%q,"fieldsV1":{"f:data":{"f:mode":{}}}}]},"data":{"mode":%q}}`,
			version, []string{"gitops", "tuner"}[version%2], time.Now().UTC().Format(time.RFC3339), []string{"safe", "fast"}[version%2])
	}
	discovery := map[string]string{
		"/version": `{}`,
		"/api":     `{"kind":"APIVersions","versions":["v1"]}`,
		"/apis":    `{"kind":"APIGroupList","groups":[]}`,
		"/api/v1":  `{"kind":"APIResourceList","groupVersion":"v1","resources":[{"name":"configmaps","kind":"ConfigMap","namespaced":true,"verbs":["list","watch"]}]}`,
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch query := r.URL.Query(); {
		case discovery[r.URL.Path] != "":
			fmt.Fprint(w, discovery[r.URL.Path])
		case r.URL.Path == "/api/v1/namespaces/default":
			fmt.Fprint(w, `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"default"}}`)
		case !strings.HasSuffix(r.URL.Path, "/configmaps"):
			http.NotFound(w, r)
		case query.Get("watch") == "":
			fmt.Fprintf(w, `{"apiVersion":"v1","kind":"ConfigMapList","metadata":{"resourceVersion":"1"},"items":[%s]}`, configMap(1))
		case query.Get("resourceVersion") == strconv.Itoa(lastVersion):
			w.(http.Flusher).Flush()
			done()
			<-r.Context().Done()
		default:
			for version := 2; version <= lastVersion; version++ {
				fmt.Fprintf(w, `{"type":"MODIFIED","object":%s}`+"\n", configMap(version))
			}
		}
	})
}

// stuckServer is an API server with one ConfigMap whose deletion has long been stuck. Only a scan finds it.
func stuckServer(done func()) http.Handler {
	const list = `{"apiVersion":"v1","kind":"ConfigMapList","metadata":{"resourceVersion":"1"},"items":[{"metadata":{"name":"old",` +
		`"namespace":"default","uid":"1","resourceVersion":"1","deletionTimestamp":"2025-01-01T00:00:00Z","finalizers":["example.com/cleanup"]}}]}`
	discovery := fightServer(done)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch {
		case !strings.HasSuffix(r.URL.Path, "/configmaps"):
			discovery.ServeHTTP(w, r)
		case r.URL.Query().Get("watch") == "":
			fmt.Fprint(w, list)
		default:
			w.(http.Flusher).Flush()
			<-r.Context().Done()
		}
	})
}
