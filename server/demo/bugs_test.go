package demo

import (
	"bytes"
	"compress/gzip"
	"context"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

var updateSample = flag.Bool("update-sample", false, "rewrite the web app's sample watch")

const samplePath = "../../web/samples/changes.rec"

func verdicts(findings []changes.Finding) (all []string) {
	for _, f := range findings {
		all = append(all, fmt.Sprint(f.Severity, " ", f.Kind, " ", f.Object, " ", f.Writers, " ended=", f.Ended))
	}
	return all
}

func allBugs(ended bool) []string {
	return []string{
		fmt.Sprint("warning fight Deployment shop/web [autoscaler gitops-controller] ended=", ended),
		fmt.Sprint("warning hot-loop Service shop/sessions [cache-operator] ended=", ended),
		fmt.Sprint("warning rollout-loop Secret shop/search-env [secret-sync] ended=", ended),
	}
}

// The recommender always crashes, whichever bugs are on.
var recommenderCrashes = regexp.MustCompile(`^warning crash-loop Pod shop/recommender-.* ended=false$`)

func TestBugsAreFoundOnlyWhileTheyAreOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := New(1)
		go d.Run(t.Context())
		h := hub.New(t.Context(), d, nil)
		after := func(wait time.Duration, want []string) {
			t.Helper()
			h.Changes(t.Context(), "", 0)
			time.Sleep(wait)
			all := verdicts(h.Changes(t.Context(), "", 0).Findings)
			switched := slices.DeleteFunc(slices.Clone(all), recommenderCrashes.MatchString)
			if !slices.Equal(switched, want) || len(all) != len(want)+1 {
				t.Errorf("with %v: got %q, want the recommender's crashes and %q", d.Bugs(), all, want)
			}
		}
		after(4*time.Minute, nil)
		if !h.Changes(t.Context(), "", 0).Origin.Demo {
			t.Error("the web app cannot tell that the recommender crashes on purpose")
		}
		if d.SetBug("other", true) || !d.SetBug(bugFight, true) || !d.SetBug(bugLoop, true) || !d.SetBug(bugCascade, true) {
			t.Error("SetBug does not know which bugs exist")
		}
		after(time.Minute, allBugs(false))
		if n := h.Warnings(); n != 4 {
			t.Errorf("%d warnings, want 4", n)
		}
		d.SetBug(bugFight, false)
		d.SetBug(bugLoop, false)
		d.SetBug(bugCascade, false)
		after(30*time.Second, allBugs(true))
		after(6*time.Minute, nil)
	})
}

func TestChangesStayInsideTheServedNamespaces(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := New(1)
		go d.Run(t.Context())
		d.SetBug(bugLoop, true)
		h := hub.New(t.Context(), d, nil).RestrictTo("batch")
		h.Changes(t.Context(), "", 0)
		time.Sleep(2 * time.Minute)
		s := h.Changes(t.Context(), "", 0)
		if len(s.Rows) == 0 || len(s.Findings) > 0 || slices.ContainsFunc(s.Rows, func(r changes.Row) bool { return r.Object.Namespace != "batch" }) {
			t.Errorf("got %+v", s)
		}
	})
}

func TestTheSampleShowsEveryBug(t *testing.T) {
	if *updateSample {
		synctest.Test(t, writeSample)
	}
	data, err := os.ReadFile(samplePath)
	if err != nil {
		t.Fatal(err)
	}
	if got := verdicts(findingsIn(t, data)); !slices.Equal(got, allBugs(false)) {
		t.Errorf("got %q; run go test ./server/demo -run Sample -update-sample", got)
	}
}

func findingsIn(t *testing.T, data []byte) []changes.Finding {
	file, err := input.Open(bytes.NewReader(data), input.MaxCLI)
	if err != nil {
		t.Fatal(err)
	}
	tracker := changes.New()
	if err := file.Watch(func(e watchfile.Entry) { e.Apply(tracker) }); err != nil {
		t.Fatal(err)
	}
	return tracker.Findings()
}

func TestLiveAndASavedFileShowTheSameCascade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := New(1)
		go d.Run(t.Context())
		h := hub.New(t.Context(), d, nil)
		h.Changes(t.Context(), "", 0)
		synctest.Wait()
		time.AfterFunc(time.Second, func() { d.SetBug(bugCascade, true) })
		saved := findingsIn(t, watchDemo(t, d, 40*time.Second))
		live := h.Changes(t.Context(), "", 0)
		chain := func(found []changes.Finding) (lines []string) {
			for _, f := range found {
				worded := changes.Words{Lang: "en"}.Explain(f, time.Time{})
				lines = append(lines, worded.Headline)
				for i := range worded.Chain.Links {
					lines = append(lines, worded.Chain.Line(i))
				}
			}
			return lines
		}
		want := []string{"", "secret-sync → Secret search-env", "reloader → Deployment search", "Deployment controller → "}
		got := chain(live.Findings)
		// The seed decides whether the recommender crashes often enough in this time to be reported.
		cascade := slices.DeleteFunc(slices.Clone(got), func(line string) bool { return strings.Contains(line, "Pod shop/recommender-") })
		if !slices.Equal(got, chain(saved)) || !slices.EqualFunc(cascade, want, strings.HasPrefix) {
			t.Errorf("Live shows\n%q\nand the file\n%q", got, chain(saved))
		}
		isSecret := func(r gate.Resource) bool { return r.Kind == "Secret" }
		if slices.ContainsFunc(h.Resources(), isSecret) || live.Origin.Resources["/Secret"] != "" {
			t.Error("API clients see Secrets")
		}
	})
}

// writeSample saves half a minute of the demo.
func writeSample(t *testing.T) {
	time.Sleep(time.Until(time.Date(2026, 3, 2, 12, 4, 0, 0, time.UTC)))
	d := New(1)
	for name := range d.Bugs() {
		d.SetBug(name, true)
	}
	go d.Run(t.Context())
	time.Sleep(time.Second)
	var packed bytes.Buffer
	zip, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	zip.Write(watchDemo(t, d, 31*time.Second))
	zip.Close()
	if err := os.WriteFile(samplePath, packed.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// watchDemo returns the file that "informerscope watch" would save.
func watchDemo(t *testing.T, d *Demo, period time.Duration) []byte {
	ctx, cancel := context.WithTimeout(t.Context(), period)
	defer cancel()
	resources := slices.Concat(d.Resources(), d.Unserved())
	entries := make(chan watchfile.Entry)
	for _, r := range resources {
		kind := changes.Type{APIVersion: r.APIVersion(), Kind: r.Kind}
		page, _ := d.List(ctx, hub.Collection{Resource: r}, hub.ListFrom{})
		w, _ := d.Watch(ctx, hub.Collection{Resource: r, Namespace: "shop"}, page.RV)
		go func() {
			for e, err := w.Next(ctx); err == nil; e, err = w.Next(ctx) {
				body := []byte(e.Object.JSON())
				meta := `{"managedFields":` + e.ManagedFields + "," + string(rawjson.Lookup(body, "metadata")[1:])
				object, _ := changes.ParseObject(rawjson.Rewrite(body, map[string][]byte{"metadata": []byte(meta)}), kind)
				entries <- watchfile.Entry{Event: changes.Event{Type: e.Type, At: time.Now(), Object: object}}
			}
			entries <- watchfile.Marked(time.Now(), watchfile.Mark{})
		}()
	}
	var encoder watchfile.Encoder
	lines := encoder.Append(nil, watchfile.Marked(time.Now(), watchfile.Mark{Version: watchfile.Version}))
	for open := len(resources); open > 0; {
		e := <-entries
		if lines = encoder.Append(lines, e); e.Mark != nil {
			open--
		}
	}
	return lines
}
