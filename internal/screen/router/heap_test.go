package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
)

// The heap is offered as array and tree where there is one: a queue with priorities sorts what waits by its
// time, and a comparison has its own picture.
func TestTheHeapAsArrayIsOfferedWhereThereIsOne(t *testing.T) {
	for _, c := range []struct {
		link          string
		array, sorted bool
		plan          string
	}{
		{"#p=play&z=Add+a", false, false, pipeline.All},
		{"#p=play&z=AddAfter+a+5s", true, false, pipeline.All},
		{"#p=play&z=AddAfter+a+5s&view=tree", true, false, pipeline.Tree},
		{"#p=play&set=queue:priority&z=Add+a", false, false, pipeline.All},
		{"#p=play&set=queue:priority&z=AddAfter+a+5s", false, true, pipeline.All},
		{"#p=play&set=queue:priority&z=AddAfter+a+5s&view=tree", false, true, pipeline.Heap},
		{"#p=play&z=AddAfter+a+5s&compare=client-go,priority", false, false, pipeline.All},
	} {
		p := opened(c.link)
		if p.Inspector.HasHeap() != c.array || p.Inspector.SortsWaits() != c.sorted || p.Plan() != c.plan {
			t.Errorf("%s: array %t, sorted %t, plan %s, want %t, %t, %s", c.link, p.Inspector.HasHeap(), p.Inspector.SortsWaits(), p.Plan(), c.array, c.sorted, c.plan)
		}
		before := p.Hash.View
		p.Update(noon, screen.Key{Name: "h"})
		if changed := p.Hash.View != before; changed != c.array {
			t.Errorf("%s: h changes the view from %q to %q", c.link, before, p.Hash.View)
		}
	}
}
