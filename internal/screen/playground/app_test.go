package playground_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/wasm/player"
)

var noon = time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)

// opened returns the whole app in a wide window, after it has opened a link and handled the messages.
func opened(link string, messages ...player.Msg) *player.Player {
	english := text.For("en")
	words := func(_, key string, args ...string) string { return english.Text(key, args...) }
	p := player.New(player.Env{Text: words, Base: "https://here/"})
	p.Update(noon, player.Preferred{Prefs: player.Prefs{Lang: "en"}})
	p.Update(noon, player.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 600})
	p.Update(noon, player.Opened{Hash: link})
	for _, m := range messages {
		p.Update(noon, m)
	}
	return p
}

func routerOf(p *player.Player) *router.Router { return router.Of((*router.State)(p)) }

// played returns the playground after the commands.
func played(t *testing.T, commands string) *player.Player {
	t.Helper()
	p := opened(player.Hash{Page: "play", Inline: commands}.String())
	if p.Notice() != "" {
		t.Fatal(p.Notice())
	}
	p.Head.Follow(p.Head.Session.Branch().Last())
	return p
}
