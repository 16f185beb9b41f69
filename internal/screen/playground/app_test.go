package playground_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
)

var noon = time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)

// opened returns the whole app in a wide window, after it has opened a link and handled the messages.
func opened(link string, messages ...screen.Msg) *router.Router {
	english := text.For("en")
	words := func(_, key string, args ...string) string { return english.Text(key, args...) }
	p := router.New(screen.Env{Text: words, Base: "https://here/"})
	p.Update(noon, router.Preferred{Prefs: screen.Prefs{Lang: "en"}})
	p.Update(noon, router.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 600})
	p.Update(noon, screen.Opened{Hash: link})
	for _, m := range messages {
		p.Update(noon, m)
	}
	return p
}

// played returns the playground after the commands.
func played(t *testing.T, commands string) *router.Router {
	t.Helper()
	p := opened(route.Hash{Page: "play", Inline: commands}.String())
	if p.Notice() != "" {
		t.Fatal(p.Notice())
	}
	p.Head().Follow(p.Head().Session.Branch().Last())
	return p
}
