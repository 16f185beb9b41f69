package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

const (
	maxReasons         = 3   // of a finding
	maxHeadlineMessage = 100 // bytes
)

// reasonsOf returns what some objects and the owners of a problem's lead reported while it lasted.
func (t *Tracker) reasonsOf(p *link.Problem, records []*history.Record) []Reason {
	if p.Lead.Is(KindStuck) {
		return nil
	}
	for _, ref := range t.Owners(p.Lead.Object) {
		if owner := t.Find(ref); owner != nil {
			records = append(records, owner)
		}
	}
	from, to := p.Period()
	var all []Reason
	for _, o := range records {
		later := p.Lead.Seen.Ended && o.Reason.At.After(to)
		during := !o.Reason.At.Before(from) && !later
		if o.Reason.Kind != "" && during && !t.isSettled(o) {
			all = append(all, o.Reason)
		}
	}
	// The garbage collector only explains the deletion of the lead's own objects.
	all = slices.DeleteFunc(all, func(r Reason) bool { return r.Kind == history.ReasonCollected && r.Object.Kind != p.Lead.Object.Kind })
	slices.SortStableFunc(all, func(a, b Reason) int {
		return cmp.Or(slices.Index(reasonOrder, a.Kind)-slices.Index(reasonOrder, b.Kind), b.At.Compare(a.At))
	})
	return appendReasons(nil, all...)
}

// reasonOrder lists the most specific kinds of reason first.
var reasonOrder = []string{
	history.ReasonExit, history.ReasonFailed, history.ReasonWaiting, history.ReasonEvicted,
	history.ReasonAdopted, history.ReasonExpired, history.ReasonCondition, history.ReasonCollected,
}

// deletionReasons lists the kinds of reason that say what deleted an object.
var deletionReasons = []string{history.ReasonExpired, history.ReasonCollected, history.ReasonEvicted, history.ReasonAdopted}

// isSettled reports whether an object's reason no longer matters: it comes from a drain, or is a failure of a task
// that has succeeded since.
func (t *Tracker) isSettled(o *history.Record) bool {
	owner := t.Find(o.Owner)
	jobSucceeded := owner != nil && owner.Ref.IsJob() && owner.Life.Succeeded
	podSucceeded := o.Ref.IsPod() && o.Life.Succeeded
	succeeded := jobSucceeded || podSucceeded
	return o.Life.Drained || succeeded && !slices.Contains(deletionReasons, o.Reason.Kind)
}

// gist returns what tells a reason from others. The kubelet alternates between two names for a failed pull.
func gist(r Reason) string {
	return r.Kind + " " + strings.Replace(r.Reason, "ErrImagePull", "ImagePullBackOff", 1)
}

// appendReasons adds one example of each reason that a list lacks.
func appendReasons(list []Reason, more ...Reason) []Reason {
	for _, r := range more {
		known := slices.ContainsFunc(list, func(old Reason) bool { return gist(old) == gist(r) })
		if !known && len(list) < maxReasons {
			list = append(list, r)
		}
	}
	return list
}

func (w Words) reason(r Reason) string {
	quote := cmp.Or(r.Reason, w.Say("reason.unknown"))
	if r.Message != "" {
		quote = w.Say("reason.message", "reason", quote, "message", strings.TrimRight(r.Message, "."))
	}
	return w.Say("reason."+r.Kind, "object", r.Object.String(), "name", r.Name, "reason", quote, "code", r.ExitCode)
}

// Brief words a reason for a headline, which has no room for a long message.
func (w Words) Brief(r Reason) string {
	if len(r.Message) > maxHeadlineMessage {
		r.Message = ""
	}
	return w.reason(r)
}

// addReasons puts the first recorded reason in a finding's headline, which every format shows before the advice. The
// reason's advice comes before or in place of the finding's own.
func (w Words) addReasons(out *evidence.Finding, f Finding) {
	if len(f.Reasons) == 0 {
		return
	}
	first, rest := f.Reasons[0], f.Reasons[1:]
	for _, r := range slices.Backward(rest) {
		out.Detail = w.sentences(w.reason(r), out.Detail)
	}
	if len(first.Message) > maxHeadlineMessage {
		out.Detail = w.sentences(w.Say("reason.long", "message", strings.TrimRight(first.Message, ".")), out.Detail)
	}
	out.Headline = w.sentences(out.Headline, w.Brief(first))
	advice := w.Say("reason."+adviceFor(first)+".advice", "object", first.Object.String(), "name", first.Name)
	// The general advice is for a creator that makes a mistake. This one replaces objects that really fail.
	hasFailed := first.Kind == history.ReasonExit || first.Kind == history.ReasonFailed
	replacesFailed := hasFailed && (f.Kind == KindRecreate || f.Kind == KindPile)
	namesDeleter := slices.Contains(deletionReasons, first.Kind)
	switch {
	case f.Variant == detect.VariantEvicted, f.Variant == detect.VariantDeleting, f.Variant == detect.VariantCollision: // their advice is specific
	case namesDeleter && f.Kind != KindRecreate:
	case namesDeleter, f.Kind == KindRestart, (f.isByKubernetes() || replacesFailed) && !f.isCaused():
		out.Advice = advice
	default:
		out.Advice = w.sentences(advice, out.Advice)
	}
}

// adviceFor returns the name of the advice that fits a reason.
func adviceFor(r Reason) string {
	const killed, terminated = "137", "143" // the exit codes for SIGKILL and SIGTERM
	isExit, hasFailed := r.Kind == history.ReasonExit, r.Kind == history.ReasonFailed
	switch {
	case r.Reason == "OOMKilled":
		return "memory"
	case isExit && (r.Reason == "StartError" || r.Reason == "ContainerCannotRun"): // it has written no log
		return "command"
	case isExit && r.ExitCode == "0":
		return "completed"
	case isExit && r.ExitCode != killed && r.ExitCode != terminated:
		return "error"
	case hasFailed && r.Reason == "Evicted":
		return "pressure"
	case hasFailed && !strings.HasPrefix(r.Reason, "OutOf") && r.Reason != "NodeAffinity":
		return "rejected"
	}
	return r.Kind
}

// knowsDeleter reports whether a reason says what deletes the objects. The Eviction API does not name its caller.
func (f *Finding) knowsDeleter() bool {
	return slices.ContainsFunc(f.Reasons, func(r Reason) bool {
		return slices.Contains(deletionReasons, r.Kind) && r.Reason != "EvictionByEvictionAPI"
	})
}

func (f *Finding) hasReason(kind string) bool {
	return slices.ContainsFunc(f.Reasons, func(r Reason) bool { return r.Kind == kind })
}
