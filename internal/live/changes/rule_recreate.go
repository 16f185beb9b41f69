package changes

import (
	"cmp"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// recreateRule finds objects with the same name, or the same owner and name prefix, that are created and
// deleted again and again while the owner's spec does not change. Objects that run to completion and
// rollouts do not count. If the owner is not watched and the names differ, the finding is a note,
// because the owner may have been scaled.
var recreateRule = Rule{Kind: KindRecreate, Lesson: "owns@12", ofTracker: findRecreations}

// KindRecreate is the kind of a finding about objects that are created and deleted repeatedly.
const KindRecreate = "recreate-loop"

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

	deleted    time.Time // the last deletion that no creation has followed yet
	waiting    bool      // there is one
	shortLived bool      // it deleted a replacement
	found      *Finding
}

// birth is what the recreate rule remembers about the creation of an object.
type birth struct {
	replacement bool
	at          time.Time
}

// familyOf returns the key of an object's family, or false if it is meant to come and go.
func familyOf(state Object) (key familyKey, ok bool) {
	key = familyKey{ref: state.Ref, owner: state.owner()}
	if key.owner.Name != "" {
		prefix := state.Ref.Name[:strings.LastIndexByte(state.Ref.Name, '-')+1]
		key.ref.Name = cmp.Or(name(state.meta, "generateName"), prefix, state.Ref.Name)
		key.revision = name(state.meta, "labels", "controller-revision-hash")
	}
	return key, state.Kind != "Job" && key.owner.Kind != "Job" && key.owner.Kind != "CronJob"
}

func (t *Tracker) noteDeath(o *object, last Object, c *Change) {
	key, ok := familyOf(last)
	phase := rawjson.Text(last.json, "status", "phase")
	// A Pod that is deleted also ends as Succeeded, even if it was meant to keep running.
	completed := (phase == "Succeeded" || phase == "Completed") && rawjson.Text(last.json, "spec", "restartPolicy") != "Always"
	if !ok || completed {
		return
	}
	f := t.families[key]
	if f == nil {
		if len(t.families) >= maxFamilies && !t.dropFamilies() {
			return
		}
		f = &family{}
		t.families[key] = f
	}
	f.shortLived = f.waiting && f.shortLived || o.born.replacement && c.At.Sub(o.born.at) <= maxLifetime
	f.deleted, f.waiting, f.name = c.At, true, o.ref.Name
	f.steps = lastSamples(append(f.steps, c.sample(o.ref.Name)))
	o.born = birth{}
}

func (t *Tracker) noteBirth(o *object, created Object, c *Change) {
	key, _ := familyOf(created)
	f := t.families[key]
	if f == nil {
		return
	}
	recent := c.At.Sub(f.deleted) <= maxReplace || f.deleted.IsZero()
	o.born = birth{recent, c.At}
	f.steps = lastSamples(append(f.steps, c.sample(o.ref.Name)))
	owner := t.find(key.owner)
	switch {
	case !recent, f.rounds > 0 && c.At.Sub(f.last) > maxLifetime+maxReplace, owner != nil && owner.specChangesSince(f.first) > 0:
		f.rounds, f.renamed = 0, false
	case f.waiting && f.shortLived:
		f.rounds, f.last = f.rounds+1, c.At
		f.renamed = f.renamed || f.name != o.ref.Name
	}
	f.waiting = false
	if f.rounds == 0 {
		f.first = c.At
	}
	if f.rounds < minRounds {
		return
	}
	f.found = &Finding{Kind: KindRecreate, Variant: "name", Severity: evidence.Warning, Object: o.ref, Writers: []string{c.Writer},
		Count: f.rounds + 1, First: f.first, Last: c.At, Rate: rate(f.rounds+1, f.first, c.At), Example: lastSamples(f.steps)}
	if f.renamed {
		f.found.Variant, f.found.Object.Name = "prefix", key.ref.Name+"*"
		if !t.watched[key.owner.kind()] {
			f.found.Severity = evidence.Note
		}
	}
	f.found.ObjectID = o.id
}

// dropFamilies forgets the families that are not in a series, and reports whether that made room.
func (t *Tracker) dropFamilies() bool {
	for key, f := range t.families {
		if f.rounds == 0 && f.found == nil {
			delete(t.families, key)
		}
	}
	return len(t.families) < maxFamilies
}

func findRecreations(t *Tracker) (found []Finding) {
	for _, f := range t.families {
		if f.found != nil {
			found = append(found, *f.found)
		}
	}
	return found
}
