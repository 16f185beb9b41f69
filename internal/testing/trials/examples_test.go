//go:build cluster || trials

package trials

import (
	"bytes"
	"encoding/base64"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
)

// bugMark says what a finding must point to: text on a line of its call site or stack, a changed
// field, and the key.
type bugMark struct{ program, line, path, key string }

var bugs = map[analysis.Kind]bugMark{
	rules.HotLoop.Kind:         {"operator", "// BUG hot-loop", "status.lastSyncTime", "/web"},
	rules.Fight.Kind:           {"operator", "// BUG fight", "spec.replicas", "/web"},
	rules.StaleRead.Kind:       {"operator", "// BUG stale-read", "", ""},
	rules.NoOpWrite.Kind:       {"operator", "// BUG no-op-write", "", ""},
	rules.BackoffBypassed.Kind: {"operator", "// BUG backoff-bypassed", "status.lastFailureTime", "/blog"},
	rules.KeepsFailing.Kind:    {"operator", "// BUG keeps-failing", "", "/search"},
	rules.StuckWorker.Kind:     {"controller", "// BUG stuck-worker", "", "/page-2"},
	rules.Saturated.Kind:       {"controller", "", "", ""},
	rules.NeverForgotten.Kind:  {"controller", "AddRateLimited", "", ""},
	rules.SlowHandler.Kind:     {"controller", "AddEventHandler", "", ""},
	rules.RelistStorm.Kind:     {"controller", "NewFilteredConfigMapInformer", "", ""},
}

// untimedKinds omits the findings that compare a wait with the clock, which a healthy controller gets
// on a busy machine. The rules' own tests check their healthy cases in virtual time.
func untimedKinds() []string {
	timed := []*rules.Rule{rules.Saturated, rules.SlowHandler, rules.StuckWorker, rules.RelistStorm}
	var kinds []string
	for _, rule := range rules.All {
		if !slices.Contains(timed, rule) {
			kinds = append(kinds, string(rule.Kind))
		}
	}
	return kinds
}

func TestExamples(test *testing.T) {
	t := New(test)
	programs := map[string]string{}
	for _, name := range []string{"operator", "controller"} {
		programs[name] = t.Build(t.examples(), "./"+name)
	}
	t.checkProvokedBugs() // it shares the compiled packages
	kubeconfig := t.Cluster().AdminKubeconfig
	kubeContext := t.contextOf(kubeconfig)

	// The subtests mostly wait, so they run at once, whatever -parallel is.
	var all sync.WaitGroup
	defer all.Wait()
	run := func(name string, f func(Trial)) { all.Go(func() { t.Run(name, f) }) }
	for kind := range bugs {
		run(string(kind), func(t Trial) {
			r := t.Record(kubeconfig, false, programs[bugs[kind].program], "-context", kubeContext, "-bug", string(kind))
			t.Follow(r.Dir, "a warning that points to the bug", func(a *analysis.Analysis) bool { return t.pointsToBug(a, kind) })
			r.Kill()
			t.checkRecording(r.Dir)
		})
	}
	run(neverReady, func(t Trial) {
		r := t.Record(kubeconfig, false, programs["operator"], "-context", kubeContext, "-bug", neverReady)
		t.Follow(r.Dir, "an unfinished object whose lines point to the bug", linesPointToBug)
		r.Kill()
	})
	for name, program := range programs {
		run("healthy "+name, func(t Trial) {
			r := t.Record(kubeconfig, true, program, "-context", kubeContext)
			t.Follow(r.Dir, "enough activity for any finding", func(a *analysis.Analysis) bool {
				return len(a.Reconciles) > 50 && a.End()-a.At(a.Reconciles[1].Start) > analysis.DefaultStuckAfter+int64(2*time.Second) &&
					(name != "operator" || changedPassword(a))
			})
			r.Kill()
			t.checkRecording(r.Dir)
			t.Do(".", t.Informerscope, "analyze", r.Dir, "--fail-on", strings.Join(untimedKinds(), ","))
		})
	}
	run("the current context is not a fallback", func(t Trial) {
		for flag, want := range map[string]string{"-context=": "temporary cluster", "-context=typo": `no context "typo"`} {
			cmd := exec.Command(programs["operator"], flag, "-duration=1ms")
			cmd.Env = []string{"KUBECONFIG=" + kubeconfig, "KUBEBUILDER_ASSETS=" + t.TempDir()} // no binaries
			if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), want) || strings.Contains(string(out), "running the") {
				t.Errorf("%s: got %v, want a failure with %q:\n%s", flag, err, want, out)
			}
		}
	})
}

func (t Trial) examples() string { return filepath.Join(t.Root, "examples") }

func (t Trial) contextOf(kubeconfig string) string {
	file, err := clientcmd.LoadFromFile(kubeconfig)
	t.Must(err)
	return file.CurrentContext
}

func (t Trial) pointsToBug(a *analysis.Analysis, kind analysis.Kind) bool {
	return t.warnsAt(a, kind, bugs[kind])
}

func (t Trial) warnsAt(a *analysis.Analysis, kind analysis.Kind, want bugMark) bool {
	hasText := func(frame trace.Frame) bool {
		source, _ := os.ReadFile(frame.File) // instrumented library files are not on disk
		lines := strings.Split("\n"+string(source), "\n")
		return frame.Line < len(lines) && strings.Contains(lines[frame.Line], want.line)
	}
	return slices.ContainsFunc(rules.Find(a), func(f analysis.Finding) bool {
		return f.Kind == kind && f.Severity == analysis.Warning && strings.HasSuffix(a.KeyName(f.Key), want.key) &&
			(want.path == "" || slices.Contains(f.Paths, want.path)) &&
			(hasText(a.Frame(f.Site)) || slices.ContainsFunc(a.Rec.Frames(f.Stack), hasText))
	})
}

// neverReady is the operator's bug that no rule finds.
const neverReady = "never-ready"

// linesPointToBug reports whether help-center is not finished, and its story marks the line of that bug.
func linesPointToBug(a *analysis.Analysis) bool {
	teller := story.New([]*analysis.Analysis{a}, "en")
	return slices.ContainsFunc(teller.Unfinished(), func(s *story.Story) bool {
		return strings.HasSuffix(s.Key, "/help-center") && s.Last.Process != nil && slices.ContainsFunc(teller.Lines(s.Last, story.Reconcile{}).Marks, func(m story.Mark) bool {
			source, _ := os.ReadFile(m.Func.File)
			lines := strings.Split("\n"+string(source), "\n")
			return m.Line < len(lines) && strings.Contains(lines[m.Line], "// BUG "+neverReady)
		})
	})
}

// changedPassword reports whether the operator wrote a new Secret value and saw the change.
func changedPassword(a *analysis.Analysis) bool {
	for i, c := range a.Changes {
		id := analysis.ChangeID(i)
		if w, _ := a.Writer(id); w != 0 && c.Type == analysis.Updated && a.ObjectKind(c.Informer) == "Secret" && len(a.Paths(id)) > 0 {
			return true
		}
	}
	return false
}

// checkRecording checks that every reconcile has a cause and that the operator's Secret is absent.
func (t Trial) checkRecording(dir string) *analysis.Analysis {
	a := t.Analyze(dir)
	if n := a.Unexplained(); n > 0 {
		t.Errorf("%d of %d reconciles have no cause", n, len(a.Reconciles)-1)
	}
	secret := []byte("this-value-is-never-recorded")
	if source, _ := os.ReadFile(filepath.Join(t.examples(), "operator", "workload.go")); !bytes.Contains(source, secret) {
		t.Fatalf("the operator does not use the password %q", secret)
	}
	secret = secret[:12] // also finds a shortened value, and is a whole number of base64 groups
	files, _, _, err := recordings.Files(dir)
	t.Must(err)
	for _, file := range files {
		data, err := os.ReadFile(file.Path)
		t.Must(err)
		if bytes.Contains(data, secret) || bytes.Contains(data, base64.StdEncoding.AppendEncode(nil, secret)) {
			t.Errorf("%s contains the Secret's value", file.Path)
		}
	}
	return a
}
