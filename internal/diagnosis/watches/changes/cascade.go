package changes

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

// linkOf returns one step of a problem's chain.
func linkOf(p *link.Problem, s link.Step) Link {
	l := Link{Object: s.Object, Path: s.Path, Relation: s.Relation, Via: s.Via, Followed: s.Followed, Of: s.Of, Within: s.Within.Seconds()}
	records, writes := s.Records, s.Writes
	if s.Path == "" {
		records, writes = changedDuring(p, s)
		l.describeGroup(s, records, writes)
	} else {
		l.describeField(s)
	}
	busiest := slices.MinFunc(records, compareBusy)
	l.Object = busiest.Ref
	l.ObjectID = busiest.ID
	l.Count = len(writes)
	l.Times = spread(writes.Rhythm().Times)
	for _, o := range s.Records {
		l.Total += o.Total
	}
	if len(records) > 1 {
		l.Group = kindsOf(records)
		l.Among = kindsOf(s.Records)
	}
	if l.Writer == controllerManager || l.Opponent == controllerManager {
		l.Controller = controllerOf(records[0].Ref, records[0].Owner, l.Path)
		if l.Change == detect.VariantEvicted {
			l.Controller = evictingControllers[s.Seen.Cause]
		}
	}
	return l
}

// changedDuring returns the objects of a step that changed during a problem, and their changes.
func changedDuring(p *link.Problem, s link.Step) (records []*history.Record, writes history.Run) {
	evictions := s.Is(KindRecreate) && s.Seen.Variant == detect.VariantEvicted
	for _, o := range s.Records {
		spared := evictions && o.Life.Eviction == "" && o.Deleted == 0
		if own := o.Changes.Between(p.Period()); own != nil && !spared {
			records = append(records, o)
			writes = append(writes, own...)
		}
	}
	if records == nil {
		return s.Records, s.Writes
	}
	return records, writes
}

func (l *Link) describeField(s link.Step) {
	l.setWriters(s.Writers)
	lead, pattern := s.Writes.Lead()
	if lead != s.Path {
		pattern = history.Progress
	}
	returns := pattern == history.Progress && s.Records[0].SamplesOf(s.Path).Undone() > 1
	if returns || s.Is(KindFight) {
		pattern = history.Cycle
	}
	l.Change = pattern.String()
	if s.Is(KindRestart) {
		l.Change = "restarted"
	}
	if len(s.Records) > 1 {
		for _, o := range s.Records[:min(len(s.Records), maxPaths)] {
			l.Names = append(l.Names, o.Ref.Name)
		}
	}
}

func (l *Link) describeGroup(s link.Step, records []*history.Record, writes history.Run) {
	var creations history.Run // of the top level, because the objects below have another creator
	for _, o := range records {
		if o.Owner.GroupKind() == records[0].Owner.GroupKind() {
			creations = append(creations, o.Changes.With(history.Created).Between(s.Rhythm.Times[0], s.Rhythm.Times[len(s.Rhythm.Times)-1])...)
		}
	}
	l.Writer = s.Writers[0]
	if writers := creations.Writers(); s.Seen == nil && creations != nil {
		l.Writer = writers[0]
		l.Others = len(writers) - 1
	}
	created, deleted := len(writes.With(history.Created)), len(writes.With(history.Deleted))
	switch {
	case s.Is(KindPile):
		l.Change = "created"
	case s.Is(KindRecreate) && s.Seen.Variant == detect.VariantEvicted:
		l.Change = detect.VariantEvicted
	case created >= history.MinRounds && 5*deleted < 2*created: // a rollout deletes Pods, but keeps ReplicaSets
		l.Change = "added"
	case deleted > 1:
		l.Change = "replaced"
	default:
		l.Change = "updated"
	}
}

// kindsOf counts the changed objects of each kind, in the order of their first objects.
func kindsOf(records []*history.Record) (kinds []Count) {
	for _, o := range records {
		i := slices.IndexFunc(kinds, func(kind Count) bool { return kind.Name == o.Ref.Kind })
		switch {
		case o.Total == 0:
		case i < 0:
			kinds = append(kinds, Count{o.Ref.Kind, 1})
		default:
			kinds[i].N++
		}
	}
	return kinds
}

// spread returns at most maxTimes of the sorted times, from their whole period.
func spread(times []time.Time) (some []time.Time) {
	for _, at := range times {
		apart := times[len(times)-1].Sub(times[0]) / (maxTimes - 1)
		if len(some) == 0 || at.Sub(some[len(some)-1]) > apart {
			some = append(some, at)
		}
	}
	return some
}

const reasonTaint = "DeletionByTaintManager"

// evictingControllers are the parts of kube-controller-manager that set the reason of an eviction.
var evictingControllers = map[string]string{reasonTaint: "taint eviction", "DeletionByPodGC": "Pod garbage collection"}

const (
	controllerManager    = "kube-controller-manager"
	autoscalerController = "HorizontalPodAutoscaler"
)

// controllerOf returns the controller in kube-controller-manager that writes a field, or an object if path is
// "". It returns "" if they do not tell.
func controllerOf(object, owner Ref, path string) string {
	switch {
	case object.Kind == "Endpoints" || object.Kind == "EndpointSlice":
		return object.Kind
	case history.IsStatus(path) && (object.Group == "apps" || object.Group == "batch"):
		return object.Kind
	case owner.Group == "apps" || owner.Group == "batch":
		return owner.Kind
	case path == "spec.replicas":
		return autoscalerController
	}
	return ""
}
