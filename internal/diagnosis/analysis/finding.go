package analysis

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

const second int64 = 1e9

// DefaultStuckAfter is the default of Analysis.StuckAfter.
const DefaultStuckAfter = 10 * second

// Kind names a class of problem, such as "hot-loop". Package rules declares the kinds.
type Kind string

// Severity says whether a finding needs a fix.
type Severity = evidence.Severity

// The severities.
const (
	Warning = evidence.Warning
	Note    = evidence.Note
)

// Finding is one problem of a controller or an informer. If it affects several keys, the example is
// that of the worst key. Fields that do not apply are zero. Package explain puts it into words.
type Finding struct {
	Kind       Kind
	Variant    string // the form of the problem, such as "duplicate" for a stale read
	Severity   Severity
	Confidence Confidence
	Lesson     string // the id of the lesson that shows it
	LessonStep int

	Controller ControllerID
	Informer   trace.ComponentID
	Listener   uint16
	Key        KeyID
	Keys       int     // the number of affected keys
	Affected   []KeyID // the first MaxAffected of them
	Repeats    int     // other instances of the controller with the same finding; see Controller.First

	Count     int         // occurrences for all keys
	KeyCount  int         // occurrences for Key
	Unit      string      // the message for what Count counts, such as "times"
	Duration  int64       // ns
	Reconcile ReconcileID // an example
	Seq       Seq         // when the example happened
	Write     WriteID
	Read      ReadID
	Change    ChangeID
	Cause     CauseID
	Call      CallID
	Other     KeyID     // another key that takes part
	Others    []KeyID   // all other keys that take part, if there are several
	Peer      PeerWrite // of another recorded process that takes part
	Manager   string    // the field manager of another client that takes part
	Paths     []string
	Site      trace.ID
	Stack     trace.ID
	Error     trace.ID
	Code      int // HTTP status

	Args  []string // name and value pairs for the finding's messages; they override the standard ones
	Facts []Fact
	Hints []string // messages "finding.KIND.hint.NAME" that follow the advice

	Occurrences []Occurrence // at most MaxOccurrences, in order of time
	Example     int          // the index of the example in Occurrences
	Symptoms    []Finding    // the findings that this one explains, as notes

	Extent
	// Proven says that a warning about a part of a recording holds whatever the rest contains.
	Proven bool
}

// Extent says when a problem lasted and what it affected. It decides which findings explain which.
type Extent struct {
	Spans []Span  // by default, from the first occurrence to the last
	Reach []KeyID // by default, the keys that take part; if there are none, every key

	Explains    Harm // what the problem does
	ExplainedBy Harm // what can lead to the problem
}

// Span is a period in ns since the start. It includes both ends.
type Span struct{ From, To int64 }

// Harm is a set of ways in which one problem leads to another. Package rules declares them.
type Harm uint16

// Limits of a Finding.
const (
	MaxAffected    = 100
	MaxOccurrences = 100
)

// Fact is a value with a label. Its message is "evidence.LABEL".
type Fact struct{ Label, Value string }

// Occurrence is one time that a problem happened. Its fields mean what they mean in Finding.
type Occurrence struct {
	Seq       Seq
	Key       KeyID
	Reconcile ReconcileID
	Write     WriteID
	Read      ReadID
	Change    ChangeID
	Cause     CauseID
	Call      CallID
	Steps     []Step  // the evidence, in order
	Injected  FaultID // that led to it
}

// Step is one step of a finding's evidence. Set one of its first eight fields.
type Step struct {
	Write  WriteID     // a request to the API server, with its response
	Read   ReadID      // a read, with its result
	Writer ChangeID    // the write behind a change, which can be another client's
	Change ChangeID    // a change arrives in a cache
	Cause  CauseID     // a key is enqueued
	Call   CallID      // a handler call enqueues nothing
	Result ReconcileID // a reconcile ends
	Peer   PeerWrite   // a request by another process
	Remark *Remark     // anything else

	// Fault marks the step as faulty. Its message is "fault.NAME".
	Fault string
}

// Remark is a step that has no row in a table of the analysis.
type Remark struct {
	Message string   // the label is the message "step.NAME"
	Args    []string // name and value pairs
	Result  string   // text in no language, such as an error

	Actor, Target evidence.Role     // Target is "" if the actor acts alone
	Reconcile     ReconcileID       // gives the controller and the object
	Controller    ControllerID      // for the roles Controller and Queue, if there is no Reconcile
	Informer      trace.ComponentID // for the role Cache
	Listener      uint16            // for the role Handler
	Seq           Seq
	Duration      int64 // ns
	Site          trace.ID
	Line          trace.Frame // in place of Site, a line from the path of the reconcile
}

// Subject returns the informer or resource whose objects a finding is about, or 0.
func (a *Analysis) Subject(f Finding) trace.ComponentID {
	return cmp.Or(f.Informer, a.Changes[f.Change].Informer, a.Reads[f.Read].Informer, a.Writes[f.Write].Resource)
}
