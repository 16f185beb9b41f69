package history

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// keptClaims limits the changes of owner that a Record remembers.
const keptClaims = 16

// claimant is an ownerReference.
type claimant struct {
	name         string // with its kind
	isController bool
}

// claim is a change that gave an object an owner in place of the previous one.
type claim struct {
	claimant
	at time.Time
}

// IsOwnership reports whether a path is in the ownerReferences.
func IsOwnership(path string) bool { return strings.HasPrefix(path, "metadata.ownerReferences") }

func claimants(references []byte) (all []claimant) {
	for _, r := range rawjson.Elements(references) {
		all = append(all, claimant{name(r, "kind") + " " + name(r, "name"), rawjson.Text(r, "controller") == "true"})
	}
	return all
}

// noteClaims remembers the owners that the next state adds or makes the controller.
func (o *Record) noteClaims(next Object, at time.Time) {
	before := claimants(rawjson.Lookup(o.State.meta, "ownerReferences"))
	after := claimants(rawjson.Lookup(next.meta, "ownerReferences"))
	for _, c := range after {
		wasController := slices.Contains(before, claimant{c.name, true})
		if wasController || slices.Contains(before, c) {
			continue
		}
		o.size -= len(o.claims) * sampleSize
		switch n := len(o.claims); {
		case n > 0 && o.claims[n-1].name == c.name:
			o.claims = o.claims[:n-1]
		case n > 0 && slices.Contains(after, o.claims[n-1].claimant): // they share the object
			o.claims = nil
		case n == keptClaims:
			o.claims = slices.Delete(o.claims, 0, 1)
		}
		o.claims = append(o.claims, claim{c, at})
		o.size += len(o.claims) * sampleSize
	}
}

// Rivals returns the sorted kinds and names of the owners that have each taken the object from another more than
// once since a time. It returns nil unless there are several.
func (o *Record) Rivals(since time.Time) (names []string) {
	turns := map[string]int{}
	for _, c := range o.claims {
		if c.at.Before(since) {
			continue
		}
		turns[c.name]++
		if turns[c.name] == 2 {
			names = append(names, c.name)
		}
	}
	if len(names) < 2 {
		return nil
	}
	slices.Sort(names)
	return names
}

// changesOwners reports whether an edit is in the ownerReferences.
func (e edit) changesOwners() bool {
	return len(e.path) > 1 && e.path[0].name == "metadata" && e.path[1].name == "ownerReferences"
}
