//go:build browser

package browser

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/coder/websocket"

	"github.com/informerscope/informerscope/server/room"
)

// afterDoubleTap is how long a presenter must wait before closing a vote that has ballots.
const afterDoubleTap = 300 * time.Millisecond

var sharedFile = regexp.MustCompile(`files=([0-9a-f]{32})`)

// connect joins a class, and calls got with each view.
func connect(t *testing.T, origin, first string, got func(v room.View, frame string)) {
	conn, _, err := websocket.Dial(t.Context(), origin+"/informerscope/v1/class", &websocket.DialOptions{
		HTTPHeader: http.Header{"Origin": {origin}},
	})
	if err != nil || conn.Write(t.Context(), websocket.MessageText, []byte(first)) != nil {
		t.Fatalf("join: %v", err)
	}
	conn.SetReadLimit(room.MaxUpload)
	go func() {
		for {
			var v room.View
			_, frame, err := conn.Read(t.Context())
			if err != nil || json.Unmarshal(frame, &v) != nil {
				return
			}
			got(v, string(frame))
		}
	}()
}

// wiretap joins a class, and returns a function that gives all of its frames and the files that they name.
func wiretap(t *testing.T, origin string) func() string {
	var mu sync.Mutex
	var all string
	connect(t, origin, `{"v":1,"type":"join","code":"ABC234","seat":""}`, func(v room.View, frame string) {
		mu.Lock()
		defer mu.Unlock()
		all += frame
		if m := sharedFile.FindStringSubmatch(v.Link); m != nil {
			if resp, err := http.Get(origin + "/informerscope/v1/class/files/" + m[1]); err == nil {
				body, _ := io.ReadAll(resp.Body)
				_ = resp.Body.Close()
				all += "\ndownloaded " + string(body)
			}
		}
	})
	return func() string {
		mu.Lock()
		defer mu.Unlock()
		return all
	}
}

const billingPlan = "## Billing\n\n```informerscope\nAdd invoice\nW1 Get\nAdd invoice\n" +
	"? twice Can W2 take `invoice` now? => It must wait | It is in the queue | Only after a delay\n?! SECRET reason.\n" +
	"W2 Get => blocked\n@waits SECRET caption.\n```\n\n## Quiz\n\n```informerscope\nscreen: quiz\n```\n"

func TestAVoteStaysOpenAndSecretThroughASaveAReloadAndARestart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "week3.md")
	save := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	save(billingPlan)
	links, stop := teachPlan(t, binary(t), file, "127.0.0.1:0")
	origin, _, _ := strings.Cut(links["follow"], "/#")
	received := wiretap(t, origin)
	quiet := []string{"WebSocket connection", "ERR_CONNECTION_REFUSED", "status of 400"} // a page asks why its socket was refused
	projector := Open(t, links["present"], Options{Width: 1366, Height: 768, ReducedMotion: true, Allow: quiet})
	phone := Open(t, links["follow"]+"&lang=zh", Options{Width: 390, Height: 844, ReducedMotion: true, Allow: quiet})
	laptop := Open(t, links["follow"]+"&theme=dark", Options{Width: 1366, Height: 768, ReducedMotion: true, Allow: quiet})
	has(projector, ".classbar .line", "attendees following: 3")
	projector.Key("p")
	for step := 1; step <= 3; step++ {
		projector.Key(kb.PageDown)
		phone.Wait(`location.hash.includes('step=` + strconv.Itoa(step) + `')`)
	}
	option := func(text string) string {
		return `[...document.querySelectorAll('.ask [data-answer]')].find(b => b.innerText.includes(` + strconv.Quote(text) + `))`
	}
	pick := func(p *Page, text string) {
		t.Helper()
		p.Wait(option(text))
		Eval[bool](p, `(`+option(text)+`.click(), true)`)
	}
	Eval[bool](projector, `([1, 2].map(() => document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'PageDown', bubbles: true}))), true)`)
	pick(phone, "must wait")
	has(projector, ".ask .hint", "1 of 3")

	laptop.Click("class-around")
	laptop.Key(kb.End)
	has(laptop, "body", "has not shown the answer")
	laptop.Shot("class-withheld")
	pick(laptop, "in the queue")
	has(projector, ".ask .hint", "2 of 3")

	edited := strings.NewReplacer("## Billing\n\n```informerscope\n", "## Invoices\n\n```informerscope\nAdd refund\nW1 Get\nW1 Done\n").Replace(billingPlan)
	save("## Home\n\n```informerscope\nscreen: home\n```\n\n" + edited)
	phone.Wait(`location.hash.includes('step=6')`)
	phone.Reload()
	phone.Wait(option("must wait") + `?.ariaPressed === 'true'`)
	projector.Reload()
	has(projector, ".ask .hint", "2 of 3")
	phone.Key(kb.End)
	phone.Shot("class-withheld-phone")
	if all := received(); strings.Contains(all, "SECRET") || strings.Contains(all, "W2 Get") || !strings.Contains(all, `downloaded {"name"`) {
		t.Errorf("an attendee has received\n%s", all)
	}

	stop()
	links, _ = teachPlan(t, binary(t), file, strings.TrimPrefix(origin, "http://"))
	Eval[bool](projector, `(window.isOld = true, location.href = `+strconv.Quote(links["present"])+`, true)`)
	projector.Wait(`!window.isOld`)
	has(projector, ".ask .hint", "2 of 2")
	phone.Wait(`document.querySelector('.votes-here [aria-pressed=true]')`)
	laptop.Wait(`document.querySelector('.votes-here [aria-pressed=true]')`)
	projector.Key(kb.PageDown)
	has(projector, ".ask .hint", "can see the votes")
	projector.Key(kb.PageDown)
	has(phone, ".ask.done.right", "SECRET reason")
	has(laptop, ".ask.done.wrong", "It must wait")
	phone.Shot("class-verdict-phone")

	projector.Key(kb.PageDown)
	pick(phone, "must wait")
	has(projector, ".ask .hint", "1 of 2")
	time.Sleep(afterDoubleTap)
	projector.Key(kb.PageDown)
	projector.Key(kb.PageDown)
	phone.Wait(`document.querySelector('.came.right')`)
	speaker := Open(t, links["speaker"], Options{Width: 390, Height: 844, ReducedMotion: true, Allow: quiet})
	has(speaker, ".speaker-results", "1 of 2 right")
	speaker.Click("new-class")
	has(projector, ".ask .hint", "0 of 2")
	phone.Wait(`document.querySelector('.votes-here') && !document.querySelector('.votes-here [aria-pressed=true]')`)
}
