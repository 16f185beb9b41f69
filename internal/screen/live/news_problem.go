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

// problemsOfTheView drops the problems of workloads that have no row, such as a StatefulSet's Pod among Deployments.
// It moves that of the selected workload to the front.
func (n *narrator) problemsOfTheView(all []history.Problem) []history.Problem {
	if len(n.live.troubledKinds()) == 0 { // otherwise the objects may be all that the view can show
		all = slices.DeleteFunc(all, history.Problem.HasForeignOwner)
	}
	if at := slices.IndexFunc(all, n.isSelected); at > 0 {
		return slices.Concat(all[at:at+1], all[:at], all[at+1:])
	}
	return all
}

func (n *narrator) isSelected(p history.Problem) bool {
	return p.Top != "" && p.Top == n.live.selectedRow()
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
	isRecent := !n.news.isQuiet() && (isPartOf(first, story) || n.isOnlyFailureNews())
	return first, !first.HasEnded() || isRecent && !isTold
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

// problemLine names a problem, and the change beside it, which can be empty. It counts the other problems, and gives
// the command that explains this one, as far as there is room.
func (n *narrator) problemLine(p history.Problem, change string, story history.Story) string {
	w, why := n.live.words(), n.live.whyLine(p.Informer, p.Key)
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
		return n.withOthers(n.join(lead, strings.ReplaceAll(change, "**", "")), why)
	}
	after := func(naming history.Naming) string {
		return n.join(change, n.t("live.failing.sentence", "news", w.Problem(p, naming)))
	}
	if !isOwn {
		return n.withOthers(after(history.ByName), why)
	}
	// The change has named the workload, and the command names the object.
	if line := n.join(after(history.ByCount), n.othersLine(n.news.Problems[1:]), why); why != "" && n.fits(line) {
		return line
	}
	if line := after(history.ByObject); n.fits(line) {
		return n.withOthers(line, "")
	}
	return n.withOthers(after(history.ByCount), "")
}

// withOthers appends the problems after the first one to a line, and then a command, as far as there is room.
// A failure must not hide that another workload is stuck, so that one is named too.
func (n *narrator) withOthers(line, command string) string {
	first, others := n.news.Problems[0], n.news.Problems[1:]
	if n.isSelected(first) { // its command matters more than the count
		if whole := n.join(line, n.othersLine(others), command); n.fits(whole) {
			return whole
		}
		return n.fit(line, command)
	}
	at := slices.IndexFunc(others, func(p history.Problem) bool { return !p.IsFailing && !p.IsOutside() })
	if first.IsFailing && at >= 0 {
		named := n.join(line, n.t("live.failing.sentence", "news", n.live.words().Problem(others[at], history.ByName)))
		if named = n.join(named, n.othersLine(slices.Concat(others[:at], others[at+1:]))); n.fits(named) {
			return n.fit(named, command)
		}
	}
	return n.fit(line, n.othersLine(others), command)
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
func (n *narrator) endedLine() string {
	objects := 0
	for _, p := range n.news.Problems {
		objects += p.Alike
	}
	return n.countLine("live.failing.all", objects)
}

func (n *narrator) countLine(message string, count int) string {
	if count == 0 {
		return ""
	}
	return n.t(message, "n", draw.Number(count))
}
