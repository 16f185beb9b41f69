package app

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// journal records the order in which things happen.
type journal []string

func (j *journal) note(what string) { *j = append(*j, what) }

func (j *journal) expect(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(*j, ", "); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	*j = nil
}

func alwaysRender(dom.Msg) bool { return true }

// detached returns a loop whose page is not in the document.
func detached(view func() *dom.Node) *Loop {
	l := NewLoop(view, alwaysRender)
	l.root = l.mount(view())
	return l
}

// settle runs the loop until it is idle.
func (l *Loop) settle() {
	for {
		select {
		case <-l.wake:
			l.turn()
		default:
			return
		}
	}
}

func TestHandlersRunBeforeOneRenderAndDeferredWorkAfterIt(t *testing.T) {
	var j journal
	l := detached(func() *dom.Node { j.note("render"); return dom.Div() })
	j.expect(t, "render")
	l.Dispatch(func() bool {
		l.Defer(func() {
			j.note("deferred")
			l.Dispatch(func() bool { j.note("third"); return true })
		})
		l.Dispatch(func() bool { j.note("second"); return false })
		j.note("first")
		return true
	})
	l.settle()
	j.expect(t, "first, second, render, deferred, third, render")

	l.Dispatch(func() bool { j.note("hover"); return false })
	l.Defer(func() { j.note("deferred") })
	l.settle()
	j.expect(t, "hover, deferred")
}

func TestAPartRendersWhenItsKeyChangesOrOnRefresh(t *testing.T) {
	var j journal
	var mounted dom.Mounted
	name, key := "a", 1
	l := detached(func() *dom.Node {
		j.note("page")
		return dom.Div().Body(dom.Lazy(dom.Part{
			Name: name, Key: key,
			Render:   func() *dom.Node { j.note(name); return dom.Span() },
			Rendered: func(p dom.Mounted) { j.note("rendered"); mounted = p },
		}))
	})
	l.settle()
	j.expect(t, "page, a, rendered")
	for _, c := range []struct {
		handler func() bool
		want    string
	}{
		{func() bool { return true }, "page"},
		{func() bool { key++; return true }, "page, a, rendered"},
		{func() bool { mounted.Refresh(); mounted.Refresh(); return false }, "a, rendered"},
		{func() bool { mounted.Refresh(); key++; return true }, "page, a, rendered"},
		{func() bool { mounted.Refresh(); return true }, "page, a, rendered"},
	} {
		l.Dispatch(c.handler)
		l.settle()
		j.expect(t, c.want)
	}

	first := mounted
	l.Dispatch(func() bool { first.Refresh(); name = "b"; return true })
	l.settle()
	j.expect(t, "page, b, rendered")
	if first.InDocument() || !mounted.InDocument() {
		t.Errorf("in the document: the old part %v, the new part %v", first.InDocument(), mounted.InDocument())
	}
}
