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
		out, err := c.call(nil, "analyze --json $F/"+name)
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
	live, err := c.once("watch --json", c.watch)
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

// watch returns the output of "watch --json" for a fake API server. It interrupts the command after the last event.
func (c cli) watch() (string, error) {
	binary, err := c.command()
	if err != nil {
		return "", err
	}
	ctx, interrupt := context.WithTimeout(context.Background(), time.Minute)
	defer interrupt()
	server := httptest.NewServer(fightServer(interrupt))
	defer server.Close()
	kubeconfig := filepath.Join(c.work, "kubeconfig")
	config := "apiVersion: v1\nkind: Config\ncurrent-context: a\ncontexts: [{name: a, context: {cluster: a}}]\nclusters: [{name: a, cluster: {server: %q}}]\n"
	if err := os.WriteFile(kubeconfig, fmt.Appendf(nil, config, server.URL), 0o600); err != nil {
		return "", err
	}
	var stdout, stderr strings.Builder
	cmd := exec.CommandContext(ctx, binary, "watch", "configmaps", "--serve=false", "--kubeconfig", kubeconfig, "--json")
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
