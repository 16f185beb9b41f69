package share_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestShareSaysWhenAGIFIsTooLongForWeChat(t *testing.T) {
	for _, last := range []int{2, 99} {
		p := opened("#s=backoff-ladder", screen.OpenShare{}, share.FilmTo{N: last})
		frames := 0
		for _, e := range p.Update(noon, share.MakeFilm{Kind: "gif"}) {
			shoot, isShoot := e.(effect.Shoot)
			if !isShoot {
				continue
			}
			for _, _, _, ok := shoot.Next(); ok; _, _, _, ok = shoot.Next() {
				frames++
			}
			p.Update(noon, share.FilmMade{N: shoot.N})
		}
		dialog := p.Share
		said := dialog.Tell(dialog.State.Said)
		if isLong := last > 2; frames > 300 != isLong || strings.Contains(said, "WeChat") != isLong {
			t.Errorf("for %d frames, Share says %q", frames, said)
		}
	}
}
