package blocking

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Event is an Event, or several that differ only in generated names.
type Event struct {
	Reason  string    `json:"reason"`
	Message string    `json:"message"`
	Count   int64     `json:"count"`
	Last    time.Time `json:"last,omitzero"`
	// Varies is true if Count includes Events whose messages have other names.
	Varies bool `json:"varies,omitempty"`

	warning  bool
	over     bool // the object has got past what the Event reports
	strength conventions.Strength
}

// subject returns a field of the reference to the object that an Event of either API is about.
func (o Object) subject(field string) string {
	if ref := o.field("involvedObject"); ref != nil {
		return rawjson.Text(ref, field)
	}
	return o.text("regarding", field)
}

// EventUID returns the UID that Events about the object have. The kubelet has its own for a static Pod.
func (o Object) EventUID() string {
	return cmp.Or(o.text("metadata", "annotations", "kubernetes.io/config.mirror"), o.UID)
}

func isAbout(event, o Object) bool {
	// The kubelet gives a Node's name as its UID.
	if uid := event.subject("uid"); uid != "" && uid != event.subject("name") && o.UID != "" {
		return uid == o.UID || uid == o.EventUID()
	}
	inNamespace := o.Ref.Namespace == "" || o.Ref.Namespace == cmp.Or(event.subject("namespace"), event.Ref.Namespace)
	return inNamespace && event.subject("kind") == o.Ref.Kind && event.subject("name") == o.Ref.Name
}

func readEvent(o Object) Event {
	message := strings.TrimPrefix(cmp.Or(o.text("message"), o.text("note")), "(combined from similar events): ")
	e := Event{Reason: redact.Text(o.text("reason")), Message: redact.Text(message), Count: 1, warning: o.text("type") == "Warning"}
	for _, path := range [][]string{{"count"}, {"deprecatedCount"}, {"series", "count"}} {
		e.Count = max(e.Count, o.number(path...))
	}
	for _, path := range [][]string{{"series", "lastObservedTime"}, {"lastTimestamp"}, {"deprecatedLastTimestamp"}, {"eventTime"}} {
		e.Last = cmp.Or(e.Last, conventions.Time(o.JSON(), path...))
	}
	return e
}

// readEvents adds the Events of o to its node, unless that has been done.
func (f *follower) readEvents(n *Node, o Object) {
	if n.hasEvents {
		return
	}
	n.hasEvents = true
	n.Events, n.NormalEvents = eventsOf(f, o)
	for _, events := range [][]Event{n.Events, n.NormalEvents} {
		for i := range events {
			events[i].over = n.isPast(events[i])
			events[i].strength = events[i].weigh()
		}
	}
}

// The kubelet gives these reasons before it starts a Pod's first container.
var setUpReasons = []string{"FailedMount", "FailedAttachVolume", "FailedMapVolume", "FailedCreatePodSandBox", "NetworkNotReady"}

// isPast reports whether a fact shows that an Event is history.
func (s State) isPast(e Event) bool {
	return slices.ContainsFunc(s.Facts, func(f Fact) bool {
		cameLater := !e.Last.IsZero() && e.Last.Before(f.Since)
		switch {
		case f.Kind == conventions.FactDeleting, f.Kind == conventions.FactLastSuccess:
			return cameLater
		case f.Name == "PodScheduled" && f.Value == "True":
			return e.Reason == "FailedScheduling"
		case f.Name == "PodReadyToStartContainers" && f.Value == "True":
			return cameLater && slices.Contains(setUpReasons, e.Reason)
		}
		return cameLater && f.Signal == conventions.Good && s.Verdict == conventions.Ready
	})
}

func (e Event) weigh() conventions.Strength {
	// After the cause, the kubelet reports only the container's state, as in "Error: ImagePullBackOff".
	repeatsState := e.Reason == "BackOff" || e.Reason == "Failed" && len(strings.Fields(e.Message)) <= 2
	switch {
	case e.over, repeatsState:
		return conventions.Symptom
	case !e.warning && conventions.MessageStrength(e.Reason, "") == conventions.Failure:
		return conventions.Failure
	case !e.warning:
		return conventions.Symptom
	case e.Reason == "Unhealthy" && !strings.HasPrefix(e.Message, "Liveness"), strings.HasSuffix(e.Message, "timed out waiting for the condition"):
		return conventions.Reason
	}
	return max(conventions.Reason, conventions.MessageStrength(e.Reason, e.Message))
}

// eventsOf returns the Events about an object, the latest first.
func eventsOf(source Source, o Object) (warnings, normal []Event) {
	seen := map[string]bool{} // a file can have an Event from both APIs
	source.Events(o, func(e Object) {
		if seen[e.Ref.Key()] || !isAbout(e, o) {
			return
		}
		seen[e.Ref.Key()] = true
		if e.text("type") == "Warning" {
			warnings = append(warnings, readEvent(e))
		} else {
			normal = append(normal, readEvent(e))
		}
	})
	return merged(warnings), merged(normal)
}

func merged(events []Event) (distinct []Event) {
	slices.Reverse(events) // within a second, the last one listed is the latest
	slices.SortStableFunc(events, func(a, b Event) int { return b.Last.Compare(a.Last) })
	index := map[string]int{}
	for _, e := range events {
		key := e.Reason + " " + gist(e.Message)
		if i, ok := index[key]; ok {
			distinct[i].Count += e.Count
			distinct[i].Varies = distinct[i].Varies || e.Message != distinct[i].Message
			continue
		}
		index[key] = len(distinct)
		distinct = append(distinct, e)
	}
	return distinct
}
