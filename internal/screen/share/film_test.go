package share_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/wasm/player"
)

func TestShareSaysWhenAGIFIsTooLongForWeChat(t *testing.T) {
	for _, last := range []int{2, 99} {
		p := opened("#s=backoff-ladder", player.OpenShare{}, player.FilmTo{N: last})
		frames := 0
		for _, e := range p.Update(noon, player.MakeFilm{Kind: "gif"}) {
			shoot, isShoot := e.(player.Shoot)
			if !isShoot {
				continue
			}
			for _, _, _, ok := shoot.Next(); ok; _, _, _, ok = shoot.Next() {
				frames++
			}
			p.Update(noon, player.FilmMade{N: shoot.N})
		}
		dialog := routerOf(p).Share
		said := dialog.Tell(dialog.State.Said)
		if isLong := last > 2; frames > 300 != isLong || strings.Contains(said, "WeChat") != isLong {
			t.Errorf("for %d frames, Share says %q", frames, said)
		}
	}
}
