package watch

import (
	"fmt"
	"net/http"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/server/gate"
)

// The sample holds the events of the demo cluster. A test in package demo compares such a file with the Live view.
func TestAWatchOfTheDemoFindsWhatItsFileShows(t *testing.T) {
	t.Parallel()
	sample, err := os.Open("../../../web/samples/changes.rec")
	if err != nil {
		t.Fatal(err)
	}
	defer sample.Close()
	file, err := input.Open(sample, input.MaxCLI)
	if err != nil {
		t.Fatal(err)
	}
	f, seen, streams := newFakeServer(t), make(chan watchfile.Entry), map[string]chan []byte{}
	r := newRunning(t, f)
	r.emit = func(e watchfile.Entry) {
		if e.Mark == nil {
			seen <- e
		}
	}
	f.faults = map[string]http.HandlerFunc{}
	resources := slices.DeleteFunc(slices.Clone(gate.BuiltIn), func(r gate.Resource) bool {
		return !strings.Contains("Secret Service Deployment ReplicaSet Pod", r.Kind)
	})
	for _, resource := range resources {
		events := make(chan []byte)
		streams[resource.Kind] = events
		f.faults[resource.Root()+"/"+resource.Resource] = func(w http.ResponseWriter, request *http.Request) {
			if !request.URL.Query().Has("watch") {
				fmt.Fprint(w, `{"metadata":{"resourceVersion":"1"}}`)
				return
			}
			for {
				w.(http.Flusher).Flush()
				select {
				case line := <-events:
					w.Write(line)
				case <-request.Context().Done():
					return
				}
			}
		}
	}
	for _, resource := range resources {
		r.launch(r.ctx, target{resource: resource}, nil)
	}
	saved, watched := changes.New(), changes.New()
	err = file.Watch(func(e watchfile.Entry) {
		if e.Apply(saved); e.Mark == nil {
			streams[e.Object.Kind] <- (&watchfile.Encoder{KeepCredentials: true}).Append(nil, e)
			e.Event = changes.Event{Type: e.Type, At: e.At, Object: (<-seen).Object} // the test does not wait for that time
		}
		e.Apply(watched)
	})
	isCascade := func(f changes.Finding) bool { return f.Kind == changes.KindRollout && len(f.Cascade) == 3 }
	words := func(t *changes.Tracker) (all []any) {
		for _, f := range t.Findings() {
			all = append(all, changes.Words{Lang: "en"}.Explain(f, f.First))
		}
		return all
	}
	if err != nil || !slices.ContainsFunc(watched.Findings(), isCascade) || !reflect.DeepEqual(words(watched), words(saved)) {
		t.Errorf("%v: the watch finds\n%v\nand the file shows\n%v", err, words(watched), words(saved))
	}
}
