package scenarios

import (
	"slices"
	"strings"
	"testing"
)

// repeatedKey leaves two deltas of one key in the FIFO, and pops.
const repeatedKey = "start\nrun until idle\ncreate p1@11\nupdate p1@12\nreflector read\nreflector read\ncontroller pop\n"

const idleLoop = "kind Widget\n\ncontroller widget {\n  For Widget\n  Reconcile {\n    w = Get Widget\n  }\n}\n\nstart\nrun until idle\n"

func TestAScenarioWithoutAnEngineFallsBackOnlyIfItMust(t *testing.T) {
	const oneLeft = "----\nF=[p1:Updated@12]\n"
	for name, c := range map[string]struct {
		text, asked, engine string
		fellBack            bool
		problem             string
	}{
		"passes on both":         {text: repeatedKey, engine: "coalesced"},
		"passes on the default":  {text: repeatedKey + "----\nF=[]\n", engine: "coalesced"},
		"assertion":              {text: repeatedKey + oneLeft, engine: "atomic", fellBack: true},
		"with an id":             {text: "id: x\n\n" + repeatedKey + oneLeft, engine: "atomic", fellBack: true},
		"step":                   {text: repeatedKey + "controller store\ncontroller end\ncontroller pop\n", engine: "atomic", fellBack: true},
		"both fail":              {text: repeatedKey + "----\nF=[p9:Added@1]\n", engine: "coalesced", problem: "got  F=[]"},
		"fails later on atomic":  {text: repeatedKey + oneLeft + "\nW1 Get => z\n", engine: "coalesced", problem: "got  F=[]"},
		"only classic would do":  {text: repeatedKey + "----\nF=[p1:[Added@11]]\n", engine: "coalesced", problem: "got  F=[]"},
		"header":                 {text: "engines: coalesced\n\n" + repeatedKey + oneLeft, engine: "coalesced", problem: "got  F=[]"},
		"asks for the default":   {text: repeatedKey + oneLeft, asked: "coalesced", engine: "coalesced", problem: "got  F=[]"},
		"asks for atomic":        {text: "id: x\n\n" + repeatedKey + oneLeft, asked: "atomic", engine: "atomic"},
		"loop":                   {text: idleLoop, engine: "coalesced"},
		"loop asks for atomic":   {text: idleLoop, asked: "atomic", engine: "atomic"},
		"loop's assertion":       {text: idleLoop + "----\natomic: q=[]\n", engine: "atomic", fellBack: true},
		"loop's caption":         {text: idleLoop + "@x All.\n@x/atomic One.\n", engine: "atomic", fellBack: true},
		"Indexer with a header":  {text: "structure: Indexer\nengines: atomic\n\nAdd a\n", engine: "atomic"},
		"Indexer without header": {text: "structure: Indexer\n\nAdd a\n", engine: "coalesced"},
	} {
		t.Run(name, func(t *testing.T) {
			run, err := parsed(t, c.text).Open(c.asked)
			if err != nil {
				t.Fatal(err)
			}
			if run.Engine != c.engine || run.Lesson.FellBack() != c.fellBack {
				t.Errorf("runs on %s, FellBack is %t", run.Engine, run.Lesson.FellBack())
			}
			givesHeader := func(w *Error) bool { return strings.HasSuffix(w.Text, "engines: atomic") }
			for _, lang := range Languages {
				if warnings := run.Lesson.Warnings(lang); slices.ContainsFunc(warnings, givesHeader) != c.fellBack {
					t.Errorf("the warnings in %s are %v", lang, warnings)
				}
			}
			problem := ""
			if len(run.Failures) > 0 {
				problem = run.Failures[0].String()
			}
			if !strings.Contains(problem, c.problem) || c.problem == "" && problem != "" {
				t.Errorf("the first failure is %q, want %q", problem, c.problem)
			}
		})
	}
}

func TestAScenarioThatPassesRunsOnce(t *testing.T) {
	runs := 0
	_, err := WithFallback(parsed(t, repeatedKey), func(*Lesson) (int, bool, error) {
		runs++
		return 0, true, nil
	})
	if runs != 1 || err != nil {
		t.Errorf("%d runs, %v", runs, err)
	}
}

func TestTheFallbackKeepsItsEngineOnEveryQueue(t *testing.T) {
	l := parsed(t, "queue: client-go priority\n\n"+repeatedKey)
	for _, on := range []*Lesson{l.Fallback().On("priority"), l.On("priority").Fallback().On("client-go")} {
		if !on.FellBack() || on.Engines[0] != FallbackEngine {
			t.Errorf("on the queue %s, the engines are %v", on.Queue(), on.Engines)
		}
	}
	if l.FellBack() || len(l.Warnings("en")) > 0 {
		t.Error("Fallback changed the scenario itself")
	}
}

func TestAnExerciseRunsWhereItsSolutionPasses(t *testing.T) {
	const head = "id: x\ntitle: Pop one\ngoal: Leave one delta.\nafter: S17\nallow: pop\n\n"
	setup := strings.TrimSuffix(repeatedKey, "controller pop\n")
	for goal, want := range map[string]string{"F=[]": "coalesced", "F=[p1:Updated@12]": "atomic"} {
		x, err := ParseExercise("x.iq", head+setup+"----\n"+goal+"\n\nhint: Pop.\nsolution:\ncontroller pop\n")
		if err != nil {
			t.Fatal(err)
		}
		if x = x.Settled(); x.Engines[0] != want || x.Exercise() != x || len(x.Unfair()) > 0 {
			t.Errorf("%s: runs on %v, want %s; %v", goal, x.Engines, want, x.Unfair())
		}
	}
}

func TestASealedCopyKeepsTheEngineThatALaterStepChooses(t *testing.T) {
	const question = "? pop What does the next Pop take? => one delta | nothing\n\n"
	for rest, want := range map[string]string{"----\nF=[p1:Updated@12]\n": "atomic", "----\nF=[]\n": "coalesced"} {
		l, err := Parse("x.iq", strings.Replace(repeatedKey, "controller pop", question+"controller pop", 1)+rest)
		if err != nil {
			t.Fatal(err)
		}
		text, _, err := l.Sealed(len(l.Items)-1, SealRest)
		if err != nil {
			t.Fatal(err)
		}
		sealed, err := Parse("x.iq", text)
		if err != nil || !slices.Equal(sealed.Engines, []string{want}) {
			t.Errorf("the copy does not run on %s (%v):\n%s", want, err, text)
		}
	}
}
