package cluster

import (
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

func TestResourcesWithEqualKeysAreTracedApart(t *testing.T) {
	rec := trace.New(0)
	c, system := New(rec.AddPart("server", "server"), 0), state.NewSystem(rec)
	resources := []string{"deployments", "services"}
	for i, resource := range resources {
		if _, err := c.Create(resource, Object{Name: "web"}); err != nil {
			t.Fatal(err)
		}
		// The first resource leaves component 0 when the second appears.
		if n := len(system.At(0, rec.Len()).Server.Log); rec.FormatVersion() != i+1 || n != 1-i {
			t.Errorf("after %s: format %d, %d events in component 0", resource, rec.FormatVersion(), n)
		}
	}
	if _, err := c.Delete("services", "web"); err != nil {
		t.Fatal(err)
	}
	for i, resource := range resources {
		server := system.At(trace.ComponentID(i+1), rec.Len()).Server
		if rec.Components()[i+1].Resource != resource || server.Log[0].Type != trace.WatchAdded || len(server.Objects.Items) != 1-i {
			t.Errorf("%s: %+v", resource, server)
		}
	}
}
