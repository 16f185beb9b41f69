package conventions

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// evictionReasons are the reasons of the condition DisruptionTarget that remove a Pod from a Node that still exists,
// other than preemption.
var evictionReasons = wordsOf("EvictionByEvictionAPI DeletionByTaintManager DeletionByDeviceTaintManager TerminationByKubelet")

const (
	// A container is in a crash loop after this many restarts. One restart can follow a reboot of the Node.
	crashLoopRestarts = 2
	// The kubelet resets the backoff of a container that has run for this long.
	stableRun = 10 * time.Minute
)

// podStatus holds the parts of a Pod's status that decide its health.
type podStatus struct {
	phase, reason                             string
	ready, scheduled, initialized, disruption []byte // conditions
	initContainers, containers                []containerStatus
}

// containerStatus is an element of containerStatuses or initContainerStatuses.
type containerStatus struct {
	raw                          []byte
	waiting, running, terminated []byte // at most one is set
	ready                        bool
}

// parsePodStatus reads the status in one pass, because it runs for every Pod of a cluster.
func parsePodStatus(status []byte) (p podStatus) {
	for m := range rawjson.Members(status) {
		switch string(m.Name()) {
		case "phase":
			p.phase = stringAt(m.Value)
		case "reason":
			p.reason = stringAt(m.Value)
		case "initContainerStatuses":
			p.initContainers = parseContainerStatuses(m.Value)
		case "containerStatuses":
			p.containers = parseContainerStatuses(m.Value)
		case "conditions":
			p.setConditions(m.Value)
		}
	}
	return p
}

func (p *podStatus) setConditions(conditions []byte) {
	for _, c := range rawjson.Elements(conditions) {
		switch string(rawjson.Unquote(rawjson.Lookup(c, "type"))) {
		case "Ready":
			p.ready = c
		case "PodScheduled":
			p.scheduled = c
		case "Initialized":
			p.initialized = c
		case "DisruptionTarget":
			p.disruption = c
		}
	}
}

func parseContainerStatuses(statuses []byte) (all []containerStatus) {
	for _, raw := range rawjson.Elements(statuses) {
		state := rawjson.Lookup(raw, "state")
		all = append(all, containerStatus{raw: raw, ready: flag(raw, "ready"), waiting: rawjson.Lookup(state, "waiting"),
			running: rawjson.Lookup(state, "running"), terminated: rawjson.Lookup(state, "terminated")})
	}
	return all
}

func (o object) podHealth(deleting bool) health.Status {
	p := parsePodStatus(o.status)
	s := health.Status{Reason: p.column(o.spec), Ended: p.phase == "Succeeded" || p.phase == "Failed", Revision: podRevision(o.meta)}
	isDisrupted := holds(p.disruption) && evictionReasons.has(stringAt(p.disruption, "reason"))
	s.Evicted = isDisrupted || p.reason == "Evicted"
	switch {
	case deleting && p.reason == "NodeLost":
		s.Reason = "Unknown"
	case deleting && !s.Ended:
		s.Reason = "Terminating"
	case p.phase == "":
	case p.phase == "Succeeded":
		s.State = health.Finished
	case p.phase == "Failed":
		s.State = health.Failing
	case s.Reason == "Running" && holds(p.ready):
		s.State = health.Ready
	case slices.ContainsFunc(p.initContainers, p.isFailing), slices.ContainsFunc(p.containers, p.isFailing):
		s.State = health.Failing
	case s.Reason == "Pending" && hasText(p.scheduled, "reason", "Unschedulable"):
		s.State, s.Reason = health.NotReady, "Unschedulable"
	default:
		s.State = health.NotReady
	}
	if s.Reason == "Running" {
		s.Reason = ""
	}
	switch s.State {
	case health.Failing:
		s.Since = unix(p.failingSince(Time(o.status, "startTime")))
	case health.NotReady:
		s = o.withPodWait(s, p)
	}
	return s
}

// podRevision returns the label that a StatefulSet or a DaemonSet compares with its latest template.
func podRevision(meta []byte) string {
	switch owner := ControllerOf(meta); {
	case IsCustom(owner.Group):
	case owner.Kind == "StatefulSet":
		return stringAt(meta, "labels", "controller-revision-hash")
	case owner.Kind == "DaemonSet":
		return stringAt(meta, "labels", "pod-template-generation")
	}
	return ""
}

// column returns the STATUS that kubectl prints for a Pod that is not being deleted.
func (p podStatus) column(spec []byte) string {
	word := cmp.Or(p.reason, p.phase)
	if hasText(p.scheduled, "reason", "SchedulingGated") {
		word = "SchedulingGated"
	}
	if step := p.initStep(spec); step != "" {
		word = "Init:" + step
		if !holds(p.initialized) { // otherwise a sidecar is restarting, and the other containers come first
			return word
		}
	}
	var first, firstError string
	someReady := false
	for _, c := range p.containers {
		first = cmp.Or(first, c.word())
		if c.exitedWithError() {
			firstError = cmp.Or(firstError, c.word())
		}
		someReady = someReady || c.ready && c.running != nil
	}
	// One completed container does not make the Pod complete.
	switch {
	case first != "Completed":
	case someReady && holds(p.ready):
		return "Running"
	case firstError != "":
		return firstError
	case someReady:
		return "NotReady"
	}
	return cmp.Or(first, word)
}

// initStep describes the first init container that holds up the Pod, or returns "" if there is none.
func (p podStatus) initStep(spec []byte) string {
	if len(p.initContainers) == 0 {
		return ""
	}
	r := reading{object: object{spec: spec}}
	for i, c := range p.initContainers {
		hasCompleted := c.terminated != nil && !c.exitedWithError()
		isStartedSidecar := flag(c.raw, "started") && r.isSidecar(stringAt(c.raw, "name"))
		if hasCompleted || isStartedSidecar {
			continue
		}
		if word := c.word(); word != "" && word != "PodInitializing" {
			return word
		}
		return fmt.Sprintf("%d/%d", i, len(list(spec, "initContainers")))
	}
	return ""
}

// isFailing reports whether a container of a Pod that has not ended cannot start or has crashed.
func (p podStatus) isFailing(c containerStatus) bool {
	switch {
	case c.waiting != nil:
		reason := stringAt(c.waiting, "reason")
		return givingUpReasons.has(reason) || failureWords.hasAny(words(reason))
	case c.terminated != nil:
		return c.exitedWithError()
	case c.ready:
		return false
	}
	// Between two crashes, the container runs for a moment.
	last := rawjson.Lookup(c.raw, "lastState", "terminated")
	keepsCrashing := isErrorExit(last) && countAt(c.raw, "restartCount") >= crashLoopRestarts
	lastRunWasShort := Time(last, "finishedAt").Sub(Time(last, "startedAt")) < stableRun
	wasReadyInThisRun := Time(p.ready, "lastTransitionTime").After(Time(c.running, "startedAt"))
	return keepsCrashing && lastRunWasShort && !wasReadyInThisRun
}

// word says why a container is not running, or returns "".
func (c containerStatus) word() string {
	if c.terminated == nil {
		return stringAt(c.waiting, "reason")
	}
	if reason := stringAt(c.terminated, "reason"); reason != "" {
		return reason
	}
	if signal, _ := number(c.terminated, "signal"); signal != 0 {
		return "Signal:" + decimal(signal)
	}
	code, _ := number(c.terminated, "exitCode")
	return "ExitCode:" + decimal(code)
}

func (c containerStatus) exitedWithError() bool { return isErrorExit(c.terminated) }

func isErrorExit(terminated []byte) bool {
	code, _ := number(terminated, "exitCode")
	return code != 0
}
