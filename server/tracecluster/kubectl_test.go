package tracecluster

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestAPagedWatchIsServedWhole(t *testing.T) {
	const objects = 1200
	for _, format := range []string{"json", "yaml"} {
		c, err := Load(strings.NewReader(synthetic.PagedWatch(format, objects)))
		if err != nil {
			t.Fatal(err)
		}
		if len(c.changes) != objects || c.resource.Resource != "configmaps" {
			t.Errorf("%s: got %d %s, with the notices %q", format, len(c.changes), c.resource.Resource, c.Notices())
		}
	}
}
