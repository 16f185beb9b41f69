package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/text"
)

// Limits of a story without Report.All.
const (
	maxEvents           = 12
	maxRow              = 120 // bytes of an event on one line
	maxStoryActions     = 5
	maxOthers           = 5
	maxFailures         = 3
	maxTestStories      = 2
	maxStoryControllers = 2
)

// Teller returns the stories of the recording. Set Lang before the first call.
func (r *Report) Teller() *story.Teller {
	if r.teller == nil {
		r.teller = story.New(r.analyses(), r.Lang)
		if r.All {
			r.teller.ShowAll()
		}
	}
	return r.teller
}

func (r *Report) process(a *analysis.Analysis) *Process {
	return r.Processes[slices.IndexFunc(r.Processes, func(p *Process) bool { return p.Analysis == a })]
}

func (p *Page) tell(key string, args ...string) string { return text.In(p.lang, "story."+key, args...) }

// stories returns the brief stories of the objects that a resolved question can mean, most likely first.
func (r *Report) stories(q Question, processes []*Process) (list []*story.Story) {
	t := r.Teller()
	t.Focus = func(a *analysis.Analysis, c analysis.ControllerID) bool {
		return q.Controller == "" || slices.Contains(r.process(a).ControllersNamed(q.Controller), c)
	}
	ofKeys := map[story.Object]bool{}
	for _, p := range processes {
		for _, k := range p.KeysOf(q) {
			ofKeys[t.ObjectOfKey(p.Analysis, k)] = true
		}
	}
	meant := func(o story.Object) bool {
		named := o.Key == q.Key && (q.kind == "" || MeansKind(q.kind, t.Kind(o), o.Resource))
		// A test often gives an object the name of its namespace, and only the object is reconciled.
		namesake := len(ofKeys) == 0 && q.kind+q.Controller == "" && o.Key == q.Key+"/"+q.Key && t.Brief(o, story.End).Last.Process != nil
		return ofKeys[o] || namesake || named && (q.Controller == "" || len(ofKeys) == 0)
	}
	for _, o := range t.Objects(meant) {
		if o.First.Recorded() {
			list = append(list, t.Brief(o, story.End))
		}
	}
	story.Rank(list)
	return list
}

// whyCommand returns the command that tells a story.
func (r *Report) whyCommand(s *story.Story, more ...string) string {
	args := []string{"why", r.Path, s.Key}
	if s.Kind != "" {
		args[2] = strings.ToLower(s.Kind) + "/" + s.Key
	}
	twins := r.Teller().Objects(func(o story.Object) bool { return o.Key == s.Key && o.Resource == s.Resource && o.First != s.First })
	if len(twins) > 0 && s.Last.Process != nil {
		args = append(args, "--process", r.printer(r.process(s.Last.Process), nil).selector())
	}
	if s.Last.Process != nil && (s.Fake != "" || s.Last.Process.IsDirect(s.Last.ID)) && !slices.Contains(more, "--controller") { // each test has its own
		args = append(args, "--controller", r.whichJSON(s.Last).Controller)
	}
	return Command(append(args, more...)...)
}

// headers writes the header of each process that knows one of the objects.
func (r *Report) headers(page *Page, processes []*Process, first *analysis.Analysis) {
	for _, p := range processes {
		if p.FirstPeer == first || p.Analysis == first {
			page.Header(r.printer(p, page).header())
		}
	}
}

// facts writes the headline, the other facts with one line for the state, and the warnings about the object.
func (r *Report) facts(page *Page, s *story.Story) {
	page.Heading(s.Headline)
	facts := slices.DeleteFunc(slices.Clone(s.Facts), func(f story.Fact) bool { return f.InHeadline })
	for i := 0; i < len(facts); i++ {
		f := facts[i]
		for ; i+1 < len(facts) && facts[i+1].Topic == "state"; i++ {
			f.Text = explain.Join(f.Text, facts[i+1].Text)
		}
		page.Line(1, page.tell("fact", "label", f.Label, "fact", f.Text))
	}
	for _, p := range r.Processes {
		keys := r.Teller().Keys(s.Object, p.Analysis)
		for _, f := range p.Found {
			if f.Severity == analysis.Warning && slices.ContainsFunc(f.Affected, func(k analysis.KeyID) bool { return slices.Contains(keys, k) }) {
				r.printer(p, page).warning(f)
			}
		}
	}
}

// story writes the facts, the history and each controller's last reconcile.
func (r *Report) story(page *Page, s *story.Story) {
	s = r.Teller().Tell(s)
	r.facts(page, s)
	r.history(page, page.tell("history"), s.History, maxEvents)
	for i, last := range s.Lasts {
		if i < maxStoryControllers || r.All {
			r.printer(r.process(last.Process), page).lastReconcile(last.ID, s.Until)
		}
	}
}

// history writes about limit events of a story.
func (r *Report) history(page *Page, title string, events []story.Event, limit int) {
	if len(events) > 0 {
		page.Heading(title)
	}
	hidden := 0
	for i, isShown := range story.Shown(events, limit) {
		if !isShown && !r.All {
			hidden++
			continue
		}
		e, repeats := &events[i], ""
		if e.Count > 1 {
			repeats = page.tell("repeats", "n", explain.Count(e.Count), "at", story.Clock(e.Until))
		}
		row := fmt.Sprintf("%8s  %s", story.Clock(e.At), explain.Join(e.Title, repeats))
		if len(row)+len(e.Detail) > maxRow && e.Detail != "" {
			page.Line(1, row)
			page.Line(7, e.Detail)
		} else {
			page.Line(1, explain.Join(row, e.Detail))
		}
	}
	if hidden > 0 {
		page.Line(1, page.count("report.hidden", hidden))
	}
}

// hints writes the commands that show all lines of each controller's last reconcile, and of an earlier one
// if the last only followed it up.
func (r *Report) hints(page *Page, s *story.Story) {
	hint := func(message string, of story.Reconcile) {
		which := r.whichJSON(of)
		args := []string{"--reconcile", fmt.Sprint(which.Reconcile), "--all"}
		if len(r.Teller().Keys(s.Object, of.Process)) > 1 {
			args = append(args, "--controller", which.Controller)
		}
		page.Line(0, page.tell(message, "number", args[1], "command", r.whyCommand(s, args...)))
	}
	for i, last := range s.Lasts {
		hasLines := len(last.Path().Blocks) > 0
		if hasLines || i >= maxStoryControllers {
			hint("hint.last", last)
		}
		if earlier := r.Teller().Earlier(last); hasLines && earlier.Process != nil && earlier != last {
			hint("hint.earlier", earlier)
		}
	}
}

func (p *printer) lastReconcile(id analysis.ReconcileID, until int64) {
	k, message := p.Reconciles[id].Key, "last"
	latest := p.ReconcileAt(k, p.SeqAt(until-p.Offset))
	if latest != id {
		message = "last.complete"
	}
	p.Heading(explain.Join(p.controllerLabel(p.Keys[k].Controller), explain.Safe(p.KeyLabel(k)), p.count("reconciles", int(p.Reconciles[latest].Number))))
	p.Line(1, p.tell(message, "who", p.reconcileTitle(id)))
	if cause := p.FirstCause(id); cause != 0 {
		p.Line(1, p.tell("cause", "cause", p.step(p.x.Cause(cause)[0])))
	}
	actions := p.x.Did(id)
	if hidden := len(actions) - maxStoryActions; hidden > 1 && !p.all { // the last ones led to the result
		p.Line(1, p.count("report.hidden", hidden))
		actions = actions[hidden:]
	}
	for _, action := range actions {
		p.Line(1, action.String())
	}
	p.lines(story.Reconcile{Process: p.Analysis, ID: id})
}

// others writes the headlines of more objects.
func (r *Report) others(page *Page, title string, stories []*story.Story) {
	if len(stories) == 0 {
		return
	}
	page.Heading(title)
	page.Some(1, len(stories), maxOthers, func(i int) { page.Line(1, stories[i].Headline) })
	if stories[0].Until == story.End {
		page.Line(1, page.tell("open", "command", r.whyCommand(stories[0])))
	}
}

// unfinished lists the tests that failed and the objects that are not finished.
func (r *Report) unfinished(page *Page) {
	failures := r.failedTests((*Process).wasOnlyRecorded)
	page.Some(0, len(failures), maxOthers, func(i int) {
		page.Heading(r.Teller().Result(failures[i]))
		page.Line(1, page.tell("open", "command", Command("why", r.Path, "--test", failures[i].Name)))
	})
	stories := r.Teller().Unfinished()
	r.others(page, page.tell("unfinished", "n", explain.Count(len(stories))), stories)
}
