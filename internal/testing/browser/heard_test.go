//go:build browser

package browser

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// exposed returns the text in Chromium's accessibility tree below the nodes with a role, and with a name unless it is "".
func (p *Page) exposed(role, name string) string {
	p.T.Helper()
	var tree accessibility.GetFullAXTreeResult
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		tree, err = cdp.Call(ctx, t, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
		return err
	}))
	read := func(v *accessibility.Value) (s string) {
		if v != nil {
			_ = json.Unmarshal(v.Value, &s) // a value that is no string reads as ""
		}
		return s
	}
	byID := map[accessibility.NodeID]*accessibility.Node{}
	for _, n := range tree.Nodes {
		byID[n.NodeID] = n
	}
	var out strings.Builder
	var collect func(n *accessibility.Node)
	collect = func(n *accessibility.Node) {
		if !n.Ignored && read(n.Role) == "StaticText" {
			out.WriteString(read(n.Name))
		}
		for _, id := range n.ChildIDs {
			if child := byID[id]; child != nil {
				collect(child)
			}
		}
	}
	for _, n := range tree.Nodes {
		if !n.Ignored && read(n.Role) == role && (name == "" || read(n.Name) == name) {
			collect(n)
		}
	}
	return out.String()
}

// wantExposed checks that exposed has each part.
func (p *Page) wantExposed(role, name string, parts ...string) {
	p.T.Helper()
	got := p.exposed(role, name)
	for _, part := range parts {
		if !strings.Contains(got, text.Plain(part)) {
			p.T.Errorf("the %s %q has %q, want %q in it", role, name, got, part)
		}
	}
}

func TestAScreenReaderHearsAQuestionThatOnlySkipPasses(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	lesson := scenarios.Find("three-adds-one-job")
	gate := lesson.Items[3].Gate
	for _, c := range []struct {
		width, height int64
		lang, more    string
	}{{1366, 768, "en", ""}, {390, 844, "zh", ""}, {640, 360, "en", ""}, {640, 360, "en", "&embed=1&predict=1"}} {
		t.Run(fmt.Sprintf("%dx%d-%s%s", c.width, c.height, c.lang, c.more), func(t *testing.T) {
			p := Open(t, site.URL+"/#s="+lesson.ID+"&step=2&lang="+c.lang+c.more, Options{Width: c.width, Height: c.height, ReducedMotion: true}).Ready()
			question, options := lesson.Text(c.lang, gate.ID), lesson.Options(c.lang, gate.ID)
			p.Key(kb.ArrowRight)
			p.Wait(`document.querySelector('#question')`)
			p.wantExposed("status", "", append([]string{question}, options...)...)
			p.wantExposed("group", text.Plain(question), options...)

			p.Key(kb.ArrowRight + kb.PageDown + " " + kb.Enter)
			p.Click("step")
			p.Wait(`document.activeElement.id === 'question' && location.hash.includes('step=2')`)
			p.Shot("waits-" + strings.ReplaceAll(t.Name(), "/", "-"))
			Eval[bool](p, `(document.querySelector('[data-act=skip-question]').focus(), true)`)
			p.Key(kb.Enter)
			p.Wait(`location.hash.includes('step=3') && document.activeElement.id === 'step'`)
			p.wantExposed("status", "", text.In(c.lang, "ask.told", "answer", options[0]))
		})
	}
}

func TestAScreenReaderFindsWhatAnInformerHolds(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=gone-relist&step=3&lang=en", Options{Width: 1366, Height: 768, ReducedMotion: true}).Ready()
	p.wantExposed("list", "Contents of the diagram", "API server: p1@5, p3@51, p4@53", "FIFO: empty", "cache: p1@5, p2@7, p4@8")
	p.Follow("s=gone-relist&step=6&lang=en")
	p.wantExposed("list", "Contents of the diagram", "cache: p1@5, p4@53, p3@51")
}
