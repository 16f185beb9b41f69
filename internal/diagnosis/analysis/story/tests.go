package story

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

const (
	maxChoices = 20           // the tests that an error lists
	redacted   = "[redacted]" // what the recorder writes in place of a Secret's value
)

// Test is one run of a test.
type Test struct {
	codepath.Test
	Process *analysis.Analysis
}

// Bad reports whether the test failed or never ended.
func (t Test) Bad() bool { return t.Result == codepath.Failed || t.Result == codepath.Unfinished }

// Until returns the time at which the result was known, before any cleanup, or End.
func (t Test) Until() int64 {
	if t.End == 0 {
		return End
	}
	return t.Process.Offset + t.Decided
}

// Tests returns the tests of all processes.
func (t *Teller) Tests() []Test {
	if t.tests == nil {
		t.tests = []Test{}
		for _, a := range t.processes {
			for _, test := range codepath.Tests(a.Rec) {
				t.tests = append(t.tests, Test{test, a})
			}
		}
	}
	return t.tests
}

// Failures returns the bad tests, without those that only contain a bad subtest.
func (t *Teller) Failures() []Test {
	bad := slices.DeleteFunc(slices.Clone(t.Tests()), func(test Test) bool { return !test.Bad() })
	return slices.DeleteFunc(slices.Clone(bad), func(test Test) bool {
		return slices.ContainsFunc(bad, func(sub Test) bool { return sub.Process == test.Process && sub.Parent == test.ID })
	})
}

// FailuresIn returns the bad subtests or specs that made a test fail, or nil if it has a failure of its own.
func (t *Teller) FailuresIn(test Test) []Test {
	if test.Message != "" {
		return nil
	}
	within := codepath.Nesting(t.testsOf(test.Process))
	return slices.DeleteFunc(t.Failures(), func(sub Test) bool {
		return sub.Process != test.Process || sub.ID == test.ID || !within(sub.ID, test.ID)
	})
}

func (t *Teller) testsOf(a *analysis.Analysis) (tests []codepath.Test) {
	for _, test := range t.Tests() {
		if test.Process == a {
			tests = append(tests, test.Test)
		}
	}
	return tests
}

// FindFailure is like FindTest, but for a test that only contains failures it returns the first of those.
func (t *Teller) FindFailure(name string) (Test, error) {
	test, err := t.FindTest(name)
	if err != nil {
		return test, err
	}
	if failures := t.FailuresIn(test); len(failures) > 0 {
		return failures[0], nil
	}
	return test, nil
}

// FindTest returns the test with a name, or else the only one that contains it, or else the one that had the name
// before it was redacted. Of several runs, it returns the last bad one, or else the last. The error lists the choices.
func (t *Teller) FindTest(name string) (Test, error) {
	if len(t.Tests()) == 0 {
		return Test{}, fmt.Errorf("--test %q: the recording has no tests; record go test with this version of informerscope run, without --lines=false", name)
	}
	plain := func(s string) string { return strings.ToLower(strings.ReplaceAll(s, "_", " ")) } // go test replaces spaces
	candidates := t.Tests()
	problem := "there is no such test"
	longest := 0 // the redacted name of a test can also stand for those of its subtests
	for _, test := range candidates {
		if test.Name != redacted && standsFor(plain(test.Name), plain(name)) {
			longest = max(longest, len(test.Name))
		}
	}
	for _, matches := range []func(string) bool{
		func(its string) bool { return its == name },
		func(its string) bool { return plain(its) == plain(name) },
		func(its string) bool { return strings.Contains(plain(its), plain(name)) },
		func(its string) bool { return len(its) == longest && standsFor(plain(its), plain(name)) },
	} {
		found := slices.DeleteFunc(slices.Clone(t.Tests()), func(test Test) bool { return !matches(test.Name) })
		if len(found) == 0 {
			continue
		}
		if runs := lastRuns(found); len(runs) == 1 {
			return runs[0], nil
		}
		candidates, problem = found, "several tests match"
		break
	}
	list, runs := "", lastRuns(candidates)
	for _, test := range runs[:min(len(runs), maxChoices)] {
		list += fmt.Sprintf("\n  %s (%s)", explain.Safe(test.Name), test.Result)
	}
	if len(runs) > maxChoices {
		list += fmt.Sprintf("\n  … and %d more; give a part of the name", len(runs)-maxChoices)
	}
	return Test{}, fmt.Errorf("--test %q: %s. Choose one of:%s", name, problem, list)
}

// standsFor reports whether a recorded name can be the redacted form of a name.
func standsFor(recorded, name string) bool {
	parts := strings.Split(recorded, redacted)
	name, ok := strings.CutPrefix(name, parts[0])
	if !ok || len(parts) == 1 {
		return false
	}
	name, ok = strings.CutSuffix(name, parts[len(parts)-1])
	for _, part := range parts[1 : len(parts)-1] {
		if ok {
			_, name, ok = strings.Cut(name, part)
		}
	}
	return ok
}

// lastRuns returns one run for each name, with the bad ones first.
func lastRuns(tests []Test) (runs []Test) {
	index := map[string]int{}
	for _, test := range tests {
		if i, known := index[test.Name]; !known {
			index[test.Name], runs = len(runs), append(runs, test)
		} else if test.Bad() || !runs[i].Bad() {
			runs[i] = test
		}
	}
	sort.SliceStable(runs, func(i, j int) bool { return runs[i].Bad() && !runs[j].Bad() })
	return runs
}

// Result says how and where a test ended, in a sentence that names it.
func (t *Teller) Result(test Test) string {
	place := excerpt.Position(test.FailedAt)
	for _, caller := range test.Callers {
		place = excerpt.Position(caller) + " → " + place
	}
	return explain.Join(t.say("test."+test.Result.String(), "name", explain.Safe(test.Name)), place)
}

// act is a request of a test, or its call of Reconcile.
type act struct {
	seq      analysis.Seq
	object   Object
	resource trace.ComponentID
	own      bool // and not of a parent test

	// One of these is set.
	read  *analysis.Request
	write analysis.WriteID
	call  analysis.ReconcileID
}

// acts returns what a test, its parents and its subtests did before its result was known, in order.
func (t *Teller) acts(test Test) (acts []act) {
	a := test.Process
	within := codepath.Nesting(t.testsOf(a))
	add := func(x act, resource trace.ComponentID, key trace.ID) {
		by := a.TestOf(x.seq)
		if by != 0 && a.Offset+a.At(x.seq) <= test.Until() && (within(by, test.ID) || within(test.ID, by)) {
			x.object, x.resource, x.own = objectOf(a, resource, a.Rec.Text(key)), resource, within(by, test.ID)
			acts = append(acts, x)
		}
	}
	for id := range analysis.WriteID(len(a.Writes)) {
		add(act{seq: a.Writes[id].Sent, write: id}, a.Writes[id].Resource, a.Writes[id].Object)
	}
	for i := range a.Requests {
		q := &a.Requests[i]
		add(act{seq: q.Sent, read: q}, q.Resource, q.Object)
	}
	for id := range analysis.ReconcileID(len(a.Reconciles)) {
		if r := &a.Reconciles[id]; a.IsDirect(id) {
			add(act{seq: r.Start, call: id}, cmp.Or(a.RequestedResource(id), componentOfKey(a, r.Key, a.KeyName(r.Key))), a.Keys[r.Key].Name)
		}
	}
	sort.Slice(acts, func(i, j int) bool { return acts[i].seq < acts[j].seq })
	return acts
}

// Touched returns the brief stories, at the end of a test, of the objects that it wrote, read or reconciled. Its
// parents and subtests count too. They are in the order of Rank, and then its own come first.
func (t *Teller) Touched(test Test) (stories []*Story) {
	own := map[Object]bool{} // false for an object that only a parent touched
	for _, x := range t.acts(test) {
		if _, seen := own[x.object]; !seen && t.objects[x.object] != nil {
			stories = append(stories, t.BriefIn(test, x.object))
		}
		own[x.object] = own[x.object] || x.own
	}
	slices.SortStableFunc(stories, func(a, b *Story) int { return oneIf(own[b.Object]) - oneIf(own[a.Object]) })
	Rank(stories)
	return stories
}

// BriefIn returns the brief story of an object at the end of a test. If the object was created during the test, it
// leaves out the earlier tests that used its name.
func (t *Teller) BriefIn(test Test, o Object) *Story {
	s := t.begin(o, 0, test.Until())
	began := test.Process.Offset + test.Process.At(analysis.Seq(test.Begin))
	first := slices.IndexFunc(s.versions, func(v version) bool { return v.seen >= began && v.Type == analysis.Added })
	if first <= 0 || s.versions[0].seen >= began || s.versions[first].uid == s.versions[first-1].uid && !s.versions[first-1].removed() {
		return s.Story
	}
	return t.begin(o, began, test.Until()).Story
}

// Rank sorts stories: reconciled objects first, and among them those in a failed test's fake, those in any fake,
// the unfinished, and then those without an owner.
func Rank(stories []*Story) {
	score := func(s *Story) []int {
		return []int{oneIf(s.Last.Process != nil), oneIf(s.test.Result == codepath.Failed), oneIf(s.Fake != ""), oneIf(s.Unfinished), oneIf(!s.owned)}
	}
	slices.SortStableFunc(stories, func(a, b *Story) int { return slices.Compare(score(b), score(a)) })
}

// addTests adds the end of each bad test that wrote the object.
func (s *telling) addTests(add adder, p *share, wrote map[int64]bool) {
	for _, test := range s.Tests() {
		if test.Process == p.Analysis && test.Result == codepath.Failed && wrote[test.ID] && test.Until() <= s.Until {
			add("test", test.Until(), test.Name, func(e *Event) { e.Title, e.Bad = s.Result(test), true })
		}
	}
}
