package router_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// BenchmarkStepThroughAnImport draws and captions the steps in which a list reaches the store.
func BenchmarkStepThroughAnImport(b *testing.B) {
	for _, pods := range []int{2000, 10_000} {
		b.Run(fmt.Sprint(pods), func(b *testing.B) {
			var file strings.Builder
			for i := range pods {
				fmt.Fprintf(&file, `{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"shop","name":%q}}`, livePodName(i))
			}
			rec, _ := files.TraceOf(must(files.ReadFile("pods.json", file.String(), nil)))
			line := stage.NewTrace(rec).Line
			teller := tell.Teller{Say: text.For("en").Text, Lang: "en"}
			for b.Loop() {
				for n := 1; n <= 16; n++ {
					before, s := line.At(n-1), line.At(n)
					for _, plan := range scene.Plans {
						scene.Draw(s, line.Events(n), scene.View{Plan: plan, Text: teller.Say, Prev: before}).Still()
					}
					teller.Tale(tell.Moment{Line: line, Step: n, State: s})
					teller.Changes(before, s)
				}
			}
		})
	}
}
