package live

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/history"
)

// This file puts what is failing or stuck into the headline.

// isPartOf reports whether a problem belongs to the workload that a story is about.
func isPartOf(p history.Problem, story history.Story) bool {
	if story.Plot == history.NoPlot {
		return false
	}
	isSubject := p.Informer == story.Subject.Informer && p.Key == story.Subject.Key
	return isSubject || p.Top != "" && p.Top == story.Subject.Top
}

// hasProblem reports whether the workload of a story is failing or stuck.
func (n *narrator) hasProblem(story history.Story) bool {
	return slices.ContainsFunc(n.news.Problems, func(p history.Problem) bool { return !p.HasEnded() && isPartOf(p, story) })
}

// problemToName returns the problem that the headline names beside a story, if there is one.
func (n *narrator) problemToName(story history.Story) (_ history.Problem, ok bool) {
	if len(n.news.Problems) == 0 {
		return history.Problem{}, false
	}
	first := n.news.Problems[0]
	// A failed Pod or Job stays for days, so it is news only when it happens. The story of a Job says so itself.
	isTold := story.Plot == history.Run && story.Subject.Facts.State == health.Failing
	if first.HasEnded() {
		isRecent := first.IsNews && (isPartOf(first, story) || n.isOnlyFailureNews())
		return first, isRecent && !isTold
	}
	return first, !isTold || !isPartOf(first, story)
}

// isOnlyFailureNews reports whether the latest events say no more than that an object is failing.
func (n *narrator) isOnlyFailureNews() bool {
	b := n.news.burst
	if n.news.isQuiet() || b.Story.Plot != history.NoPlot {
		return false
	}
	isChurn := len(b.Owners) == 0 && b.Unowned.Added+b.Unowned.Deleted+b.Deleting == 0
	hasJustFailed := b.Latest.Facts.State == health.Failing && b.Latest.Type != trace.WatchDeleted
	wasFailing := b.Latest.Was != nil && b.Latest.Was.State == health.Failing
	return hasJustFailed && (isChurn || !wasFailing)
}

// isUnrelatedNews reports whether the latest events are about an object that belongs to none of the workloads.
func (n *narrator) isUnrelatedNews() bool {
	b := n.news.burst
	return !n.news.isQuiet() && b.Story.Plot == history.NoPlot && b.Latest.HasNoKey()
}

// hint offers the command that explains a problem. The zero value offers none.
type hint struct{ plain, named string }

// after returns the hint that follows the problem and then some sentences. If those are about other objects, the hint
// says which one it is for.
func (h hint) after(others ...string) string {
	if strings.Join(others, "") == "" {
		return h.plain
	}
	return h.named
}

func (n *narrator) hintFor(p history.Problem) hint {
	command := n.live.commandSpan(history.Why(p.Informer, p.Key))
	if command == "" {
		return hint{}
	}
	h := hint{plain: n.live.whyLine(p.Informer, p.Key)}
	name := n.live.words().Of(p.Informer).Name(p.Key)
	if p.Top != "" {
		name = n.live.words().Of(n.log.Informers[0]).Name(p.Top)
	}
	h.named = n.t(n.live.whyMessage()+".named", "name", name, "command", command)
	return h
}

// problemLine names a problem, and the change beside it, which can be empty. It counts the other problems, and gives
// the command that explains this one, as far as there is room.
func (n *narrator) problemLine(p history.Problem, change string, story history.Story) string {
	w, why := n.live.words(), n.hintFor(p)
	isOwn := isPartOf(p, story)
	isNewElsewhere := !isOwn && p.Age > 0 && p.Age < history.QuietAfter
	if n.isOnlyFailureNews() { // those events are the problem's own
		change = ""
		if rollout := n.news.Rollout; rollout.Plot != history.NoPlot {
			change = w.Tell(rollout)
		}
	}
	// withOthers mentions a rollout that is failing or stuck, so it must not also read as a healthy one.
	isHalted := story.Plot == history.Rollout && !isOwn && n.hasProblem(story)
	if isHalted {
		change = ""
	}
	// The problem leads, unless it is older than the events that are on the screen.
	isLatest := n.news.isQuiet() || n.isOnlyFailureNews() || isNewElsewhere
	if isLatest || isHalted || n.isUnrelatedNews() {
		lead := n.t("live.news.sentence", "news", w.Problem(p, history.ByWorkload))
		if n.isUnrelatedNews() && story.Plot == history.NoPlot { // it must not take the room of the other problems
			change = ""
		}
		return n.withOthers(n.join(lead, strings.ReplaceAll(change, "**", "")), why, change)
	}
	after := func(naming history.Naming) string {
		return n.join(change, n.t("live.failing.sentence", "news", w.Problem(p, naming)))
	}
	if !isOwn {
		return n.withOthers(after(history.ByName), why, "")
	}
	// The change has named the workload, and the command names the object.
	others := n.othersLine(n.news.Problems[1:])
	if line := n.join(after(history.ByCount), others, why.after(others)); why.plain != "" && n.fits(line) {
		return line
	}
	if line := after(history.ByObject); n.fits(line) {
		return n.withOthers(line, hint{}, "")
	}
	return n.withOthers(after(history.ByCount), hint{}, "")
}

// withOthers appends the problems after the first one to a line, and then a command, as far as there is room.
// A failure must not hide that another workload is stuck, so that one is named too. change is the part of
// the line that follows the first problem.
func (n *narrator) withOthers(line string, why hint, change string) string {
	first, others := n.news.Problems[0], n.news.Problems[1:]
	at := slices.IndexFunc(others, func(p history.Problem) bool { return !p.IsFailing && !p.IsOutside() })
	if first.IsFailing && at >= 0 {
		named := n.join(line, n.t("live.failing.sentence", "news", n.live.words().Problem(others[at], history.ByName)))
		if named = n.join(named, n.othersLine(slices.Concat(others[:at], others[at+1:]))); n.fits(named) {
			return n.fit(named, why.named)
		}
	}
	count := n.othersLine(others)
	return n.fit(line, count, why.after(change, count))
}

// othersLine counts those of some problems that are current.
func (n *narrator) othersLine(others []history.Problem) string {
	failing, stuck := 0, 0
	for _, p := range others {
		switch {
		// Other Pods would be taken for more workloads.
		case p.HasEnded(), p.IsOutside() != n.news.Problems[0].IsOutside():
		case p.IsFailing:
			failing += p.Count()
		default:
			stuck += p.Count()
		}
	}
	return n.join(n.countLine("live.failing.more", failing), n.countLine("live.stuck.more", stuck))
}

// endedLine counts the problems of a view that has no current one.
func (n *narrator) endedLine() string { return n.countLine("live.failing.all", n.news.Failed) }

func (n *narrator) countLine(message string, count int) string {
	if count == 0 {
		return ""
	}
	return n.t(message, "n", draw.Number(count))
}
