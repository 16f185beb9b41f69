package scenarios

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

const pastedPod = `apiVersion: v1
kind: Pod
metadata:
  annotations:
    script: |
      start

      # @not a caption
      controller web {
  labels:
    app.kubernetes.io/name: cart
  name: cart-0
  namespace: shop
  ownerReferences:
  - controller: true
    kind: StatefulSet
    name: cart
  resourceVersion: "48213"
spec:
  containers:
  - image: nginx:1.27
  - image: ghcr.io/shop/cart@sha256:0123
  nodeName: n1
status:
  phase: Running
`

func mustHold(t *testing.T, text string) *Lesson {
	t.Helper()
	l, err := Parse("x.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	if failures := l.Check(); failures != nil {
		t.Fatalf("%v\n%s", failures, text)
	}
	return l
}

func TestAPastedPodIsIndexed(t *testing.T) {
	const text = `id: x
indexes: .spec.containers[*].image app=.metadata.labels.app\.kubernetes\.io/name nodeName phase

start
step create {
  create shop/cart-0
%s  run until idle
}
----
I={image=nginx:1.27:[cart-0] image=ghcr.io/shop/cart@sha256:0123:[cart-0] app=cart:[cart-0] nodeName=n1:[cart-0] phase=Running:[cart-0]}

update shop/cart-0 n2
spec:
  containers: [{image: x86}]
status: null
run until idle
IndexKeys image x86 => 1
ByIndex("image", "x86") => 1
----
I={x86:[cart-0] cart:[cart-0] n2:[cart-0]}  found={cart-0}  examined=1

`
	for _, prefix := range []string{"", "  ", "| ", "  | "} {
		pod := prefix + strings.ReplaceAll(strings.TrimSpace(pastedPod), "\n", "\n"+prefix) + "\n"
		for _, newline := range []string{"\n", "\r\n"} {
			l := mustHold(t, strings.ReplaceAll(fmt.Sprintf(text, pod), "\n", newline))
			if warnings := l.Warnings("en"); warnings != nil {
				t.Error(warnings)
			}
			filled, err := l.Filled(MaxEvents)
			if err != nil {
				t.Fatal(err)
			}
			run, _ := mustHold(t, filled).Run(l.Engines[0])
			saved, err := Save("x", "x", run.World)
			if err != nil || !strings.Contains(saved, "image=x86:[cart-0]") {
				t.Fatalf("%v\n%s", err, saved)
			}
		}
	}
}

func TestProblemsWithFieldsNameTheirLine(t *testing.T) {
	const pod = "create p1\n| metadata:\n|   labels: {a.io/b: c, tier: web}\n"
	const images = "indexes: .spec.containers[*].image\n\ncreate p1 | spec: {containers: [{env: [], image: nginx:1.27}]}\n"
	for text, want := range map[string]string{
		"indexes: a=.spec.containers[].image\n\nstart":                                          `error x.iq:2: indexes: path ".spec.containers[].image": expected [*], a position or a filter (did you mean ".spec.containers[*].image"?)`,
		"indexes: a=.metadata.labels\n\n" + pod:                                                 `error x.iq:2: on coalesced: index "a": .metadata.labels is a map with the keys a.io/b, tier`,
		"transform: fail=.metadata.labels=x\n\n" + pod:                                          `error x.iq:2: on coalesced: transform: .metadata.labels is a map`,
		"indexes: a=.spec\nserver: p1@2/n1\n\nstart":                                            `error x.iq:2: on coalesced: server: index "a": .spec is a map with the keys nodeName`,
		"\n" + pod + "add-index a=.metadata.labels":                                             `error x.iq:6: on coalesced: index "a"`,
		"\n" + pod + "# note\n|  spec: {}\nList":                                                "error x.iq:7: invalid YAML",
		"\nList -l a=(":                                                                         "error x.iq:3: List -l a=(: expected a label selector",
		"\n" + pod + "|  spec: {}":                                                              "warning x.iq:6: these lines set no fields",
		"indexes: a=.metadata.labels.a.io/b\n\n" + pod:                                          `warning x.iq:2: a path on this line matches no object: did you mean .metadata.labels.a\.io/b?`,
		"indexes: a=.spec.nodename\n\nstart":                                                    "warning x.iq:2: a path on this line matches no object: did you mean .spec.nodeName?",
		"\ncreate p1\n" + pastedPod:                                                             "warning x.iq:3: the command overrides the name, namespace or node in the YAML: to keep them, write create shop/cart-0 n1",
		"indexes: a=.metadata.labels.owner\n\n" + pod:                                           "",
		"indexes: name\n\nByIndex names p1":                                                     "warning x.iq:4: no index is named names",
		"\nByIndex names p1 => NoIndex":                                                         "",
		"\ncreate p1 | labels: {a: b}\nList":                                                    "warning x.iq:3: a Pod has no such field here, so check its name and indentation: did you mean .metadata.labels?",
		"\ncreate p1 | metadata.labels: {a: b}\nList":                                           "warning x.iq:3: metadata.labels is not written as in a Pod",
		images + "update p1\n| spec:\n|   container: []":                                        "warning x.iq:7: a Pod has no such field here, so check its name and indentation: did you mean .spec.containers?",
		images + "create p2\n| spec:\n| containers: []":                                         "warning x.iq:7: a Pod has no such field here",
		"indexes: .spec.containers[*].image\n\n" + pod + "|   spec: {containers: [{image: a}]}": "warning x.iq:7: a Pod has no such field here, so check its name and indentation: did you mean .spec?",
		images + "create p2\nspec:\ncontainers: []":                                             `error x.iq:7: "containers: []" is not a step: indent this line`,
		images + "add-index byImage=.spec.containers[*]":                                        "error x.iq:5: on coalesced: index \"byImage\": .spec.containers[*] is a map with the keys env, image: add one of them, as in .spec.containers[*].image",
		images + "ByIndex image nginx":                                                          "warning x.iq:5: no object in this scenario has this value, only nginx:1.27: correct",
		images + "ByIndex image nginx => 0":                                                     "",
		images + "IndexKeys image nginx\n----\nfound={}":                                        "",
		images + "update p1 | spec: {containers: [{image: new}]}\nByIndex image nginx:1.27\nByIndex image new": "",
		"indexes: a=.spec.nodeName,.spec.x\n\ncreate p1 n1 | spec: {x: y}\nByIndex a n1":                       "",
		"transform: drop=labels\n\n" + pod:                                                "warning x.iq:2: a path on this line matches no object: did you mean .metadata.labels?",
		"workers: List\nhandlers: ByIndex\n\nList Get":                                    "",
		"indexes: name\n\nstart\ncreate p1\n@@ index p1\nrun until idle":                  "warning x.iq:6: the subject index p1 matches no index value at this step",
		"indexes: name\n\nstart\ncreate p1\nrun until idle\n@@ index name=p1, index name": "",
	} {
		got := ""
		l, err := Parse("x.iq", "id: x\n"+text)
		if err == nil {
			_, err = l.Run(l.Engines[0])
		}
		if err != nil {
			got = "error " + err.Error()
		} else if warnings := append(l.Warnings("en"), l.SubjectWarnings("en")...); warnings != nil {
			got = "warning " + warnings[0].Error()
		}
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%q:\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestATraceKeepsEmptyIndexesAndLookups(t *testing.T) {
	l := mustHold(t, "id: x\nindexes: phase name\nserver: p1@2\n\nstart\nrun until idle\nByIndex name p9\nIndexKeys name p1")
	run, _ := l.Run(l.Engines[0])
	var file bytes.Buffer
	if err := run.Recorder.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	rec, err := trace.ReadJSON(&file)
	if err != nil {
		t.Fatal(err)
	}
	s := state.NewSystem(rec).At(0, rec.Len())
	const want = "[{phase .status.phase} {name .metadata.name}]I={name=p1:[p1]}  found={p1}  examined=0"
	if got := fmt.Sprint(s.Indexers, s.Line("I", "found", "examined")); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOrdinaryPastesAndTypingReadLikeCleanText(t *testing.T) {
	const text = `id: x
indexes: app=.metadata.labels.app、.kubernetes、.io/name、.spec.absent owner=.metadata.ownerReferences[?(@.kind == "StatefulSet")].name

step create {
  create shop/cart-0
%s  start
  run until idle
}
----
I={app=cart:[cart-0] owner=cart:[cart-0]}
`
	var asJSON bytes.Buffer
	if err := json.Indent(&asJSON, []byte(objectfields.FromBody(pastedPod).Content+"\n"), "", "    "); err != nil {
		t.Fatal(err)
	}
	for _, pod := range []string{"  " + pastedPod, "  | " + pastedPod, "---\n" + pastedPod, strings.Replace(pastedPod, "metadata:", "metadata：", 1), "  " + asJSON.String()} {
		mustHold(t, fmt.Sprintf(text, pod))
	}
}

func TestValuesKeepTheirPunctuationInLookupsAndAssertions(t *testing.T) {
	for _, value := range []string{"下单，支付", "nginx：1.27", "“nginx:1.27”", "a， b (c)"} {
		l := mustHold(t, "id: x\nindexes: v=.spec.v\n\ncreate p1\n| spec:\n|   v: "+value+"\nstart\nrun until idle\nByIndex v "+value+" => 1\n")
		filled, err := l.Filled(MaxEvents)
		if err != nil {
			t.Fatal(err)
		}
		mustHold(t, filled)
	}
}
