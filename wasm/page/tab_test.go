package page

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
)

// tab runs the whole page as a browser's tab does, with a history, a storage, timers and modal dialogs.
type tab struct {
	history []string
	at      int               // in history
	storage map[string]string // which all tabs share
	session map[string]string
	isFull  bool // storage refuses new text
	size    router.Resized
	now     time.Time
	file    string // the content of every file

	loaded
}

// loaded is the part of a tab that a reload discards.
type loaded struct {
	page    *Page
	root    *dom.Node
	graph   graphhost.Graph
	dialog  string            // the id of the open dialog
	refused map[string]string // by the storage
	timers  map[string]time.Time
	replies []screen.Msg // not yet delivered
	tasks   []func() bool
	later   []func()
}

var windowSizes = []router.Resized{
	{W: 1366, H: 768, BoxW: 1000, BoxH: 480},
	{W: 1000, H: 900, BoxW: 960, BoxH: 500},
	{W: 640, H: 360, BoxW: 630, BoxH: 240},
	{W: 390, H: 844, BoxW: 370, BoxH: 500},
}

func openTab(link string) *tab { return (&tab{storage: map[string]string{}}).newTab(link) }

// newTab opens another tab of the same browser. The test decides when it hears of changes to the storage.
func (b *tab) newTab(link string) *tab {
	other := &tab{history: []string{link}, storage: b.storage, session: map[string]string{}, size: windowSizes[0], now: time.Unix(1e9, 0)}
	other.reload()
	return other
}

func (b *tab) address() string { return b.history[b.at] }

func (b *tab) reload() {
	env := screen.Env{Text: words, Base: "https://example.com/", Kept: func(name string) string { return cmp.Or(b.refused[name], b.storage[name], b.session[name]) }}
	b.loaded = loaded{page: newPage(Host{Transport: offline{}}, router.New(env)), timers: map[string]time.Time{}, refused: map[string]string{}}
	b.page.loop = b
	b.page.heard = b.post
	b.send(router.Preferred{Prefs: screen.Prefs{Lang: "en"}}, b.size, screen.Opened{Hash: b.address()}, router.Started{})
}

// visit follows a link.
func (b *tab) visit(link string) {
	b.carry(effect.Visit{Hash: link})
	b.send()
}

// travel goes back or forward in the history.
func (b *tab) travel(by int) {
	b.at = min(max(b.at+by, 0), len(b.history)-1)
	b.send(screen.Opened{Hash: b.address()})
}

// Dispatch and Defer implement scheduler.
func (b *tab) Dispatch(f func() bool) { b.tasks = append(b.tasks, f) }
func (b *tab) Defer(f func())         { b.later = append(b.later, f) }

func (b *tab) post(m screen.Msg) {
	b.Dispatch(func() (render bool) {
		for _, e := range b.page.Update(b.now, m) {
			_, isRender := e.(effect.Render)
			render = render || isRender
			b.carry(e)
		}
		return render
	})
}

// send handles messages and all that follows from them at once, and renders the page.
func (b *tab) send(messages ...screen.Msg) {
	for _, m := range messages {
		b.post(m)
	}
	for turn := 0; len(b.tasks) > 0; turn++ {
		if turn > 100 {
			panic("the page does not become idle")
		}
		render := false
		for _, task := range drain(&b.tasks) {
			render = task() || render
		}
		if render {
			b.render()
		}
	}
}

func drain[T any](queue *[]T) []T {
	all := *queue
	*queue = nil
	return all
}

func (b *tab) render() {
	b.root = b.page.view()
	b.mount(b.root)
	var offer graphhost.Page
	b.page.homeHost.Offer(b.page.Home, b.page.Home.Model, &offer)
	b.page.Load.Offer(&offer, b.Dispatch)
	b.graph = offer.Graph
	b.page.graphs.Sync(offer)
	for _, f := range drain(&b.later) {
		f()
	}
}

// mountedPart implements [dom.Mounted]. It needs no refresh, because walk renders each part.
type mountedPart struct{}

func (mountedPart) Element() dom.Value { return noBrowser }
func (mountedPart) InDocument() bool   { return true }
func (mountedPart) Refresh()           {}

func (b *tab) mount(n *dom.Node) {
	if part := n.Part(); part != nil {
		b.mount(part.Render())
		if part.Rendered != nil {
			part.Rendered(mountedPart{})
		}
	}
	for _, child := range n.Children() {
		b.mount(child)
	}
}

func (b *tab) carry(e effect.Shell) {
	switch e := e.(type) {
	case effect.Save:
		b.history[b.at] = e.Hash
	case effect.Visit:
		b.at++
		b.history = append(b.history[:b.at], e.Hash)
		b.post(screen.Opened{Hash: e.Hash})
	case effect.Keep:
		b.keep(e)
	case effect.Timer:
		delete(b.timers, e.Name)
		if e.After >= 0 {
			b.timers[e.Name] = b.now.Add(e.After)
		}
	case effect.Dialog:
		if e.Open {
			b.dialog = e.ID
		} else if b.dialog == e.ID {
			b.Defer(b.closeDialog)
		}
	case effect.Fit:
		b.post(b.size)
	case effect.Show, effect.Still, effect.Scrub:
		b.page.carry(e)
	case effect.Move:
		b.page.carry(e)
		b.page.motion.paint(e.Ms / 2)
	default:
		b.replies = append(b.replies, b.repliesTo(e)...)
	}
}

// keep does what web/app/storage.js does.
func (b *tab) keep(e effect.Keep) {
	delete(b.refused, e.Name)
	switch {
	case e.Tab:
		b.session[e.Name] = e.Text
	case b.isFull && e.Text != "":
		b.refused[e.Name] = e.Text
		b.post(screen.NotStored(e))
	default:
		b.storage[e.Name] = e.Text
	}
}

func (b *tab) repliesTo(e effect.Shell) []screen.Msg {
	read := func(n int, name, text string) []screen.Msg {
		f, err := files.ReadFile(name, text, nil)
		return []screen.Msg{files.FileRead{N: n, Name: name, File: f, Err: err}}
	}
	switch e := e.(type) {
	case effect.Read:
		return read(e.N, "mine.iq", b.file)
	case files.Fetch:
		return read(e.N, e.Name, b.file)
	case files.Unpack:
		text, _ := base64.RawURLEncoding.DecodeString(e.Text)
		return read(e.N, e.Name(), string(text))
	case editor.Compress:
		return []screen.Msg{editor.Compressed{N: e.N, Text: base64.RawURLEncoding.EncodeToString([]byte(e.Text))}}
	case effect.Copy:
		return []screen.Msg{share.Copied{OK: true}}
	case effect.Download:
		if e.PNG {
			return []screen.Msg{share.Painted{OK: true}}
		}
	case effect.Shoot:
		e.Next()
		return []screen.Msg{share.FilmAt{N: e.N, Done: 1}, share.FilmMade{N: e.N}}
	case effect.Get:
		got := effect.Got{Run: e.Run, Gen: e.Gen, What: e.What, Code: 404}
		if body := served(e.What); body != nil {
			got.Code, got.Body = 200, body
		}
		return []screen.Msg{got}
	case effect.Watch:
		event := func(kind string, rv int, metadata string) screen.Msg {
			frame := fmt.Appendf(nil, `{"type":%q,"object":{"metadata":{"resourceVersion":"%d",%s}}}`, kind, rv, metadata)
			return live.WatchFrame{Run: e.Run, Gen: e.Gen, Frame: frame}
		}
		const pod = `"name":"p1","namespace":"shop","uid":"u1"`
		return []screen.Msg{
			live.WatchOpened{Run: e.Run, Gen: e.Gen},
			event("ADDED", 1, pod),
			event("BOOKMARK", 2, `"annotations":{"k8s.io/initial-events-end":"true"}`),
			event("MODIFIED", 3, pod),
			event("ADDED", 4, `"name":"p2","namespace":"shop","uid":"u2"`),
			event("DELETED", 5, pod),
		}
	}
	return nil
}

// served returns the body of a response, or nil if the server has none.
func served(what string) []byte {
	switch {
	case what == "info":
		return openLive()[0].(effect.Got).Body
	case what == share.StandaloneWhat && !testing.Short(): // an export can take seconds
		return []byte(standalone.Assets{}.String())
	case what == stage.ListingsWhat && runtime.GOOS != "js": // it needs the go command
		return []byte(listingsFile())
	}
	return nil
}

var listingsFile = sync.OnceValue(func() string { return extract.File(context.Background(), nil, io.Discard) })

// offline fails the requests that the gallery makes without an effect.
type offline struct{ feed.Transport }

func (offline) Get(_ string, done func(int, []byte, string)) (cancel func()) {
	done(0, nil, "refused")
	return func() {}
}

// fieldEvent is an event and its element. Every way to read a value from it returns the same text.
type fieldEvent struct {
	dom.Value
	text string
}

func (e fieldEvent) Get(name string) dom.Value {
	if name == "key" {
		e.text = "Enter"
	}
	return e
}

func (e fieldEvent) Index(int) dom.Value           { return e }
func (e fieldEvent) Call(string, ...any) dom.Value { return e }
func (e fieldEvent) String() string                { return e.text }

// wait delivers the replies, ends the animation and fires the timers that become due.
func (b *tab) wait(d time.Duration) {
	b.now = b.now.Add(d)
	b.send(drain(&b.replies)...)
	if b.page.motion.moving() {
		b.page.motion.end()
		b.send(stage.Arrived{})
	}
	if b.graph != nil {
		if b.graph.NeedsFrames() {
			b.graph.Tick(d)
		}
		b.graph.Frame(graphhost.Size{W: b.size.BoxW, H: b.size.BoxH})
	}
	for _, name := range slices.Sorted(maps.Keys(b.timers)) {
		if due, ok := b.timers[name]; ok && !due.After(b.now) {
			delete(b.timers, name)
			b.send(effect.Rang{Name: name})
		}
	}
}

func (b *tab) closeDialog() {
	if el := b.find("id", b.dialog); el != nil && el.Handler("close") != nil {
		b.page.handle(el.Handler("close")(dom.Event{Value: noBrowser, Source: noBrowser}))
	}
	b.dialog = ""
}

// find returns the first visible element with an attribute, or nil.
func (b *tab) find(attribute, value string) (found *dom.Node) {
	walk(b.root, func(el *dom.Node) {
		if found == nil && el.Get(attribute) == value {
			found = el
		}
	})
	return found
}

// fire sends an event to an element that has a value. A click also follows a link.
func (b *tab) fire(el *dom.Node, event, value string) {
	if handler := el.Handler(event); handler != nil {
		source := fieldEvent{noBrowser, value}
		b.Dispatch(func() bool { return b.page.handle(handler(dom.Event{Value: source, Source: source})) })
		b.send()
	}
	if event == "click" && isAppLink(el) {
		b.visit(el.Get("href"))
	}
}

func isAppLink(el *dom.Node) bool { return el.Tag() == "a" && strings.HasPrefix(el.Get("href"), "#") }
