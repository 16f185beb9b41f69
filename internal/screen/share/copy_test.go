package share_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestShareSaysThatACopiedBlockIsBroken(t *testing.T) {
	p := opened("#p=edit", editor.Typed{Text: "W1 GetAdd tea\n", Line: 1})
	app := p
	for app.HasTimer("edit") {
		p.Update(noon, effect.Rang{Name: "edit"})
	}
	p.Update(noon, screen.OpenShare{})
	for field, warns := range map[string]bool{"share-block": true, "share-link": false} {
		p.Update(noon, screen.CopyField{ID: field})
		p.Update(noon, share.Copied{OK: true})
		if said := app.Share.Tell(app.Share.State.Said); strings.Contains(said, "has an error") != warns {
			t.Errorf("for %s, Share says %q", field, said)
		}
	}
}
