package rules_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/scenarios"
)

const web = "shop/web"

type (
	request = synthetic.Request
	version = synthetic.Version
)

// operator is one controller whose key web is queued.
type operator struct {
	*synthetic.Process
	*synthetic.Controller
	objects *synthetic.Informer
	handler *synthetic.Handler
}

func newOperator(kind, selector string) *operator {
	p := synthetic.New()
	o := &operator{Process: p, Controller: p.Controller("widget"), objects: p.Informer(kind, selector)}
	o.handler = o.Watch("For", o.objects)
	o.objects.Deliver(o.objects.Put(web))
	return o
}

var lastSync = synthetic.Field("status.lastSync")

func replicas(from, to int) trace.Change {
	return trace.Change{Path: []string{"spec", "replicas"}, Old: fmt.Sprint(from), New: fmt.Sprint(to)}
}

func choose[T any](bug bool, bad, good T) T {
	if bug {
		return bad
	}
	return good
}

// write runs one reconcile of web that updates an object, and delivers the event.
func write(c *synthetic.Controller, inf *synthetic.Informer, key string, change trace.Change) {
	r := c.Start(web)
	v := r.Update(inf, key, change)
	r.Succeed()
	inf.Deliver(v)
}

func (o *operator) edit() { o.objects.Deliver(o.objects.Put(web, synthetic.Field("spec.size"))) }

func (o *operator) owned() *synthetic.Informer {
	pods := o.Informer("Pod", "")
	o.Watch("Owns", pods)
	return pods
}

func (o *operator) list(code int64) {
	o.Emit(trace.Event{Op: trace.ReflList, Part: o.objects.Reflector}, 0, 0)
	o.Emit(trace.Event{Op: trace.ReflListed, Part: o.objects.Reflector, B: code}, 0, 0)
}

// findingCase plays a controller with a bug, and a similar one that must get no warning.
type findingCase struct {
	name string
	want string // the warnings: kind/variant, count and paths
	play func(o *operator, bug bool)
}

// findingCases holds the cases from the test file of each rule.
var findingCases []findingCase

func addCases(cases []findingCase) bool {
	findingCases = append(findingCases, cases...)
	return true
}

func warnings(a *analysis.Analysis) string {
	var list []string
	for _, f := range rules.Find(a) {
		if f.Severity == analysis.Warning {
			list = append(list, fmt.Sprintf("%s/%s %d %v", f.Kind, f.Variant, f.Count, f.Paths))
		}
	}
	return strings.Join(list, "; ")
}

// outline lists all findings, with their symptoms in parentheses.
func outline(a *analysis.Analysis) string {
	var list []string
	for _, f := range rules.Find(a) {
		var symptoms []string
		for _, s := range f.Symptoms {
			symptoms = append(symptoms, fmt.Sprintf("%s/%s", s.Kind, s.Variant))
		}
		list = append(list, strings.TrimSuffix(fmt.Sprintf("%s %s/%s (%s)", f.Severity, f.Kind, f.Variant, strings.Join(symptoms, " ")), " ()"))
	}
	return strings.Join(list, "; ")
}

// TestFindings also pins the words and the evidence of each finding. Run it with -update, and read the diff.
func TestFindings(t *testing.T) {
	untested := slices.DeleteFunc(rules.Kinds(), func(kind string) bool { return kind == "watch-outage" }) // it never warns
	var pinned strings.Builder
	for _, c := range findingCases {
		untested = slices.DeleteFunc(untested, func(kind string) bool { return strings.HasPrefix(c.want, kind+"/") })
		for _, bug := range []bool{true, false} {
			o := newOperator("Widget", "")
			c.play(o, bug)
			a := analysis.Of(o.Rec)
			if got, want := warnings(a), choose(bug, c.want, ""); got != want || a.Unexplained() != 0 {
				t.Errorf("%s, bug=%t: got %q, want %q; %d unexplained", c.name, bug, got, want, a.Unexplained())
			}
			checkSentences(t, a)
			checkEvidence(t, c.name, a)
			if bug {
				fmt.Fprintf(&pinned, "== %s\n%s", c.name, report(a))
			}
		}
	}
	if len(untested) > 0 {
		t.Errorf("no case for %v", untested)
	}
	golden.Holds(t, "testdata/findings.txt", pinned.String())
}

// report returns the findings as a user reads them.
func report(a *analysis.Analysis) string {
	var b strings.Builder
	for _, found := range withSymptoms(a) {
		f := explain.New(a, "en").Finding(found)
		fmt.Fprintf(&b, "%s: %s\n  %s %s\n", f.Severity, explain.Join(f.Title, f.Brief, a.Site(found.Site), fmt.Sprint(len(f.Occurrences), " shown")), f.Headline, f.Detail)
		for _, fact := range f.Facts {
			fmt.Fprintf(&b, "  %s\n", fact)
		}
		for _, s := range f.Steps() {
			fmt.Fprintf(&b, "    %s: %s\n", s.Actor.Name, explain.Join(s.Label, s.Result, choose(s.Fault == "", "", "^ "+s.Fault)))
		}
		fmt.Fprintf(&b, "  Fix: %s\n", f.Advice)
	}
	return b.String()
}

// vary plays one story in several variations. A name lists the differences from the plain story, separated
// by " + ", and the story asks for them with is. The value is the outline of the findings. After " ~ " it can
// name text that the report must have, and after " ~ !" text that it must not have.
func vary(t *testing.T, story func(o *operator, is func(string) bool), wants map[string]string) {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(wants)) {
		t.Run(name, func(t *testing.T) {
			asked := map[string]bool{"": true, "test binary": true}
			differences := strings.Split(name, " + ")
			o := newOperator("Widget", "")
			if slices.Contains(differences, "test binary") {
				o.Rec.Process.Program = "controller.test"
			}
			story(o, func(difference string) bool {
				asked[difference] = true
				return slices.Contains(differences, difference)
			})
			for _, difference := range differences {
				if !asked[difference] {
					t.Errorf("the story does not know %q", difference)
				}
			}
			a := analysis.Of(o.Rec)
			want, text := strings.Split(wants[name], " ~ "), report(a)
			if got := outline(a); got != want[0] {
				t.Fatalf("got %q, want %q", got, want[0])
			}
			for _, phrase := range want[1:] {
				if phrase, absent := strings.CutPrefix(phrase, "!"); strings.Contains(text, phrase) == absent {
					t.Errorf("%q, absent=%t, in\n%s", phrase, absent, text)
				}
			}
			if strings.Contains(text, "analysis.") {
				t.Errorf("a message is missing in\n%s", text)
			}
			checkEvidence(t, name, a)
		})
	}
}

func (o *operator) shutDown() { o.Emit(trace.Event{Op: trace.QueueShut, Part: o.Queue}, 0, 0) }

func (o *operator) gap() { o.Emit(trace.Event{Op: trace.Gap}, 0, 0) }

func (o *operator) site(file string, line int) trace.ID {
	return o.Rec.AddSite(trace.Frame{Func: "main.f", File: file, Line: line})
}

// A patch without its optimistic lock silences conflicts and keeps the damage.
func TestNoAdviceRecommendsAPatchWithoutItsLock(t *testing.T) {
	var catalog map[string]string
	for _, folder := range []string{"analysis", "diagnosis"} {
		data, err := os.ReadFile("../../../text/locales/" + folder + "/en.json")
		if err != nil || json.Unmarshal(data, &catalog) != nil {
			t.Fatal(folder, err)
		}
	}
	isAdvice, patch := regexp.MustCompile(`\.(advice|fix|hint\..*)$`), regexp.MustCompile(`(?i)\bpatch\b`)
	for key, message := range catalog {
		if isAdvice.MatchString(key) && patch.MatchString(message) && !strings.Contains(message, "optimistic lock") {
			t.Errorf("%s: %s", key, message)
		}
	}
}

func TestWordingFollowsTheResponse(t *testing.T) {
	check := func(o *operator, want string) {
		a := analysis.Of(o.Rec)
		if got := fmt.Sprint(explain.New(a, "en").Finding(rules.Find(a)[0])); !strings.Contains(got, want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
	for code, want := range map[int64]string{400: "selectors", 403: "Grant list and watch", 404: "CRD", 500: "reachable"} {
		o := newOperator("Widget", "")
		o.objects = o.Informer("Secret", "")
		o.list(code)
		o.list(code)
		check(o, want)
	}
	o := newOperator("Widget", "")
	pods := o.owned()
	pod := pods.Put(web + "-0")
	for i := range 6 {
		r := o.Start(web)
		r.Get(pods, pod.Key)
		r.Send(pods, request{Verb: trace.VerbCreate, Key: pod.Key})(choose[int64](i > 0, 409, 201), choose(i > 0, version{}, pod), 0)
		r.Succeed()
		o.edit()
	}
	if check(o, "5 creates with AlreadyExists"); warnings(analysis.Of(o.Rec)) != "" {
		t.Error("AlreadyExists led to a warning")
	}
}

// sentences returns everything that package explain can say about an analysis.
func sentences(a *analysis.Analysis, lang string) (all []string) {
	x := explain.New(a, lang)
	steps := func(lists ...[]explain.Step) {
		for _, s := range slices.Concat(lists...) {
			all = append(all, s.Title, s.Detail)
		}
	}
	for _, f := range rules.Find(a) {
		all = append(all, words(x.Finding(f))...)
	}
	for id := analysis.ReconcileID(1); int(id) < min(len(a.Reconciles), 200); id++ {
		why := x.Why(id)
		steps(append(why.Causes, []explain.Step{why.Wait})...)
		all = append(all, why.Title, fmt.Sprint(x.Did(id)), x.WhyKey(a.Reconciles[id].Key, a.Reconciles[id].End).Title)
	}
	for id := range a.Controllers {
		for _, trigger := range a.Triggers(analysis.ControllerID(id)) {
			all = append(all, x.Trigger(trigger))
		}
	}
	for _, id := range a.Ignored(0, analysis.Latest, 100) {
		steps(x.Ignored(id))
	}
	return all
}

func checkSentences(t *testing.T, a *analysis.Analysis) {
	t.Helper()
	for _, s := range append(sentences(a, "en"), sentences(a, "zh")...) {
		if strings.Contains(s, "analysis.") || strings.Contains(s, "{") {
			t.Fatalf("missing message or argument in %q", s)
		}
	}
}

func words(f evidence.Finding) []string {
	all := append([]string{f.Title, f.Brief, f.Headline, f.Detail, f.Advice}, f.Facts...)
	for _, o := range f.Occurrences {
		for _, s := range o.Steps {
			all = append(all, s.Actor.Name, s.Target.Name, s.Label, s.Result, s.Fault)
		}
	}
	for _, symptom := range f.Symptoms {
		all = append(all, words(symptom)...)
	}
	return all
}

// checkEvidence checks that every finding links to a lesson, and that every occurrence marks a fault.
func checkEvidence(t *testing.T, name string, a *analysis.Analysis) {
	t.Helper()
	for _, found := range rules.Find(a) {
		f := explain.New(a, "en").Finding(found)
		if scenarios.Find(f.Lesson) == nil || len(f.Steps()) == 0 {
			t.Errorf("%s: %s/%s has the lesson %q and %d steps", name, f.Kind, f.Variant, f.Lesson, len(f.Steps()))
		}
		inOrder := slices.IsSortedFunc(found.Occurrences, func(a, b analysis.Occurrence) int { return int(a.Seq) - int(b.Seq) })
		if shown := found.Occurrences[found.Example]; !inOrder || shown.Seq != found.Seq || shown.Write != found.Write {
			t.Errorf("%s: the occurrences of %s/%s are out of order, or their example is not the finding's", name, f.Kind, f.Variant)
		}
		for _, o := range f.Occurrences {
			faulty := slices.ContainsFunc(o.Steps, func(s evidence.Step) bool { return s.Fault != "" })
			incomplete := slices.ContainsFunc(o.Steps, func(s evidence.Step) bool {
				return s.Actor.Name == "" || s.Label == "" || (s.Target.Name == "") != (s.Action == evidence.Local)
			})
			if !faulty || incomplete {
				t.Errorf("%s: %s/%s has the steps %+v", name, f.Kind, f.Variant, o.Steps)
			}
		}
	}
}
