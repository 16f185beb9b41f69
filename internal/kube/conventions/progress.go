package conventions

import (
	"cmp"
	"math"
	"time"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// DefaultDeadline is how long work may go without progress. It is a Deployment's default progressDeadlineSeconds.
const DefaultDeadline = 10 * time.Minute

func seconds(value []byte, path ...string) time.Duration {
	n, _ := number(value, path...)
	return time.Duration(min(n, math.MaxInt32)) * time.Second
}

// ProgressDeadline returns the deadline that an object sets for itself and its dependents, or 0.
func ProgressDeadline(raw []byte) time.Duration { return progressDeadline(rawjson.Lookup(raw, "spec")) }

func progressDeadline(spec []byte) time.Duration {
	const unlimited = math.MaxInt32 * time.Second
	if deadline := seconds(spec, "progressDeadlineSeconds"); deadline != unlimited {
		return deadline
	}
	return 0
}

// StartupAllowance returns how long a Pod or a workload may be unavailable by design, and how many failures of a
// probe it takes to count as one failure of a container.
func StartupAllowance(raw []byte) (delay time.Duration, failures int64) {
	return startupAllowance(rawjson.Lookup(raw, "spec"))
}

func startupAllowance(spec []byte) (delay time.Duration, failures int64) {
	const defaultThreshold, defaultPeriod = 3, 10 * time.Second
	delay = seconds(spec, "minReadySeconds")
	for _, container := range append(list(spec, "initContainers"), list(spec, "containers")...) {
		for _, name := range []string{"startupProbe", "readinessProbe"} {
			probe := rawjson.Lookup(container, name)
			if probe == nil {
				continue
			}
			threshold, _ := number(probe, "failureThreshold")
			threshold = cmp.Or(threshold, defaultThreshold)
			period := cmp.Or(seconds(probe, "periodSeconds"), defaultPeriod)
			delay = max(delay, seconds(probe, "initialDelaySeconds")+time.Duration(threshold)*period)
			failures = max(failures, threshold)
		}
	}
	return delay, failures
}

// Later returns the later of two times.
func Later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// LastProgress returns when an object was created, its spec was written or a condition changed, whichever is last.
func LastProgress(raw []byte) time.Time { return split(raw).lastProgress() }

func (o object) lastProgress() time.Time {
	last := Time(o.meta, "creationTimestamp")
	for _, entry := range list(o.meta, "managedFields") {
		if rawjson.Lookup(entry, "fieldsV1", "f:spec") != nil {
			last = Later(last, Time(entry, "time"))
		}
	}
	for _, c := range list(o.status, "conditions") {
		last = Later(last, Time(c, "lastTransitionTime"))
		if o.group == "apps" { // other controllers use this field as a heartbeat
			last = Later(last, Time(c, "lastUpdateTime"))
		}
	}
	return last
}

// readCronJob judges a CronJob by its last run.
func (r *reading) readCronJob() {
	r.specFlag("suspend", Doubt)
	scheduled, succeeded := Time(r.status, "lastScheduleTime"), Time(r.status, "lastSuccessfulTime")
	switch {
	case len(list(r.status, "active")) > 0:
		r.add(Fact{Kind: FactRunning, Since: scheduled, Signal: Doubt})
		if !succeeded.IsZero() {
			r.add(Fact{Kind: FactLastSuccess, Since: succeeded, Signal: Normal, Weight: Major})
		}
	case succeeded.Before(scheduled):
		r.add(Fact{Kind: FactLastRun, Since: scheduled, Signal: Doubt})
	case !succeeded.IsZero():
		r.add(Fact{Kind: FactLastSuccess, Since: succeeded, Signal: Good})
	}
}
