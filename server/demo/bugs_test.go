package demo

import (
	"bytes"
	"compress/gzip"
	"context"
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/rawjson"
	"github.com/informerscope/informerscope/internal/live/watchfile"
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

func bothBugs(ended bool) []string {
	return []string{
		fmt.Sprint("warning fight Deployment shop/web [autoscaler gitops-controller] ended=", ended),
		fmt.Sprint("warning hot-loop Service shop/sessions [cache-operator] ended=", ended),
	}
}

func TestBugsAreFoundOnlyWhileTheyAreOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := New(1)
		go d.Run(t.Context())
		h := hub.New(t.Context(), d, nil)
		after := func(wait time.Duration, want []string) {
			t.Helper()
			h.Changes(t.Context(), 0)
			time.Sleep(wait)
			if got := verdicts(h.Changes(t.Context(), 0).Findings); !slices.Equal(got, want) {
				t.Errorf("with %v: got %q, want %q", d.Bugs(), got, want)
			}
		}
		after(4*time.Minute, nil)
		if d.SetBug("other", true) || !d.SetBug(bugFight, true) || !d.SetBug(bugLoop, true) {
			t.Error("SetBug does not know which bugs exist")
		}
		after(time.Minute, bothBugs(false))
		if n := h.Warnings(); n != 2 {
			t.Errorf("%d warnings, want 2", n)
		}
		d.SetBug(bugFight, false)
		d.SetBug(bugLoop, false)
		after(15*time.Second, bothBugs(true))
		after(6*time.Minute, nil)
	})
}

func TestChangesStayInsideTheServedNamespaces(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := New(1)
		go d.Run(t.Context())
		d.SetBug(bugLoop, true)
		h := hub.New(t.Context(), d, nil).RestrictTo("batch")
		h.Changes(t.Context(), 0)
		time.Sleep(2 * time.Minute)
		s := h.Changes(t.Context(), 0)
		if len(s.Rows) == 0 || len(s.Findings) > 0 || slices.ContainsFunc(s.Rows, func(r changes.Row) bool { return r.Object.Namespace != "batch" }) {
			t.Errorf("got %+v", s)
		}
	})
}

func TestTheSampleShowsBothBugs(t *testing.T) {
	if *updateSample {
		synctest.Test(t, writeSample)
	}
	data, err := os.ReadFile(samplePath)
	if err != nil {
		t.Fatal(err)
	}
	file, err := input.Open(bytes.NewReader(data), input.MaxCLI)
	if err != nil {
		t.Fatal(err)
	}
	tracker := changes.New()
	if err := file.Watch(func(e watchfile.Entry) { e.Apply(tracker) }); err != nil {
		t.Fatal(err)
	}
	if got := verdicts(tracker.Findings()); !slices.Equal(got, bothBugs(false)) {
		t.Errorf("got %q; run go test ./server/demo -run Sample -update-sample", got)
	}
}

// writeSample saves half a minute of the demo as "informerscope watch" would.
func writeSample(t *testing.T) {
	time.Sleep(time.Until(time.Date(2026, 3, 2, 12, 4, 0, 0, time.UTC)))
	d := New(1)
	d.SetBug(bugFight, true)
	d.SetBug(bugLoop, true)
	ctx, cancel := context.WithTimeout(t.Context(), 32*time.Second)
	defer cancel()
	go d.Run(ctx)
	time.Sleep(time.Second)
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
	lines := watchfile.Marked(time.Now(), watchfile.Mark{Version: watchfile.Version}).Append(nil)
	for open := len(resources); open > 0; {
		e := <-entries
		if lines = e.Append(lines); e.Mark != nil {
			open--
		}
	}
	var packed bytes.Buffer
	zip, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	zip.Write(lines)
	zip.Close()
	if err := os.WriteFile(samplePath, packed.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}
