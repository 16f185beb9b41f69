package share_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/wasm/player"
)

func TestShareSaysThatACopiedBlockIsBroken(t *testing.T) {
	p := opened("#p=edit", player.Typed{Text: "W1 GetAdd tea\n", Line: 1})
	app := routerOf(p)
	for app.HasTimer("edit") {
		p.Update(noon, player.Rang{Name: "edit"})
	}
	p.Update(noon, player.OpenShare{})
	for field, warns := range map[string]bool{"share-block": true, "share-link": false} {
		p.Update(noon, screen.CopyField{ID: field})
		p.Update(noon, share.Copied{OK: true})
		if said := app.Share.Tell(app.Share.State.Said); strings.Contains(said, "has an error") != warns {
			t.Errorf("for %s, Share says %q", field, said)
		}
	}
}
