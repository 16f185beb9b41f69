package watch

import (
	"context"
	"strings"
	"testing"
)

func TestWatchOfNamedObjects(t *testing.T) {
	for args, selects := range map[string]bool{"configmaps/a": true, "configmaps/a configmaps/b": false} {
		f := newFakeServer(t)
		f.change(func() { f.objects = 1 })
		ctx, interrupt := context.WithCancel(t.Context())
		go func() {
			defer interrupt()
			for version := 2; version < 200; version++ {
				f.modify("a", version)
				f.modify("unwanted", version)
			}
			f.events <- ""
			f.events <- "" // the second watch has opened, so the first has been read
		}()
		code, stdout, stderr := runWatch(ctx, f, strings.Fields(args+" --format markdown --no-color")...)
		if code != 0 || !strings.Contains(stdout, "sequenceDiagram") || strings.Contains(stdout, "unwanted") {
			t.Errorf("%s: exit code %d: %s%s", args, code, stdout, stderr)
		}
		if got := f.count("watch=true", "fieldSelector=metadata.name%3Da") > 0; got != selects {
			t.Errorf("%s: the watch has a field selector: %t", args, got)
		}
	}
}
