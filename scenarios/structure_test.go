package scenarios

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
)

const (
	loneFIFO    = "id: x\nstructure: DeltaFIFO\n"
	loneIndexer = "id: x\nstructure: Indexer\nindexes: node=.spec.nodeName app=.metadata.labels.app\n"
)

func runCalls(t *testing.T, text string) *Run {
	t.Helper()
	l, err := Parse("x.iq", text)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := l.Run(l.Engines[0])
	if err != nil || len(r.Failures)+len(l.Warnings("en")) > 0 {
		t.Fatalf("%v %v\n%s", l.Check(), l.Warnings("en"), text)
	}
	return r
}

func TestDirectCallsRunAndCanBeSaved(t *testing.T) {
	for _, text := range []string{
		loneFIFO + "kind: Endpoints\nknown: a b c\n\nReplace a c d\nPop => a\n----\nF=[c:[Replaced@3] d:[Replaced@4] b:[Deleted(DFSU)@2]]",
		loneFIFO + "knownObjects: nil\nEmitDeltaTypeReplaced: false\n\nReplace a b\nPop\nDelete a => dropped\nResync => ignored\nReplace\n----\nF=[b:[Sync@2 Deleted(DFSU)@2]]",
		loneFIFO + "\nPop => blocked\nHasSynced => false\nAdd shop/a@7\nPop\nClose\nPop => ErrFIFOClosed\n----\nS={a@7}  F=[]",
		loneFIFO + "\nPop ErrRequeue\nAdd a\nAddIfNotPresent a => ignored\nGet a => a@1\nKeyOf shop/b => shop/b\n+1s Update a x2\n----\nF=[a:[Added@1 Updated@2 Updated@3]]",
		"Try this:\n```\n" + loneFIFO + "\nadd(a)\npop() => a\n```\n",
		loneFIFO + "known: k{1..500}\n\nReplace k{2..500} x1 x2\nListKeys => 502\nDelete k{1..3}",
		loneIndexer + "known: a@4/n1\n\nAdd b n1\nUpdate b | metadata: {labels: {app: web}}\nindex(node, a) => 2\nByIndex(\"app\", \"web\") => 1\nAddIndexers name => added\nGetIndexers() => 3",
		loneIndexer + "\nAdd a\nmetadata:\n  labels:\n    app: web\n\nIndexKeys app web => 1\nAdd a\n----\nI={}",
	} {
		r := runCalls(t, text)
		saved, err := Save("x", "", r.World)
		if err != nil {
			t.Fatal(err)
		}
		if runCalls(t, saved).Recorder.WriteText() != r.Recorder.WriteText() {
			t.Errorf("the saved scenario has other events:\n%s", saved)
		}
		for _, logged := range r.World.Log() {
			c := logged.Command
			c.Body = ""
			if again, err := sim.ParseCommand(c.String()); c.Verb != "advance" && again != c {
				t.Errorf("%s reads as %+v, %v", c, again, err)
			}
		}
	}
}

func TestDirectCallsCanBeWrittenAsInGo(t *testing.T) {
	for want, spellings := range map[string][]string{
		"Replace a c d":    {"Replace(a, c, d)", "replace a,c,d", "REPLACE [a c d]", `fifo.Replace(["a", "c", "d"], "7")`, "Replace（a，c，d）"},
		"Replace":          {"Replace()", "Replace(nil)", "Replace []"},
		"Pop":              {"Pop()", "pop", "f.Pop(process)"},
		"Pop ErrRequeue":   {"Pop(ErrRequeue)", "pop requeue"},
		"Update a node=n2": {"update a n2", "Update(a, node=n2)"},
		"Add x1":           {"add(x1)"},
	} {
		for _, line := range spellings {
			if got := runCalls(t, loneFIFO+"\n"+line).World.Log()[0].String(); got != want {
				t.Errorf("%s reads as %s, want %s", line, got, want)
			}
		}
	}
}

func TestBadDirectCallsNameTheCause(t *testing.T) {
	english := regexp.MustCompile(`\b(the|is|has|an|expected|or|needs|remove|not|no|one|object)\b`)
	for text, want := range map[string]string{
		loneIndexer + "\nPop":                                        `Indexer has no call "Pop": expected Add, Update, Delete, Replace, Resync, Get,`,
		loneFIFO + "\nByIndex a b":                                   "KeyOf, Get, GetByKey, List or ListKeys",
		loneFIFO + "\nRepalce a":                                     `did you mean "Replace"`,
		loneFIFO + "\nAdd a b":                                       "expected one object",
		loneFIFO + "\nDelete":                                        "expected one object",
		loneFIFO + "\nReplace a@x":                                   `"a@x": expected an object`,
		loneFIFO + "\nPop a":                                         "expected Pop or Pop ErrRequeue",
		loneFIFO + "\nClose a":                                       "expected no arguments",
		loneFIFO + "\nPop\nPop":                                      "another Pop is waiting",
		loneFIFO + "\nAdd a\nPop x3":                                 "another Pop is waiting",
		loneFIFO + "\nReplace a\n| spec: {}":                         "takes no YAML",
		loneFIFO + "\nReplace a; Pop":                                "one command per line",
		loneFIFO + "pop()":                                           "add a blank line",
		loneFIFO + "workers: W1\n\nPop":                              "x.iq:3: workers does not apply to a lone DeltaFIFO",
		loneFIFO + "engines: atomic\n\nPop":                          "engines does not apply",
		loneIndexer + "\nIndex node":                                 "an index and an object",
		loneIndexer + "\nAddIndexers n=.spec.nodeName!\nAdd a\nList": "has panicked",
		"id: x\nstructure: heap\n\nPop":                              "expected DeltaFIFO or Indexer",
		"id: x\nknown: a\n\nAdd a":                                   "known needs a structure",
		"id: x\n\nPop()":                                             "set the structure header to DeltaFIFO",
		"id: x\n\nReplace a c":                                       "set the structure header to DeltaFIFO",
		"id: x\n\nDelete a":                                          `did you mean "delete"`,
	} {
		l, err := Parse("x.iq", text)
		if err == nil {
			_, err = l.Runs()
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		} else if translated := ErrorText("zh", err.(*Error).Text); english.MatchString(translated) {
			t.Errorf("%q in Chinese: %s", text, translated)
		}
	}
}

func TestCompletionOffersTheMethodsOfTheStructure(t *testing.T) {
	offers := func(before, want string) bool {
		_, options := Complete("en", Place{Text: loneFIFO + "known: web@3\n\n" + before, Line: 5, Before: before})
		return slices.ContainsFunc(options, func(o Option) bool { return o.Text == want })
	}
	for before, want := range map[string]string{"": "Replace", "Replace ": "web", "Pop ": "ErrRequeue"} {
		if !offers(before, want) || offers(before, "AddAfter") {
			t.Errorf("after %q, want %s and no verb of the workqueue", before, want)
		}
	}
}
