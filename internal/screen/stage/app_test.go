package stage_test

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
)

var noon = time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)

var laptop = router.Resized{W: 1366, H: 768, BoxW: 814, BoxH: 470}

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
