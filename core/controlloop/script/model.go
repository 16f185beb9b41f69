// Package script parses the declarations and commands of a control loop scenario: kinds, objects,
// controllers and their reconcilers. The result is plain data, which the simulator runs, the code
// pane prints as Go, and the conformance tests interpret on controller-runtime.
//
// docs/reference/control-loop-language.md describes the syntax.
package script

import "time"

// Limits on a program.
const (
	MaxKinds       = 12 // declared kinds
	MaxControllers = 8
	MaxWatches     = 8   // per controller
	MaxWorkers     = 256 // per controller
	MaxVariants    = 8
	MaxNesting     = 8 // blocks in a reconciler
	MaxTokens      = 200
	MaxObjects     = 200_000
)

// Original names the variant that consists of the top-level declarations.
const Original = "original"

// Program holds the declarations of a scenario. It is read-only.
type Program struct {
	Source   string
	Kinds    []*Kind    // the declared kinds, then the built-in kinds
	Objects  []Edit     // created in order before the first step
	Variants []*Variant // Original first

}

// Kind is a resource type and the fields that a scenario can use.
type Kind struct {
	Name    string
	Package string  // Go package of a built-in kind, such as corev1; "" for a custom resource
	Fields  []Field // a path that ends in a dot, such as "data.", is a string map

	External bool // it stands for a system outside the cluster; only the diagram differs
}

// Field is a field of a kind.
type Field struct {
	Path string
	Type Type
}

// Type is the type of a field or an expression. All values are held as strings, and the zero value
// of every type is "", which stands for an absent field.
type Type string

// The types.
const (
	String Type = "string"
	Int    Type = "int"
	Bool   Type = "bool"
	Time   Type = "time"
)

// Variant is one version of the manager, with everything that it inherits filled in.
type Variant struct {
	Name        string
	Controllers []*Controller
	Caches      []Cache
	Client      Client
}

// Client holds the client-side rate limit of the manager's rest.Config. A QPS of 0 is no limit.
type Client struct {
	QPS, Burst int
	text       string
}

// Cache holds the manager's cache options for one kind.
type Cache struct {
	Kind         string
	Label, Value string // the informer's label selector; no Label selects everything
	Disabled     bool   // reads go to the API server, as with client.CacheOptions.DisableFor
	Index        string // the path of a field index, or ""
	Splits       bool   // the index has each comma-separated part of the field
	Line         int
	text         string
}

// Controller is a controller-runtime controller.
type Controller struct {
	Name      string
	Line      int
	Watches   []Watch // For, then Owns, then Watches, as the builder registers them
	Filter    Filter  // WithEventFilter; runs before each watch's own filter
	Channel   int     // the line that declares a source.Channel, or 0
	Setup     *Stmt   // a Get in SetupWithManager, whose Text is the name; or nil
	Workers   int
	Queue     string        // "priority", "client-go", or "" for the scenario's queue
	Base, Max time.Duration // an exponential rate limiter; 0 selects the queue's default
	Timeout   time.Duration // ReconciliationTimeout; 0 is none
	Body      []*Stmt       // always ends with Return or Panic

	watchText, optionText, bodyText []string
}

// Watch is a For, Owns or Watches call.
type Watch struct {
	Line    int
	Builder string // "For", "Owns" or "Watches"
	Kind    string
	Map     Mapping
	Path    string // for ReferencedBy and NamedIn
	Filter  Filter
}

// Mapping says which keys a handler enqueues for an object.
type Mapping string

// The mappings. Those that list objects return the keys sorted by name.
const (
	SameName     Mapping = "sameName"
	Owner        Mapping = "owner"        // the controller reference, if it has the For kind
	EveryOwner   Mapping = "everyOwner"   // every owner of the For kind
	All          Mapping = "all"          // every cached object of the For kind
	ReferencedBy Mapping = "referencedBy" // cached objects of the For kind whose Path holds the object's name
	NamedIn      Mapping = "namedIn"      // the value of the object's Path, unless it is empty
)

// Filter passes an event if at least one predicate in each group passes it.
type Filter [][]Predicate

// Predicate is an event filter.
type Predicate struct {
	// Name is GenerationChanged, ResourceVersionChanged, LabelChanged, AnnotationChanged,
	// FieldChanged or LabelSelector.
	Name       string
	Key, Value string // the path of FieldChanged, or the label and value of LabelSelector
}

// Op identifies a statement.
type Op string

// The statements, with the fields of Stmt that they use.
const (
	Get             Op = "Get"    // Var, Kind, Live; X is the name, or nil for the request's name
	List            Op = "List"   // Var, Kind, Live; filtered by Owner, or by Path == X and Indexed; sorted by name
	Create          Op = "Create" // Kind, Fields, Owner, PlainOwner, Expect; X is the name or, with Generate, its prefix
	Apply           Op = "Apply"  // Kind, Fields, Force; X is the name
	Update          Op = "Update" // Var, Kind
	UpdateStatus    Op = "Status.Update"
	Patch           Op = "Patch" // a merge patch of the changes since Var was last read or written
	PatchStatus     Op = "Status.Patch"
	Delete          Op = "Delete"       // Var, Kind, Expect
	Set             Op = "="            // Var, Kind, Path, X
	AddFinalizer    Op = "AddFinalizer" // Var, Text
	RemoveFinalizer Op = "RemoveFinalizer"
	If              Op = "if"     // X, Body, Else
	Repeat          Op = "repeat" // X, evaluated once; Body
	ForEach         Op = "for"    // Var, Kind, Body; Text is the list variable
	Sleep           Op = "Sleep"  // Duration; ignores the context
	Return          Op = "return" // Result
	Panic           Op = "panic"
)

// Stmt is a statement of a reconciler.
type Stmt struct {
	Line       int
	Op         Op
	Var, Kind  string
	Path, Text string
	X          *Expr
	Fields     []Assignment
	Owner      string // a variable
	PlainOwner bool   // the owner reference is not a controller reference
	Generate   bool
	Force      bool // an Apply takes over the fields of other managers
	Declares   bool // Var is new in this block
	Live       bool // reads through the APIReader
	Indexed    bool // filters with client.MatchingFields, which needs a field index
	Try        bool // stores the call's error in err instead of returning it
	Expect     bool // raises the key's expectations before the call, and lowers them if the call fails
	Duration   time.Duration
	Result     Result
	Body, Else []*Stmt
}

// Assignment sets a field of a new object.
type Assignment struct {
	Path string
	X    *Expr
}

// Result holds the values of a return statement.
type Result struct {
	RequeueAfter time.Duration
	Requeue      bool
	Priority     *int
	Error        string // message of a new error; "" is none
	Terminal     bool   // Error is wrapped in TerminalError
	Err          bool   // returns the error of the last try, which can be nil
}

// Expr is an expression. Op is one of:
//
//	literal                         Text
//	field, hasFinalizer             Var, Kind; Text is the path or the finalizer
//	len, deleting                   Var
//	name i attempt now nowSeconds expecting
//	err NotFound Conflict AlreadyExists Forbidden
//	! string                        X; string converts X to text
//	+ - == != < <= > >= && ||       X, Y
type Expr struct {
	Op        string
	Type      Type
	Var, Kind string
	Text      string
	X, Y      *Expr
}

// Edit is a write by the user: an object declaration or a kubectl command.
type Edit struct {
	Line   int
	Verb   string // "create", "patch" or "delete"
	Kind   string
	Names  []string // nil means every object of the kind
	Values []Value
}

// Value sets a field, or removes it if Text is empty. Path can also be "finalizers" (separated by
// commas), or "owner" or "plainOwner" (Kind/name; replaces all owner references).
type Value struct{ Path, Text string }

// Command is a parsed command of Verbs.
type Command struct {
	Verb    string
	Edit    Edit          // kubectl
	Kind    string        // lag, forbid, permit
	Lag     time.Duration // lag
	Request string        // forbid, permit: list, get, create, update, patch or delete
	Variant string        // deploy

	Controller, Key string // send
}
