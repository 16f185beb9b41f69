package changes

import (
	"cmp"
	"maps"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// recreateRule finds objects with the same name, or the same owner and name prefix, whose replacements
// are soon deleted and replaced again.
//
// Objects that run to completion do not count (isFinite), except for a Job that a program keeps running again
// under one name. A change of the owner's spec explains the
// replacements so far, and so does a new revision. If the names differ and the owner is not watched, the
// finding is a note, because the owner may have been scaled.
var recreateRule = Rule{Kind: KindRecreate, Lesson: "owns@12", ofTracker: findRecreations}

// KindRecreate is the kind of a finding about objects that are created and deleted repeatedly.
const KindRecreate = "recreate-loop"

const (
	variantName     = "name"
	variantPrefix   = "prefix"
	variantDeleting = "deleting" // the objects are dependents of one that is being deleted
	variantReplaced = "replaced" // a program keeps replacing the dependents of an owner
)

const (
	minRounds   = 4                // deletions of a replacement that were followed by another creation
	maxLifetime = 2 * time.Minute  // of a replacement
	maxReplace  = 60 * time.Second // from a deletion to the creation that replaces it
	maxFamilies = 5000
)

// familyKey identifies objects that replace each other.
type familyKey struct {
	ref      Ref // the name is a prefix if there is an owner
	owner    Ref
	revision string
}

// family is the recent history of objects that replace each other.
type family struct {
	first   time.Time // of the current series
	last    time.Time // of its latest round
	rounds  int
	name    string // of the last deleted object
	renamed bool   // the series has several names
	steps   []Sample

	deleted time.Time // of the last deletion
	// vacant is set from the deletion of a short-lived replacement to the next creation.
	vacant   bool
	finished bool // the last deleted object was a Job that had finished
	found    *Finding

	vacancies []*lineage // of the evicted Pods that have no replacement yet
	evicted   *Finding
}

// birth is what the recreate rule remembers about the creation of an object.
type birth struct {
	replacement bool
	at          time.Time
}

func familyOf(state Object) familyKey {
	key := familyKey{ref: state.Ref, owner: state.owner()}
	if key.owner.Name != "" {
		prefix := state.Ref.Name[:strings.LastIndexByte(state.Ref.Name, '-')+1]
		key.ref.Name = cmp.Or(name(state.meta, "generateName"), prefix, state.Ref.Name)
		key.revision = name(state.meta, "labels", "controller-revision-hash")
	}
	return key
}

// isFinite reports whether a deleted object was meant to come and go.
func isFinite(last Object) bool {
	job := last.owner().Kind == "Job" || last.owner().Kind == "CronJob"
	phase := rawjson.Text(last.json, "status", "phase")
	completed := phase == "Succeeded" || phase == "Completed"
	// A Pod that is deleted also ends as Succeeded, even if it was meant to keep running.
	service := rawjson.Text(last.json, "spec", "restartPolicy") == "Always"
	return job || completed && !service
}

// family returns the history of a family, which it starts if needed. At the limit, it first forgets the
// families that are not in a series, and returns nil if that is not enough.
func (t *Tracker) family(key familyKey) *family {
	if f := t.families[key]; f != nil {
		return f
	}
	if len(t.families) == maxFamilies {
		maps.DeleteFunc(t.families, func(_ familyKey, f *family) bool { return f.rounds == 0 && f.found == nil && f.evicted == nil })
	}
	if len(t.families) < maxFamilies {
		t.families[key] = &family{}
	}
	return t.families[key]
}

func (t *Tracker) noteDeath(o *object, last Object, c *Change) {
	if isFinite(last) {
		return
	}
	f := t.family(familyOf(last))
	if f == nil {
		return
	}
	// The first deletion of each member is no round, so that a drain or a rolling restart is no loop.
	shortLived := o.born.replacement && c.At.Sub(o.born.at) <= maxLifetime
	f.vacant = f.vacant || shortLived
	f.deleted, f.name = c.At, o.ref.Name
	f.finished = o.ref.Kind == "Job" && containsAny(string(rawjson.Lookup(last.json, "status")), `"completionTime"`, `"type":"Failed"`)
	f.steps = lastSamples(append(f.steps, c.sample(o.ref.Name)))
	o.born = birth{}
}

func (t *Tracker) noteBirth(o *object, created Object, c *Change) {
	key := familyOf(created)
	f := t.families[key]
	o.lineage, o.evicted = nil, false
	if f == nil {
		return
	}
	if len(f.vacancies) > 0 {
		o.lineage, f.vacancies = f.vacancies[0], f.vacancies[1:]
	}
	undated := f.deleted.IsZero() // a deletion at the start of kubectl's output
	replaces := undated || c.At.Sub(f.deleted) <= maxReplace
	o.born = birth{replaces, c.At}
	f.steps = lastSamples(append(f.steps, c.sample(o.ref.Name)))

	paused := f.rounds > 0 && c.At.Sub(f.last) > maxLifetime+maxReplace
	newSpec := t.find(key.owner).specChangedSince(f.first)
	switch {
	case !replaces || paused || newSpec:
		f.rounds, f.renamed = 0, false
	case f.vacant:
		f.rounds, f.last = f.rounds+1, c.At
		f.renamed = f.renamed || f.name != o.ref.Name
	}
	f.vacant = false
	if f.rounds == 0 {
		f.first = c.At
	}
	// A pipeline or a hook also runs a Job again, but only once for each release.
	task := o.ref.Kind == "Job" && (f.renamed || isKubectl(c.Writer) || c.At.Sub(f.first) > time.Duration(f.rounds)*maxFlapPace)
	if f.rounds >= minRounds && !task {
		f.found = t.describeFamily(key, o, c)
	}
}

// describeFamily returns the finding about a series that ends with the creation c of o.
func (t *Tracker) describeFamily(key familyKey, o *object, c *Change) *Finding {
	f := t.families[key]
	found := &Finding{Kind: KindRecreate, Variant: variantName, Severity: evidence.Warning, Object: o.ref, anchor: o.ref, ObjectID: o.id, Writers: []string{c.Writer},
		Count: f.rounds + 1, First: f.first, Last: c.At, Rate: rate(f.rounds+1, f.first, c.At), Example: lastSamples(f.steps), Finished: f.finished}
	if !f.renamed {
		return found
	}
	found.Variant, found.Object.Name = variantPrefix, key.ref.Name+"*"
	if !t.watched[key.owner.kind()] {
		found.Severity, found.Unwatched = evidence.Note, []Ref{key.owner}
	}
	return found
}

func findRecreations(t *Tracker) (found []Finding) {
	for _, f := range t.families {
		if latest := cmp.Or(f.evicted, f.found); latest != nil {
			found = append(found, *latest)
		}
	}
	return found
}
