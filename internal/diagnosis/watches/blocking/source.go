package blocking

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// Source supplies objects. It says through Gaps what it could not read.
type Source interface {
	// Get returns an object, or else why not. If r.AnyGroup is set, r.Group is only a preference.
	// If the object is missing, only its Ref is set.
	Get(r conventions.Reference) (Object, Missing)
	// Dependents calls each for the objects that have an owner reference to owner.
	Dependents(owner Object, each func(Object)) Coverage
	// List calls each for the objects that match a query.
	List(q Query, each func(Object)) Coverage
	// Naming calls each for objects that can hold or share the name of a target, until each returns false.
	Naming(target changes.Ref, exists bool, each func(Object) bool)
	// Events calls each for at least the Events about an object.
	Events(about Object, each func(Object))
	// Kinds returns the groups and kinds that have a name, in any case.
	Kinds(name string) []conventions.Ref
	// Now returns the time at which the objects are read, or the zero time if that is unknown.
	Now() time.Time
	// Latest returns the latest time that is known to have passed, or the zero time.
	Latest() time.Time
	Gaps() []Gap
}

// Coverage says whether a Source gave all the objects that were asked for.
type Coverage int

// The values of Coverage.
const (
	Complete Coverage = iota
	InFile            // all that a file has
	Partial           // a request was forbidden or failed, or a file is damaged
)

// Query selects objects. An empty field selects all, except that Group belongs to Kind.
type Query struct {
	Group, Kind, Namespace string
	Labels                 labelselector.Selector
	PodLabels              labelselector.Selector // in a workload's template
	Node, Claim            string                 // that a Pod uses
	ReservedFor            string                 // the NAMESPACE/NAME of a volume's claim
}

func (q Query) matches(o Object) bool {
	hasKind := q.Kind == "" || o.is(q.Group, q.Kind)
	inNamespace := q.Namespace == "" || o.Ref.Namespace == q.Namespace
	isReserved := q.ReservedFor == "" || o.reservation() == q.ReservedFor
	if !hasKind || !inNamespace || !isReserved {
		return false
	}
	onNode := q.Node == "" || o.text("spec", "nodeName") == q.Node
	usesClaim := q.Claim == "" || slices.Contains(o.claims(), q.Claim)
	makesPods := len(q.PodLabels) == 0 || conventions.Selects(q.PodLabels, o.podLabels())
	hasLabels := makesPods && conventions.Selects(q.Labels, o.field("metadata", "labels"))
	return onNode && usesClaim && hasLabels
}

// Gap is something that a story does not cover.
type Gap struct {
	Kind   string `json:"kind"`
	What   string `json:"what,omitempty"`
	Detail string `json:"detail,omitempty"`
}

// The kinds of Gap.
const (
	GapForbidden = "forbidden" // Detail is the command that checks the permission
	GapFailed    = "failed"
	GapLimit     = "limit"
	GapFile      = "file"
	GapDamaged   = "damaged"  // What is a file
	GapUnserved  = "unserved" // the proxy does not serve the kinds in What
	GapProxy     = "proxy"    // the proxy serves only the resources in What
	GapSearch    = "search"   // only some kinds were searched for the name of What
	GapContents  = "contents" // of the Namespace What
)
