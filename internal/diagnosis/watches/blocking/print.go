package blocking

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/text"
)

// shownGaps is how many gaps an answer shows unless it shows all.
const shownGaps = 4

// Line is one line of an answer, for a terminal or a screen.
type Line struct {
	Indent int // 0 is a heading
	Text   string
	Object changes.Ref // an object that the line names and that was read, or zero
	Folded bool        // the line counts what was left out
	Note   bool        // the line has no indent, but is not a heading
	Cause  bool        // the line is about the object to look at first
}

// Print writes an answer.
func Print(page *report.Page, lines []Line) {
	for _, l := range lines {
		if l.Indent == 0 {
			page.Line(0, "")
		}
		if l.Folded {
			l.Text += " (--all)"
		}
		page.Line(l.Indent, l.Text)
	}
}

// Lines puts the story into words. If now is zero, it gives times instead of ages.
func (s *Story) Lines(lang string, now time.Time, all bool) []Line {
	p := newPrinter(lang, now, all)
	p.inFile = slices.Contains(s.Gaps, Gap{Kind: GapFile})
	p.verdict(s)
	p.related(s)
	p.gaps(s.Gaps)
	return p.lines
}

// related writes the owners and the tree. For an object without a problem, it writes only those that have one.
func (p *printer) related(s *Story) {
	p.onlyProblems = s.isOrdinary() && !p.all
	start := len(p.lines)
	p.line(0, p.say("related"))
	isSaid := len(s.Owners) == 1 && p.listed[s.Owners[0].Object]
	if !isSaid && (!p.onlyProblems || slices.ContainsFunc(s.Owners, isSuspectOwner)) {
		for _, owner := range s.Owners {
			p.owner(owner, 1+owner.level)
		}
	}
	p.below(s.Node, 1)
	if !slices.ContainsFunc(p.lines[start+1:], func(l Line) bool { return !l.Folded }) {
		p.lines = p.lines[:start]
	}
}

func (p *printer) owner(owner State, indent int) {
	p.listed[owner.Object] = true
	if owner.Missing != "" {
		p.line(indent, p.say("owner."+string(owner.Missing), "object", owner.Object.String()))
		return
	}
	p.link(indent, owner.Object, explain.Join(p.say("owner", "object", owner.Object.String()), p.summary(owner)))
}

func isSuspectOwner(owner State) bool {
	return owner.isAbsent() || owner.lead().Strength >= conventions.Reason
}

type printer struct {
	lang   string
	now    time.Time
	all    bool
	inFile bool
	// onlyProblems leaves the related objects that look fine out of the tree.
	onlyProblems bool
	blocker      changes.Ref // the object to look at first
	lines        []Line
	said         []string             // the gists of the messages so far
	listed       map[changes.Ref]bool // the objects in the tree so far
}

func newPrinter(lang string, now time.Time, all bool) *printer {
	return &printer{lang: lang, now: now, all: all, listed: map[changes.Ref]bool{}}
}

func (p *printer) say(key string, args ...string) string {
	return text.In(p.lang, "state."+key, args...)
}

func (p *printer) count(key string, n int) string { return p.say(key, "n", explain.Count(n)) }

func (p *printer) line(indent int, s string) { p.link(indent, changes.Ref{}, s) }

func (p *printer) link(indent int, to changes.Ref, s string) {
	if s != "" {
		p.lines = append(p.lines, Line{Indent: indent, Text: s, Object: to})
	}
}

func (p *printer) fold(indent int, key string, n int) {
	if n > 0 {
		p.lines = append(p.lines, Line{Indent: indent, Text: p.count(key, n), Folded: !p.all})
	}
}

// limit returns how many of n items to show.
func (p *printer) limit(n, most int) int {
	if p.all {
		return n
	}
	return min(n, most)
}

func (p *printer) some(indent, n, most int, write func(i int)) {
	for i := range p.limit(n, most) {
		write(i)
	}
	p.fold(indent, "folded", n-p.limit(n, most))
}

func (p *printer) names(refs []changes.Ref, most int) string {
	var names []string
	for _, ref := range refs {
		names = append(names, ref.String())
	}
	return p.list(names, most)
}

func (p *printer) list(names []string, most int) string {
	shown := p.limit(len(names), most)
	list := strings.Join(names[:shown], ", ")
	if shown < len(names) {
		return p.say("and", "list", list, "n", explain.Count(len(names)-shown))
	}
	return list
}

func (p *printer) gaps(gaps []Gap) {
	if len(gaps) == 1 && gaps[0].Kind == GapFile {
		p.lines = append(p.lines, Line{Text: p.say("gaps.file"), Note: true})
		return
	}
	if len(gaps) > 0 {
		p.line(0, p.say("gaps"))
	}
	p.some(1, len(gaps), shownGaps, func(i int) {
		p.line(1, p.say("gap."+gaps[i].Kind, "what", gaps[i].What, "detail", gaps[i].Detail))
	})
}
