package conventions

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/kube/health"
)

func (o object) jobHealth(deleting bool) health.Status {
	s := health.Status{State: health.NotReady, Reason: "Running",
		Counts: health.Completions, Wanted: countOrOne(o.spec, "completions"), Have: countAt(o.status, "succeeded")}
	if _, isFixed := number(o.spec, "completions"); !isFixed { // a work queue is done when all of its Pods are
		s.Wanted = max(countOrOne(o.spec, "parallelism"), s.Have, 1)
	}
	failed, aboutToFail := conditionOf(o.status, "Failed"), conditionOf(o.status, "FailureTarget")
	switch {
	case holds(conditionOf(o.status, "Complete")):
		s.State, s.Reason, s.Ended = health.Finished, "Complete", true
	case holds(failed):
		s.State, s.Reason, s.Ended = health.Failing, cmp.Or(oneWord(stringAt(failed, "reason")), "Failed"), true
		s.Since = unix(changedAt(failed))
	case deleting:
		s.Reason = "Terminating"
	case holds(aboutToFail): // the Job has failed, and its last Pods are stopping
		s.State, s.Reason = health.Failing, cmp.Or(oneWord(stringAt(aboutToFail, "reason")), "FailureTarget")
		s.Since = unix(changedAt(aboutToFail))
	case holds(conditionOf(o.status, "SuccessCriteriaMet")):
		s.Reason = "SuccessCriteriaMet"
	case flag(o.spec, "suspend"), holds(conditionOf(o.status, "Suspended")): // the condition follows the spec
		s.Reason = health.Suspended
	default:
		s = o.withJobWait(s)
	}
	return s
}

// cronJobHealth judges a CronJob by its last run. It claims no state before the first run, or during a run.
func (o object) cronJobHealth(deleting bool) health.Status {
	scheduled, succeeded := Time(o.status, "lastScheduleTime"), Time(o.status, "lastSuccessfulTime")
	s := health.Status{Counts: health.Active, Have: len(list(o.status, "active")), LastSuccess: unix(succeeded)}
	switch {
	case deleting:
	case flag(o.spec, "suspend"):
		s.State, s.Reason = health.NotReady, health.Suspended
	case s.Have > 0:
	case succeeded.Before(scheduled): // the status does not say when the failures began
		s.State, s.Reason = health.Failing, health.LastRunUnsuccessful
	case !succeeded.IsZero():
		s.State = health.Ready
	}
	return s
}
