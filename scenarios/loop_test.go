package scenarios

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
)

// loopTexts returns the control loop scenarios of the tests, the editor and the reference page.
func loopTexts(t testing.TB) (names []string, texts map[string]string) {
	t.Helper()
	files, _ := filepath.Glob("../core/controlloop/testdata/*.iq")
	names, texts = []string{"sample"}, map[string]string{"sample": LoopSample()}
	for _, file := range append(files, "../docs/reference/control-loop-language.md") {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		name, text := strings.TrimSuffix(filepath.Base(file), ".iq"), string(data)
		if _, example, ok := strings.Cut(text, "```iq\n"); ok {
			name = "reference"
			text, _, _ = strings.Cut(example, "```")
		}
		names, texts[name] = append(names, name), text
	}
	return names, texts
}

func runLoop(t testing.TB, text string) *Run {
	t.Helper()
	l, err := Parse("loop.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := l.Run(sim.Newest())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func traceOf(t *testing.T, w *sim.World) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := w.Recorder().WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestControlLoopScenariosPassReplayAndSave(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	names, texts := loopTexts(t)
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			r := runLoop(t, texts[name])
			for _, bad := range r.Lesson.Check() {
				t.Error(bad)
			}
			if f, ok := r.CheckOrders(); !ok {
				t.Error(f)
			}
			want := traceOf(t, r.World)
			if _, err := trace.ReadFile(bytes.NewReader(want)); err != nil {
				t.Error(err)
			}
			replayed, err := sim.Replay(r.World.Config(), r.World.Log(), -1)
			if err != nil || !bytes.Equal(traceOf(t, replayed), want) {
				t.Errorf("the replay differs: %v", err)
			}
			text, err := Save("saved", "Saved", r.World)
			if err != nil {
				t.Fatal(err)
			}
			if saved := runLoop(t, text); len(saved.Failures) > 0 || !bytes.Equal(traceOf(t, saved.World), want) {
				t.Errorf("the saved scenario differs: %v\n%s", saved.Failures, text)
			}
		})
	}
}

// widget returns a scenario whose reconciler continues with body on line 9.
func widget(body, steps string) string {
	return "id: x\n\nkind Widget spec.replicas:int status.phase status.at:time\nobject Widget web\ncontroller widget {\nFor Widget\nReconcile {\nw = Get Widget\n" + body + "\n}\n}\n" + steps + "\n"
}

func problems(t *testing.T, r *Run) (found []string) {
	t.Helper()
	x, err := r.Explore(0, sim.Bounds{States: MostOrders})
	if err != nil {
		t.Fatal(err)
	}
	for x.Go(MostOrders) {
	}
	if t.Logf("%d states", len(x.States())); !x.Whole() {
		t.Error("the exploration is incomplete")
	}
	for _, f := range x.Faults() {
		found = append(found, f.String())
		w, _ := sim.Replay(r.World.Config(), r.World.Log(), r.Steps[0].Point.N)
		for _, c := range x.Commands(f.Way) {
			if err := w.Do(c); err != nil {
				t.Errorf("the path to %q cannot be played: %v", f, err)
			}
		}
	}
	return found
}

func TestExploreFindsEachBugAndAcceptsItsFix(t *testing.T) {
	_, texts := loopTexts(t)
	texts["periodic"] = widget("w.status.phase = \"Ready\"\nStatus.Patch w\nreturn RequeueAfter 10s", "start")
	texts["seconds"] = widget("w.status.at = nowSeconds\nStatus.Update w", "start")
	texts["slow seconds"] = widget("Sleep 1100ms\nw.status.at = nowSeconds\nStatus.Update w", "start")
	texts["long chain"] = widget("if w.spec.replicas < 8 {\nw.spec.replicas = w.spec.replicas + 1\nUpdate w\n}", "start")
	texts["unchecked"] = widget("Create Pod generateName=name", "start\nkubectl patch Widget web labels.a=b")
	texts["failing"] = widget(`return error "no"`, "start")
	texts["recovering"] = widget("if attempt < 9 {\npanic\n}", "start")
	texts["counter"] = widget("if attempt < 3 {\nw.spec.replicas = w.spec.replicas + 1\nPatch w\nreturn Requeue\n}", "start")
	texts["named child"] = widget("p = try Get Pod\nif NotFound {\nCreate Pod name=name\nreturn Requeue\n}", "start")
	texts["deleted by the user"] = widget("w.labels.a = 1\nPatch w\nreturn RequeueAfter 1s", "start\nkubectl delete Widget web")
	texts["deleted twice"] = widget("Delete w\nreturn RequeueAfter 1s", "start")
	const loop = "widget never stops reconciling web, because each reconcile triggers another"
	for _, c := range []struct{ name, variant, want string }{
		{"reference", "original", loop},
		{"reference", "fixed", ""},
		{"conflict", "original", "widget reads Widget/web from a cache that lacks its own write, which results in Conflict"},
		{"conflict", "fixed", ""},
		{"duplicates", "late-check", "widget creates a duplicate Pod for web"},
		{"duplicates", "fixed", ""},
		{"fight", "fixed", ""},
		{"forbidden-get", "fixed", ""},
		{"deleted by the user", "original", ""},
		{"deleted twice", "original", "widget reads Widget/web from a cache that lacks its own write, which results in NotFound"},
		{"periodic", "original", ""},
		{"seconds", "original", ""},
		{"slow seconds", "original", loop},
		{"long chain", "original", ""},
		{"unchecked", "original", "widget creates a duplicate Pod for web"},
		{"failing", "original", "widget retries web forever"},
		{"recovering", "original", ""},
		{"counter", "original", "widget reads Widget/web from a cache that lacks its own write, which results in a lost update"},
		{"named child", "original", "widget reads Pod/web from a cache that lacks its own write, which results in AlreadyExists"},
	} {
		t.Run(c.name+" "+c.variant, func(t *testing.T) {
			l, err := runLoop(t, texts[c.name]).Lesson.WithVariant(c.variant)
			if err != nil {
				t.Fatal(err)
			}
			r, err := l.Run(sim.Newest())
			if err != nil {
				t.Fatal(err)
			}
			if got := strings.Join(problems(t, r), "; "); got != c.want {
				t.Errorf("found %q, want %q", got, c.want)
			}
		})
	}
}

func TestExploreKeepsAWriteWithItsWorker(t *testing.T) {
	const head = "id: x\nworkers: W1\nhandlers: h1\nserver: rv=10 p1@5\n\nstart\nrun until idle\nW1 Get\nW1 read\n"
	const stale = "W1 reads p1 from a cache that lacks its own write"
	for steps, want := range map[string]bool{
		"update p1\nrun until idle\nW1 read => p1@11\nW1 ok": true,
		"W1 update p1\nW1 Add\nW1 ok\nW1 Get\nW1 read":       true,
		"update p1\nW1 Add\nW1 ok\nW1 Get\nW1 read":          false,
	} {
		if got := problems(t, runLoop(t, head+steps)); slices.Contains(got, stale) != want {
			t.Errorf("%q: found %q", steps, got)
		}
	}
	x, _ := runLoop(t, head+"create c1\nrun until idle\nW1 read c1\nW1 ok").Explore(0, sim.Bounds{})
	for x.Go(MostOrders) {
	}
	var path []string
	for _, n := range x.Faults()[0].Way {
		path = append(path, x.Steps()[n].Name)
	}
	if get := slices.Index(path, "W1 Get"); get < 0 || slices.Index(path, "W1 create c1") < get {
		t.Errorf("the write does not follow Get: %q", path)
	}
}

func TestControlLoopErrorsNameTheLineAndAFix(t *testing.T) {
	valid := widget("", "start")
	edit := func(old, text string) string { return strings.Replace(valid, old, text, 1) }
	for _, c := range []struct {
		text string
		line int
		want string
	}{
		{edit("For Widget", "For Widgt"), 6, `did you mean "Widget"`},
		{edit("For Widget", "For Widget with GenerationChange"), 6, `did you mean "GenerationChanged"`},
		{edit("For Widget", "For Widget GenerationChanged"), 6, "expected with"},
		{edit("For Widget", "Owns Pod"), 6, "needs a For line"},
		{edit("For Widget", ""), 5, "For Widget"},
		{edit(":int", ":itn"), 3, `did you mean "int"`},
		{edit("id: x", "id: x\nworkers: W1"), 2, "MaxConcurrentReconciles"},
		{edit("}\n}", "}"), 11, "} to close the controller"},
		{edit("controller widget {", "controler widget {"), 5, `did you mean "controller"`},
		{edit("controller widget {", "controller widget"), 5, "expected {"},
		{edit("Widget web", "Widget web owner=Pod/p"), 4, `Pod "p" does not exist`},
		{widget("w.status.phse = 1", "start"), 9, `did you mean "status.phase"`},
		{widget("w.label.app = 1", "start"), 9, `did you mean "labels.app"`},
		{widget("w.status.phase = Ready", "start"), 9, "double quotes"},
		{widget("w.generation = 2", "start"), 9, "read-only"},
		{widget("w.spec.replicas = w.status.phase", "start"), 9, "declare it as status.phase:int"},
		{widget("update w", "start"), 9, `did you mean "Update"`},
		{widget("Update x", "start"), 9, `unknown variable "x"`},
		{widget("if NotFound {\n}", "start"), 9, "add try"},
		{widget("if name = 1 {\n}", "start"), 9, "== to compare"},
		{widget("expect Create Pod name=name", "start"), 9, "add Owns Pod"},
		{widget("if "+strings.Repeat("(", 9999)+" {\n}", "start"), 9, "split it"},
		{widget("", "kubectl patch Widget web spec.replica=1"), 12, `did you mean "spec.replicas"`},
		{widget("", "kubectl delete Widget wbe"), 12, `did you mean "web"`},
		{widget("", "kubctl delete Widget web"), 12, `did you mean "kubectl"`},
		{widget("", "update Widget web"), 12, "kubectl patch"},
		{widget("", "W1 Get"), 12, "W1 step"},
		{widget("", "deploy fixed"), 12, "expected original"},
		{widget("", "run until wirte"), 12, `did you mean "write"`},
		{widget("", "run until write"), 12, "add start"},
		{widget("", "start\n----\nreconcile=1"), 14, `did you mean "reconciles"`},
		{widget("", "start\n----\nwidgt.q=[]"), 14, `did you mean "widget"`},
		{widget("", "start\n----\nWidget/web.status.phas=x"), 14, `did you mean "status.phase"`},
		{"id: x\n\nlag Pod 2s", 3, "needs a controller"},
	} {
		l, err := Parse("x.iq", c.text)
		if err == nil {
			_, err = l.Run(sim.Newest())
		}
		if at := (*Error)(nil); !errors.As(err, &at) || at.Line != c.line || !strings.Contains(at.Text, c.want) {
			t.Errorf("got %v, want line %d and %q", err, c.line, c.want)
		}
	}
}

func TestRunawayControllersStop(t *testing.T) {
	for body, want := range map[string]string{
		"w.status.at = now\nStatus.Update w":                       "loop={web}",
		"return RequeueAfter 1ns":                                  "loop={web}",
		"repeat 1000000000 {\nrepeat 1000000000 {\n}\n}":           "errors=1",
		"repeat 99 {\nw.labels.a = w.labels.a + w.labels.a + 1\n}": "errors=1",
	} {
		r := runLoop(t, widget(body, "start\nrun for 1s\n----\nerrors=0"))
		if len(r.Failures) != 1 || r.Failures[0].Got != want {
			t.Errorf("%q: got %v, want %s", body, r.Failures, want)
		}
	}
}

func TestALoopIsBlamedOnTheWriter(t *testing.T) {
	text := widget("w.status.at = now\nStatus.Update w", "start\nrun until idle\n----\nwidget.loop={web} reader.loop={}")
	r := runLoop(t, strings.Replace(text, "controller", "controller reader {\nFor Widget\nReconcile {\n}\n}\ncontroller", 1))
	if len(r.Failures) > 0 {
		t.Error(r.Failures)
	}
	p, err := r.Lesson.Begin(sim.Newest(), 500)
	for err == nil && p.More() {
		err = p.Next()
	}
	if err == nil || !strings.Contains(err.Error(), "may be a loop") {
		t.Errorf("at the event limit: %v", err)
	}
}

func largeFanOut(t testing.TB) string {
	_, texts := loopTexts(t)
	return strings.Replace(texts["fan-out"], "{1..50}", "{1..5000}", 1) + "reconciles=10001\n"
}

func TestAFanOutTo5000KeysSettles(t *testing.T) {
	r := runLoop(t, largeFanOut(t))
	if t.Logf("%d events", r.Recorder.Len()); len(r.Failures) > 0 {
		t.Error(r.Failures)
	}
}

func BenchmarkFanOut5000(b *testing.B) {
	text := largeFanOut(b)
	for b.Loop() {
		runLoop(b, text)
	}
}

// Damaged scenarios either run without violating an invariant or fail with a line number.
func TestDamagedControlLoopScenarios(t *testing.T) {
	names, texts := loopTexts(t)
	for seed := range uint64(1500) {
		r := rand.New(rand.NewPCG(seed, 1))
		lines := strings.Split(texts[names[r.IntN(len(names))]], "\n")
		donor := strings.Split(texts[names[r.IntN(len(names))]], "\n")
		i, other := r.IntN(len(lines)), donor[r.IntN(len(donor))]
		before := lines[i][:r.IntN(len(lines[i])+1)]
		lines[i] = []string{"", before, before + other[r.IntN(len(other)+1):], other + "\n" + lines[i]}[r.IntN(4)]
		text := strings.Join(lines, "\n")
		Complete("en", Place{Text: text, Line: i + 1, Before: before})
		l, err := Parse("x.iq", text)
		if err == nil {
			var p *Playing
			for p, err = l.Begin(l.Engines[0], 500); err == nil && p.More(); {
				err = p.Next()
			}
			if p != nil && len(p.World.Invariants()) > 0 {
				t.Errorf("seed %d: %q", seed, p.World.Invariants())
			}
		}
		if at := (*Error)(nil); err != nil && (!errors.As(err, &at) || at.Line == 0) {
			t.Errorf("seed %d: %v has no line", seed, err)
		}
	}
}

func TestALearnerFixesAController(t *testing.T) {
	x, err := ParseExercise("x.iq", "title: Stop the loop\ngoal: Make it settle.\nafter: S02\n"+widget("w.status.at = now\nStatus.Update w",
		"variant solution {\ncontroller widget {\nWithEventFilter GenerationChanged\n}\n}\nstart\nrun until idle\n----\nwrites=[Status.Update(web):ok ...]\n\nhint: Filter the event."))
	if err != nil {
		t.Fatal(err)
	}
	if bad := x.Check(); bad != nil {
		t.Error(bad)
	}
	for replacement, solved := range map[string]bool{"now": false, "nowSeconds": true, "w.status.at": false} {
		if r, err := x.Attempt(strings.Replace(x.Starter(), "now", replacement, 1)); err != nil || (len(r.Failures) == 0) != solved {
			t.Errorf("%s: want solved = %v; error %v", replacement, solved, err)
		}
	}
	for text, line := range map[string]int{strings.Replace(x.Starter(), "now", "nwo", 1): 5, "": 1, "\nobject Pod p\n" + x.Fixed(): 2} {
		_, err := x.Attempt(text)
		if at := (*Error)(nil); !errors.As(err, &at) || at.Line != line {
			t.Errorf("got %v, want line %d", err, line)
		}
	}
}

func TestControlLoopCompletion(t *testing.T) {
	for _, c := range []struct {
		line         int
		before, want string
	}{
		{9, "  Ow", "Owns"}, {9, "  Owns ", "Widget"}, {9, "  Owns Pod with ", "LabelChanged"},
		{9, "  Watches Pod -> referencedBy ", "spec.replicas"}, {13, "    w.st", "w.status.replicas = "},
		{13, "    if ", "len(pods)"}, {13, "    x = try ", "APIReader.Get"}, {13, "    Patch ", "w"},
		{13, "    return ", "RequeueAfter"}, {21, "ku", "kubectl"}, {21, "kubectl patch Widget ", "web"},
		{21, "+1s kubectl patch Widget web ", "spec.replicas="}, {21, "run until ", "write"}, {27, "", "count.Pod="},
	} {
		_, options := Complete("zh", Place{Text: LoopSample(), Line: c.line, Before: c.before})
		if !slices.ContainsFunc(options, func(o Option) bool { return o.Text == c.want }) {
			t.Errorf("%q: %q is not among %v", c.before, c.want, options)
		}
	}
}

func TestCommandsJoinedBySemicolonsAreExplained(t *testing.T) {
	head := "id: joined\n\n" + Find("status-loop").Program().Source + "\n"
	for line, want := range map[string]bool{
		"start; run until idle": true,
		"start；run until idle":  true,
		"start;":                true,
		`kubectl patch Wigdet web labels.a="b;c"`: false,
	} {
		if _, err := Parse("joined.iq", head+line+"\n"); err == nil || strings.Contains(err.Error(), "one command per line") != want {
			t.Errorf("%s: unexpected result %v", line, err)
		}
	}
}
