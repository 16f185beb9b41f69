package record

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/server/demo"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/tracecluster"
)

var pods = gate.Request{Resource: gate.BuiltIn[0]}

// recorded is a trace of some minutes of a demo, and what the demo has at its end.
func recorded(t *testing.T, anonymised bool) (*trace.Recorder, *demo.Demo) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	d := demo.New(7)
	source := hub.New(ctx, d, nil)
	done := make(chan *trace.Recorder)
	go func() {
		r := newRecorder(source, pods)
		if anonymised {
			r.mask = anonymise.NewResource(pods.Resource.APIVersion(), pods.Resource.Kind)
		}
		var file bytes.Buffer
		out, _ := openOutput("-", &file, nil)
		if err := r.run(ctx, out); err != nil {
			t.Error(err)
		}
		rec, err := trace.ReadJSON(&file)
		if err != nil {
			t.Error(err)
		}
		done <- rec
	}()
	for m := range 4 {
		d.Advance(time.Duration(600+30*m) * time.Second)
		time.Sleep(200 * time.Millisecond) // lets it be read; how far does not matter but for the last
	}
	time.Sleep(300 * time.Millisecond)
	stop()
	return <-done, d
}

// items are the objects of a list, as name@version.
func items(t *testing.T, source gate.Source, req gate.Request) (all []string) {
	t.Helper()
	body, err := source.List(t.Context(), req)
	if err != nil {
		t.Fatal(err)
	}
	var l struct {
		Items []struct {
			Metadata struct{ Namespace, Name, ResourceVersion string }
		}
	}
	if err := json.Unmarshal(body.JSON(), &l); err != nil {
		t.Fatal(err)
	}
	for _, i := range l.Items {
		all = append(all, i.Metadata.Namespace+"/"+i.Metadata.Name+"@"+i.Metadata.ResourceVersion)
	}
	slices.Sort(all)
	return all
}

// What was recorded is a trace like the page's own, and played as a cluster it ends with what the cluster had.
func TestWhatIsRecordedIsPlayedAgain(t *testing.T) {
	rec, d := recorded(t, false)
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	c, err := tracecluster.Load(&file)
	if err != nil {
		t.Fatal(err)
	}
	source := hub.New(t.Context(), c, nil)
	c.Advance(0)
	first := items(t, source, pods)
	watch, err := source.Watch(t.Context(), gate.Request{Resource: pods.Resource, Query: gate.Query{Watch: true, ResourceVersion: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	defer watch.Close()
	c.Advance(c.Length())
	events := 0
	for {
		ev, err := watch.Next(t.Context(), time.Second)
		if err != nil {
			t.Fatal(err)
		}
		if ev.Quiet {
			break
		}
		events++
	}
	want := items(t, hub.New(t.Context(), d, nil), pods)
	if got := items(t, source, pods); !slices.Equal(got, want) {
		t.Errorf("at its end the trace has %v, the cluster had %v", got, want)
	}
	if slices.Equal(first, want) || events <= len(first) {
		t.Errorf("%d objects at first, %d events: nothing happened", len(first), events)
	}
}

// Of a cluster's own words nothing is in an anonymous trace; what the API says is.
func TestNothingOfTheirsIsInAnAnonymousTrace(t *testing.T) {
	rec, d := recorded(t, true)
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	page, err := d.List(t.Context(), hub.Collection{Resource: pods.Resource}, hub.ListFrom{})
	if err != nil {
		t.Fatal(err)
	}
	text := file.String()
	for _, o := range page.Items {
		for _, own := range []string{o.Name, o.Labels["app"], o.Labels["pod-template-hash"], "registry.example", "10.244.", "frontend", "shop"} {
			if own != "" && strings.Contains(text, own) {
				t.Errorf("%q is in the trace", own)
			}
		}
	}
	for _, known := range []string{`\"phase\":\"Running\"`, `\"restartPolicy\":\"Always\"`, "resourceVersion", "startTime"} {
		if !strings.Contains(text, known) {
			t.Errorf("%q is not in the trace", known)
		}
	}
	if _, err := tracecluster.Load(&file); err != nil {
		t.Error(err)
	}
}

func TestMistakesOnTheCommandLine(t *testing.T) {
	for args, says := range map[string]string{
		"pods":                                "add -o pods.jsonl",
		"pods,nodes -o x":                     "more than one resource",
		"frob --demo -o x":                    "frob",
		"secrets --demo -o x":                 "--metadata-only",
		"configmaps --demo -o x":              "--demo has no configmaps",
		"pods --demo -o .":                    "is a directory",
		"pods --demo --for -1s -o x":          "such as 10m",
		"pods --kubeconfig /nowhere/at -o x":  "does not exist",
		"pods --demo -o /nowhere/at/all.json": "no such file",
	} {
		if code, _, said := clitest.Run(t, Command("dev"), "", strings.Fields("record "+args)...); code == 0 || !strings.Contains(said, says) {
			t.Errorf("record %s ends with %d and %q, want %q in it", args, code, said, says)
		}
	}
}

func TestARecordingIsWrittenWhenItsTimeIsOver(t *testing.T) {
	out := filepath.Join(t.TempDir(), "x.jsonl")
	if code, _, said := clitest.Run(t, Command("dev"), "", "record", "pods", "--demo", "--for", "300ms", "-o", out); code != 0 {
		t.Fatalf("record ends with %d and %q", code, said)
	}
	f, err := os.Open(out)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := tracecluster.Load(f); err != nil {
		t.Error(err)
	}
	if left, _ := filepath.Glob(filepath.Join(filepath.Dir(out), ".informerscope*")); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

// selectorSpy passes on the label selector of each request.
type selectorSpy struct {
	gate.Source
	selectors chan string
}

func (s selectorSpy) Watch(_ context.Context, req gate.Request) (gate.Stream, error) {
	s.selectors <- req.Query.LabelSelector
	return nil, gate.ErrForbidden
}

func TestSelectorAppliesToTheListAndTheWatch(t *testing.T) {
	for selector, hasPods := range map[string]bool{"app": true, "app=none": false} {
		code, file, said := clitest.Run(t, Command("dev"), "", "record", "pods", "--demo", "--for", "300ms", "-A", "-l", selector, "-o", "-")
		if code != 0 || strings.Contains(file, "containers") != hasPods {
			t.Errorf("-l %s: exit code %d and %d bytes: %s", selector, code, len(file), said)
		}
	}
	spy := selectorSpy{selectors: make(chan string, 1)}
	f := follower{recorder: &recorder{source: spy, req: gate.Request{Query: gate.Query{LabelSelector: "app"}}}, in: make(chan feed.Answer, 1)}
	f.watch(t.Context(), 1, "1")
	if got := <-spy.selectors; got != "app" {
		t.Errorf("the watch has the selector %q", got)
	}
}
