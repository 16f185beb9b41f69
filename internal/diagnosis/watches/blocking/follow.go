package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// limits bound one story.
type limits struct {
	depth    int // levels of owners, and of related objects
	objects  int // objects whose related objects are read
	kept     int // related objects of one object
	blockers int // of those, the ones in WaitsFor
	alike    int // of those in the same state, the ones whose Events and optional references are read
}

var (
	usualLimits = limits{depth: 8, objects: 500, kept: 200, blockers: 10, alike: 1}
	widest      = limits{depth: 32, objects: 100_000, kept: 100_000, blockers: 100_000, alike: 100_000}
)

// Story is the state of an object and of the objects around it.
type Story struct {
	Node
	Owners []State `json:"owners,omitempty"` // the chain of controllers, the nearest first, and then other owners
	// Blocking lists the ends of the chains in WaitsFor, or the object itself if only it is unfinished.
	Blocking []State `json:"blocking"`
	Gaps     []Gap   `json:"notChecked,omitempty"`
	// Cycle is the first dependency cycle that the object is in or waits for.
	Cycle Cycle `json:"cycle,omitempty"`
	// Manager is the field manager that last wrote the status of a custom resource.
	Manager string `json:"statusManager,omitempty"`
}

// Node is an object with the objects that it owns, contains, selects or names.
type Node struct {
	State
	Relation string `json:"relation,omitempty"` // to the Node above
	Via      string `json:"via,omitempty"`      // the field of a reference
	// Past is true for a failed Pod or Job that no longer matters to the Node above.
	Past bool `json:"past,omitempty"`
	// Leaving is true for a Pod that shuts down within its grace period, below an object that reports being ready.
	Leaving      bool    `json:"leaving,omitempty"`
	Optional     bool    `json:"optional,omitempty"` // the reference says so
	Events       []Event `json:"events,omitempty"`   // warnings
	NormalEvents []Event `json:"normalEvents,omitempty"`
	WaitsFor     []Node  `json:"waitsFor,omitempty"` // the related objects that block it, or whose work it awaits
	Others       []Node  `json:"others,omitempty"`
	Related      int     `json:"related"`        // all related objects, listed or not
	More         int     `json:"more,omitempty"` // blocking ones that are not in WaitsFor

	cycle Cycle // see noteCycle
	tally tally

	ranking     int  // see blame
	hasEvents   bool // they have been read
	warned      bool // it has a warning that can explain the Node above; see findWarnings
	awaited     bool // it is in progress, and the Node above needs it
	named       bool // a message of the Node above names it
	unused      bool // it is a claim that waits for its first Pod
	partial     bool // some dependents could not be read
	idle        bool // it or a dependent owns something that is blocked only because it is not in use
	unknownKind bool // the kind is only a guess from the name of a field
}

// The values of Node.Relation.
const (
	owned      = "owned"
	selected   = "selected"
	contained  = "contained"  // in a Namespace, or an instance of a CustomResourceDefinition
	hosted     = "hosted"     // a Pod on a Node
	user       = "user"       // a Pod that uses a claim
	needed     = "needed"     // an API that a Namespace's deletion must list
	protecting = "protecting" // a PodDisruptionBudget that allows no eviction of a Pod on a Node
	holding    = "holding"    // a Pod with a host port that another Pod needs
	stray      = "stray"      // a Pod that a workload selects and does not own
	creating   = "creating"   // a workload whose Pods a selector would match
	scaling    = "scaling"    // a HorizontalPodAutoscaler that cannot scale its target
	referenced = "referenced"
	mentioned  = "mentioned" // in a message
	referring  = "referring" // it names an object that is being deleted
	producing  = "producing" // it should create a missing object
	reserved   = "reserved"  // a volume of an earlier claim with the same name
)

// Follow returns the story of an object. With all, it follows far more objects.
func Follow(source Source, o Object, all bool) *Story { return newFollower(source, all).story(o) }

type follower struct {
	Source
	limits
	// brief leaves out what cannot change a verdict or a blocker.
	brief bool
	// targets holds the referenced objects that have been followed.
	targets map[changes.Ref]Node
	// cycles holds the result for each object that a search for a cycle has visited.
	cycles  map[changes.Ref]Cycle
	budgets map[string][]budget // see budgetsIn

	path       []State // from the first object to the current one
	owners     []State
	seemsReady bool // the first object says that it is ready
	followed   int
	limited    bool
}

func newFollower(source Source, all bool) *follower {
	f := &follower{Source: source, limits: usualLimits, targets: map[changes.Ref]Node{}, cycles: map[changes.Ref]Cycle{},
		budgets: map[string][]budget{}}
	if all {
		f.limits = widest
	}
	return f
}

func (f *follower) story(o Object) *Story {
	f.followed, f.limited = 0, false
	f.owners = f.ownersOf(o)
	s := &Story{Node: Node{State: o.state()}, Owners: f.owners, Blocking: []State{}}
	if owners := conventions.Owners(o.JSON()); len(owners) > 0 && owners[0].Kind == "StatefulSet" && s.isBlocked() {
		set, _ := f.resolve(owners[0])
		s.compareRevision(o, set)
	}
	if conventions.IsCustom(o.Ref.Group) {
		s.Manager = conventions.StatusManager(o.JSON())
	}
	f.seemsReady = s.Verdict == conventions.Ready
	f.follow(&s.Node, o, !f.brief)
	if !f.brief { // these come last, because a Source can limit its requests
		f.findAutoscalers(&s.Node, o)
		f.findWarnings(&s.Node)
	}
	s.listAwaited()
	if s.isBlocked() || s.Unfinished() || s.Stage.isUnderway() {
		s.collect(s.Node, map[changes.Ref]bool{})
	}
	s.Gaps = f.Gaps()
	if o.is("", "Namespace") && !o.deleting() {
		s.Gaps = append([]Gap{{Kind: GapContents, What: o.Ref.Name}}, s.Gaps...)
	}
	if limit := (Gap{Kind: GapLimit}); f.limited && !slices.Contains(s.Gaps, limit) {
		s.Gaps = append(slices.Clip(s.Gaps), limit)
	}
	return s
}

func (s *Story) collect(n Node, seen map[changes.Ref]bool) {
	if seen[n.Object] {
		return
	}
	seen[n.Object] = true
	if len(n.WaitsFor) == 0 {
		s.Blocking = append(s.Blocking, n.State)
	}
	for _, next := range n.WaitsFor {
		s.collect(next, seen)
	}
	if s.Cycle == nil {
		s.Cycle = n.cycle
	}
}

// follow adds the related objects to the node of o, and corrects its verdict.
func (f *follower) follow(n *Node, o Object, inDetail bool) {
	f.followed++
	if len(f.path) == f.depth || f.followed > f.objects {
		f.limited, n.partial = true, true
		f.noteCycle(n, o)
		n.settle()
		if o.is("", "Pod") {
			f.judgeProgress(n, o)
		}
		return
	}
	f.path = append(f.path, n.State)
	wantsAll := f.limits == widest
	needsEvents := f.atTop() || wantsAll || n.Verdict != conventions.Ready
	if inDetail && needsEvents {
		f.readEvents(n, o)
	}
	alike := map[string]int{}
	for _, r := range f.relatives(n, o) {
		child := r.Node
		hasRoom := len(n.WaitsFor) < f.blockers
		canHideBlocker := !r.object.isLeaf() && !child.ended && child.Relation != contained
		isLiveSelected := child.Relation == selected && !child.ended
		matters := r.role != bystander || isProtecting(child) || isLiveSelected
		isSuspect := matters && (child.hintsAtProblem() || child.Relation == reserved)
		if hasRoom && (canHideBlocker || isSuspect) {
			signature := child.signature()
			alike[signature]++
			f.follow(&child, r.object, inDetail && (canHideBlocker || alike[signature] <= f.alike))
		} else if r.object.is("", "Pod") && child.isBlocked() {
			f.judgeProgress(&child, r.object)
		}
		if inDetail && wantsAll {
			f.readEvents(&child, r.object)
		}
		blocks := r.role.blocks(child.State)
		if r.role == part && !blocks && r.object.is("", "Service") {
			f.judgeService(&child, r.object)
		}
		if blocks && !n.isBlocked() && r.mayBeIdle() {
			blocks, child.idle = false, true
		}
		if blocks && child.onlyObserves() && len(child.WaitsFor) == 0 {
			// A budget with a wrong count, or one that only stops a drain, says nothing about its owner.
			isBeside := child.hasFact(factStale) || child.hasFact(factOverlap)
			blocks = n.ownStrength() < conventions.Failure && !isBeside
		}
		child.awaited = r.role == part && child.Stage.isUnderway()
		child.idle = child.idle || r.role == part && child.Stage == Unused
		n.partial = n.partial || child.partial
		n.idle = n.idle || child.idle
		f.attach(n, child, blocks)
	}
	f.followReferences(n, o, inDetail)
	f.followReferrers(n, o, inDetail)
	f.followMentions(n, o, inDetail)
	endsChain := n.isBlocked() && len(n.WaitsFor) == 0
	if inDetail && (f.atTop() || endsChain) {
		f.listStatusReferences(n, o)
	}
	f.path = f.path[:len(f.path)-1]
	n.settle()
	f.judgeProgress(n, o)
	f.explainStall(n, o)
}

// mayBeIdle reports whether a dependent can be blocked only because what it routes to is scaled to zero.
func (r relative) mayBeIdle() bool { return r.object.Ref.Kind == "Ingress" && !r.isBlocked() }

// judgeService gives an owned Service its verdict. It leaves out the Pods, which appear below their own owner.
func (f *follower) judgeService(n *Node, service Object) {
	f.followed++
	if f.followed > f.objects {
		f.limited, n.partial = true, true
		return
	}
	f.relatives(n, service)
	n.Related, n.More = 0, 0
	n.idle = n.isBlocked()
}

// atTop reports whether the current object is the one that the story is about.
func (f *follower) atTop() bool { return len(f.path) == 1 }

func (f *follower) isOnPath(ref changes.Ref) bool {
	return slices.ContainsFunc(f.path, func(s State) bool { return s.Object == ref })
}

func (f *follower) attach(n *Node, child Node, blocks bool) {
	switch {
	case !blocks:
		n.Others = append(n.Others, child)
	case len(n.WaitsFor) < f.blockers:
		n.WaitsFor = append(n.WaitsFor, child)
	default:
		n.More++
	}
}

// has reports whether an object is anywhere below n.
func (n Node) has(ref changes.Ref) bool {
	isOrHas := func(child Node) bool { return child.Object == ref || child.has(ref) }
	return slices.ContainsFunc(n.WaitsFor, isOrHas) || slices.ContainsFunc(n.Others, isOrHas)
}

func (n *Node) settle() {
	slices.SortStableFunc(n.Others, func(a, b Node) int { return a.rank() - b.rank() })
	n.sortBlockers()
	if len(n.WaitsFor)+n.More > 0 {
		n.Verdict = conventions.Blocked
	} else if (n.partial || n.idle) && n.Verdict == conventions.Ready {
		n.Verdict = conventions.Unknown
	}
	n.Stage = n.stage()
}

// ownersOf follows the controller, or else the first owner, of each object. It then adds o's other owners.
func (f *follower) ownersOf(o Object) (all []State) {
	seen := []string{o.UID}
	read := func(r conventions.Reference, level int) (above []conventions.Reference) {
		if len(all) == f.depth || slices.Contains(seen, r.UID) {
			return nil
		}
		seen = append(seen, r.UID)
		owner, state := f.resolve(r)
		state.level = level
		all = append(all, state)
		return conventions.Owners(owner.JSON())
	}
	for i, r := range conventions.Owners(o.JSON()) {
		above := read(r, 0)
		for i == 0 && len(above) > 0 {
			above = read(above[0], len(all))
		}
	}
	return all
}

// resolve returns the target of a reference. If that is missing, it returns the zero Object.
func (f *follower) resolve(r conventions.Reference) (Object, State) {
	o, missing := f.Get(r)
	hasOtherUID := r.UID != "" && o.UID != "" && o.UID != r.UID
	if missing == "" && hasOtherUID {
		missing = Replaced
	}
	if missing != "" {
		r.Ref = conventions.Ref(o.Ref)
		return Object{}, missingState(r, missing)
	}
	return o, o.state()
}
