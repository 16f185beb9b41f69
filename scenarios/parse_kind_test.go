package scenarios

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

const twoKinds = `id: kinds
resync: 30s Endpoints=5s Node=10s
kind: Endpoints
server: shop/web@1 kind=Node n@2

step Start {
  InformerFor Endpoints job
  InformerFor Node job
  start-factory
  run until idle
}
----
S={web@1}  others={Node:n@2}

List -n shop

step cut off {
  partition
  update n kind=Node | spec: {kind: x}
  run until idle
}
----
others={Node:n@2}

step healed {
  heal error(403)
  run until idle
}
----
others={Node:n@3}

restart
----
others={}

step Start {
  InformerFor Node job
  start-factory
  run until idle
}
----
S={}  others={Node:n@3}
`

func TestKindsSurviveSaving(t *testing.T) {
	source := twoKinds
	for range 2 {
		l, err := Parse("kinds.iq", source)
		if err != nil {
			t.Fatal(err)
		}
		if failures := l.Check(); len(failures) > 0 {
			t.Fatal(failures)
		}
		run, _ := l.Run(sim.Newest()) // Check has run it
		var file bytes.Buffer
		if err := run.Recorder.WriteJSON(&file); err != nil {
			t.Fatal(err)
		}
		visible := file.String()
		for _, item := range l.Items {
			visible += item.Label
		}
		if found := regexp.MustCompile(`(?i).{0,30}pod`).FindString(visible); found != "" {
			t.Errorf("a scenario about Endpoints says %q", found)
		}
		rec, err := trace.ReadJSON(&file)
		if err != nil {
			t.Fatal(err)
		}
		s := state.New(rec)
		for _, e := range rec.Since(1) {
			s.Apply(e)
		}
		got := strings.Join([]string{s.Kind(), s.Line("others"), state.Duration(s.Factory[0].Resync), run.World.Config().Resync.String()}, " ")
		if want := "Endpoints others={Node:n@3} 10s 5s"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		if source, err = Save("kinds", "", run.World); err != nil {
			t.Fatal(err)
		}
	}
}

func TestBadKindsNameTheCause(t *testing.T) {
	for source, want := range map[string]string{
		"kind: endpoints\n\nstart":                           "is not a kind",
		"server: kind=node n\n\nstart":                       "is not a kind",
		"resync: Node=1s Node=2s\n\nstart":                   "expected a duration",
		"\ncreate n kind=Pods":                               "not the name of a type",
		"server: n\n\nupdate n kind=Node":                    "does not exist",
		"\nadd-handler h kind=Node":                          "use InformerFor Node",
		"\nInformerFor Node h\n\nadd-handler h=3s kind=Node": "can only observe",
	} {
		l, err := Parse("x.iq", "id: x\n"+source+"\n")
		if err == nil {
			_, err = l.Run(sim.Newest())
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", source, err, want)
		}
	}
}
