package engine

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// verbExamples has valid arguments for each of script.Verbs.
var verbExamples = map[string]string{
	"kubectl": "create Pod web",
	"lag":     "Pod 2s",
	"forbid":  "list Pod",
	"permit":  "list Pod",
	"deploy":  "original",

	"send":      "pods web",
	"terminate": "",
}

func newTestEngine(t *testing.T) *simulation {
	t.Helper()
	program, err := script.Parse("controller pods {\n  For Pod\n  Channel\n  Reconcile {\n    p = Get Pod\n  }\n}\n")
	if err != nil {
		t.Fatal(err)
	}
	e, err := New(Config{Program: program, Variant: program.Variants[0], Informer: machine.Newest(), Queue: "priority", Recorder: trace.New(0), Now: func() int64 { return 0 }})
	if err != nil {
		t.Fatal(err)
	}
	return e.methods.(*simulation)
}

func TestEveryVerbRunsAndOnlyForbidRemovesAPermission(t *testing.T) {
	for _, verb := range script.Verbs {
		arguments, ok := verbExamples[verb]
		if !ok {
			t.Errorf("add %s to verbExamples", verb)
			continue
		}
		e := newTestEngine(t)
		e.start()
		run, err := e.Prepare(verb, arguments)
		if err != nil {
			t.Errorf("%s %s: %v", verb, arguments, err)
			continue
		}
		run()
		if got, want := e.resource("Pod").forbids("list"), verb == "forbid"; got != want {
			t.Errorf("after %s %s, listing Pods is forbidden: %v, want %v", verb, arguments, got, want)
		}
	}
}

func TestAVerbWithoutACaseIsNotRunAsForbid(t *testing.T) {
	e := newTestEngine(t)
	if _, err := e.Prepare("throttle", "list Pod"); err == nil || !strings.Contains(err.Error(), `unknown command "throttle"`) {
		t.Errorf("Prepare returned %v, want an unknown command", err)
	}
	defer func() {
		if recover() == nil {
			t.Error("the engine ran a command that it has no case for")
		}
	}()
	e.do(script.Command{Verb: "throttle", Request: "list", Kind: "Pod"})
}
