package history

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// maxWrites limits Snapshot.Latest.
const maxWrites = 10

// Snapshot describes a file with one version of each object, such as the output of kubectl get without -w.
type Snapshot struct {
	Objects int `json:"objects"`
	// Latest holds the objects that were written last, the newest first. An object that keeps changing is
	// usually among them.
	Latest []Write `json:"latest,omitempty"`
}

// Write is the newest entry in an object's managedFields.
type Write struct {
	Object Ref       `json:"object"`
	Writer string    `json:"writer"`
	At     time.Time `json:"at"`
}

// noteListed takes the first version of an object in a file.
func (s *Store) noteListed(o Object) {
	s.listed.Objects++
	last := Write{Object: o.Ref}
	for _, e := range entries(o.meta) {
		if e.at.After(last.At) {
			last.Writer, last.At = e.manager, e.at
		}
	}
	s.clock.passed(conventions.Time(o.meta, "creationTimestamp"))
	s.clock.passed(last.At)
	if last.At.IsZero() || isSilent(o.Ref) {
		return
	}
	latest := append(s.listed.Latest, last)
	for i := len(latest) - 1; i > 0 && last.At.After(latest[i-1].At); i-- {
		latest[i], latest[i-1] = latest[i-1], last
	}
	s.listed.Latest = latest[:min(len(latest), maxWrites)]
}

// Snapshot returns nil unless the events were only a list of objects.
func (s *Store) Snapshot() *Snapshot {
	if s.listed.Objects == 0 || s.Changes+s.Heartbeats > 0 {
		return nil
	}
	return &Snapshot{s.listed.Objects, slices.Clone(s.listed.Latest)}
}
