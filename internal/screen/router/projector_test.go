package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/router"
)

func TestAProjectorShowsTheWholePipelineWithOrdinaryNames(t *testing.T) {
	const stageW, stageH = 1248, 500 // what a window of 1280×720 leaves below a caption of two lines
	p := withLinkedFile("#iq=x&step=10&present=1&motion=none", `create checkout-service
create inventory-syncer
create payments-gateway
create search-indexer-2
create session-cache-01
W1 Get
W2 Get
W3 Get
W3 fail
update checkout-service
`)
	p.Update(noon, router.Resized{W: 1280, H: 720, BoxW: stageW, BoxH: stageH})
	pic, _ := p.Canvas.Picture()
	scale := min(stageW/(pic.W+2*scene.Margin), stageH/(pic.H+2*scene.Margin))
	if fault := tooSmall(pic.Shapes, scale, 18); fault != "" {
		t.Error(fault)
	}
	named := map[string]int{}
	for i := range pic.Shapes {
		if s := &pic.Shapes[i]; diagram.IsBody(s) && s.W > 2*s.H {
			named[s.ID[:strings.LastIndexByte(s.ID, ':')]]++
		}
	}
	if named["obj:server"] != 5 || named["obj:store"] != 5 || named["key"]+named["ticket"] != 5 {
		t.Errorf("the names are %v, want five each in the API server, the Indexer and the Workqueue", named)
	}
}
