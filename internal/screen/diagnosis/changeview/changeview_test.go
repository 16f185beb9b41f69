package changeview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// cluster feeds a tracker with writes to spec.replicas.
type cluster struct {
	*changes.Tracker
	version int
}

func (c *cluster) write(t *testing.T, name, manager string, replicas int) {
	c.version++
	raw := fmt.Sprintf(`{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":%q,"namespace":"shop","resourceVersion":"%d",
		"managedFields":[{"manager":%q,"fieldsV1":{"f:spec":{"f:replicas":{}}}}]},"spec":{"replicas":%d}}`, name, c.version, manager, replicas)
	object, err := changes.ParseObject([]byte(raw), changes.Type{})
	if err != nil {
		t.Fatal(err)
	}
	c.Add(changes.Event{At: time.Unix(int64(c.version), 5), Object: object})
}

func fight(t *testing.T) (*cluster, *Model) {
	c, m := &cluster{Tracker: changes.New()}, &Model{}
	for range 5 {
		c.write(t, "web", "<b>hpa\u202e", 5)
		c.write(t, "web", "gitops", 2)
	}
	c.write(t, "cart", "helm", 1)
	c.write(t, "cart", "helm", 3)
	m.Show(c.Summary(0))
	return c, m
}

// texts returns the text of each element whose name or class is wanted.
func texts(m *Model, lang, wanted string) (found []string) {
	var walk func(n *dom.Node) string
	walk = func(n *dom.Node) string {
		all := n.Data()
		for _, child := range n.Children() {
			all += walk(child)
		}
		if n.Tag() == wanted || slices.Contains(strings.Fields(n.Get("class")), wanted) {
			found = append(found, all)
		}
		return all
	}
	walk(m.View(Env{Lang: lang, Lesson: func(id string) (string, string) { return id, "#" + id }, Diagram: func(changes.Ref) string { return "#live" }}))
	return found
}

func wantText(t *testing.T, m *Model, element, want string) {
	t.Helper()
	if got := strings.Join(texts(m, "en", element), "|"); !strings.Contains(got, want) {
		t.Errorf("%s shows %q, want %q", element, got, want)
	}
}

func TestTheScreenLeadsWithTheFinding(t *testing.T) {
	c, m := fight(t)
	wantText(t, m, "h1", "and gitops keep overwriting spec.replicas of Deployment shop/web.")
	wantText(t, m, "c-diff", "  spec: −   replicas: 5+   replicas: 2")
	wantText(t, m, "c-graph", "sets 2")
	for _, lang := range []string{"en", "zh"} {
		if all := texts(m, lang, "c-root")[0]; strings.Contains(all, "changes.view") || strings.ContainsAny(all, "{\u202e") {
			t.Errorf("a message is missing or unsafe in %s: %s", lang, all)
		}
	}

	m.Update("press", "ArrowLeft", 0)
	c.write(t, "web", "<b>hpa\u202e", 5)
	m.Show(c.Summary(m.Object()))
	wantText(t, m, "v-occurrences", "8 of 10") // a new change does not move the selection
	wantText(t, m, "ins", "replicas: 5")

	if m.Update("object", "2", 0)&Refresh == 0 {
		t.Error("selecting an object does not ask for its history")
	}
	m.Show(c.Summary(m.Object()))
	wantText(t, m, "c-change", "probably by helm")
	if advice := texts(m, "en", "v-advice"); advice != nil {
		t.Errorf("an object without a finding has the advice %q", advice)
	}
}

// The diff scrolls, and the path of an environment variable fills it.
func TestAChangedCredentialIsExplainedOutsideTheDiff(t *testing.T) {
	tracker, m := changes.New(), &Model{}
	for i, password := range []string{"hunter2Xq91", "s3cr3tZZ77"} {
		raw := fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","resourceVersion":"%d"},
			"spec":{"containers":[{"name":"api","env":[{"name":"DB_PASSWORD","value":%q}]}]}}`, i+1, password)
		object, err := changes.ParseObject([]byte(raw), changes.Type{})
		if err != nil {
			t.Fatal(err)
		}
		tracker.Add(changes.Event{At: time.Unix(int64(i+1), 0), Object: object})
	}
	m.Show(tracker.Summary(0))
	wantText(t, m, "del", `"***" (A)`)
	wantText(t, m, "ins", `"***" (B)`)
	wantText(t, m, "p", "A hidden value changed.")
	if diff := texts(m, "en", "c-diff")[0]; strings.Contains(diff, "hidden value") {
		t.Errorf("the explanation is inside the diff: %s", diff)
	}
}

func TestOnlyLinksWithNewChangesMove(t *testing.T) {
	c, m := fight(t)
	for _, writes := range []int{0, 1, 0} {
		for range writes {
			c.write(t, "cart", "helm", 4)
		}
		m.Show(c.Summary(0))
		if got := len(texts(m, "en", "pulse")); got != writes {
			t.Errorf("%d links move after %d writes", got, writes)
		}
	}
}

func TestFortyWritersDoNotOverlap(t *testing.T) {
	c := &cluster{Tracker: changes.New()}
	for i := range 200 {
		c.write(t, fmt.Sprint("app-", i%7), fmt.Sprint("writer-", i%40), i)
	}
	rows := c.Summary(0).Rows
	l, bottom := place(rows, linksOf(rows), 358), 0.0
	for _, name := range l.writers {
		if l.writerY[name] < bottom {
			t.Errorf("%s overlaps the writer above", name)
		}
		bottom = l.writerY[name] + boxHeight
	}
	if len(l.writers) != 40 || bottom > l.height {
		t.Errorf("%d writers end at %v, in a graph of height %v", len(l.writers), bottom, l.height)
	}
}

func TestWritersAtFaultStayAboveFortyOthers(t *testing.T) {
	c, m := fight(t)
	for i := range 30 {
		c.write(t, "web", fmt.Sprint("another-", i), 10+i)
	}
	for i := range 10 {
		c.write(t, "cart", []string{"x", "y"}[i%2], i%2)
	}
	m.Show(c.Summary(0))
	if got := texts(m, "en", "c-writer"); !slices.Equal(got[1:4], []string{"■gitops", "▲x", "◆y"}) {
		t.Errorf("the writers start with %q", got[:4])
	}
	if chosen := texts(m, "en", "chosen"); len(chosen) > 3 { // two links and a marker
		t.Errorf("%d links and markers are emphasised", len(chosen))
	}
	if got := texts(m, "en", "b")[len(m.summary.Findings):]; got[2] != "spec.replicas" { // after the list of findings
		t.Errorf("the headline emphasises %q", got[:3])
	}
}

func TestAListSaysThatItHasNoChanges(t *testing.T) {
	m := &Model{}
	m.Show(&changes.Summary{Snapshot: &changes.Snapshot{Objects: 2, Latest: []changes.Write{{Object: changes.Ref{Kind: "Pod", Name: "a"}, Writer: "kubelet"}}}})
	wantText(t, m, "h1", "This file is a list")
	wantText(t, m, "c-main", "probably by kubelet")
}

func TestAWriterHasOneStyleInTheGraphAndTheChart(t *testing.T) {
	c, m := fight(t)
	c.write(t, "web", "helm", 7)
	m.Show(c.Summary(0))
	for class, want := range map[string]string{"fault": "gitops", "writer2": "helm"} {
		var styled []string
		for _, text := range texts(m, "en", class) {
			if name := []rune(text); strings.HasSuffix(text, want) && len(name) <= len(want)+2 {
				styled = append(styled, string(name[0]))
			}
		}
		if len(styled) != 2 || styled[0] != styled[1] {
			t.Errorf("%s has the class %s with the symbols %q, want one symbol in both places", want, class, styled)
		}
	}
}

func TestTheBusiestObjectsComeFirstAndCanBeSearched(t *testing.T) {
	c, m := &cluster{Tracker: changes.New()}, &Model{}
	for i, name := range []string{"job", "job", "web", "web", "web", "web", "web"} {
		c.write(t, name, "by-"+name, i)
	}
	s := c.Summary(0)
	s.Origin.Live = true
	m.Show(s)
	for query, want := range map[string]string{"": "web job", "BY-JOB ": "job", "replicas": "web job", "nothing": ""} {
		m.Update("search", query, 0)
		var got []string
		for _, row := range texts(m, "en", "c-object") {
			got = append(got, strings.Fields(row)[1])
		}
		if strings.Join(got, " ") != want {
			t.Errorf("the search %q shows %q, want %q", query, got, want)
		}
	}
}

func TestTheScreenSaysWhatItWaitsFor(t *testing.T) {
	m := &Model{}
	m.Show(&changes.Summary{Origin: changes.Origin{Live: true, Resources: map[string]string{"/Pod": "pods"}}})
	wantText(t, m, "c-waiting", "pods")
}

func TestSelectingAnObjectWithANoteKeepsTheWarningInTheHeadline(t *testing.T) {
	c, m := fight(t)
	s := c.Summary(0)
	cart := slices.IndexFunc(s.Rows, func(row changes.Row) bool { return row.Object.Name == "cart" })
	m.Update("object", fmt.Sprint(s.Rows[cart].ID), 0)
	s = c.Summary(m.Object())
	note := s.Findings[0]
	note.Severity, note.Writers, note.Object, note.ObjectID = evidence.Note, []string{"helm", "kubectl"}, s.Rows[cart].Object, s.Rows[cart].ID
	s.Findings, s.Rows[cart].Finding = append(s.Findings, note), note.ID()
	m.Show(s)
	if f := m.selectedFinding(); f == nil || f.Severity != evidence.Note {
		t.Fatalf("the selected finding is %+v", f)
	}
	wantText(t, m, "h1", "keep overwriting spec.replicas of Deployment shop/web.")
}

// twoFights returns a summary in which the object web has two fights. Each has a chain, and cart has the second one too.
func twoFights() *changes.Summary {
	ref := func(name string) changes.Ref { return changes.Ref{Kind: "Widget", Name: name} }
	fight := func(path string, writers []string, objects ...changes.Ref) changes.Finding {
		return changes.Finding{Kind: changes.KindFight, Severity: "warning", Object: objects[0], Objects: objects, Paths: []string{path}, Writers: writers,
			Cascade: []changes.Link{{Object: objects[0], Change: "cycle"}, {Object: ref("effect"), Change: "updated"}}}
	}
	s := &changes.Summary{Findings: []changes.Finding{fight("a", []string{"w", "x"}, ref("web")), fight("b", []string{"y", "z"}, ref("cart"), ref("web"))}}
	writers := []changes.Count{{Name: "w", N: 1}, {Name: "x", N: 1}, {Name: "y", N: 1}, {Name: "z", N: 1}}
	for i, name := range []string{"other", "cart", "web"} {
		s.Rows = append(s.Rows, changes.Row{ID: i + 1, Object: ref(name), Changes: 4, Writers: writers, Finding: s.Findings[0].ID()})
	}
	s.Rows[0].Finding, s.Rows[0].Changes = "", 100
	return s
}

func TestAFightWithAChainOpensOnTheGraphAndLeadsIt(t *testing.T) {
	m := &Model{}
	if m.Show(twoFights()); m.shownTab() != graphTab || m.summary.Rows[0].Object.Name != "web" {
		t.Errorf("the tab is %q, and the rows are %v", m.shownTab(), m.summary.Rows)
	}
	m.Update("finding", m.summary.Findings[1].ID(), 0)
	m.Show(twoFights())
	if got := texts(m, "en", "c-writer"); !strings.HasSuffix(got[0], "y") || !strings.HasSuffix(got[1], "z") {
		t.Errorf("the writers are %q", got)
	}
	m.Update("object", "1", 0) // the rows must not move under the pointer
	m.Show(twoFights())
	wantText(t, m, "c-object", "Widget cart4|Widget web4|Widget other100")
}

func TestALinkTellsTwoFindingsOfOneKindApart(t *testing.T) {
	for _, f := range twoFights().Findings {
		sender, reader := &Model{}, &Model{}
		sender.Show(twoFights())
		sender.Update("finding", f.ID(), 0)
		reader.Show(twoFights())
		if reader.Apply(sender.Subject("en", "file").InCut); reader.Shared().ID() != f.ID() {
			t.Errorf("the link to %s opens %s", f.ID(), reader.Shared().ID())
		}
	}
}

func TestTheDemoSaysThatFindingsTakeTime(t *testing.T) {
	m := &Model{}
	m.Show(&changes.Summary{Origin: changes.Origin{Bugs: map[string]bool{"cascade": true}}})
	wantText(t, m, "p", "within 30 s")
}

func TestRecentDeletionsAreNamedOnceWithOrWithoutFindings(t *testing.T) {
	for _, s := range []*changes.Summary{twoFights(), {}} {
		s.Deleting, s.DeletingObjects = 1, []changes.Ref{{Kind: "Widget", Name: "old"}}
		m := &Model{}
		m.Show(s)
		if all := texts(m, "en", "c-root")[0]; strings.Count(all, "Widget old is still being deleted") != 1 {
			t.Errorf("with %d findings, the page says %s", len(s.Findings), all)
		}
	}
}

func TestACardCanBreakAPathBetweenItsParts(t *testing.T) {
	s, m := twoFights(), &Model{}
	s.Findings[0].Paths = []string{"metadata.annotations[example.com/last-sync]"}
	m.Show(s)
	if wantText(t, m, "v-finding", "Fight over "+s.Findings[0].Paths[0]); len(texts(m, "en", "wbr")) != 2 {
		t.Errorf("the title can break in %d places, want before [ and after /", len(texts(m, "en", "wbr")))
	}
}

func TestALongWriterHasTwoLinesAndKeepsItsEnd(t *testing.T) {
	for name, wraps := range map[string]int{"gitops-controller": 0, "cert-manager-certificates-readiness": 1} {
		m := &Model{}
		m.Show(&changes.Summary{Rows: []changes.Row{{ID: 1, Changes: 1, Writers: []changes.Count{{Name: name, N: 1}}}}})
		wantText(t, m, "c-writer", name)
		if page := m.View(Env{Lang: "en", Diagram: func(changes.Ref) string { return "" }}).HTML(); strings.Count(page, "data-wrap") != wraps {
			t.Errorf("%s: want %d boxes with two lines in %s", name, wraps, page)
		}
	}
}

func TestAFightWithSeveralEffectsOpensOnItsChain(t *testing.T) {
	s, m := twoFights(), &Model{}
	s.Findings[0].Cascade = append(s.Findings[0].Cascade, changes.Link{Change: "updated"})
	if m.Show(s); m.shownTab() != evidenceTab {
		t.Errorf("the tab is %q", m.shownTab())
	}
}

func TestAQuietScreenListsWhatWasSetAside(t *testing.T) {
	c, m := &cluster{Tracker: changes.New()}, &Model{}
	for i := range 12 {
		c.write(t, "web", "kube-controller-manager", i)
	}
	m.Show(c.Summary(0))
	const want = "Kubernetes responds to other changes.Deployment shop/web · spec.replicas · kube-controller-manager · 11 changes"
	if got := texts(m, "en", "c-aside"); len(got) != 1 || !strings.HasSuffix(got[0], want) {
		t.Errorf("got %q", got)
	}
}

// waitingPods returns the summary of Pods whose container waits for a reason.
func waitingPods(t *testing.T, reason string, names ...string) *changes.Summary {
	tracker := changes.New()
	for _, name := range names {
		raw := fmt.Sprintf(`{"metadata":{"name":%q,"namespace":"shop"},
			"status":{"containerStatuses":[{"name":"app","restartCount":5,"state":{"waiting":{"reason":%q}}}]}}`, name, reason)
		object, err := changes.ParseObject([]byte(raw), changes.Type{APIVersion: "v1", Kind: "Pod"})
		if err != nil {
			t.Fatal(err)
		}
		tracker.Add(changes.Event{Type: changes.TypeModified, At: time.Unix(1, 0), Object: object})
	}
	return tracker.Summary(0)
}

func TestAReportedProblemLeadsAScreenWithoutWarnings(t *testing.T) {
	m := &Model{}
	m.Show(waitingPods(t, "ErrImagePull", "web"))
	const reason = "Container app of Pod shop/web could not start: ErrImagePull."
	wantText(t, m, "h1", "No warnings, but an object reports a problem. "+reason)
	wantText(t, m, "c-aside", reason)
}

func TestOnlyTheDemoCrashesOnPurpose(t *testing.T) {
	for _, demo := range []bool{true, false} {
		m, s := &Model{}, waitingPods(t, "CrashLoopBackOff", "recommender")
		s.Origin.Demo = demo
		m.Show(s)
		if got := fmt.Sprint(texts(m, "en", "v-notice")); strings.Contains(got, "on purpose") != demo {
			t.Errorf("demo is %t, and the notices are %s", demo, got)
		}
	}
}

func TestALinkFindsItsFindingInTheWatchAndInACut(t *testing.T) {
	whole := waitingPods(t, "CrashLoopBackOff", "cart", "web")
	for _, s := range []*changes.Summary{whole, waitingPods(t, "CrashLoopBackOff", "web")} {
		m := &Model{}
		m.Show(s)
		if f := m.named(whole.Findings[1].ID()); f == nil || f.Object.Name != "web" {
			t.Errorf("got %+v", f)
		}
	}
}
