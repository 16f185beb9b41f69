package blocking

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// What an answer shows of one object's Events unless it shows all.
const (
	shownWarnings = 4
	shownNormal   = 1
)

// Kubernetes gives these reasons when all goes well.
var routineReasons = strings.Fields(`Scheduled Pulled Created Started Killing BackOff ScalingReplicaSet SawCompletedJob Completed
	SuccessfulCreate SuccessfulDelete SuccessfulAttachVolume ProvisioningSucceeded Starting RegisteredNode NodeReady
	NodeAllocatableEnforced NodeHasSufficientMemory NodeHasSufficientPID NodeHasNoDiskPressure`)

// tellingEvents returns the Events that are neither routine nor history, with the likeliest cause first.
func (n Node) tellingEvents() (events []Event) {
	for _, e := range n.Events {
		repeatsStatus := e.strength == conventions.Symptom && n.hasFact(conventions.FactContainer)
		if !e.over && !repeatsStatus {
			events = append(events, e)
		}
	}
	for i, e := range n.NormalEvents {
		hasPulled := e.Reason == "Pulling" && (i > 0 || len(n.Events) > 0)
		isUsual := !conventions.IsCustom(n.Object.Group) && (hasPulled || slices.Contains(routineReasons, e.Reason))
		if !e.over && !isUsual && !conventions.ReportsSuccess(e.Reason, e.Message) {
			events = append(events, e)
		}
	}
	slices.SortStableFunc(events, func(a, b Event) int { return cmp.Compare(b.strength, a.strength) })
	return events
}

// shownEvents returns the Events that add something to an object's status.
func (p *printer) shownEvents(n Node) (events []Event) {
	if p.all {
		return slices.Concat(n.Events, n.NormalEvents)
	}
	room := map[bool]int{true: shownWarnings, false: shownNormal}                         // by whether an Event is a warning
	if n.lead().Strength == conventions.Failure && conventions.IsCustom(n.Object.Group) { // the status has the cause
		room[false] = 0
	}
	for _, e := range n.tellingEvents() {
		if room[e.warning] == 0 {
			continue
		}
		message := gist(e.Message)
		if !slices.ContainsFunc(n.Facts, func(f Fact) bool { return mayBeProblem(f) && repeats(message, gist(explanation(f))) }) {
			room[e.warning]--
			events = append(events, e)
		}
	}
	return events
}

// event writes an Event, unless that repeats a message.
func (p *printer) event(e Event, indent int) {
	if !p.wasSaid(e.Message) {
		p.line(indent, p.eventText(e))
	}
}

func (p *printer) eventText(e Event) string {
	key, message := "event.normal", p.message(e.Message)
	if e.warning {
		key = "event"
	}
	if e.Varies {
		message = p.say("event.varies", "message", message)
	}
	return explain.Join(p.say(key, "reason", p.clip(e.Reason), "n", explain.Count(int(e.Count))), p.when("last", e.Last), message)
}

// bestEvent writes an object's most telling warning. If the object gives no reason, a Normal Event will do.
func (p *printer) bestEvent(n Node, indent int) {
	events := n.tellingEvents()
	givesReason := len(n.WaitsFor) > 0 || n.lead().Strength >= conventions.Reason
	isUnexplained := !givesReason && n.Verdict != conventions.Ready
	if len(events) > 0 && (events[0].warning || isUnexplained) {
		p.event(events[0], indent)
	}
}
