//go:build trials && unix

package runcmd

import (
	"archive/zip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagram/loop"
)

func TestAFailedTrialOfTheLabShowsWhatIsMissing(t *testing.T) {
	root, dir := t.TempDir(), t.TempDir()
	p := project{TB: t, dir: filepath.Join(root, "lab")}
	download, err := zip.OpenReader("../../../web/lab.zip")
	p.must(err)
	defer download.Close()
	p.must(os.CopyFS(root, download))
	mistake := strings.NewReplacer("pod.Name = name", "pod.GenerateName = name", "surplus[pod.Name]", "surplus[pod.GenerateName]")
	source := mistake.Replace(p.read(p.dir + "/solution/widget_controller.go"))
	p.write("internal/controller/widget_controller.go", source)
	stdout, stderr, _ := p.try(runArgs(dir, "go", "test", "-vet=off", "-trial", "stale-create")...)
	t.Log(stdout, stderr)

	a := analysis.Of(p.load(segments(dir)...))
	if length := time.Duration(a.End()); length.Truncate(time.Second) != 5*time.Second {
		t.Errorf("the recording lasts %v, and the trial five virtual seconds", length)
	}
	teller := story.New([]*analysis.Analysis{a}, "en")
	test, err := teller.FindFailure("TestLab")
	p.must(err)
	at := uint64(teller.Failure(test).Moment.Seq)
	line := a.Frame(a.Rec.SiteOf(at)).Line
	if got := strings.Split("\n"+source, "\n")[line]; !strings.Contains(got, "r.List(ctx, &pods") {
		t.Errorf("the diagram opens at %q, want the List", got)
	}
	moment := loop.Moment{System: state.NewSystem(a.Rec), Analysis: a, From: at - 1, To: at}
	if got := loop.Build(moment, loop.View{Lang: "en"}).Summary(); strings.Count(got, "none · last seen on the API server: @") != 2 {
		t.Errorf("want two Pods that only the server has, got %s", got)
	}
	if got := loop.Build(moment, loop.View{Lang: "en"}).Summary(); strings.Count(got, "owner: web") != 2 {
		t.Errorf("want the owner in the responses for both Pods, got %s", got)
	}

	dir = t.TempDir()
	source = strings.Replace(p.read(p.dir+"/solution/widget_controller.go"), "SetControllerReference", "SetOwnerReference", 1)
	p.write("internal/controller/widget_controller.go", source)
	p.try(runArgs(dir, "go", "test", "-vet=off", "-trial", "owner")...)
	a = analysis.Of(p.load(segments(dir)...))
	moment = loop.Moment{System: state.NewSystem(a.Rec), Analysis: a, To: a.Rec.Len()}
	got := loop.Build(moment, loop.View{Lang: "en"}).Summary()
	if !strings.Contains(got, "no controller owner") || !strings.Contains(got, "buckets (Outside): default.web") {
		t.Errorf("want a Pod without an owner, and a bucket, got %s", got)
	}
}
