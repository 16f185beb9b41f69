package scenarios

import (
	"strings"
	"testing"
)

func TestInitialObjectsAsPeopleWriteThem(t *testing.T) {
	for header, want := range map[string]string{
		"server: rv=13 a@11 b@13":                     "S={a@11 b@13} rv=13",
		"server: rv=4 a@5":                            "S={a@5} rv=5",
		"server: a@1 b@2":                             "S={a@1 b@2} rv=2",
		"server: rv=1 a@1":                            "S={a@1} rv=1",
		"server: rv=1":                                "S={} rv=1",
		"server: a@900 b@1 c@40":                      "S={a@900 b@1 c@40} rv=900",
		"server: a b@2":                               "S={a@3 b@2}",
		"server: a b@7 c":                             "S={a@2 b@7 c@8}",
		"server: a/n1\nindexes: nodeName":             "I={n1:[a]}",
		"server: a/n1\nindexes: byNode=spec.nodeName": "I={n1:[a]}",
	} {
		for _, mode := range []string{"", "\nstart: stream", "\nengines: classic"} {
			text := "id: x\n" + header + mode + "\n\nstart\nrun until idle\n----\n" + want + "\n\ncreate z@1000\nrun until idle\n----\nrv=1000\n"
			if failures := parsed(t, text).Check(); len(failures) > 0 {
				t.Errorf("%q: %v", header+mode, failures)
			}
		}
	}
}

func TestImpossibleVersionsAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		"server: a@5 b@5\n\nstart":  "x.iq:2: server: two objects have the resourceVersion 5",
		"server: a@1\n\ncreate b@1": "rv 1 is not greater",
		// A watch from version 1 would miss these objects.
		"start: list\n\nstart\nrun until idle\ncreate a@1":   "rv 1 is not greater",
		"start: stream\n\nstart\nrun until idle\ncreate a@1": "rv 1 is not greater",
	} {
		l, err := Parse("x.iq", "id: x\n"+text)
		if err == nil {
			_, err = l.Run(l.Engines[0])
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestDefaultEngineSuitsTheCommands(t *testing.T) {
	for text, want := range map[string]string{
		"\nAdd a": "workqueue", "handlers: h1\n\nAdd a": "workqueue", "engines: workqueue\n\nstart": "workqueue",
		"\nstart": "coalesced", "\ncreate a": "coalesced", "server: a\n\nAdd a": "coalesced",
	} {
		if got := parsed(t, "id: x\n"+text).Engines[0]; got != want {
			t.Errorf("%q runs on %s, want %s", text, got, want)
		}
	}
}
