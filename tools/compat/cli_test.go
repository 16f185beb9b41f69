package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestACallRunsAgainOnlyForOtherInputs(t *testing.T) {
	c := cli{checkout: newCheckout(".", t.TempDir()), binary: "echo"}
	files := fstest.MapFS{"a.iq": {}, "recording/process/1.jsonl": {}}
	for _, step := range []struct {
		changed string
		runs    bool
	}{{"first.iq", true}, {"other.iq", false}, {"a.iq", true}, {"a.zh.md", true}, {"recording/process/1.jsonl", true}} {
		files[step.changed] = &fstest.MapFile{Data: []byte("changed")}
		c.files = t.TempDir()
		if err := os.CopyFS(c.files, files); err != nil {
			t.Fatal(err)
		}
		out, err := c.callOnce("$F/a.iq $F/recording")
		if ran := strings.Contains(out, c.files); err != nil || ran != step.runs {
			t.Errorf("after a change to %s: ran = %v, want %v (error: %v)", step.changed, ran, step.runs, err)
		}
	}
}
