//go:build browser

package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/server/demo"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/room"
)

// restartableClass serves a class with the code ABC234. start replaces it with one that has another secret.
func restartableClass(t *testing.T) (url string, start func(secret string)) {
	index, err := os.ReadFile(filepath.Join(Root(t), "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	var current atomic.Pointer[gate.Gate]
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { current.Load().ServeHTTP(w, r) }))
	t.Cleanup(srv.Close)
	stop := func(g *gate.Gate) {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		if g != nil {
			_ = g.Shutdown(ctx)
		}
	}
	t.Cleanup(func() { stop(current.Load()) })
	return srv.URL, func(secret string) {
		g, err := gate.New(gate.Config{
			Source: hub.New(t.Context(), demo.New(7), nil), Index: index, Web: os.DirFS(filepath.Join(Root(t), "web")),
			Hosts: []string{strings.TrimPrefix(srv.URL, "http://")}, Class: room.Open("ABC234", secret),
		})
		if err != nil {
			t.Fatal(err)
		}
		stop(current.Swap(g))
	}
}

func TestARemoteRunsAClassAcrossARestart(t *testing.T) {
	t.Parallel()
	url, start := restartableClass(t)
	start("first")
	quiet := []string{"WebSocket connection"}
	p := Open(t, url+"/#class=ABC234&lead=first&p=tour&step=all&of=queue&present=1", Options{Width: 1366, Height: 768, ReducedMotion: true, Allow: quiet})
	phone := Open(t, url+"/#class=ABC234&lang=zh", Options{Width: 390, Height: 844, ReducedMotion: true, Allow: quiet})
	has(p, ".classbar .line", "attendees following: 1")

	const workers = `document.querySelector('.slider input[name=workers]')`
	phone.Wait(workers)
	Eval[bool](p, `(`+workers+`.focus(), true)`)
	p.Key(kb.End)
	phone.Wait(workers + `.value === '6'`)
	p.Key(kb.PageDown) // the slider still has the focus
	phone.Wait(`location.hash.includes('s=three-adds-one-job')`)

	Eval[bool](p, `(location.hash = '#p=quiz&of=class-queue&present=1', true)`)
	const question = `document.querySelector('#quiz-question')`
	const votes = `[...document.querySelectorAll('.ask.voting .votes')].map(e => e.innerText.replace(/\D/g, '')).join('')`
	vote := func() {
		phone.Wait(`document.querySelector('.votes-here [data-answer="2"]')`)
		phone.Key("2")
		has(p, ".ask .hint", "1 of 1")
		time.Sleep(afterDoubleTap)
		p.Key(kb.PageDown)
		p.Wait(votes + `.startsWith('01')`)
		phone.Wait(votes + `.startsWith('01')`)
	}
	vote()
	p.Key(kb.PageDown)
	phone.Wait(`document.querySelector('.came:is(.right, .wrong)')`)
	p.Key(kb.PageDown)
	has(p, "[data-role=quiz-at]", "2")
	asked := strconv.Quote(Eval[string](p, question+`.innerText`))

	start("second")
	has(p, ".classbar .line", "The server has restarted")
	if !Eval[bool](p, `(bar => bar.offsetHeight >= bar.querySelector('.line').offsetHeight)(document.querySelector('.classbar'))`) {
		t.Error("the notice overflows the class bar")
	}
	Eval[bool](p, `(location.hash = '#class=ABC234&lead=second', true)`)
	p.Wait(question + `.innerText === ` + asked + ` && location.hash.includes('present=1')`)
	has(p, ".classbar .line", "attendees following: 1")
	vote()
}
