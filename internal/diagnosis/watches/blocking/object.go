// Package blocking gives the state of an API object, and follows its owners, dependents, references and
// Events to the objects that it waits for. It does no I/O: a Source supplies the objects.
package blocking

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Object is an API object. Custom resources give their fields any type, so they are read one by one.
type Object struct {
	changes.Object
	UID string
	// MayBeCut is true if the file ends in this object, so a missing field proves nothing.
	MayBeCut bool
}

// Wrap returns o as an Object.
func Wrap(o changes.Object) Object {
	return Object{Object: o, UID: rawjson.Text(o.JSON(), "metadata", "uid")}
}

func (o Object) text(path ...string) string { return rawjson.Text(o.JSON(), path...) }

func (o Object) field(path ...string) []byte { return rawjson.Lookup(o.JSON(), path...) }

// number returns 0 for a field that is absent or is not a whole number.
func (o Object) number(path ...string) int64 {
	n, _ := strconv.ParseInt(o.text(path...), 10, 64)
	return n
}

func (o Object) is(group string, kinds ...string) bool {
	return o.Ref.Group == group && slices.Contains(kinds, o.Ref.Kind)
}

func (o Object) isEvent() bool { return o.is("", "Event") || o.is("events.k8s.io", "Event") }

// isLeaf reports whether the object is of a built-in kind whose controller creates no objects that can be blocked.
func (o Object) isLeaf() bool {
	switch strings.TrimSuffix(o.Ref.Group, ".k8s.io") {
	case "", "policy", "autoscaling", "discovery", "coordination", "networking", "storage", "scheduling", "events",
		"rbac.authorization", "apiextensions", "apiregistration", "admissionregistration", "certificates", "resource", "node":
		return o.Ref.Kind != "ReplicationController"
	}
	return o.is("apps", "ControllerRevision")
}

func (o Object) deleting() bool { return o.text("metadata", "deletionTimestamp") != "" }

// OwnerUIDs returns the UIDs of the object's owners.
func (o Object) OwnerUIDs() (uids []string) {
	for _, owner := range conventions.Owners(o.JSON()) {
		uids = append(uids, owner.UID)
	}
	return uids
}

// workloadKinds lists the kinds in the group apps that people create.
var workloadKinds = []string{"Deployment", "StatefulSet", "DaemonSet"}

// podLabels returns the labels in a workload's template.
func (o Object) podLabels() []byte { return o.field("spec", "template", "metadata", "labels") }

// claims returns the names of the PersistentVolumeClaims that a Pod uses.
func (o Object) claims() (names []string) {
	for _, volume := range rawjson.Elements(o.field("spec", "volumes")) {
		if name := rawjson.Text(volume, "persistentVolumeClaim", "claimName"); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// Fact is one statement about an object.
type Fact = conventions.Fact

// State is what an object says about itself.
type State struct {
	Object changes.Ref `json:"object"`
	UID    string      `json:"uid,omitempty"`
	// Verdict also covers the related objects if the State is that of a Node.
	Verdict conventions.Verdict `json:"verdict"`
	Stage   Stage               `json:"stage"`
	// Facts has those that show unfinished work first.
	Facts []Fact `json:"facts"`
	// Missing says why there are no facts.
	Missing Missing `json:"missing,omitempty"`

	created  time.Time
	deadline time.Duration // for progress, if the object sets one
	ended    bool
	owner    conventions.Reference // the first one
	level    int                   // in Story.Owners, the number of owners between this one and the object
}

// Missing is the reason why an object was not read, or "".
type Missing string

// The values of Missing.
const (
	Gone     Missing = "gone"
	Replaced Missing = "replaced" // by an object with another UID
	Unread   Missing = "unknown"
)

func missingState(r conventions.Reference, why Missing) State {
	return State{Object: changes.Ref(r.Ref), UID: r.UID, Verdict: conventions.Unknown, Stage: Stage(conventions.Unknown), Facts: []Fact{}, Missing: why}
}

// Unfinished reports whether a fact shows that the object has not reached its desired state.
func (s State) Unfinished() bool { return len(s.Facts) > 0 && s.Facts[0].Unfinished }

func (s State) isBlocked() bool { return s.Verdict == conventions.Blocked }

func (s State) hasFailed() bool { return s.ended && s.isBlocked() }

// isAbsent reports whether the object is known not to exist.
func (s State) isAbsent() bool { return s.Missing == Gone || s.Missing == Replaced }

func (s State) hasFact(kind string) bool {
	return slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Kind == kind })
}

// hintsAtProblem reports whether the object is blocked, or says something that rules out an all-clear.
func (s State) hintsAtProblem() bool {
	return s.isBlocked() || len(s.Facts) > 0 && s.Facts[0].Signal >= conventions.Doubt
}

func (o Object) state() State {
	r := o.readiness()
	for i, f := range r.Facts {
		if f.Kind == conventions.FactFinalizer {
			r.Facts[i].Value = o.FinalizerManager([]byte(strconv.Quote(f.Name)))
		}
	}
	s := State{Object: o.Ref, UID: o.UID, Verdict: r.Verdict, Facts: append([]Fact{}, r.Facts...),
		created: conventions.Time(o.JSON(), "metadata", "creationTimestamp"), ended: r.Ended, owner: cmp.Or(conventions.Owners(o.JSON())...)}
	if !o.isLeaf() {
		s.deadline = conventions.ProgressDeadline(o.JSON())
	}
	s.Stage = s.stage()
	return s
}

// add adds a fact that comes from other objects.
func (s *State) add(f Fact) {
	s.Facts = append(s.Facts, f)
	s.Verdict = conventions.Judge(s.Facts)
	s.Stage = s.stage()
}

// addSetting adds a field that explains how the object is related to another.
func (s *State) addSetting(path, value string) {
	s.Facts = append(s.Facts, Fact{Kind: conventions.FactField, Name: path, Value: value, Weight: conventions.Major})
}

// lead returns the fact that best sums up the object, or the zero Fact.
func (s State) lead() Fact {
	if len(s.Facts) == 0 || s.Facts[0].Signal == conventions.Neutral {
		return Fact{}
	}
	best := 0
	lowest := min(s.Facts[0].Signal, conventions.Doubt)
	for i := 1; i < len(s.Facts) && s.Facts[i].Signal >= lowest; i++ {
		canLead := s.Facts[i].Signal == s.Facts[0].Signal || s.Facts[i].Strength == conventions.Failure
		if canLead && s.Facts[best].Kind != conventions.FactFinalizer && tellsMore(s.Facts[i], s.Facts[best]) {
			best = i
		}
	}
	return s.Facts[best]
}

// tellsMore reports whether fact a is closer to a cause than fact b.
func tellsMore(a, b Fact) bool {
	return a.Kind == conventions.FactFinalizer || cmp.Or(cmp.Compare(a.Strength, b.Strength), detail(a)-detail(b)) > 0
}

// detail orders the facts that have one Strength.
func detail(f Fact) int {
	isEnding := f.Kind == conventions.FactLastExit || f.Kind == conventions.FactPhase
	isAboutContainer := f.Kind == conventions.FactContainer || f.Kind == conventions.FactOutlives
	switch {
	case f.Reason == "OOMKilled":
		return 4
	case isEnding && f.Reason != "":
		return 3
	case isAboutContainer, strings.HasPrefix(f.Kind, stallPrefix), f.Kind == factPort, f.Name == "ReplicaFailure":
		return 2
	case f.Message != "" || f.Reason != "":
		return 1
	}
	return 0
}

// explanation returns the text for people that a fact has, or "".
func explanation(f Fact) string {
	if f.Kind != conventions.FactField {
		return f.Message
	}
	name := strings.ToLower(f.Name)
	isNamedSo := strings.HasSuffix(name, "message") || strings.HasSuffix(name, "reason")
	if f.Weight == conventions.Usual && (isNamedSo || strings.Count(f.Value, " ") >= 4) {
		return f.Value
	}
	return ""
}

func mayBeProblem(f Fact) bool {
	return f.Signal >= conventions.Doubt || f.Signal == conventions.Neutral && f.Kind == conventions.FactField
}

// fullest returns the fact with the longest explanation that can be about a problem, or the zero Fact.
func (s State) fullest() (best Fact) {
	for _, f := range s.Facts {
		if mayBeProblem(f) && len(explanation(f)) > len(explanation(best)) {
			best = f
		}
	}
	return best
}

// lastExit returns the previous run of the container with the most restarts, or the zero Fact.
func (s State) lastExit() (exit Fact) {
	for _, f := range s.Facts {
		if f.Restarts > exit.Restarts {
			exit = f
		}
	}
	return exit
}

// signature is the same for objects of one kind that are in the same state for the same reason.
func (s State) signature() string {
	if s.Missing != "" {
		return s.Object.String()
	}
	f := s.lead()
	message := gist(strings.ReplaceAll(strings.ReplaceAll(f.Message, s.UID, ""), s.Object.Name, ""))
	return strings.Join([]string{s.Object.Kind, string(s.Verdict), string(s.Stage), f.Kind, f.Name, f.Value, f.Wanted, f.Reason, f.ExitCode, message}, "\x00")
}

var compoundName = regexp.MustCompile(`[a-z0-9]+([-.]+[a-z0-9]+)+`)

// gist returns a message without the random parts of names, which differ in each attempt.
func gist(message string) string {
	return compoundName.ReplaceAllStringFunc(oneLine(message), func(name string) string { return cmp.Or(conventions.RandomPrefix(name), name) })
}

func oneLine(message string) string { return strings.Join(strings.Fields(message), " ") }
