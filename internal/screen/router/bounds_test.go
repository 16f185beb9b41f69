package router_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Of the digits those answer that stand before an option, and nothing does once a question is answered.
func TestKeysAnswerWhatThereIs(t *testing.T) {
	p := opened("#p=quiz&of=class-queue")
	q, ok := p.Quiz.Model.Current()
	if !ok {
		t.Fatal("the quiz asks nothing")
	}
	order := p.Quiz.Model.Order(q)
	for _, k := range []string{"0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "/", ":", "a", "12", "Enter"} {
		var want screen.Msg
		if n, err := strconv.Atoi(k); err == nil && n >= 1 && n <= len(order) {
			want = quiz.Answer{Option: order[n-1]}
		}
		if got := p.Quiz.Key(k); got != want {
			t.Errorf("of %d options %s is %v, want %v", len(order), k, got, want)
		}
	}
	p.Update(noon, quiz.Answer{Option: order[0]})
	for k, want := range map[string]screen.Msg{"1": nil, "2": nil, "Enter": quiz.Next{}, "ArrowRight": quiz.Next{}} {
		if got := p.Quiz.Key(k); got != want {
			t.Errorf("after the answer %s is %v, want %v", k, got, want)
		}
	}
}

// How large a file may be depends on what it is by its name: at the bound it is read, beyond it is not.
func TestAFileIsBoundedByWhatItIs(t *testing.T) {
	for name, most := range map[string]int{"a.iq": files.MaxScript, "a.txt": files.MaxScript, "a.jsonl": files.MaxFile, "a.json": files.MaxFile, "iq": files.MaxFile} {
		for size, want := range map[int]bool{most: true, most + 1: false} {
			p := opened("#")
			effects := p.Update(noon, files.FileChosen{Name: name, Size: size})
			read := slices.ContainsFunc(effects, func(e effect.Shell) bool { _, ok := e.(effect.Read); return ok })
			if read != want || (p.Notice() == "") != want {
				t.Errorf("%s of %d bytes is read: %v, the notice is %q; want %v", name, size, read, p.Notice(), want)
			}
		}
	}
}

// Engines side by side stop at the part of the step that the reader is at: before its first pop none is
// shown.
func TestEnginesSideBySideStopAtThePart(t *testing.T) {
	p := opened("#s=half-replaced&step=4&compare=classic,ordered&predict=0")
	popped := func() (n int) {
		pic, _ := p.Canvas.Picture()
		for _, s := range pic.Shapes {
			for _, r := range s.Runs {
				n += strings.Count(r.Text, "pop 1")
			}
		}
		return n
	}
	whole := popped()
	p.Head().SeekPart(1)
	if first := popped(); whole != 2 || first != 0 {
		t.Errorf("pops stand beside %d engines in the first part and %d at the end, want 0 and 2", first, whole)
	}
}

// A lesson that a link fetches is one for the element, too, by its address; a file of the reader's own is in no link.
func TestALessonOfALinkHasTheElement(t *testing.T) {
	const text = "id: mine\nnumber: X1\ntitle: of mine\nworkers: W1\n\nAdd a\n"
	p := opened("#src=../lessons/mine.iq&lang=en")
	f, err := files.ReadFile("mine.iq", text, nil)
	p.Update(noon, files.FileRead{N: reading(p), Name: "mine.iq", File: f, Err: err})
	element := share.Ways[slices.IndexFunc(share.Ways, func(w share.Way) bool { return w.Name == "element" })]
	if !p.Share.Leads(element) {
		t.Fatalf("on %+v the element is not offered", p.Hash)
	}
	got := p.Share.Excerpt().Fill(element.Text)
	if !strings.Contains(got, `src="../lessons/mine.iq"`) {
		t.Errorf("the element is %s", got)
	}
	read(t, p, "mine.iq", text)
	if p.Share.Leads(element) {
		t.Error("of a file of the reader's the element is offered")
	}
}

// A title is text in the snippet for another page, whatever stands in it.
func TestTheSnippetKeepsTheTitleInItsPlace(t *testing.T) {
	p := opened("#")
	read(t, p, "mine.iq", "id: mine\nnumber: X1\ntitle: a <b> & \"c\"\nworkers: W1\n\nAdd a\n")
	snippet := p.Share.Excerpt().Fill(share.Ways[2].Text)
	if want := `a &lt;b&gt; &amp; &quot;c&quot;`; !strings.Contains(snippet, want) || strings.Count(snippet, "<") != 4 || strings.Count(snippet, ">") != 4 {
		t.Errorf("the snippet is %s, want %s in it and two elements", snippet, want)
	}
}
