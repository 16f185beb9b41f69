package blocking

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// Overview lists the blocked objects of a file or a namespace by root cause. It does not count Events.
type Overview struct {
	Ready   int     `json:"ready"`
	Blocked int     `json:"blocked"`
	Unknown int     `json:"unknown"`
	Past    int     `json:"past"`   // failed Pods and Jobs that their owners no longer wait for
	Causes  []Cause `json:"causes"` // definite failures first, and then those with the most objects
	// NoStatus counts the objects among Unknown whose kind has no status, such as ConfigMaps.
	NoStatus int `json:"noStatus"`
	// InProgress lists the objects among Unknown that are at work, without their dependents.
	InProgress []changes.Ref `json:"inProgress,omitempty"`
	Gaps       []Gap         `json:"notChecked,omitempty"`
	// Doubtful lists the objects whose verdict is unknown and whose status hints at a problem.
	Doubtful []changes.Ref `json:"doubtful,omitempty"`
	// Restarted lists the ready Pods that have restarted a container, with the most restarts first.
	Restarted []changes.Ref `json:"restarted,omitempty"`
	// First is the object that is most worth a look, usually the first root cause. It is zero if there is none.
	First changes.Ref `json:"-"`

	source   Source
	unjudged []changes.Ref // the other custom resources whose verdict is unknown
	partial  bool          // some objects could not be read
	working  int           // the objects in InProgress and their dependents
}

// Cause is a reason why objects are blocked.
type Cause struct {
	Roots   []changes.Ref `json:"roots"`             // objects of one kind and namespace that give the same reason
	Waiting []changes.Ref `json:"waiting,omitempty"` // the objects that they block
	Cycle   Cycle         `json:"cycle,omitempty"`   // a dependency cycle among these objects

	isFailure bool
	relation  string // of roots that are in the way
}

func (c Cause) size() int { return len(c.Roots) + len(c.Waiting) }

// Total returns the number of objects.
func (v *Overview) Total() int { return v.Ready + v.Blocked + v.Unknown + v.Past }

// HasLead reports whether First is more than just the first object.
func (v *Overview) HasLead() bool {
	return len(v.Causes)+len(v.Doubtful)+len(v.Restarted)+len(v.InProgress)+len(v.unjudged) > 0
}

// Verdict is Blocked if any object is, and Ready only if all with a status are and all were read.
func (v *Overview) Verdict() conventions.Verdict {
	switch {
	case v.Blocked > 0:
		return conventions.Blocked
	case v.Unknown == v.NoStatus && v.Ready > 0 && !v.partial:
		return conventions.Ready
	}
	return conventions.Unknown
}

// Stage is InProgress if only work in progress stands in the way of Ready, and otherwise the verdict.
func (v *Overview) Stage() Stage {
	onlyWorks := v.Blocked == 0 && v.Unknown == v.NoStatus+v.working && !v.partial
	if v.working > 0 && onlyWorks {
		return InProgress
	}
	return Stage(v.Verdict())
}

// Include gives the story of a Namespace the verdict of its contents.
func (s *Story) Include(contents *Overview) {
	s.Verdict, s.Stage, s.Gaps = contents.Verdict(), contents.Stage(), contents.Gaps
}

// Overview judges the objects in a namespace, or all if that is "". It calls progress before each object, and
// stops if that returns false.
func (s *Snapshot) Overview(namespace string, progress func(done, total int) bool) *Overview {
	objects := func(yield func(Object) bool) {
		done := 0
		for o := range s.All() {
			done++
			isInside := namespace == "" || o.Ref.Namespace == namespace
			if !progress(done, s.Len()) || isInside && !yield(o) {
				return
			}
		}
	}
	return NewOverview(s, objects, s.coverage(func(d Damage) bool { return d.canHold(Query{Namespace: namespace}) }))
}

// NewOverview judges some objects of a source. Coverage says whether any are lacking.
func NewOverview(source Source, objects iter.Seq[Object], coverage Coverage) *Overview {
	v := &Overview{source: source, Causes: []Cause{}, partial: coverage == Partial}
	f := newFollower(source, false)
	f.brief = true
	causes, filed := map[string]int{}, map[changes.Ref]int{} // indexes of v.Causes
	restarts := map[changes.Ref]int64{}
	var failed []changes.Ref
	for o := range objects {
		if o.isEvent() {
			continue
		}
		if v.First.Name == "" {
			v.First = o.Ref
		}
		story := f.story(o)
		switch {
		case story.Verdict == conventions.Ready:
			v.Ready++
			if exit := story.lastExit(); exit.Restarts > 0 && !story.ended {
				v.Restarted, restarts[o.Ref] = append(v.Restarted, o.Ref), exit.Restarts
			}
		case story.Stage.isUnderway(), story.Stage == Running:
			v.Unknown++
			v.working++
			if !story.hasWorkloadOwner() {
				v.InProgress = append(v.InProgress, o.Ref)
			}
		case story.Verdict == conventions.Unknown:
			v.Unknown++
			v.NoStatus += oneIf(o.neverHasStatus())
			if lead := story.lead(); lead.Signal == conventions.Doubt && !isLackOfEvidence(lead) {
				v.Doubtful = append(v.Doubtful, o.Ref)
			} else if conventions.IsCustom(o.Ref.Group) {
				v.unjudged = append(v.unjudged, o.Ref)
			}
		case story.ended && len(story.Owners) > 0 && story.Owners[0].Missing == "":
			failed = append(failed, o.Ref) // its owner decides whether it matters
		default:
			v.Blocked++
			v.file(story.Node, State{}, causes, filed)
		}
	}
	for _, ref := range failed {
		if _, matters := filed[ref]; matters {
			v.Blocked++
		} else {
			v.Past++
		}
	}
	// Names break the ties, because a folder and its archive can have their files in different orders.
	byName := func(a, b changes.Ref) int { return strings.Compare(a.String(), b.String()) }
	for _, c := range v.Causes {
		slices.SortFunc(c.Roots, byName)
	}
	v.Doubtful = slices.DeleteFunc(v.Doubtful, func(ref changes.Ref) bool {
		_, isFiled := filed[ref]
		return isFiled
	})
	slices.SortFunc(v.Doubtful, byName)
	slices.SortFunc(v.InProgress, byName)
	slices.SortFunc(v.Restarted, func(a, b changes.Ref) int { return cmp.Or(cmp.Compare(restarts[b], restarts[a]), byName(a, b)) })
	slices.SortStableFunc(v.Causes, func(a, b Cause) int {
		return cmp.Or(oneIf(b.isFailure)-oneIf(a.isFailure), b.size()-a.size(), byName(a.Roots[0], b.Roots[0]))
	})
	v.First = cmp.Or(cmp.Or(v.Doubtful...), cmp.Or(v.Restarted...), cmp.Or(v.InProgress...), cmp.Or(v.unjudged...), v.First)
	if len(v.Causes) > 0 {
		v.First = v.firstBlocked(v.Causes[0])
	}
	v.Gaps = source.Gaps()
	return v
}

func (s *Story) hasWorkloadOwner() bool {
	return len(s.Owners) > 0 && s.Owners[0].Missing == "" && !conventions.IsCustom(s.Owners[0].Object.Group)
}

// neverHasStatus reports whether an object is of a built-in kind that only holds data or settings.
func (o Object) neverHasStatus() bool {
	holdsSettings := slices.Contains([]string{"Lease", "LimitRange", "NetworkPolicy", "ResourceQuota", "IngressClass"}, o.Ref.Kind)
	holdsData := o.field("spec") == nil && o.field("status") == nil && !o.MayBeCut
	isPlainData := holdsData && !o.is("", "Pod", "Service", "Node", "PersistentVolumeClaim")
	return o.isLeaf() && (holdsSettings || isPlainData)
}

// firstBlocked returns a cause's first root. If that is fine but in the way, it returns what waits for it.
func (v *Overview) firstBlocked(c Cause) changes.Ref {
	if len(c.Waiting) > 0 && !v.shallow(c.Roots[0]).isBlocked() {
		return c.Waiting[0]
	}
	return c.Roots[0]
}

// causeKey is the same for roots with one cause. A state such as CrashLoopBackOff or Pending has many causes, so
// it joins only the objects of one owner, or with one name but for a generated suffix.
func (s State) causeKey() string {
	lead, scope := s.lead(), s.Object.Namespace
	givesCause := lead.Kind == factUnscheduled || lead.Message != "" && s.Object.Kind != "Pod" && s.Object.Group != "apps"
	if !givesCause && lead.Kind != conventions.FactFinalizer && lead.Name != "PodScheduled" {
		scope += "/" + cmp.Or(s.owner.UID, strings.TrimSuffix(s.Object.Name, conventions.GeneratedSuffix(s.Object.Name)))
	}
	return scope + "/" + s.signature()
}

// isInTheWay reports whether a blocker has no problem of its own.
func (n Node) isInTheWay() bool {
	return !n.isBlocked() && slices.Contains([]string{user, holding, protecting}, n.Relation)
}

// file puts a node and all that it waits for under their causes, and returns the node's cause.
func (v *Overview) file(n Node, above State, causes map[string]int, filed map[changes.Ref]int) int {
	if i, ok := filed[n.Object]; ok {
		return i
	}
	if len(n.WaitsFor) == 0 {
		var signature string
		switch {
		case n.cycle != nil:
			signature = "cycle " + n.cycle[0].String()
		case n.isInTheWay():
			signature = n.Relation + above.Object.String()
			if above.Object.Kind == "Pod" { // those of one workload meet the same obstacle on each Node
				signature = n.Relation + above.owner.UID + n.causeKey()
			}
		default:
			signature = n.causeKey()
		}
		i, ok := causes[signature]
		if !ok {
			i = len(v.Causes)
			v.Causes = append(v.Causes, Cause{Cycle: n.cycle, isFailure: n.cycle != nil || n.ownStrength() == conventions.Failure})
			if n.isInTheWay() {
				v.Causes[i].relation = n.Relation
			}
		}
		causes[signature], filed[n.Object] = i, i
		v.Causes[i].Roots = append(v.Causes[i].Roots, n.Object)
		return i
	}
	i := v.file(n.WaitsFor[0], n.State, causes, filed)
	filed[n.Object] = i
	if v.Causes[i].Cycle == nil {
		v.Causes[i].Cycle = n.cycle
	}
	v.Causes[i].Waiting = append(v.Causes[i].Waiting, n.Object)
	for _, next := range n.WaitsFor[1:] {
		v.file(next, n.State, causes, filed)
	}
	return i
}

// shallow returns an object with its Events, and with the facts that come from the objects next to it.
func (v *Overview) shallow(ref changes.Ref) Node {
	return v.follow(ref, 1)
}

func (v *Overview) follow(ref changes.Ref, depth int) Node {
	f := newFollower(v.source, false)
	f.depth = depth
	o, state := f.resolve(conventions.Reference{Ref: conventions.Ref(ref)})
	if state.Missing != "" {
		return Node{State: state}
	}
	return f.story(o).Node
}
