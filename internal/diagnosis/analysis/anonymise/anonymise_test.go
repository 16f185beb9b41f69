package anonymise

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const marker = "PLANTED"

// plant fills every string of a struct, so a field that is added later is covered too.
func plant[T any](text func() string) (value T) {
	for _, field := range reflect.ValueOf(&value).Elem().Fields() {
		switch p := field.Addr().Interface().(type) {
		case *string:
			*p = text()
		case *[]string:
			*p = []string{text(), text()}
		}
	}
	return value
}

func TestPlantedMarkerNeverSurvives(t *testing.T) {
	affixes := []string{"", "", "[", "]", "/", "-", "=", ".", "\n", "12", "W1", "v1.2.3", "status", "pods", "k8s.io/client-go/", "/typed/", "context canceled", "[type=", "Or(", ")", ",", "main.", "unknown field"}
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		text := func() string { return affixes[random.IntN(len(affixes))] + marker + affixes[random.IntN(len(affixes))] }
		rec := trace.New(0)
		component, edge, change := plant[trace.Component](text), plant[trace.Edge](text), plant[trace.Change](text)
		rec.Process = plant[trace.Process](text)
		// The recorder chooses these strings; they never come from a program or a cluster.
		rec.Process.Start, component.Kind, edge.Kind, change.Kind, change.OldHash, change.NewHash = "", trace.ControllerComponent, "For", "", "", ""
		edge.To = rec.AddComponent(component)
		edge.Listener = rec.AddPartTo(edge.To, text(), "listener").Part()
		rec.AddEdge(edge)
		for op := trace.Op(1); op != 0; op++ {
			object := rec.AddObject(plant[trace.Object](text))
			rec.SetMeta(object, trace.Meta{OwnerKind: rec.Intern(text()), OwnerName: rec.Intern(text()), OwnerUID: rec.Intern(text()), Finalizers: rec.Intern(text())})
			e := trace.Event{Op: op, Part: edge.Listener, Actor: rec.ActorID(text()), Key: rec.Fresh(text()), Val: rec.Intern(text())}
			if op.Info().Object {
				e.Val = object
			}
			switch {
			case op == trace.WriteDone:
				e.B = int64(rec.Intern(text()))
			case op.Info().A == "diff":
				e.A = rec.AddDiff(trace.Diff{Changes: []trace.Change{change}, Incomplete: text()})
			case op.Lists():
				e.A, e.B = rec.AddList([]trace.Ref{{Key: e.Key, Object: object}}), 1
			}
			rec.Link(rec.Append(e), 0, rec.AddSite(plant[trace.Frame](text)))
		}
		f := New().Copy(&trace.File{Recorder: rec, Source: plant[trace.Source](text)})
		var out bytes.Buffer
		if err := trace.NewWriter(&out, f.Recorder, f.Source).Flush(); err != nil || f.Recorder.Len() != rec.Len() {
			t.Fatal(f.Recorder.Len(), err)
		}
		for line := range strings.Lines(out.String()) {
			if strings.Contains(line, marker) {
				t.Fatalf("seed %d: %s", seed, line)
			}
		}
	}
}

func TestAnalysisSurvives(t *testing.T) {
	n, rec := New(), synthetic.Workload(5000)
	before, after := analysis.Of(rec), analysis.Of(n.Copy(&trace.File{Recorder: rec}).Recorder)
	for id := range analysis.CauseID(len(before.Causes)) {
		if before.Link(id) != after.Link(id) {
			t.Fatalf("cause %d: %v became %v", id, before.Link(id), after.Link(id))
		}
	}
	f := rules.Find(after)[0]
	got := fmt.Sprint(f.Variant, f.Paths, after.KeyName(f.Key))
	for pseudonym, original := range n.Mapping() {
		got = strings.ReplaceAll(got, pseudonym, original)
	}
	if want := "status[status.lastSync]" + synthetic.HotKey; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRandomSuffixesStayRandom(t *testing.T) {
	n := New()
	for name, random := range map[string]bool{"x7k2p": true, "bcdfghj": true, "config": false, "24567": false, "7d9f8b6c4d": false} {
		key := n.replace("key", "shop/web-"+name)
		if suffix := key[strings.LastIndexByte(key, '-')+1:]; randomSuffix.MatchString(suffix) != random || suffix == name {
			t.Errorf("%s became %s", name, suffix)
		}
	}
}

func TestUsersModuleCanStillBeToldFromOthers(t *testing.T) {
	rec := trace.New(0)
	rec.Process.Module = "example.com/shop"
	site := rec.AddSite(trace.Frame{Func: "example.com/shopping.Get"}, trace.Frame{Func: "example.com/shop/internal.Reconcile"})
	copied := New().Copy(&trace.File{Recorder: rec}).Recorder
	for i, f := range copied.Frames(site) {
		if strings.HasPrefix(f.Func, copied.Process.Module+".") != (i == 1) {
			t.Errorf("frame %d is %s in the module %s", i, f.Func, copied.Process.Module)
		}
	}
}

func TestRecordersOwnMessagesAreKept(t *testing.T) {
	names, _ := filepath.Glob("../../../recorder/instrument/hookruntime/*.go") // the pattern is valid
	message, found := regexp.MustCompile(`(?m)(?:notice\(|Incomplete = |errSegmentLimit = errors.New\()"([^"]*)"\)?$`), 0
	for _, name := range names {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range message.FindAllStringSubmatch(string(source), -1) {
			if found++; New().replace("reason", match[1]) != match[1] {
				t.Errorf("add %q to ownMessages", match[1])
			}
		}
	}
	if found == 0 {
		t.Error("found no messages")
	}
}

func TestBuiltInNamesStayVisible(t *testing.T) {
	const object = `{"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration",
		"metadata":{"name":"acme","labels":{"password":"acme"},"managedFields":[{"fieldsV1":{"f:metadata":{"f:labels":{"f:password":{}}},
			"f:webhooks":{"k:{\"name\":\"acme\"}":{"f:clientConfig":{"f:caBundle":{}}}}}}]},
		"webhooks":[{"name":"acme","clientConfig":{"caBundle":"acme"},"acmeField":1}]}`
	masked, err := New().Object([]byte(object))
	if err != nil {
		t.Fatal(err)
	}
	for word, want := range map[string]int{"admissionregistration.k8s.io/v1": 1, "ValidatingWebhookConfiguration": 1, "webhooks": 2, "clientConfig": 2, "caBundle": 2, "acme": 0, "password": 0} {
		if got := strings.Count(string(masked), word); got != want {
			t.Errorf("%q occurs %d times, want %d: %s", word, got, want, masked)
		}
	}
}

func TestAStructKeyStillNamesItsObject(t *testing.T) {
	p := synthetic.New()
	widgets, c := p.Informer("Widget", ""), p.Controller("widget")
	handler := c.Watch("", widgets)
	for _, key := range []string{`{Key:shop/web Updated:false}`, `{Name:"web" Namespace:"shop" Kind:1}`, `*main.task@c000123`} {
		handler.Map = func(string) string { return key }
		widgets.Deliver(widgets.Put("shop/web"))
	}
	a := analysis.Of(New().Copy(&trace.File{Recorder: p.Rec}).Recorder)
	object := a.Rec.Text(a.Changes[1].Object)
	if keys := a.KeysOfObject(1, object); len(keys) != 3 || strings.Contains(a.KeyName(1)+a.KeyName(2), "shop") {
		t.Errorf("%s has the keys %v, such as %s", object, keys, a.KeyName(1))
	}
}

func TestAnIndexHasOnePseudonymWithAndWithoutAValue(t *testing.T) {
	n := New()
	if index, entry := n.replace("posting", "image"), n.replace("posting", "image=nginx"); !strings.HasPrefix(entry, index+"=") || index == "image" {
		t.Errorf("the index is %q, and its entry is %q", index, entry)
	}
}
