package history

import (
	"cmp"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Plot is an operation for which kubectl has a word.
type Plot int

// The plots.
const (
	NoPlot Plot = iota
	Rollout
	Scale
	Run // of a Job, or of a Pod that has finished
	Eviction
	Cordon
	Removal // of a top owner in a chain
)

// Story is the last operation of a burst.
type Story struct {
	Plot
	Subject    *Change // the latest change of the object that it is about
	From       int     // the replicas before a Scale
	Evicted    int     // Pods
	IsRollback bool
	began      time.Duration // of a Scale, or of the last stage of a Rollout; 0 if it is not known
}

// settleTime is how long the Pods of a finished operation can still come and go.
const settleTime = 3 * time.Second

// plotOf returns the operation that a change starts or ends.
func plotOf(c *Change) Plot {
	now, was := c.Facts, cmp.Or(c.Was, noFacts)
	isWatched := c.Informer.Index == 0
	isWorkload := now.Counts == health.Replicas && (isWatched || !c.Informer.Kind.isRevision())
	changesTarget := now.Rolling && now.Revision != was.Revision
	isHeldNews := now.IsHeld() && (!was.IsHeld() || now.Updated != was.Updated)
	isRolloutNews := now.Rolling != was.Rolling || changesTarget || isHeldNews
	isJobNews := now.Counts == health.Completions && now.Status != was.Status
	hasFinished := now.State == health.Finished && !was.Ended
	switch {
	case c.Type == trace.WatchDeleted && isWatched && len(c.Informer.log.Informers) > 1:
		return Removal
	case c.Type == trace.WatchDeleted, c.Type == trace.WatchModified && c.Was == nil:
	case now.Evicted && !was.Evicted:
		return Eviction
	case now.State == health.Deleting:
	case now.Cordoned != was.Cordoned:
		return Cordon
	case isWorkload && isRolloutNews:
		return Rollout
	case isWorkload && c.Was != nil && now.Wanted != was.Wanted:
		return Scale
	case isJobNews, isWatched && hasFinished:
		return Run
	}
	return NoPlot
}

// take continues the story with a change, or starts another.
func (s *Story) take(c *Change) {
	plot := plotOf(c)
	isSubject := s.Plot != NoPlot && c.Informer == s.Subject.Informer && c.Key == s.Subject.Key
	endsRollout, endsRun := plot == Rollout && !c.Facts.Rolling, plot == Run && c.Facts.Ended
	startsNothing := plot == NoPlot || endsRollout || endsRun
	isRolling := s.Plot == Rollout && s.Subject.Facts.Rolling
	switch {
	case isRolling && !isSubject && startsNothing: // only the start of another operation replaces it
	case plot == Eviction && s.Plot == Eviction && c.Facts.Node == s.Subject.Facts.Node:
		s.Subject = c
		s.Evicted++
	case plot == Scale:
		*s = Story{Plot: plot, Subject: c, From: c.Was.Wanted, began: c.At}
	case plot == Rollout:
		*s = Story{Plot: plot, Subject: c, began: c.At}
	case plot != NoPlot:
		*s = Story{Plot: plot, Subject: c, Evicted: 1}
	case s.Plot == NoPlot:
		if c.Facts.Rolling && c.Type == trace.WatchModified { // it began before the burst
			*s = Story{Plot: Rollout, Subject: c}
		}
	case isSubject && s.Plot == Eviction:
	case isSubject && s.Plot == Removal: // it has been created again
		*s = Story{}
	case isSubject && (c.Type == trace.WatchDeleted || c.beginsDeletion()):
		*s = Story{}
	case isSubject:
		s.Subject = c
	case (c.Type == trace.WatchAdded || c.beginsDeletion()) && !s.explains(c):
		*s = Story{}
	}
}

// explains reports whether the operation has probably added or deleted an object.
func (s *Story) explains(c *Change) bool {
	subject := s.Subject
	isRecent := c.At-subject.At < settleTime
	if s.Plot == Eviction || s.Plot == Cordon {
		return isRecent || c.Facts.Evicted
	}
	isUnderway := subject.Facts.Rolling || subject.Facts.State == health.NotReady
	isUnrelated := c.Top == "" // it has no place in the chain, so it cannot take the headline from what has
	isItsEffect := c.Top == subject.Top && (isRecent || isUnderway)
	return isUnrelated || isItsEffect
}

func (l *Log) storyOf(changes []*Change) (s Story) {
	for _, c := range changes {
		if c.Handled != 0 {
			s.take(c)
		}
	}
	s.IsRollback = s.Plot == Rollout && l.isRollback(s.Subject)
	return s
}

// isRollback reports whether a workload's current revision is one that it has had before.
func (l *Log) isRollback(workload *Change) bool {
	of := workload.Informer
	if of.Index == len(l.Informers)-1 {
		return false
	}
	token := of.Prefix() + workload.Key
	for _, f := range l.Informers[of.Index+1].stored {
		if f.Reused && f.Parent == token && f.Revision == workload.Facts.Revision {
			return true
		}
	}
	return false
}
