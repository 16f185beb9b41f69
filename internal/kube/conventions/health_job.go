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
	case holds(conditionOf(o.status, "Suspended")):
		s.Reason = "Suspended"
	case holds(aboutToFail): // the Job has failed, and its last Pods are stopping
		s.State, s.Reason = health.Failing, cmp.Or(oneWord(stringAt(aboutToFail, "reason")), "FailureTarget")
		s.Since = unix(changedAt(aboutToFail))
	case holds(conditionOf(o.status, "SuccessCriteriaMet")):
		s.Reason = "SuccessCriteriaMet"
	default:
		s = o.withJobWait(s)
	}
	return s
}

func (o object) cronJobHealth() health.Status {
	s := o.generalHealth("batch", "CronJob")
	s.Counts, s.Have = health.Active, len(list(o.status, "active"))
	return s
}
