package changes

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// leaderRule finds a Lease that its holders keep losing to each other.
//
// A holder that releases the Lease has not lost it. In a rollout, each holder is new, so the finding is a note
// unless earlier holders return, or the holders change faster than rollouts follow each other.
var leaderRule = Rule{Kind: KindLeader, Lesson: "lost-lease@2", ofObject: findLeaderChanges}

// KindLeader is the kind of a finding about a leader that keeps changing.
const KindLeader = "leader-flap"

const (
	holderPath     = "spec.holderIdentity"
	minTakeovers   = 4
	minComebacks   = 2
	maxTakeoverGap = 10 * time.Minute
	maxLeases      = 5000
)

func (r Ref) isLease() bool { return r.kind() == Ref{Group: "coordination.k8s.io", Kind: "Lease"} }

// tenure is who holds a Lease, and until when.
type tenure struct {
	holder  string
	expires time.Time
}

// noteHolder records a change if an event gives a Lease to another holder, and reports whether it did.
func (t *Tracker) noteHolder(e Event) bool {
	lease := e.Object
	if !lease.Ref.isLease() || lease.Ref.Namespace == "kube-node-lease" {
		return false
	}
	previous, holder := t.holders[lease.Ref], clip(string(rawjson.Lookup(lease.json, "spec", "holderIdentity")), maxValue)
	if e.Type == TypeDeleted || len(holder) <= len(`""`) {
		delete(t.holders, lease.Ref)
		return false
	}
	if previous.holder == "" && len(t.holders) == maxLeases {
		clear(t.holders) // the next renewal names each holder again
	}
	renewed := timeAt(lease.json, "spec", "renewTime")
	seconds, _ := strconv.Atoi(string(rawjson.Lookup(lease.json, "spec", "leaseDurationSeconds"))) // or else it has expired
	t.holders[lease.Ref] = tenure{holder, renewed.Add(time.Duration(seconds) * time.Second)}
	if previous.holder == "" || previous.holder == holder {
		return false
	}
	t.managed = t.managed || rawjson.Lookup(lease.meta, "managedFields") != nil
	o := t.touch(lease)
	t.size -= o.size
	writer := writerOf([]edit{{path: []segment{{name: "spec"}, {name: "holderIdentity"}}, after: []byte(holder)}}, nil, entries(lease.meta))
	c := Change{Op: Updated, Writer: writer.manager, To: lease.Version(), number: t.changes + 1}
	c.early = !renewed.IsZero() && previous.expires.Sub(renewed) > minLag // the holders' clocks can differ
	t.clock.stamp(&c, e.At, renewed, nil)
	o.note(&c, Field{holderPath, previous.holder, holder}, progress, c.sample(holder))
	t.record(o, c)
	t.limit(o)
	return true
}

func findLeaderChanges(_ *Tracker, o *object, _ []Finding) []Finding {
	var series run
	for i := range o.changes {
		c := &o.changes[i]
		if len(series) > 0 && c.At.Sub(series[len(series)-1].At) > maxTakeoverGap {
			series = nil
		}
		if c.lead == holderPath {
			series = append(series, c)
		}
	}
	if len(series) < minTakeovers {
		return nil
	}
	f := series.describe()
	f.Variant, f.Writers = "holder", series.writers()
	f.Unexpired = 2*count(series, func(c *Change) bool { return c.early }) > len(series)
	var hosts []string
	comebacks := 0
	for _, c := range series {
		hosts = append(hosts, hostOf(c.Fields[0].Old))
		if slices.Contains(hosts, hostOf(c.Fields[0].New)) {
			comebacks++
		}
	}
	if comebacks >= minComebacks || len(series) > minTakeovers && pace(series.times()) <= maxFlapPace {
		f.Severity = evidence.Warning
	}
	return []Finding{f}
}

// hostOf returns a holder without the random suffix that a process adds at each start.
func hostOf(holder string) string {
	host, _, _ := strings.Cut(holder, "_")
	return host
}
