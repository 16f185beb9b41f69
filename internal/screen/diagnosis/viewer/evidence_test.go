package viewer

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// nodes returns the elements with a name, or with a class if name starts with a dot.
func (u *user) nodes(name string) []*dom.Node {
	return slices.DeleteFunc(flatten(u.view()), func(n *dom.Node) bool {
		return n.Tag() != name && !slices.Contains(strings.Fields(attr(n, "class")), strings.TrimPrefix(name, "."))
	})
}

func (u *user) lacks(texts ...string) {
	u.Helper()
	for _, text := range texts {
		if page := words(u.view()); strings.Contains(page, text) {
			u.Fatalf("the page has %q:\n%s", text, page)
		}
	}
}

func TestEveryWarningOfTheSampleShowsItsBug(t *testing.T) {
	u, warnings := open(t, sample(t)), 0
	for i, f := range u.m.findings {
		if f.Severity != analysis.Warning {
			continue
		}
		warnings++
		u.send("finding", strconv.Itoa(i))
		if !slices.ContainsFunc(u.nodes("mark"), func(n *dom.Node) bool { return strings.Contains(words(n), "// BUG "+string(f.Kind)) }) {
			t.Errorf("%s marks no line with its bug:\n%s", f.Kind, words(u.view()))
		}
	}
	if warnings < 2 {
		t.Errorf("the sample has %d warnings", warnings)
	}
}

func TestStepsThroughOccurrences(t *testing.T) {
	u := visit(t, "rec=sample&finding=stale-read.duplicate&occurrence=1").stream(sample(t), "loaded")
	f, other := u.m.currentFinding(), open(t, sample(t))
	for i, o := range f.Occurrences {
		u.sees("How to fix it", " "+strconv.Itoa(i+1)+" of "+strconv.Itoa(len(f.Occurrences)), u.m.a.Rec.Text(u.m.a.Writes[o.Write].Object))
		other.m.Navigate(u.m.Link())
		if u.m.reconcile != o.Reconcile || other.m.occurrence.Write != o.Write {
			t.Fatalf("occurrence %d is not selected, or %v does not restore it", i+1, u.m.Link())
		}
		u.send("press", "ArrowRight")
	}
	u.click("Why did reconcile")
	u.sees("What it did")
	for _, tab := range []string{"List Pod", "Open the informer and queue", "Overview", "Findings"} {
		u.click(tab)
		if len(u.nodes(".v-finding")) == 0 || u.m.currentFinding() != f {
			t.Errorf("the tab %s loses the findings", tab)
		}
	}
}

func TestAReleasedLinkToAFindingsReconcileOpensTheTimeline(t *testing.T) {
	u := open(t, sample(t))
	u.click("Timeline")
	l := u.m.Link()
	if other := visit(t, l.String()).stream(sample(t), "loaded"); l.Tab != "" || other.m.tab != timelineTab || other.m.currentFinding() == nil {
		t.Errorf("%v opens the tab %q", l, other.m.tab)
	}
	visit(t, "rec=sample&finding=99").stream(sample(t), "loaded").sees("not in this recording")
}

func TestSearchFindsWhatReconcilesDid(t *testing.T) {
	u := open(t, sample(t))
	a := u.m.a
	loop := u.m.findings[slices.IndexFunc(u.m.findings, func(f analysis.Finding) bool { return f.Kind == "hot-loop" })]
	for query, want := range map[string]string{"409": "409", "error": "rror", "LastSyncTime": "Update Website", a.Site(loop.Site): a.Site(loop.Site)} {
		u.send("search", query)
		u.sees("match")
		for range min(5, len(u.m.matches)) {
			if did := words(u.nodes(".v-why")[0]); !strings.Contains(did, want) && !strings.Contains(did, "409") {
				t.Errorf("%s selects a reconcile without %q: %s", query, want, did)
			}
			u.send("next-match", "1")
		}
	}
	u.send("search", a.Site(loop.Site)+"0")
	u.sees("No keys found")
}

func TestATriggerMarksItsReconciles(t *testing.T) {
	u := open(t, sample(t))
	for i, trigger := range u.m.controllerTriggers() {
		if u.send("trigger", strconv.Itoa(i)); len(u.m.matches) != trigger.Count || u.m.reconcile != u.m.matches[0] {
			t.Errorf("%+v marks %d reconciles", trigger, len(u.m.matches))
		}
	}
	if u.click("Show all keys"); u.m.filtered() {
		t.Error("the filter stays")
	}
}

func TestHoverNamesAWrite(t *testing.T) {
	u := open(t, sample(t))
	u.click("Timeline")
	w := u.m.a.Writes[u.m.a.WritesOf(u.m.reconcile)[0]]
	x := float64((u.m.a.At(w.Sent)+u.m.a.At(w.Answered))/2-u.m.from) / float64(u.m.to-u.m.from)
	move := Msg{Action: "hover", Value: strconv.Itoa(int(u.m.key)), X: x, Y: .1}
	if u.m.Update(move) != Redraw || u.m.Update(move) != 0 || !strings.Contains(words(u.nodes(".v-tip")[0]), u.m.a.Site(w.Site)) {
		t.Errorf("want one redraw with the write's line:\n%s", words(u.view()))
	}
	if u.send("hover", ""); len(u.nodes(".v-tip")) != 0 {
		t.Error("the tooltip stays")
	}
}

func TestAsksTheServerForSource(t *testing.T) {
	data := encode(t, synthetic.Workload(20000))
	open(t, data).sees("export with")
	u := visit(t, "rec=server").stream(data, "loaded")
	for _, notice := range []string{excerpt.Changed, ""} {
		u.m.sources = sources{}
		for _, n := range u.nodes("data") {
			var q excerpt.Query
			if err := json.Unmarshal([]byte(attr(n, "value")), &q); err != nil {
				t.Fatal(err)
			}
			e := trace.Excerpt{Frame: q.Frame, Notice: notice}
			if notice == "" {
				e.First, e.Lines = q.Frame.Line, []string{"\tsave(\x1b<b>)"}
			}
			answer, _ := json.Marshal(e)
			u.send("source", string(answer))
		}
		if len(u.nodes("data")) != 0 {
			t.Error("the view asks again")
		}
		if notice == "" {
			u.sees("save(‹U+001B›<b>)")
		} else {
			u.sees("differs from the recorded build")
		}
	}
}

func TestARecordingOnAnotherSiteNeedsConsent(t *testing.T) {
	for source, want := range map[string]string{
		"bug.jsonl.gz": "https://docs.example/app/bug.jsonl.gz", "https://other.example/a.gz": "ask", "//other.example/a.gz": "ask", "http://docs.example/a.gz": "ask",
		"javascript:a.b": "", "https://me:pw@docs.example/a.gz": "", "file:///etc/a.gz": "",
	} {
		u := &user{T: t, m: New(), lang: "en"}
		u.m.Base = "https://docs.example/app/"
		loads := u.m.Navigate(link.Link{Source: source, Finding: "1"})&Load != 0
		_, address := u.m.Stream("web/")
		switch want {
		case "":
			if u.sees("not a valid file URL"); loads || u.send("agree-recording", "")&Load != 0 {
				t.Errorf("%s is fetched", source)
			}
		case "ask":
			if u.sees("from another site"); loads || u.click("Load file")&Load == 0 {
				t.Errorf("%s: want a load only after consent", source)
			}
			if u.m.Navigate(link.Link{Source: source + "2"})&Load != 0 {
				t.Errorf("consent to %s covers another file", source)
			}
		default:
			if !loads || address != want {
				t.Errorf("%s is fetched from %q", source, address)
			}
		}
	}
}

func TestSharesAFindingOrAReconcile(t *testing.T) {
	u := visit(t, "rec=sample&finding=stale-read.duplicate&occurrence=2").stream(sample(t), "loaded")
	pod := u.m.a.Rec.Text(u.m.a.Writes[u.m.occurrence.Write].Object)
	if markdown := attr(u.nodes(".v-sharing")[0].Children()[0], "data-copy"); !strings.Contains(markdown, "sequenceDiagram") || !strings.Contains(markdown, pod) {
		t.Errorf("the Markdown lacks the selected occurrence:\n%s", markdown)
	}
	for _, tab := range []string{"Findings", "Timeline"} {
		u.click(tab)
		subject := u.m.Subject("en")
		embed := visit(t, subject.Link.String()).stream(sample(t), "loaded")
		embed.embed = true
		if embed.m.reconcile != u.m.reconcile || embed.m.tab != u.m.tab {
			t.Errorf("%s: the embed shows %v, want %v", tab, embed.m.Link(), u.m.Link())
		}
		embed.sees(pod, "Open in Informerscope")
		embed.lacks("Timeline ‹", "What triggered")

		for _, withSource := range []bool{false, true} {
			part, err := u.m.Cut("en", withSource)
			if err != nil || len(part.Recording) > len(sample(t))*3/4 || bytes.Contains(part.Recording, []byte("// BUG stale-read")) != withSource {
				t.Fatalf("%s, source %t: %v, or the cut is large or has the wrong source", tab, withSource, err)
			}
			subject.InCut.Source = "sample"
			if opened := visit(t, subject.InCut.String()).stream(part.Recording, "loaded"); opened.m.missing || opened.m.tab != u.m.tab {
				t.Errorf("%s: the cut does not show %v", tab, subject.InCut)
			}
		}
	}
}

func TestThePipelineOpensInsideTheStepView(t *testing.T) {
	u := visit(t, "rec=sample&ctrl=website&item=shop/web&tab=pipeline&cache=2").stream(sample(t), "loaded")
	for _, step := range [][2]string{{"pipeline", "‹ Whole control loop"}, {"loop", "Open the informer and queue"}, {"pipeline", "Findings"}} {
		tabs := u.nodes(".v-tab")
		if got := u.m.Link().Tab; got != step[0] || len(tabs) != 5 || words(tabs[0]) != "Graph" || attr(tabs[0], "aria-pressed") != "true" {
			t.Fatalf("the link has tab=%s, want %s under the tab Graph", got, step[0])
		}
		u.click(step[1])
	}
}

func TestACaseHidesItsFindingUntilItIsAnswered(t *testing.T) {
	for _, c := range cases {
		data := shipped(t, c.source)
		for choice, kind := range c.choices {
			u := visit(t, "rec="+c.source+"&finding=1&tab=evidence").stream(data, "loaded")
			for _, tab := range []string{"Timeline", "Overview"} {
				u.click(tab)
				u.sees("diagnose this controller")
				u.lacks("How to fix it", "// BUG", "warning", "Findings")
			}
			u.send("press", strconv.Itoa(choice+1))
			if f := u.m.currentFinding(); f == nil || string(f.Kind) != c.kind || f.Severity != analysis.Warning {
				t.Fatalf("%s: the answer is %+v", c.source, f)
			}
			u.sees("How to fix it", "// BUG "+c.kind, map[bool]string{true: "Correct", false: "Incorrect"}[kind == c.kind])
			u.lacks("context canceled") // a case ends before its controller shuts down
			if kind != c.kind && slices.ContainsFunc(u.m.findings, func(f analysis.Finding) bool { return string(f.Kind) == kind && f.Severity == analysis.Warning }) {
				t.Errorf("%s: the wrong choice %s is true too", c.source, kind)
			}
			if c.kind == "stuck-worker" {
				u.lacks("AddRateLimited") // its reconcile never returns
			}
			if kind != c.kind {
				u.click("Try again")
				u.sees("diagnose this controller")
				u.lacks("How to fix it", "Findings")
			}
		}
	}
}
