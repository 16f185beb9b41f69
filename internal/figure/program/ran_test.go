package program

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

// A line that starts with - must be left out. The others must stay on their lines.
const wholeProgram = `-// Copyright and notes
package main

import "k8s.io/client-go/tools/cache"

const (
	workers = limit - 1
	limit   = 3
-	other   = "unused"
)

-var private = "only for never"

type handler struct{}

// OnAdd is a handler.
func (handler) OnAdd(any, bool) {}

-func (handler) OnDelete(any) { use(private) }

func keyOf(any) (string, error) { return "", nil }

func start() { informer.Run(nil) }

func main() {
	store := cache.NewStore(keyOf)
	if workers > 5 {
		never()
	}
	start()
	work(handler{})
}

func work(h handler) { store.Add(newPod(h), func() {
	never()
}) }

func newPod(handler) any { return nil }

-// never is named, but does not run.
-func never() { use(private) }
`

func TestOnlyWhatRanIsKept(t *testing.T) {
	text := regexp.MustCompile(`(?m)^-`).ReplaceAllString(wholeProgram, "")
	want := regexp.MustCompile(`(?m)^-.*`).ReplaceAllString(wholeProgram, "")
	call := Site{File: "main.go", Line: 1 + strings.Count(text[:strings.Index(text, "func work")], "\n")}
	r := Recording{
		Manifest: Manifest{Sources: []Source{{Path: "main.go", Text: text}}},
		Recorded: []Process{{Trace: trace.New(0), Records: []Record{{Site: &call}, {Site: &Site{Func: "handler.OnAdd"}}}}},
	}
	for range 2 { // a saved figure is read and saved again
		if r.Sources = r.SourcesThatRan(); r.Sources[0].Text != want {
			t.Fatalf("got\n%s\nwant\n%s", r.Sources[0].Text, want)
		}
	}
}

func TestASourceThatDoesNotParseLosesItsText(t *testing.T) {
	for _, text := range []string{"", "private", "package main\nfunc never( {\nprivate", "package main\nconst (\na = `private"} {
		r := Recording{Manifest: Manifest{Sources: []Source{{Path: "main.go", Text: text}}}}
		if got := r.SourcesThatRan()[0].Text; strings.Contains(got, "private") {
			t.Errorf("%q became %q", text, got)
		}
	}
}
