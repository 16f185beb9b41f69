package analyze

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/server/cli"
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
