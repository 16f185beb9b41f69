package changes

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

// Rule is one kind of finding.
type Rule struct {
	Kind   string
	Lesson string // the step of a lesson that shows the problem, such as "owns@12"; "" if none does
}

// fightLesson shows two controllers that undo each other's writes.
const fightLesson = "controller-fight@7"

// Rules returns the rules, in the order in which their findings are listed.
func Rules() []Rule {
	return []Rule{
		{KindFight, fightLesson},
		{KindLoop, "status-loop@6"},
		{KindRollout, ""},
		{KindRestart, ""},
		{KindRecreate, "owns@12"},
		{KindPile, "duplicate-children@5"},
		{KindLeader, "lost-lease@2"},
		{KindStuck, "finalizers@8"},
	}
}

// Kinds returns the kinds of the rules.
func Kinds() (kinds []string) {
	for _, r := range Rules() {
		kinds = append(kinds, r.Kind)
	}
	return kinds
}

// Finding is a problem in one or more objects of one kind. [Finding.Explain] puts it into words.
type Finding struct {
	Kind     string            `json:"kind"`
	Variant  string            `json:"variant"`
	Severity evidence.Severity `json:"severity"`

	Object      Ref      `json:"object"`             // the object with the highest count
	ObjectID    int      `json:"objectID,omitempty"` // for Tracker.Summary
	Objects     []Ref    `json:"objects"`            // the first of all affected objects
	ObjectCount int      `json:"objectCount"`
	Paths       []string `json:"paths,omitempty"`   // the fields, or the finalizers
	Writers     []string `json:"writers,omitempty"` // "" is an unknown client
	// Controller names the part of kube-controller-manager that is among the Writers, if the field tells.
	Controller string `json:"controller,omitempty"`
	// Harmed is the workload whose Pods restart, or the objects that pile up or are evicted, whose name can
	// end in "*". Object is then the first cause, or their owner.
	Harmed Ref    `json:"harmed,omitzero"`
	Reason string `json:"reason,omitempty"` // of an eviction
	// Removed is set if a client that leaves no name keeps removing the field. Suspects are the other programs that
	// manage the object or its owners. They are only a guess at who removes a field or deletes an object.
	Removed  bool     `json:"removed,omitempty"`
	Suspects []string `json:"suspects,omitempty"`
	// Appliers are the Writers and Suspects of a fight that use server-side apply.
	Appliers []string `json:"appliers,omitempty"`
	// Entries is set if a fight removes only some entries of the list in Paths.
	Entries bool `json:"entries,omitempty"`
	// OwnerDoubt is one of the Owner constants of package history, or "" if Owner was seen and is valid.
	OwnerDoubt string `json:"ownerDoubt,omitempty"`
	// Rivals are the kinds and names of the owners that take Object from each other.
	Rivals []string `json:"rivals,omitempty"`
	// Before is what changes just before most rounds of the finding. If it is a probable cause, Cascade starts with it.
	Before    *Link `json:"before,omitempty"`
	Owner     Ref   `json:"owner,omitzero"`      // of the dependent that a program recreates or rewrites
	Driver    *Link `json:"driver,omitempty"`    // a related custom resource that the writer updates in the same rounds
	Finished  bool  `json:"finished,omitempty"`  // the Job finishes before it is deleted
	Unexpired bool  `json:"unexpired,omitempty"` // the Lease is taken before it expires
	// NamedBy lists the objects that share the first link's object, and change in step with it.
	NamedBy []string `json:"namedBy,omitempty"`
	NamedIn string   `json:"namedIn,omitempty"` // their field
	// Deleter is a guess at the custom resource whose controller deletes the objects.
	Deleter *link.Deleter `json:"deleter,omitempty"`
	// Unwatched lists related objects that could explain the finding, but whose kind was not watched.
	Unwatched []Ref `json:"unwatched,omitempty"`

	Count  int       `json:"count"`
	Rate   float64   `json:"rate,omitempty"`   // per second, of all objects; 0 if it is unknown
	Period float64   `json:"period,omitempty"` // in seconds, of Object alone, if there are several objects
	First  time.Time `json:"first,omitzero"`
	Last   time.Time `json:"last,omitzero"`
	Ended  bool      `json:"ended,omitempty"` // it has not happened for much longer than usual
	// Example holds the latest steps in Object.
	Example []Sample `json:"example,omitempty"`
	// Cascade lists the first cause and what it probably sets off, in order. It is empty, or has several links.
	Cascade []Link `json:"cascade,omitempty"`
	// Symptoms are the findings that this one explains. Each is a note.
	Symptoms []Finding `json:"symptoms,omitempty"`
	// Demoted is set in a symptom that would be a warning by itself.
	Demoted bool `json:"demoted,omitempty"`
	// Obstacles says what blocks the deletion of a Namespace. It is nil if that is unknown.
	Obstacles *Obstacles `json:"obstacles,omitempty"`
	// Reasons say why the affected objects ended or wait, in their own words.
	Reasons []Reason `json:"reasons,omitempty"`
	// Exemption names the reason why the finding is only a note.
	Exemption string `json:"exemption,omitempty"`
	// PodsStay is set if the rollouts were not seen to replace a Pod that had been ready.
	PodsStay bool `json:"podsStay,omitempty"`
	// Restarts is the restart count of the container in Object, which includes restarts before the watch.
	Restarts int `json:"restarts,omitempty"`
	// Part tells findings with one Class apart. It is "" in the first of them.
	Part string `json:"part,omitempty"`

	involved []Ref
	implied  []Finding // the warnings about its cause, which a cut needs to keep the symptoms together
}

const (
	maxListed = 20 // objects or symptoms of a finding
	maxPaths  = history.MaxNamed
)

// ID identifies a finding while it grows.
func (f *Finding) ID() string {
	if f.Part == "" {
		return f.Class()
	}
	return f.Class() + partSeparator + f.Part
}

const partSeparator = " | "

// ClassOf returns the Class of the finding with an ID.
func ClassOf(id string) string {
	class, _, _ := strings.Cut(id, partSeparator)
	return class
}

// Class names the finding's kind, kind of object, field and writers. It is the finding's ID in a cut that has no
// other finding.
func (f *Finding) Class() string {
	if f.Obstacles != nil {
		return f.Kind + " " + f.Obstacles.id(f.Object)
	}
	parts := slices.Concat([]string{f.Kind, f.Object.Group, f.Object.Kind}, f.Paths[:min(len(f.Paths), 1)], f.Writers)
	if f.Harmed.Kind != "" {
		parts = append(parts, f.Harmed.Kind)
	}
	return strings.Join(parts, " ")
}

// path returns the first of the Paths, or "".
func (f *Finding) path() string { return strings.Join(f.Paths[:min(len(f.Paths), 1)], "") }

// Involved returns the objects of all links of a finding from Tracker.Findings.
func (f *Finding) Involved() []Ref { return slices.Clone(f.involved) }

// isCaused reports whether Before is the first link.
func (f *Finding) isCaused() bool {
	return f.Before != nil && len(f.Cascade) > 0 && f.Cascade[0].Object == f.Before.Object
}

// CauseIsUnseen reports whether the first cause of rollouts can be an object that was not watched.
func (f *Finding) CauseIsUnseen() bool { return f.Kind == KindRollout && len(f.Unwatched) > 0 }

// rank puts warnings before notes, and what goes on before what has ended. What only comes after another finding,
// or can be a report, a heartbeat or separate tasks, is last among its equals.
func (f *Finding) rank() (n int) {
	isNote := f.Severity == evidence.Note
	reports := f.Kind == KindLoop && (history.IsStatus(f.path()) || f.Variant == history.Timestamp.String())
	follows := f.Before != nil && !f.isCaused()
	canBeTasks := f.Kind == KindRecreate && f.Variant == detect.VariantSteady && f.Object.IsGroup()
	canBeReport := reports && (isNote || f.Variant == detect.VariantFlap)
	for _, later := range []bool{isNote, f.Ended, canBeReport, canBeTasks, follows} {
		n *= 2
		if later {
			n++
		}
	}
	return n
}

// Findings returns what the rules have found so far, warnings first.
func (t *Tracker) Findings() []Finding {
	hits, _ := t.analyze()
	return merge(hits)
}
