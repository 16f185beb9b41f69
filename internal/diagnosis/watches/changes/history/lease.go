package history

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// HolderPath is the only field of a Lease that has a history. A release of the Lease is no change.
const HolderPath = "spec.holderIdentity"

const (
	maxLeases    = 5000
	maxClockSkew = 2 * time.Second // between two holders
)

// tenure is who holds a Lease, and until when.
type tenure struct {
	holder  string
	expires time.Time
}

// noteHolder records a change if an event gives a Lease to another holder, and reports whether it did.
func (s *Store) noteHolder(e Event) bool {
	lease := e.Object
	if !lease.Ref.IsLease() || lease.Ref.Namespace == "kube-node-lease" {
		return false
	}
	previous, holder := s.holders[lease.Ref], Clip(string(rawjson.Lookup(lease.json, "spec", "holderIdentity")), maxValue)
	if e.Type == TypeDeleted || len(holder) <= len(`""`) {
		delete(s.holders, lease.Ref)
		return false
	}
	if previous.holder == "" && len(s.holders) == maxLeases {
		clear(s.holders) // the next renewal names each holder again
	}
	renewed := conventions.Time(lease.json, "spec", "renewTime")
	seconds, _ := strconv.Atoi(string(rawjson.Lookup(lease.json, "spec", "leaseDurationSeconds"))) // or else it has expired
	s.holders[lease.Ref] = tenure{holder, renewed.Add(time.Duration(seconds) * time.Second)}
	if previous.holder == "" || previous.holder == holder {
		return false
	}
	s.Managed = s.Managed || rawjson.Lookup(lease.meta, "managedFields") != nil
	o := s.touch(lease)
	s.size -= o.size
	writer := writerOf([]edit{{path: []segment{{name: "spec"}, {name: "holderIdentity"}}, after: []byte(holder)}}, nil, entries(lease.meta))
	c := Change{Op: Updated, Writer: writer.manager, To: lease.Version()}
	c.Number = s.Changes + 1
	c.Early = !renewed.IsZero() && previous.expires.Sub(renewed) > maxClockSkew
	s.clock.stamp(&c, e.At, renewed, nil)
	o.note(&c, Field{Path: HolderPath, Old: previous.holder, New: holder}, Progress, c.Sample(holder))
	s.record(o, &c)
	s.limit(o)
	return true
}
