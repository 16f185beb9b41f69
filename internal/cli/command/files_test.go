package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPlayAndRenderAcceptTracesAndKubectlOutput(t *testing.T) {
	const manifest = "apiVersion: v1\nkind: Node\nmetadata:\n  name: edge\n  resourceVersion: \"7\"\n"
	path := filepath.Join(t.TempDir(), "x.jsonl")
	if code, _, stderr := command(t, manifest, "play", "-", "--trace", path); code != 0 {
		t.Fatal(stderr)
	}
	data, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(data), `"source":{"version":"v1","kind":"Node"}`) {
		t.Fatalf("%.200s, %v", data, err)
	}
	for file, notice := range map[string]string{manifest: "simulated", string(data[:len(data)-5]): "cut off at line"} {
		for _, args := range []string{"play -", "render - -o -", "render - --sheet -o -"} {
			if code, out, stderr := command(t, file, strings.Fields(args)...); code != 0 || !strings.Contains(out, "edge") || !strings.Contains(stderr, notice) {
				t.Errorf("%s: exit %d, %q\n%.300s", args, code, stderr, out)
			}
		}
		if code, out, _ := command(t, file, "check", "-"); code != 1 || !strings.Contains(out, "not a scenario") {
			t.Errorf("check: exit %d, %s", code, out)
		}
	}
}

func TestPlayPrintsCountsForALargeTrace(t *testing.T) {
	nodes := lines(250, `{"apiVersion":"v1","kind":"Node","metadata":{"name":"n%d"}}`)
	if code, out, stderr := command(t, nodes, "play", "-"); code != 0 || !strings.Contains(out, "S={...250}") {
		t.Errorf("exit %d, %s", code, stderr)
	}
}
