package conventions

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Verdict says whether an object has reached its desired state.
type Verdict string

// The verdicts.
const (
	Ready   Verdict = "ready"   // there is evidence for the current generation, and none against it
	Blocked Verdict = "blocked" // it failed, waits or is being deleted
	Unknown Verdict = "unknown"
)

// The kinds of Fact.
const (
	FactDeleting    = "deleting"
	FactFinalizer   = "finalizer"
	FactGeneration  = "generation"  // Value is observed, and Wanted is current
	FactUnversioned = "unversioned" // the status does not say which generation it describes
	FactCondition   = "condition"
	FactContainer   = "container"          // it is not running
	FactLastExit    = "container-exit"     // how its previous run ended
	FactUnready     = "container-unready"  // it runs, and has not finished or passed its probes
	FactOutlives    = "container-outlives" // container Name runs after container Value has completed
	FactReplicas    = "replicas"           // Name is ready, updated, available, total or old
	FactOldPods     = "old-pods"           // only Value of Wanted are updated, because of the strategy Name
	FactPhase       = "phase"
	FactRunning     = "running"      // a Job that has not ended
	FactLastSuccess = "last-success" // when a run of a CronJob last succeeded
	FactLastRun     = "last-run"     // a CronJob's last run did not succeed
	FactUnallocated = "unallocated"  // a ResourceClaim has no devices
	FactNoStatus    = "no-status"
	FactNoAddress   = "no-address" // of a load balancer
	FactField       = "field"      // Name is a path below status, or else from the top of the object
)

// Weight says how much a Fact is likely to tell a reader, whatever its Signal.
type Weight int

// The weights.
const (
	Minor   Weight = iota - 1 // bookkeeping, or a field that another Fact sums up
	Usual                     // a part of the status
	Setting                   // a part of the spec that explains the status
	Major                     // a setting that belongs in a summary of one line
)

// Fact is one statement that an object makes about itself.
type Fact struct {
	Kind    string    `json:"kind"`
	Name    string    `json:"name,omitempty"`
	Value   string    `json:"value,omitempty"`
	Wanted  string    `json:"wanted,omitempty"`
	Reason  string    `json:"reason,omitempty"`
	Message string    `json:"message,omitempty"`
	Since   time.Time `json:"since,omitzero"`
	// Path locates a condition that is not in status.conditions.
	Path string `json:"path,omitempty"`
	// OldGeneration is the generation that a condition describes, if that is not the current one.
	OldGeneration int64  `json:"oldGeneration,omitempty"`
	ExitCode      string `json:"exitCode,omitempty"`
	Restarts      int64  `json:"restarts,omitempty"`
	// Unfinished is true if Signal is Bad, and for a Job that is running.
	Unfinished bool     `json:"unfinished"`
	Signal     Signal   `json:"-"`
	Weight     Weight   `json:"-"`
	Strength   Strength `json:"-"`
}

// Readiness is what an object says about itself. It does not cover the object's dependents.
type Readiness struct {
	Verdict Verdict
	Facts   []Fact // the highest Signal first
	// Ended is true for a Pod or a Job that has succeeded or failed, and is not being deleted.
	Ended bool
}

// reading collects the facts of one object.
type reading struct {
	object
	Readiness
	generation int64
	deleting   bool
	versioned  bool // the status says which generation it describes
}

// Read returns the facts and the verdict of an object. Values that look like credentials are hidden.
func Read(raw []byte) Readiness {
	r := &reading{object: split(raw)}
	r.generation, _ = number(r.meta, "generation")
	r.readDeletion()
	if r.kind == "Pod" {
		r.readContainers()
	}
	r.readStatus()
	r.readGeneration()
	if !r.readBuiltIn() {
		r.readCustom()
	}
	r.readSettings(raw)
	r.readMarks()
	r.weigh()
	r.Verdict = Judge(r.Facts)
	r.Ended = r.Ended && !r.deleting
	return r.Readiness
}

// Judge sorts facts by their signals, sets their field Unfinished, and returns their verdict.
func Judge(facts []Fact) Verdict {
	slices.SortStableFunc(facts, func(a, b Fact) int { return cmp.Compare(b.Signal, a.Signal) })
	for i, f := range facts {
		facts[i].Unfinished = f.Signal == Bad || f.Kind == FactRunning
	}
	switch {
	case len(facts) == 0:
	case facts[0].Signal == Bad:
		return Blocked
	case facts[0].Signal == Good:
		return Ready
	}
	return Unknown
}

func (r *reading) add(f Fact) {
	f.Value, f.Reason, f.Message = redact.Text(f.Value), redact.Text(f.Reason), redact.Text(f.Message)
	r.Facts = append(r.Facts, f)
}

func (r *reading) highest() (s Signal) {
	for _, f := range r.Facts {
		s = max(s, f.Signal)
	}
	return s
}

// badIf returns Bad if there is a problem, and otherwise the given signal.
func badIf(problem bool, otherwise Signal) Signal {
	if problem {
		return Bad
	}
	return otherwise
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }

func (r *reading) readDeletion() {
	r.deleting = rawjson.Text(r.meta, "deletionTimestamp") != ""
	if r.deleting {
		// The timestamp is the end of the grace period.
		grace, _ := number(r.meta, "deletionGracePeriodSeconds")
		since := Time(r.meta, "deletionTimestamp")
		if !since.IsZero() {
			since = since.Add(-time.Duration(grace) * time.Second)
		}
		r.add(Fact{Kind: FactDeleting, Since: since, Signal: Bad})
		if grace > 0 {
			r.add(Fact{Kind: FactField, Name: "metadata.deletionGracePeriodSeconds", Value: decimal(grace), Weight: Major})
		}
	}
	for _, name := range list(r.meta, "finalizers") {
		r.add(Fact{Kind: FactFinalizer, Name: rawjson.Text(name), Signal: badIf(r.deleting, Neutral)})
	}
}

// IsStale reports whether a status describes an earlier generation. A deletion raises the generation, and most
// controllers no longer report it.
func IsStale(observed, generation int64, deleting bool) bool {
	return observed < generation && !deleting
}

func (r *reading) readGeneration() {
	observed, ok := number(r.status, "observedGeneration")
	isWorkload := r.group == "apps" && r.status != nil // its controller always reports the generation
	if r.generation > 0 && (ok || isWorkload) {
		r.versioned = true
		stale := IsStale(observed, r.generation, r.deleting)
		f := Fact{Kind: FactGeneration, Value: decimal(observed), Wanted: decimal(r.generation), Signal: badIf(stale, Normal)}
		if observed == 0 {
			f.Since = Time(r.meta, "creationTimestamp")
		}
		r.add(f)
	}
}

// readCustom judges a kind that has no rules of its own.
func (r *reading) readCustom() {
	if len(r.status) <= len("{}") && IsCustom(r.group) {
		r.add(Fact{Kind: FactNoStatus, Since: Time(r.meta, "creationTimestamp")})
	}
	r.specFlag("paused", Doubt)
	r.specFlag("suspend", Doubt)
	if wanted, ok := number(r.spec, "replicas"); ok {
		for _, name := range []string{"ready", "available", "updated"} {
			if have, ok := number(r.status, name+"Replicas"); ok && have < wanted {
				signal := badIf(name != "updated", Doubt) // a partition can hold back an update on purpose
				r.add(Fact{Kind: FactReplicas, Name: name, Value: decimal(have), Wanted: decimal(wanted), Signal: signal})
			}
		}
	}
	if r.highest() == Good && r.generation > 1 && !r.versioned {
		r.add(Fact{Kind: FactUnversioned, Wanted: decimal(r.generation), Signal: Doubt})
	}
}

// setting adds a field of the spec, unless it is empty or has been added.
func (r *reading) setting(path, value string) {
	f := Fact{Kind: FactField, Name: "spec." + path, Value: value, Weight: Setting}
	if value != "" && !slices.Contains(r.Facts, f) {
		r.add(f)
	}
}

// specFlag adds a field of the spec if it is true.
func (r *reading) specFlag(name string, signal Signal) {
	if rawjson.Text(r.spec, name) == "true" {
		r.add(Fact{Kind: FactField, Name: "spec." + name, Value: "true", Signal: signal, Weight: Major})
	}
}
