package selftest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"example.com/lab/internal/trial"
)

// Parts of the solution that several mistakes replace.
const (
	start          = "w := &labv1.Widget{}"
	owns           = "Owns(&corev1.Pod{})."
	watchWidgets   = "For(&labv1.Widget{})"
	createPod      = "err := r.Create(ctx, pod); err != nil {"
	saveStatus     = "return r.Status().Update(ctx, w)"
	compare        = "if status == w.Status {"
	finish         = "ctrl.Result{}, r.report"
	addFinalizer   = "if controllerutil.AddFinalizer"
	byGeneration   = "For(&labv1.Widget{}, builder.WithPredicates(predicate.GenerationChangedPredicate{}))"
	setOwner       = "controllerutil.SetControllerReference(w, pod, r.Scheme)"
	swapOwner      = "controllerutil.SetControllerReference(pod, w, r.Scheme)"
	cleanUp        = "return ctrl.Result{}, r.deleteBucket(ctx, w)"
	cleanUpAndGoOn = "if err := r.deleteBucket(ctx, w); err != nil { return ctrl.Result{}, err }"
	// here marks the line that the failure must name.
	here = "/*here*/"
)

// mistakes are edits of the solution, as pairs of old and new text, with the hint that each must get.
var mistakes = []struct {
	hint  string
	edits []string
}{
	{"create", []string{start, start + "; return ctrl.Result{}, nil"}},
	{"unfinished", []string{"range w.Spec.Replicas", "range 1"}},
	{"again", []string{"range w.Spec.Replicas", "range min(2, w.Spec.Replicas)"}},
	{"neighbours", []string{"client.InNamespace(w.Namespace), ", ""}},
	{"neighbours", []string{", client.MatchingLabels{labv1.Label: w.Name}", ""}}, // a hot loop
	{"widget-deleted", []string{"{}, client.IgnoreNotFound(err)", "{}, err"}},
	{"exists-error", []string{"surplus[name] != nil", "false"}},
	{"error", []string{"pod.Name = name", ""}},
	{"spec", []string{addFinalizer, "w.Spec.Replicas = 1; " + addFinalizer}},
	{"owner", []string{"controllerutil.SetControllerReference", "controllerutil.SetOwnerReference"}},
	{"ownerless", []string{setOwner, "error(nil)"}},
	{"ownerless", []string{setOwner, swapOwner}},
	{"ownerless", []string{setOwner, swapOwner, compare, "if true {"}}, // before stage 3
	{"swapped-owner", []string{setOwner, swapOwner, "surplus[name] != nil", "false", createPod, "err := r.Create(ctx, pod); client.IgnoreAlreadyExists(err) != nil {"}},
	{"swapped-owner", []string{setOwner, swapOwner, createPod, "err := r.Update(ctx, w); err != nil { return err }; if " + createPod}},
	{"no-return", []string{cleanUp, cleanUpAndGoOn}},
	{"no-return", []string{cleanUp, cleanUpAndGoOn, addFinalizer, "if w.DeletionTimestamp.IsZero() && controllerutil.AddFinalizer"}},
	{"no-return", []string{"req.NamespacedName, w); err != nil", "req.NamespacedName, w); client.IgnoreNotFound(err) != nil"}},
	{"no-reconcile", []string{owns, ""}},
	{"no-reconcile", []string{owns, owns + "WithEventFilter(predicate.GenerationChangedPredicate{})."}},
	{"pod-deleted", []string{"var pods corev1.PodList", "if w.Generation == w.Status.ObservedGeneration { return ctrl.Result{}, nil }; var pods corev1.PodList"}},
	{"scale-down", []string{"r.Delete(ctx, pod)", "r.Update(ctx, pod)"}},
	{"scale-down", []string{"for _, pod := range surplus {", "for i := int(w.Spec.Replicas); i < len(pods); i++ { pod := &pods[i]"}},
	{"scale-down", []string{"delete(surplus, name)", `if name < fmt.Sprint(w.Name, "-", w.Spec.Replicas) { delete(surplus, name) }`}}, // a hot loop
	{"regrow", []string{"Buckets bucket.Service\n}", "Buckets bucket.Service\n}; var deleted sync.Map",
		"for _, pod := range surplus {", "for _, pod := range surplus { deleted.Store([2]any{r, pod.Name}, 0)",
		"pod := NewPod(w)", "if _, ok := deleted.Load([2]any{r, name}); ok { continue }; pod := NewPod(w)"}},
	{"status", []string{saveStatus, "return r.Update(ctx, w)"}},
	{"status", []string{compare, "if status.Running == w.Status.Running {"}},
	{"running", []string{"== corev1.PodRunning", "!= corev1.PodPending"}},
	{"running", []string{compare, "if w.Generation == w.Status.ObservedGeneration {"}},
	{"idle", []string{compare, "status.Message = time.Now().Format(time.RFC3339); " + compare}},
	{"idle", []string{compare, "if false {", finish, "ctrl.Result{RequeueAfter: time.Minute}, r.report"}},
	{"failed-write", []string{saveStatus, "r.Status().Update(ctx, w); return nil"}},
	{"failed-write", []string{createPod, "err := r.Create(ctx, pod); false {"}},
	{"stale-create", []string{"pod.Name = name", "pod.GenerateName = name", "surplus[pod.Name]", "surplus[pod.GenerateName]"}},
	{"stale-delete", []string{"for _, pod := range surplus {", "for i := range len(pods)-int(w.Spec.Replicas) { pod := &pods[i]",
		"if surplus[name] != nil", "if len(pods) >= int(w.Spec.Replicas) || surplus[name] != nil"}},
	{"stale-retry", []string{ // tries a new name after a timeout
		"Buckets bucket.Service\n}", "Buckets bucket.Service\n}; var failedCreates int",
		"pod.Name = name", "pod.GenerateName = name; pod.Name = fmt.Sprint(name, failedCreates)", "surplus[pod.Name]", "surplus[pod.GenerateName]",
		createPod, createPod + " if apierrors.IsTimeout(err) { failedCreates++ }"}},
	{"stale-widget", []string{watchWidgets, byGeneration, saveStatus, "if err := r.Status().Update(ctx, w); !apierrors.IsConflict(err) { return err }; return nil"}},
	{"stale-status", []string{watchWidgets, byGeneration}},
	{"bucket", []string{addFinalizer, "if false && controllerutil.AddFinalizer"}},
	{"bucket", []string{addFinalizer, "if w.Spec.Replicas == 0 { return nil }; " + addFinalizer}},
	{"recreated", []string{"Buckets bucket.Service\n}", "Buckets bucket.Service\n}; var created sync.Map",
		"if err := r.Buckets.Create", "if _, ok := created.LoadOrStore([2]any{r, w.BucketName()}, 0); ok { return nil }; if err := r.Buckets.Create"}},
	{"deleted-while-stopped", []string{addFinalizer, "if false && controllerutil.AddFinalizer",
		"return ctrl.Result{}, client.Ignore", `r.Buckets.Delete(ctx, req.Namespace+"."+req.Name); return ctrl.Result{}, client.Ignore`}},
	{"terminating", []string{"client.IgnoreNotFound(r.Update(ctx, w))", "nil"}},
	{"failed-bucket", []string{"!errors.Is(err, bucket.ErrNotFound)", "false"}},
	{"bucket-error", []string{"!errors.Is(err, bucket.ErrNotFound)", "true"}},
	{"crash-then-delete", []string{addFinalizer, "r.Buckets.Create(ctx, w.BucketName()); " + addFinalizer}},
	{"other-finalizer", []string{"controllerutil.RemoveFinalizer(w, labv1.Finalizer)", "w.Finalizers = nil"}},
	{"other-finalizer", []string{addFinalizer, "old := w.DeepCopy(); " + addFinalizer, "err := r.Update(ctx, w)", "err := r.Patch(ctx, w, client.MergeFrom(old))"}},
	{"concurrent-write", []string{"Buckets bucket.Service\n}", "Buckets bucket.Service\n}; var uncached client.Reader",
		"return ctrl.NewController", "uncached = mgr.GetAPIReader(); return ctrl.NewController", "r.Get(ctx, req", "uncached.Get(ctx, req",
		addFinalizer, "old := w.DeepCopy(); " + addFinalizer, "err := r.Update(ctx, w)", "err := r.Patch(ctx, w, client.MergeFrom(old))"}},

	{"setup", []string{watchWidgets + ".", ""}},
	{"panic", []string{start, start + `; w.Labels["a"] = "b"` + here}},
	{"panic", []string{owns, owns + `WithEventFilter(predicate.NewPredicateFuncs(func(client.Object) bool { panic("x") })).` + here}},
	{"blocked", []string{start, start + "; for {}" + here}},
	{"blocked", []string{start, start + "; time.Sleep(5*time.Second)" + here}},
	{"blocked", []string{start, start + "; select {}" + here}},
	{"blocked", []string{start, start + "; var mu sync.Mutex; mu.Lock(); mu.Lock()" + here}},
	{"blocked", []string{start, start + "; for { time.Sleep(time.Second) }" + here}},
	{"hot-loop", []string{saveStatus, "w.Status.Message = time.Now().String(); " + saveStatus + here}},
	{"hot-loop", []string{saveStatus, "for { r.Status().Update(ctx, w) }" + here}},
	{"hot-loop", []string{finish, "ctrl.Result{RequeueAfter: 1}, r.report", "(ctrl.Result, error) {", "(ctrl.Result, error) {" + here}},
	{"unsupported", []string{start, start + "; r.Get(ctx, req.NamespacedName, &corev1.Secret{})" + here}},
	{"unsupported", []string{start, start + `; r.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace("default"))` + here}},
}

const moreImports = `import ("sync"; "time"; apierrors "k8s.io/apimachinery/pkg/api/errors"
"sigs.k8s.io/controller-runtime/pkg/builder"; "sigs.k8s.io/controller-runtime/pkg/predicate")
`

const useImports = "var _ = []any{sync.OnceFunc, time.Now, apierrors.IsConflict, builder.WithPredicates, predicate.Funcs{}}\n"

// The learner's test is built once with all the mistakes. Each runs in its own process, because some never end.
func TestMistakesGetTheirHints(t *testing.T) {
	if testing.Short() {
		t.Skip("builds and grades many controllers; make lab runs it")
	}
	files := map[string]string{}
	var controllers []string
	for i, mistake := range mistakes {
		code := read(t, "../solution/widget_controller.go")
		for j := 0; j < len(mistake.edits); j += 2 {
			code = replace(t, code, mistake.edits[j], mistake.edits[j+1])
		}
		code = replace(t, code, "import (", moreImports+"import (") + useImports
		rename := strings.NewReplacer("WidgetReconciler", fmt.Sprint("R", i), "NewPod", fmt.Sprint("newPod", i))
		files[fmt.Sprintf("internal/controller/m%d.go", i)] = rename.Replace(code)
		controllers = append(controllers, fmt.Sprintf(`"%d": (*controller.R%[1]d)(r)`, i))
	}
	main := replace(t, read(t, "../lab_test.go"), "return &controller", "r := &controller")
	choose := fmt.Sprintf(`; return map[string]trial.Controller{%s}[os.Getenv("MISTAKE")]`, strings.Join(controllers, ","))
	files["lab_test.go"] = replace(t, main, "Buckets: buckets}", "Buckets: buckets}"+choose)
	binary := filepath.Join(t.TempDir(), "lab.test")
	goTest(t, files, "-vet=off", "-ldflags=-w", "-c", "-o", binary)

	for i, mistake := range mistakes {
		t.Run(mistake.hint, func(t *testing.T) {
			t.Parallel()
			want := []string{"Hint:     " + trial.Text("hint."+mistake.hint) + "\n"}
			if before, _, found := strings.Cut(files[fmt.Sprintf("internal/controller/m%d.go", i)], here); found {
				want = append(want, fmt.Sprintf("Problem:  m%d.go:%d: ", i, strings.Count(before, "\n")+1))
			}
			run := func(args ...string) string {
				cmd := exec.Command(binary, append(args, "-test.timeout=5m")...)
				cmd.Env = append(cmd.Environ(), fmt.Sprint("MISTAKE=", i))
				data, err := cmd.CombinedOutput()
				out := string(data)
				for _, text := range want {
					if err == nil || !strings.Contains(out, text) || strings.Contains(out, "%!") {
						t.Fatalf("%v: want a failure with %q, got %v:\n%s", args, text, err, out)
					}
				}
				if strings.Contains(out, "default/:") {
					t.Errorf("a write names no object:\n%s", out)
				}
				return out
			}
			out := run()
			t.Log(out)
			if mistake.hint != "blocked" { // which can take seconds
				_, printed, _ := strings.Cut(out, " -trial ")
				want = []string{"提示："}
				run("-zh", "-trial", strings.Fields(printed)[0])
			}
		})
	}
}

// BenchmarkEdit compares the CPU time of go test after an edit with that of an empty test with the same imports.
func BenchmarkEdit(b *testing.B) {
	full := read(b, "../lab_test.go")
	empty := replace(b, full, "failure := ", "if *only == \"\" { return }\nfailure := ")
	cpu := map[string]float64{}
	for b.Loop() {
		for _, test := range []string{full, empty} {
			edit := fmt.Sprintf("func init() { print(%q) }", b.TempDir())
			state := goTest(b, map[string]string{
				"lab_test.go": test,
				"internal/controller/widget_controller.go": read(b, "../solution/widget_controller.go") + edit,
			})
			cpu[test] += (state.UserTime() + state.SystemTime()).Seconds()
		}
	}
	b.ReportMetric(cpu[full]/float64(b.N), "cpu-s/edit")
	b.ReportMetric(cpu[full]/cpu[empty], "x-empty")
}

// BenchmarkTrials reports the CPU time of all trials on the solution, after compiling.
func BenchmarkTrials(b *testing.B) {
	binary := filepath.Join(b.TempDir(), "lab.test")
	goTest(b, map[string]string{"internal/controller/widget_controller.go": read(b, "../solution/widget_controller.go")}, "-c", "-o", binary)
	var cpu float64
	for b.Loop() {
		cmd := exec.Command(binary)
		must(b, cmd.Run())
		cpu += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	b.ReportMetric(cpu/float64(b.N), "cpu-s/op")
}

// goTest runs go test in the lab's root, with some files added or replaced.
func goTest(t testing.TB, files map[string]string, args ...string) *os.ProcessState {
	t.Helper()
	dir := t.TempDir()
	paths := map[string]string{}
	for name, text := range files {
		paths[name] = filepath.Join(dir, filepath.Base(name))
		must(t, os.WriteFile(paths[name], []byte(text), 0o600))
	}
	data, err := json.Marshal(map[string]any{"Replace": paths})
	must(t, err)
	overlay := filepath.Join(dir, "overlay.json")
	must(t, os.WriteFile(overlay, data, 0o600))
	cmd := exec.Command("go", append([]string{"test", "-overlay", overlay}, args...)...)
	cmd.Dir = ".."
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return cmd.ProcessState
}

func replace(t testing.TB, text, from, to string) string {
	t.Helper()
	if n := strings.Count(text, from); n != 1 {
		t.Fatalf("%q occurs %d times, want once", from, n)
	}
	return strings.Replace(text, from, to, 1)
}

func read(t testing.TB, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	must(t, err)
	return string(data)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
