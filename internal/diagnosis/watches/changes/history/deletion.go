package history

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

const (
	maxDeleting = 5000
	maxMessage  = 500 // bytes of a condition's message
)

// Deletion is an object that waits for its finalizers.
type Deletion struct {
	Due        time.Time // the deletionTimestamp, which includes the grace period
	Graceful   bool      // it has a grace period
	Finalizers []string
	Manager    string   // that added the first finalizer, or ""
	Conditions []string // of a Namespace: the messages that name an obstacle

	scanned Object // as the scan found it; its json is nil after an event
}

// Listed takes an object from a list without keeping it as a baseline, for a caller that has a cache of
// its own and sets Event.Previous.
func (s *Store) Listed(o Object) { s.noteDeletion(o, false) }

func (s *Store) noteDeletion(o Object, gone bool) {
	delete(s.Deleting, o.Ref)
	d := Deletion{Due: conventions.Time(o.meta, "deletionTimestamp")}
	if gone || d.Due.IsZero() || len(s.Deleting) >= maxDeleting {
		return
	}
	finalizers := rawjson.Elements(rawjson.Lookup(o.meta, "finalizers"))
	if len(finalizers) > 0 {
		d.Manager = o.FinalizerManager(finalizers[0])
	}
	if o.Ref.Is("", "Namespace") {
		finalizers, d.Conditions = append(finalizers, namespaceFinalizers(o)...), obstacles(o)
	}
	for _, finalizer := range finalizers[:min(len(finalizers), MaxNamed)] {
		d.Finalizers = append(d.Finalizers, name(finalizer))
	}
	d.Graceful = !slices.Contains([]string{"", "0"}, rawjson.Text(o.meta, "deletionGracePeriodSeconds"))
	if len(d.Finalizers) > 0 {
		s.Deleting[o.Ref] = d
	}
}

// FinalizerManager returns the field manager that added a finalizer, given as JSON, or "".
func (o Object) FinalizerManager(finalizer []byte) string {
	for _, e := range entries(o.meta) {
		for m := range rawjson.Members(rawjson.Lookup(e.fields, "f:metadata", "f:finalizers")) {
			if string(m.Name()) == "v:"+string(finalizer) {
				return e.manager
			}
		}
	}
	return ""
}

// namespaceFinalizers returns the finalizers in a Namespace's spec, as JSON. If only the metadata is known, it
// returns the one that the API server gives to every Namespace.
func namespaceFinalizers(o Object) [][]byte {
	if o.partial {
		return [][]byte{[]byte(`"kubernetes"`)}
	}
	return rawjson.Elements(rawjson.Lookup(o.json, "spec", "finalizers"))
}

// obstacles returns the messages of a Namespace's true conditions. Each such condition names an obstacle.
func obstacles(o Object) (messages []string) {
	for _, c := range rawjson.Elements(rawjson.Lookup(o.json, "status", "conditions")) {
		message := strings.TrimSuffix(strings.Join(strings.Fields(redact.Text(rawjson.Text(c, "message"))), " "), ".")
		if rawjson.Text(c, "status") == "True" && message != "" && len(messages) < MaxNamed {
			messages = append(messages, Clip(message, maxMessage))
		}
	}
	return messages
}

func (s *Store) noteScanned(o Object) {
	s.noteDeletion(o, false)
	if d, waits := s.Deleting[o.Ref]; waits {
		d.scanned = o
		s.Deleting[o.Ref] = d
	}
}

// Scanned returns the objects that wait for their finalizers, and that only the scan has seen.
func (s *Store) Scanned() (all []Object) {
	for ref, d := range s.Deleting {
		if d.scanned.json != nil && s.objects[ref] == nil {
			all = append(all, d.scanned)
		}
	}
	slices.SortFunc(all, func(a, b Object) int { return strings.Compare(a.Ref.String(), b.Ref.String()) })
	return all
}
