package analyze

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const sampleWatch = "../../../web/samples/changes.rec"

func onWatch(t *testing.T, wantCode int, args ...string) string {
	t.Helper()
	root, out := &cobra.Command{Use: "informerscope"}, new(bytes.Buffer)
	root.AddCommand(Commands(htmlreport.App{})...)
	if code := cli.Run(t.Context(), root, args, nil, out, out); code != wantCode {
		t.Fatalf("%q: exit code %d, want %d:\n%s", args, code, wantCode, out)
	}
	return out.String()
}

func wantAll(t *testing.T, got string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(got) {
			t.Errorf("%q does not match:\n%.3000s", pattern, got)
		}
	}
}

func TestAWatchIsDiagnosed(t *testing.T) {
	wantAll(t, onWatch(t, 1, "analyze", sampleWatch, "--fail-on", "fight"), "autoscaler and gitops-controller keep overwriting spec.replicas", "why .* deployment.apps/shop/web")
	wantAll(t, onWatch(t, 0, "analyze", sampleWatch, "--json", "--fail-on", "stuck-deletion"), `"reconciles": `, `"processes": \[\s+\{`, `"writers": \[\s+"cache-operator"`)
	wantAll(t, onWatch(t, 0, "why", sampleWatch, "deployments/web"), `probably by autoscaler.*\n  spec.replicas\n    - 2\n    \+ 5`)
	wantAll(t, onWatch(t, 0, "why", sampleWatch, "service", "sessions", "-n", "shop", "--json"), `"writer": "cache-operator"`)
	wantAll(t, onWatch(t, 0, "analyze", sampleWatch, "--format", "markdown"), "sequenceDiagram", "Fight over")
	wantAll(t, onWatch(t, 1, "why", sampleWatch, "missing"), "the busiest objects are: ")
}

func TestAnAnonymisedWatchKeepsItsDiagnosis(t *testing.T) {
	shared := filepath.Join(t.TempDir(), "shared.jsonl")
	onWatch(t, 0, "export", sampleWatch, "--anonymise", "-o", shared)
	wantAll(t, onWatch(t, 0, "analyze", shared), `a0\w+ and a0\w+ keep overwriting spec.replicas of Deployment`, `a0\w+ keeps changing metadata.annotations.a0\w+ of Service`)
	data, _ := os.ReadFile(shared)
	for _, private := range []string{"shop", "web", "sessions", "example", "gitops", "autoscaler", "6379", "10.96"} {
		if strings.Contains(regexp.MustCompile(`"time":"[^"]*"`).ReplaceAllString(string(data), ""), private) {
			t.Errorf("the anonymised file contains %q", private)
		}
	}
}

func TestAListHasNoFindingsAboutSimulatedWorkers(t *testing.T) {
	var items []string
	for i := range 40 {
		items = append(items, fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p%d","uid":"u%d","resourceVersion":"%d"}}`, i, i, i+1))
	}
	file := filepath.Join(t.TempDir(), "pods.json")
	if err := os.WriteFile(file, []byte(`{"apiVersion":"v1","kind":"List","items":[`+strings.Join(items, ",")+`]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	wantAll(t, onWatch(t, 0, "analyze", file, "--json"), `"findings": \[\]`)
}

func TestAListSaysWhatItCanShow(t *testing.T) {
	const kyaml = `---
{
  apiVersion: "v1",
  kind: "List",
  items: [{apiVersion: "v1", kind: "ConfigMap", metadata: {name: "a", managedFields: [{manager: "helm", time: "2026-01-02T03:04:05Z", fieldsV1: {}}]}},
    {apiVersion: "v1", kind: "Event", metadata: {name: "b"}}],
}
`
	_, got, _ := run(t, kyaml, "analyze", "-")
	wantAll(t, got, "^stdin · 2 objects\n", "one version of each of 2 objects", "informerscope watch -o", "No stuck deletion", "ConfigMap a · 2026-01-02T03:04:05Z · probably by helm")
}

func TestATraceFromKubectlKeepsTheDiagnosis(t *testing.T) {
	watch := synthetic.Watch(false)
	_, report, _ := run(t, watch, "analyze", "-")
	_, exported, _ := run(t, watch, "export", "-", "-o", "-")
	_, again, _ := run(t, exported, "export", "-", "-o", "-")
	for _, file := range []string{exported, again} {
		if _, got, stderr := run(t, file, "analyze", "-"); got != report {
			t.Errorf("got:\n%s%s\nwant:\n%s", got, stderr, report)
		}
		if _, err := trace.ReadJSON(strings.NewReader(file)); err != nil {
			t.Errorf("a reader of traces fails: %v", err)
		}
	}
	_, masked, _ := run(t, watch, "export", "-", "--anonymise", "-o", "-")
	_, ofMasked, _ := run(t, masked, "analyze", "-")
	_, maskedReport, _ := run(t, exported, "analyze", "-", "--anonymise")
	if private := regexp.MustCompile(`shop|example\.com|gitops|-operator`).FindString(masked + maskedReport); private != "" {
		t.Errorf("--anonymise left %q", private)
	}
	wantAll(t, ofMasked, `\[fight\]`)
	wantAll(t, maskedReport, `\[fight\]`)
	_, asJSON, _ := run(t, exported, "analyze", "-", "--json")
	wantAll(t, asJSON, `"steps": \[\s+\{\s+"actor"`)
}

func TestEveryFormatShowsACascade(t *testing.T) {
	wantAll(t, onWatch(t, 0, "analyze", sampleWatch),
		`secret-sync → Secret search-env: .*\n +↓ search uses it in envFrom · \d of \d times.*\n +reloader → Deployment search: `,
		`(?s)Who changes what\n.*Secret shop/search-env · .*Deployment shop/search · .*\d ReplicaSets, \d Pods of Deployment shop/search · `,
		`Summary: 3 warnings\n.*\n.*\n.*Pods restart.*\n$`)
	wantAll(t, onWatch(t, 0, "analyze", sampleWatch, "--format", "markdown", "--finding", "3"), "- secret-sync → Secret search-env", `flowchart TD`, `L1 -->\|"search uses it`)
	wantAll(t, onWatch(t, 0, "analyze", sampleWatch, "--json"), `"cascade": \[`, `"relation": "uses"`)
}

func TestCopiesKeepWhatTheScanFound(t *testing.T) {
	const scanned = `{"type":"BOOKMARK","time":"2026-03-01T12:00:00Z","informerscope":{"watch":1},"object":{}}
{"type":"BOOKMARK","informerscope":{"scan":{"reason":"scan-pending","subject":"shops.example.com"}},"object":{}}
{"type":"BOOKMARK","informerscope":{"scan":{"reason":"scan-done","subject":"carts.example.com"}},"object":{}}
{"type":"BOOKMARK","informerscope":{"scanned":true},"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop","deletionTimestamp":"2026-03-01T11:00:00Z"}}}
{"type":"BOOKMARK","informerscope":{"scanned":true},"object":{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"shop","name":"a","deletionTimestamp":"2026-03-01T11:00:00Z","finalizers":["example.com/x"]}}}
`
	t.Chdir(t.TempDir())
	if err := os.WriteFile("watch.jsonl", []byte(scanned), 0o600); err != nil {
		t.Fatal(err)
	}
	onWatch(t, 0, "export", "watch.jsonl", "--anonymise", "-o", "shared.jsonl")
	onWatch(t, 0, "export", "watch.jsonl", "--finding", "1", "-o", "cut.jsonl")
	const blocked = `The deletion of Namespace \w+ waits for Pod \w+, which`
	wantAll(t, onWatch(t, 0, "analyze", "shared.jsonl"), blocked, "has not finished", "Summary: 1 warning")
	wantAll(t, onWatch(t, 0, "analyze", "cut.jsonl"), blocked)
	wantAll(t, onWatch(t, 0, "why", "watch.jsonl", "namespace/shop"), "Namespace shop", "Pod shop/a")
	if data, _ := os.ReadFile("shared.jsonl"); strings.Contains(string(data), "shop") || strings.Contains(string(data), "example") {
		t.Errorf("the anonymised file has a name:\n%s", data)
	}
}

func TestAnonymisingKeepsTheWarningsOfRecordedWatches(t *testing.T) {
	paths, _ := filepath.Glob("../watchreport/testdata/*.jsonl.gz")
	warnings, found := regexp.MustCompile(`warning \[.*?]|OOMKilled|ImagePullBackOff|original watch`), 0
	for _, path := range paths {
		want := warnings.FindAllString(onWatch(t, 0, "analyze", path), -1)
		got := warnings.FindAllString(onWatch(t, 0, "analyze", path, "--anonymise"), -1)
		if found += len(want); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
	if found == 0 {
		t.Error("no watch has a warning")
	}
}

func TestAnAllClearSaysWhatHappened(t *testing.T) {
	const quiet = "../watchreport/testdata/healthy-releases.jsonl.gz"
	for _, format := range []string{"text", "markdown"} {
		wantAll(t, onWatch(t, 0, "analyze", quiet, "--format", format), "No problem was found", "Deployment healthy-releases/web", "Fields: ", "Writers: .*helm", "rollouts bring new images")
	}
	wantAll(t, onWatch(t, 0, "analyze", quiet, "--json"), `"setAside"`, `"exemption": "release"`)
}
