package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

func TestStepsImplyTheHeader(t *testing.T) {
	for text, want := range map[string]string{
		"Add a\nW1 Get => a\nW1 Done":                                 "Workqueue: Add, Get, Done; workqueue [W1] []",
		"q.Add(\"a\")\nq.Get()\nDone\nbob Get":                        "Workqueue: Add, Get, Done; workqueue [W1 bob] []",
		"AddAfter a 5s\n+5s\n----\nq=[a]":                             "Workqueue: AddAfter; workqueue [] []",
		"Add this:\n\n```informerscope\nAdd a\n```\nThanks.":          "Workqueue: Add; workqueue [] []",
		"\ufeff> Add a\r\n> W1 Get => a\r\n":                          "Workqueue: Add, Get; workqueue [W1] []",
		"title: Mine\n@intro Hello.\nAdd a":                           "Mine; workqueue [] []",
		"Add a@1/n1\nByIndex nodeName n1 => 1":                        "Indexer: Add, ByIndex; index [] []",
		"Add a\nDelete a\n----\nS={}":                                 "Indexer: Add, Delete; index [] []",
		"Add a\nUpdate a\nPop\n----\nS={a@2}":                         "DeltaFIFO: Add, Update, Pop; replace [] []",
		"create a\n----\nS={a@2} calls=[OnAdd(a@2)]":                  "Informer: create; fifo [] [h1]",
		"create a\nW1 Get => a":                                       "Informer: create, Get; all [W1] [h1]",
		"create a\n----\nS={}\n\nrun until idle":                      "Informer: create; fifo [] [h1]",
		"create a\n----\npend={log:1}\n\nlog handle":                  "Informer: create, handle; fifo [] [log]",
		"id: x\n\nAdd a\nW2 Get => a":                                 "; workqueue [W2] []",
		"id: x\n\ncreate a\n----\nS={}":                               "; all [] []",
		"id: x\n\nset workers 1\nW1 Get":                              "; workqueue [] []",
		"controller web {\nFor Pod\nReconcile {\nreturn\n}\n}\nstart": "Control loop: web; all [] []",
	} {
		l, err := Parse("mine.iq", text)
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		if got := fmt.Sprintf("%s; %s %v %v", l.Text("en", "title"), l.View, l.Workers, l.config.Handlers); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
		if failures, warnings := l.Check(), l.Warnings("en"); len(failures)+len(warnings) > 0 {
			t.Errorf("%q: %v %v", text, failures, warnings)
		}
	}
}

func TestDefaultIDsAreValidAndFree(t *testing.T) {
	seen := map[string]bool{}
	for _, name := range []string{"", "posts/My Queue.iq", "first-light.iq", "S02.iq", "队列.iq", "索引.iq"} {
		id := idOfFile(name)
		if !goodID(id) || Find(id) != nil || seen[id] {
			t.Errorf("%q gets the id %q", name, id)
		}
		seen[id] = true
	}
	if !seen["my-queue"] {
		t.Errorf("no id follows its file's name: %v", seen)
	}
}

func TestAnIndexSplitsOnlyOnRequest(t *testing.T) {
	const steps = "\nAdd a | metadata: {annotations: {users: 'ann, bob'}}\nByIndex users bob => 1\n"
	const split = "split(.metadata.annotations.users)"
	for _, start := range []string{"indexes: users=" + split, "indexes: " + split + "!", "indexes: users=.metadata.name," + split,
		"AddIndexers users=" + split, "AddIndexers(users=" + split + ")", "indexes：users=split（.metadata.annotations.users）"} {
		l, err := Parse("x.iq", start+steps)
		if err != nil || len(l.Check())+len(l.Warnings("en")) > 0 {
			t.Errorf("%s does not split: %v", start, err)
		}
	}
	l, err := Parse("x.iq", "indexes: users=.metadata.annotations.users"+steps)
	if err != nil {
		t.Fatal(err)
	}
	r, _ := l.Run(l.Engines[0])
	if len(r.Failures) != 1 || !strings.Contains(r.Failures[0].Advice(), split) || !strings.Contains(fmt.Sprint(l.Warnings("zh")), split) {
		t.Errorf("a plain path gives %v and %v", r.Failures, l.Warnings("zh"))
	}
}

func TestAFieldIndexSplits(t *testing.T) {
	l, err := Parse("x.iq", `kind Team status.pods:int
object Team blue
object Pod a annotations.teams="red,blue"
object Pod b annotations.teams=red
cache Pod index split(annotations.teams)
controller team {
  For Team
  Watches Pod -> all
  Reconcile {
    t = Get Team
    pods = List Pod matching annotations.teams == name
    if len(pods) == 1 {
      Create ConfigMap name=name
    }
  }
}
start
run until write
----
server.ConfigMap={blue}
`)
	if err != nil {
		t.Fatal(err)
	}
	if failures := l.Check(); len(failures) > 0 {
		t.Error(failures)
	}
}
