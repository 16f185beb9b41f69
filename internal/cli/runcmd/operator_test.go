//go:build trials && unix

package runcmd

import (
	"encoding/base64"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

func TestOperatorOnRealAPIServer(t *testing.T) {
	p := pinned(t).with("operator")
	p.do("informerscope", "build", "--", "-o", "manager", "./operator")
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{})
	p.must(err)
	defer cluster.Stop()
	_, names := p.record("--values", "./manager", cluster.AdminKubeconfig)
	for _, secret := range []string{"planted-password", base64.StdEncoding.EncodeToString([]byte("planted-pass"))} {
		if strings.Contains(p.read(names[0]), secret) {
			t.Errorf("the recording contains %q", secret)
		}
	}
	rec := p.load(names...)
	var facts []string
	add := func(format string, args ...any) { facts = append(facts, fmt.Sprintf(format, args...)) }
	for _, edge := range rec.Edges() {
		add("%s %s %v", edge.Kind, edge.Mapper, edge.Predicates)
		if frames := rec.Frames(edge.Site); len(frames) > 0 {
			line := strings.Split(p.read(filepath.Join(p.dir, "operator/main.go")), "\n")[frames[0].Line-1]
			method, _, _ := strings.Cut(strings.TrimSpace(line), "(")
			add("%s is at the line of %s", edge.Kind, method)
		}
	}
	for _, e := range events(rec, trace.WriteDone) {
		send := rec.Event(rec.CauseOf(e.Seq))
		add("%s %s %d in a reconcile: %t, at %s", send.Verb(), rec.Parts()[e.Part].Name, e.A, rec.CauseOf(send.Seq) != 0, rec.Frames(rec.SiteOf(send.Seq))[0].Func)
		if e.A < 300 && rec.Object(e.Val).UID == "" {
			t.Errorf("%s has no UID", rec.Line(e))
		}
	}
	for _, e := range events(rec, trace.ObjectDiff) {
		for _, c := range rec.Diff(e.A).Changes {
			add("%v %q to %q by %s", c.Path, c.Old, c.New, c.Manager)
		}
	}
	for _, e := range events(rec, trace.ReconcileEnd) {
		add("result %d %q", e.A, rec.Text(e.Val))
	}
	for _, e := range events(rec, trace.HandlerPredicate) {
		add("%s passed %d depth %d", rec.Text(e.Val), e.A, e.B)
	}
	for _, e := range events(rec, trace.CacheList) {
		add("list %s in %s: %d", rec.Parts()[e.Part].Name, rec.Text(e.Key), e.A)
	}
	for _, op := range []trace.Op{trace.ManagerState, trace.ControllerState, trace.SourceState, trace.WriteManager} {
		for _, e := range events(rec, op) {
			reason, _, _ := strings.Cut(rec.Text(e.Val), " for the type")
			add("%s %q %d %q", op, rec.Text(e.Key), e.After, reason)
		}
	}
	for _, want := range []string{
		`manager.state "" 16 ""`,
		`controller.state "configmap" 4 ""`,
		`controller.state "unregistered" 8 "no kind is registered"`,
		`source.state "Secret" 1 ""`,
		"For is at the line of For",
		"Owns is at the line of Owns",
		`write.manager "" 0 "manager"`,
		"For EnqueueRequestForObject [Funcs Or]",
		"Owns EnqueueRequestForOwner(ConfigMap) []",
		"create configmaps-server 201 in a reconcile: false, at main.main",
		"update configmaps-server 200 in a reconcile: true, at main.(*reconciler).Reconcile.func1",
		"create secrets-server 201 in a reconcile: true, at main.(*reconciler).Reconcile.func2",
		"delete secrets-server 200 in a reconcile: true, at main.(*reconciler).Reconcile",
		`[metadata annotations example.com/count] "29" to "30" by manager`,
		`[data password] "" to "" by manager`,
		`result 0 "cannot log in with [redacted]\nInvalid (the message is hidden, because it can quote a Secret)"`,
		`result 10000000 ""`,
		"main.main.func1 passed 1 depth 0",
		"GenerationChangedPredicate passed 0 depth 1",
		"list secrets-store in default: 1",
	} {
		if !slices.Contains(facts, want) {
			t.Errorf("missing: %s", want)
		}
	}
	if t.Failed() {
		t.Log(strings.Join(slices.Compact(slices.Sorted(slices.Values(facts))), "\n"))
	}
}

// From v0.38, client-go stores only the last of several versions in a batch.
func TestBurstOnRealAPIServer(t *testing.T) {
	p := supported[len(supported)-1].project(t).with("burst")
	p.do("informerscope", "build", "--", "-mod=mod", "-o", "manager", "./burst")
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{})
	p.must(err)
	defer cluster.Stop()
	_, names := p.record("./manager", cluster.AdminKubeconfig)
	a := analysis.Of(p.load(names...))
	writers := map[analysis.WriteID]bool{}
	for _, cause := range a.CausesOf(2) {
		link := a.Link(cause)
		if link.From == 1 && link.Confidence == analysis.Exact && slices.Equal(a.Paths(link.Change), []string{"metadata.labels.count"}) {
			writers[link.Write] = true
		}
	}
	batched := slices.ContainsFunc(events(a.Rec, trace.FIFOBegin), func(e trace.Event) bool { return e.A > 1 })
	paused := len(events(a.Rec, trace.QueuePause)) == 1
	if len(writers) != 10 || a.Inconsistent() != 0 || !batched || !paused {
		t.Errorf("%d writers, %d inconsistent events, batched=%t, paused=%t", len(writers), a.Inconsistent(), batched, paused)
	}
}
