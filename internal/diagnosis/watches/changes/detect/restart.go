package detect

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// restartRule warns of a container that keeps restarting: the watch sees three restarts, at any pace, or a change of
// the Pod shows it in CrashLoopBackOff with a restart count of at least three. A Pod that does not change is not
// examined.
//
// It is set aside if:
//   - the Pod then runs to completion (hasRecovered)
//
// It is only a note if:
//   - the Pod was deleted after its owner got a new spec, as in a rollback (isRolledBack)
var restartRule = rule{ofRecord: findRestarts, keptAt: whole}

// The variants of the restart rule.
const (
	VariantRestarts = "restarts"
	VariantBackOff  = "back-off" // the watch saw none of the restarts
)

// minRecovery is how long a container must run before the kubelet resets its back-off.
const minRecovery = 10 * time.Minute

func findRestarts(_ *history.Store, o *history.Record) (found []candidate) {
	if !o.Ref.IsPod() {
		return nil
	}
	for _, b := range o.Life.BackOffs {
		if b.Restarts >= history.MinRounds && o.Fields[b.Path] == nil {
			found = append(found, describeBackOff(b))
		}
	}
	for path, field := range o.Fields {
		if !strings.HasSuffix(path, "].restartCount") {
			continue
		}
		// Pods with one name each count from zero, so three changes are not always three restarts.
		total, _ := strconv.Atoi(field.Samples.Last().Value)
		sawThree := len(field.Samples) >= history.MinRounds && total >= history.MinRounds
		if sawThree || backOffOf(o, path).Restarts >= history.MinRounds {
			c := describeFields(KindRestart, field.Samples.Run(path))
			c.Variant = VariantRestarts
			c.Count = field.Count
			c.First = field.Since
			c.Restarts = total
			found = append(found, c)
		}
	}
	return found
}

func describeBackOff(b history.BackOff) candidate {
	return candidate{Observation: Observation{
		Kind: KindRestart, Variant: VariantBackOff, Level: Warning,
		Paths: []string{b.Path}, Writers: []string{"kubelet"}, Restarts: b.Restarts, First: b.At, Last: b.At,
	}}
}

// backOffOf returns the back-off of the container whose restart count has a path, or the zero value.
func backOffOf(pod *history.Record, path string) history.BackOff {
	for _, b := range pod.Life.BackOffs {
		if b.Path == path {
			return b
		}
	}
	return history.BackOff{}
}

// hasRecovered reports whether the Pod ran to completion after its retries.
func hasRecovered(c *candidate) bool { return c.record.Life.Succeeded }

// isRolledBack reports whether a new spec of the owner has removed the Pod. If its successor crashes too, that is
// another observation.
func isRolledBack(c *candidate) bool {
	since := c.record.Changes.Between(c.First, c.store.Now())
	newSpec := slices.ContainsFunc(since, func(change *history.Change) bool { return change.FollowsOwner })
	deleted := since.Between(c.Last, c.store.Now()).With(history.Deleted) != nil
	return newSpec && deleted
}
