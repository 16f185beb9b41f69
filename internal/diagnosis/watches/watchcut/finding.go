package watchcut

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// firstReach is how many events the smallest cut has.
const firstReach = 24

// Finding returns a small cut that shows one finding of the watch. It tries more objects, and more events
// before the example, until the rules report the finding for the cut.
func (w *Watch) Finding(f changes.Finding) []watchfile.Entry {
	for _, own := range w.Tracker.Findings() {
		if own.ID() == f.ID() {
			f = own // a finding that was sent as JSON does not list all objects of its cascade
		}
	}
	only := w.Tracker.Genuine(f.ID())
	example, listed := w.objectsOf(append(f.Involved(), f.Object, f.Harmed)...), w.objectsOf(slices.Concat(f.Involved(), f.Objects, []changes.Ref{f.Harmed})...)
	scopes := []Objects{example, listed, w.withClock(w.objectsOf(f.Object)), nil}
	end := w.endOf(f, example)
	for reach := firstReach; len(scopes) > 0; reach *= 2 {
		var unfinished []Objects
		for _, objects := range scopes {
			p := part{objects: objects, from: end, to: end}
			for events := 0; p.from > 0 && events < reach; p.from-- {
				if objects.has(&w.Entries[p.from-1]) {
					events++
				}
			}
			if list := w.cut(p, only); shows(list, f) {
				return list
			}
			if p.from > 0 {
				unfinished = append(unfinished, objects)
			}
		}
		scopes = unfinished
	}
	return w.cut(part{to: len(w.Entries)}, only)
}

func shows(list []watchfile.Entry, f changes.Finding) bool {
	found := replay(list).Findings()
	if len(found) == 0 {
		return false
	}
	sameLinks := slices.EqualFunc(found[0].Cascade, f.Cascade, func(a, b changes.Link) bool {
		return a.Relation == b.Relation && a.Writer == b.Writer && a.Change == b.Change && len(a.Group) == len(b.Group)
	})
	sameHarm := len(found[0].Reasons) == len(f.Reasons) && found[0].PodsStay == f.PodsStay
	return sameLinks && sameHarm && found[0].Class() == f.Class() && found[0].Severity == f.Severity && found[0].Variant == f.Variant
}

// objectsOf returns the objects that a finding names, and their owners. A name can end in "*".
func (w *Watch) objectsOf(names ...changes.Ref) Objects {
	objects, named := Objects{}, Objects{}
	for _, name := range names {
		named[name] = true
	}
	prefixes := slices.DeleteFunc(slices.Clone(names), func(name changes.Ref) bool { return !strings.HasSuffix(name.Name, "*") })
	for i := range w.Entries {
		object := &w.Entries[i].Object
		hasPrefix := func(name changes.Ref) bool {
			prefix := strings.TrimSuffix(name.Name, "*")
			name.Name = object.Ref.Name
			return name == object.Ref && strings.HasPrefix(name.Name, prefix)
		}
		if named[object.Ref] || !objects[object.Ref] && slices.ContainsFunc(prefixes, hasPrefix) {
			owner := object.Owner()
			objects[object.Ref], objects[owner], objects[clusterScoped(owner)] = true, true, true
		}
	}
	return objects
}

// withClock adds the object that has the latest time. In kubectl's output, nothing else says how long a
// deletion has waited.
func (w *Watch) withClock(objects Objects) Objects {
	for i, at := range w.times {
		if at.Equal(w.Tracker.Now()) {
			objects[w.Entries[i].Object.Ref] = true
			break
		}
	}
	return objects
}

// endOf returns the index that follows the last step of a finding's example, or else the end of the watch.
// The effects in a cascade come after the example.
func (w *Watch) endOf(f changes.Finding, objects Objects) int {
	if n := len(f.Example); n > 0 && f.Example[n-1].Version != "" && len(f.Cascade) == 0 {
		for i := len(w.Entries) - 1; i >= 0; i-- {
			if e := &w.Entries[i]; objects.has(e) && e.Object.Version() == f.Example[n-1].Version {
				return i + 1
			}
		}
	}
	return len(w.Entries)
}
