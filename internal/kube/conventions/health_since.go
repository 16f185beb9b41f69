package conventions

import (
	"time"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// This file dates a state, from the timestamps that an object has. If they prove nothing, Since stays 0.

// unix returns a time as health.Status.Since.
func unix(t time.Time) int64 { return max(0, t.Unix()) }

// changedAt returns when the status of a condition last changed, or the zero time.
func changedAt(condition []byte) time.Time { return Time(condition, "lastTransitionTime") }

// waiting returns s for an object that last made progress at some time, and may then need an allowance by design.
func waiting(s health.Status, since time.Time, allowance time.Duration) health.Status {
	s.Since, s.Allowance = unix(since), 0
	if s.Since != 0 {
		s.Allowance = int64(max(0, allowance) / time.Second)
	}
	return s
}

// statusWrittenAt returns when a value in the status last changed, or the zero time if there are no managedFields.
// A write that only removes fields does not count.
func (o object) statusWrittenAt() (last time.Time) {
	for _, entry := range list(o.meta, "managedFields") {
		if rawjson.Lookup(entry, "fieldsV1", "f:status") != nil {
			last = Later(last, Time(entry, "time"))
		}
	}
	return last
}

// lastChange is lastProgress, but also counts any other change of the status, such as one more ready replica.
func (o object) lastChange() time.Time { return Later(o.lastProgress(), o.statusWrittenAt()) }

// withDeletion returns s for an object that has a deletionTimestamp.
func (o object) withDeletion(s health.Status, isPod bool) health.Status {
	s.State = health.Deleting
	due := Time(o.meta, "deletionTimestamp") // the end of the grace period
	if isPod {
		grace := seconds(o.meta, "deletionGracePeriodSeconds")
		return waiting(s, due.Add(-grace), grace)
	}
	// A finalizer can wait for the object's Pods, or for a cloud provider.
	return waiting(s, due, DefaultDeadline+o.podGracePeriod())
}

// podGracePeriod returns how long a Pod of a workload may take to shut down.
func (o object) podGracePeriod() time.Duration {
	return seconds(o.spec, "template", "spec", "terminationGracePeriodSeconds")
}

// withPodWait dates a Pod that is not ready and reports no failure.
func (o object) withPodWait(s health.Status, p podStatus) health.Status {
	runsOnce := hasText(o.spec, "restartPolicy", "Never") || hasText(o.spec, "restartPolicy", "OnFailure")
	switch {
	// A gate holds a Pod back on purpose, and the Pod of a Job can work without being ready.
	case s.Reason == "SchedulingGated", runsOnce && p.phase == "Running":
		return s
	case p.phase == "Pending" && stringAt(o.spec, "nodeName") == "":
		return waiting(s, o.lastProgress(), 0)
	}
	since := o.lastProgress()
	for _, containers := range [][]containerStatus{p.initContainers, p.containers} {
		for _, c := range containers {
			since = Later(since, Later(Time(c.running, "startedAt"), Time(c.terminated, "finishedAt")))
		}
	}
	// Pulling an image, attaching a volume and starting up can all take minutes.
	probes, _ := startupAllowance(o.spec)
	return waiting(s, since, DefaultDeadline+probes)
}

// failingSince returns when a Pod began to fail.
func (p podStatus) failingSince(start time.Time) time.Time {
	var since time.Time
	if !holds(p.ready) {
		since = changedAt(p.ready)
	}
	// Without a readiness probe, each restart makes the Pod ready for a moment, and so resets the condition.
	for _, c := range p.containers {
		if !p.isFailing(c) {
			continue
		}
		if began := c.crashingSince(start); !began.IsZero() && (since.IsZero() || began.Before(since)) {
			since = began
		}
	}
	return since
}

// The kubelet's delay before a restart doubles from the first value to the second.
const firstRestartDelay, longestRestartDelay = 10 * time.Second, 5 * time.Minute

// crashingSince returns the start of the Pod if the container's restarts account for all of the time since then.
// Otherwise the container may have worked in between, and only its last crash is certain.
func (c containerStatus) crashingSince(start time.Time) time.Time {
	const pullTime, restartTime = time.Minute, 15 * time.Second // what the kubelet needs beside the delays
	last := rawjson.Lookup(c.raw, "lastState", "terminated")
	crashedAt := Time(last, "finishedAt")
	run := crashedAt.Sub(Time(last, "startedAt"))
	restarts := countAt(c.raw, "restartCount")
	if restarts < crashLoopRestarts || run >= stableRun || start.IsZero() {
		return crashedAt
	}
	unexplained := (crashedAt.Sub(start) - pullTime - run).Seconds()
	unexplained -= float64(restarts) * (run + restartTime).Seconds()
	for delay := firstRestartDelay; delay < longestRestartDelay && restarts > 0; delay *= 2 {
		unexplained -= delay.Seconds()
		restarts--
	}
	if unexplained > float64(restarts)*longestRestartDelay.Seconds() {
		return crashedAt
	}
	return start
}

// withWorkloadWait dates a workload that is not ready and reports no failure.
func (o object) withWorkloadWait(s health.Status) health.Status {
	generation, _ := number(o.meta, "generation")
	// The Progressing condition dates each step of a Deployment's rollout.
	isDatedRollout := s.Rolling && conditionOf(o.status, "Progressing") != nil
	isNew := generation == 1 && countAt(o.status, "observedGeneration") == 0
	isDated := isDatedRollout || isNew || !o.statusWrittenAt().IsZero()
	// A change of the scale leaves no timestamp until the controller has observed it.
	if !isDated || s.Outdated || flag(o.spec, "paused") {
		return s
	}
	if s.Reason == health.NoPods || s.Reason == health.Recreate {
		// The counts can omit Pods that are still shutting down.
		return waiting(s, o.lastChange(), o.podGracePeriod())
	}
	probes, _ := startupAllowance(rawjson.Lookup(o.spec, "template", "spec"))
	onePod := DefaultDeadline + probes + seconds(o.spec, "minReadySeconds") + o.podGracePeriod()
	return waiting(s, o.lastChange(), max(onePod, progressDeadline(o.spec)))
}

// withJobWait dates a Job that has not ended, if it should have a Pod and has none.
func (o object) withJobWait(s health.Status) health.Status {
	const longestBackoff = 10 * time.Minute // between a failed Pod and the next
	uncounted := rawjson.Lookup(o.status, "uncountedTerminatedPods")
	pods := countAt(o.status, "active") + countAt(o.status, "terminating") + len(list(uncounted, "succeeded")) + len(list(uncounted, "failed"))
	isHeld := flag(o.spec, "suspend") || countOrOne(o.spec, "parallelism") == 0
	if pods > 0 || isHeld || stringAt(o.status, "startTime") == "" {
		return s
	}
	s.Reason = health.NoPods
	switch {
	case s.Have+countAt(o.status, "failed") == 0:
		return waiting(s, Later(o.lastChange(), Time(o.status, "startTime")), 0)
	case o.statusWrittenAt().IsZero(): // nothing says when the last Pod ended
		return s
	}
	return waiting(s, o.lastChange(), longestBackoff)
}

// heldWords say that somebody has stopped an object on purpose.
var heldWords = wordsOf("paused suspended stopped hibernated hibernating")

// withGeneralWait dates a blocked object of a kind that has no direct rules.
func (o object) withGeneralWait(s health.Status, facts []Fact) health.Status {
	replicas, isScalable := number(o.spec, "replicas")
	isDated, isExcused := false, isScalable && replicas == 0
	for _, f := range facts {
		isStale := f.Signal == Bad && (f.OldGeneration > 0 || f.Kind == FactGeneration)
		isHeld := f.Name == "spec.paused" || f.Name == "spec.suspend" || heldWords.hasAny(words(f.word()))
		isRunning := f.Reason == "Running" || f.Kind == FactPhase && f.Value == "Running" // as a pipeline is, for hours
		if isStale || isHeld || isRunning {
			isExcused = true
		}
		if f.Signal != Bad || f.OldGeneration > 0 {
			continue
		}
		if f.Strength == Failure && s.Since == 0 {
			s.Since = unix(f.Since)
		}
		isDatedPhase := f.Kind == FactPhase && !o.statusWrittenAt().IsZero()
		isDated = isDated || !f.Since.IsZero() || isDatedPhase
	}
	if s.State == health.Failing || isExcused || !isDated {
		return s
	}
	return waiting(s, o.lastChange(), max(DefaultDeadline, progressDeadline(o.spec)))
}
