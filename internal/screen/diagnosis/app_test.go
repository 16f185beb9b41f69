package diagnosis

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// browser is a host like web/viewer/diagnosis.js. Its server has the folder web.
type browser struct {
	*testing.T
	app    *App
	page   Page
	files  []File
	onTurn func()

	effects []Effect // that the host does not carry out itself
	saved   []byte
}

func fileOf(name string, data []byte) File {
	return File{Path: name, Size: int64(len(data)), Open: func() io.ReaderAt { return bytes.NewReader(data) }}
}

func open(t *testing.T, hash string) *browser {
	b := &browser{T: t, page: Page{Base: "https://example.com/", Web: "web/"}, onTurn: func() {}}
	b.app = New(func() { b.onTurn() })
	b.visit(hash)
	return b
}

func (b *browser) visit(hash string) {
	b.page.Hash = hash
	page, _ := json.Marshal(b.page)
	b.send(Msg{Action: "open", Value: string(page)})
}

func (b *browser) get(url string) []File {
	data, err := os.ReadFile("../../../" + strings.TrimPrefix(url, b.page.Base))
	if err != nil {
		return nil
	}
	return []File{fileOf(url, data)}
}

func (b *browser) send(m Msg) Reply {
	reply := b.app.Update(m)
	for _, e := range reply.Effects {
		switch {
		case e.Type == linkEffect && e.How == "visit":
			b.visit(e.Value)
		case e.Type == linkEffect:
			b.page.Hash = e.Value
		case e.Type == saveEffect:
			b.saved, b.effects = reply.Data, append(b.effects, e)
		case e.Type != loadEffect && e.Type != fetchEffect:
			b.effects = append(b.effects, e)
		}
	}
	for _, e := range reply.Effects { // their answers come later
		switch {
		case e.Type == loadEffect && e.How == link.File:
			b.send(Msg{Action: "read", Value: e.Value, Stream: e.Stream, Files: b.files})
		case e.Type == loadEffect:
			b.send(Msg{Action: "read", Value: e.Value, Stream: e.Stream, Files: b.get(e.URL)})
		case e.Type == fetchEffect:
			b.send(Msg{Action: e.Value, Stream: e.Stream, Files: b.get(e.URL)})
		}
	}
	return reply
}

func (b *browser) drop(name string, data []byte) {
	b.files = []File{fileOf(name, data)}
	b.page.Files++
	b.send(Msg{Action: "open-files", X: float64(b.page.Files)})
}

func flatten(n *dom.Node) []*dom.Node {
	all := []*dom.Node{n}
	for _, child := range n.Children() {
		all = append(all, flatten(child)...)
	}
	return all
}

func attr(n *dom.Node, name string) string { return n.Get(name) }

func words(n *dom.Node) (all string) {
	for _, n := range flatten(n) {
		all += n.Data() + attr(n, "data-shows")
	}
	return all
}

func (b *browser) sees(texts ...string) {
	b.Helper()
	page := words(b.app.View())
	for _, text := range texts {
		if !strings.Contains(page, text) {
			b.Fatalf("%s lacks %q:\n%s", b.page.Hash, text, page)
		}
	}
}

func (b *browser) isAt(hash string) {
	b.Helper()
	if b.page.Hash != hash {
		b.Fatalf("the URL is %s, want %s", b.page.Hash, hash)
	}
}

func (b *browser) click(label string) {
	b.Helper()
	for _, n := range flatten(b.app.View()) {
		if attr(n, "data-act") != "" && strings.Contains(words(n), label) {
			b.send(Msg{Action: attr(n, "data-act"), Value: attr(n, "data-value")})
			return
		}
	}
	b.Fatalf("no control says %q:\n%s", label, words(b.app.View()))
}

func recording(t *testing.T) []byte {
	var data bytes.Buffer
	if err := synthetic.Write(&data, 20000); err != nil {
		t.Fatal(err)
	}
	return data.Bytes()
}

func TestAFileOpensOnTheScreenForItsContent(t *testing.T) {
	b := open(t, "#p=changes&rec=file&theme=dark")
	b.sees("Choose files")
	b.drop("bug.jsonl", recording(t))
	b.isAt("#p=controller&theme=dark&rec=file")
	b.sees(synthetic.HotKey)
	b.drop("watch.json", []byte(synthetic.Watch(false)))
	b.isAt("#p=changes&theme=dark&rec=file")
	b.sees("watch.json", "keep overwriting", "Informer and queue")
	b.drop("bad.jsonl", []byte("<html>"))
	b.sees("No recorded events")

	b.visit("#rec=web/samples/changes.rec&finding=2")
	b.isAt("#p=changes&rec=web%2Fsamples%2Fchanges.rec&finding=2")
	b.sees("keeps changing")
}

func TestAReadingEndsWhenAnotherLinkOpens(t *testing.T) {
	b, turns := open(t, "#p=controller"), 0
	b.onTurn = func() {
		if turns++; turns == 5 {
			b.onTurn = func() {}
			if !b.send(Msg{Action: "view"}).Loading {
				t.Error("the host is not told of the load, so leaving would not end it")
			}
			b.visit("#p=controller&rec=case-1")
			b.onTurn = func() { turns++ }
		}
	}
	b.drop("bug.jsonl", recording(t))
	b.sees("Case 1 of 3")
	if turns > 6 { // the chunk that was being read has a turn of its own
		t.Errorf("the first reading had %d turns, want it to end after the fifth", turns)
	}
}

func TestPollingEndsWithThePage(t *testing.T) {
	b := open(t, "#p=changes")
	answer := func() Reply {
		return b.send(Msg{Action: "answer", X: 200, Value: `{"origin":{"live":true}}`, Stream: b.effects[len(b.effects)-1].Stream})
	}
	if first, second := answer(), answer(); !first.Redraw || second.Redraw || len(b.effects) != 3 || b.effects[2].N != pollInterval {
		t.Fatalf("redraws %t and %t with the requests %v; want one redraw and three requests", first.Redraw, second.Redraw, b.effects)
	}
	b.page.Hidden = true
	b.visit("#p=course")
	if answer(); len(b.effects) != 3 {
		t.Errorf("a hidden screen asks again: %v", b.effects)
	}
}

func TestThePlayerOpensAConvertedWatch(t *testing.T) {
	b := open(t, "#p=controller")
	for _, text := range []string{synthetic.Watch(false), `{"kind":"Table"}`} {
		reply := b.send(Msg{Action: "convert", Files: []File{fileOf("w", []byte(text))}})
		var about input.Conversion
		if err := json.Unmarshal([]byte(reply.Value), &about); err != nil {
			t.Fatal(err)
		}
		got, err := files.ConvertedFile("w", text, reply.Data, &about)
		want, wantErr := files.ReadFile("w", text, nil)
		if (err == nil) != (wantErr == nil) || err != nil && err.Error() != wantErr.Error() || got.IsWatch() != want.IsWatch() || got.Warnings() != want.Warnings() {
			t.Errorf("%.20s: %d warnings and %v, want %d and %v", text, got.Warnings(), err, want.Warnings(), wantErr)
		}
	}
}

// The lessons program reads the links that this program writes, and answers the same calls.
func TestLinksMatchThePlayers(t *testing.T) {
	b := open(t, "#p=changes&rec=sample&lang=en&theme=hc&code=0&present=1")
	var pages []string
	for _, n := range flatten(b.app.View()) {
		if href := attr(n, "href"); n.Tag() == "a" {
			h, problems := route.Parse(href)
			if pages = append(pages, h.Page); problems != nil || h.Lang != "en" || h.Theme != "hc" || h.Code != "0" || !h.Present {
				t.Errorf("%s loses a setting, or has the problems %v", href, problems)
			}
			if h.Page == "play" && h.Set != route.PlaygroundHash().Set {
				t.Errorf("%s is not a new playground", href)
			}
		}
	}
	inHeader := []string{"course", "gallery", "play", "edit", "live", "controller"} // in its row, and again in its menu
	if want := slices.Concat([]string{"home"}, inHeader, inHeader, []string{"lesson"}); !slices.Equal(pages, want) {
		t.Errorf("the links lead to %q, want %q", pages, want)
	}
	if protocol != hostpage.Protocol {
		t.Errorf("the protocol is %s, want %s", protocol, hostpage.Protocol)
	}
	here := link.Link{Source: "a b.rec", Key: "ends."}
	h := route.Hash{Page: link.Page, Viewer: here, Lang: "en", Theme: "hc", Embed: true}
	frame := share.Excerpt{Frame: b.page.Base + h.String(), Title: `<"{>`}.Fill(share.Ways[2].Text)
	if got := b.app.place.To(link.Page, here).Snippets(b.page.Base, b.page.Web, `<"{>`).Frame; got != frame {
		t.Errorf("the iframe is\n%s, want\n%s", got, frame)
	}
}

func TestTheEmbedAPILeavesLessonsToThePlayer(t *testing.T) {
	for call, want := range map[string]string{
		`"type":"ping","id":0`:                       `"link":"https://example.com/#p=changes\u0026rec=sample"`,
		`"type":"set","id":1,"set":{"finding":"2"}`:  `"type":"done"`,
		`"type":"set","id":1,"set":{"theme":"pink"}`: "",
		`"type":"set","id":1,"set":{"p":"course"}`:   "",
		`"type":"load","scenario":"owns"`:            "",
	} {
		b := open(t, "#embed&p=changes&rec=sample")
		used := b.send(Msg{Action: "host", Value: `{"protocol":"informerscope/1",` + call + `}`}).Used
		if used != (want != "") || used && !strings.Contains(b.effects[0].Value, want) {
			t.Errorf("%s: used is %t, with %v; want %q", call, used, b.effects, want)
		}
	}
}
