package history

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// maxEntries limits the entries of managedFields that are read.
const maxEntries = 64

// entry is one element of metadata.managedFields.
type entry struct {
	manager, operation, subresource string
	at                              time.Time
	fields                          []byte // in the FieldsV1 format
}

func (e entry) isApply() bool { return e.operation == "Apply" }

// IsAppliedBy reports whether a manager uses server-side apply for the object.
func (o Object) IsAppliedBy(manager string) bool {
	return slices.ContainsFunc(entries(o.meta), func(e entry) bool { return e.manager == manager && e.isApply() })
}

// IsBuiltIn reports whether a manager is a part of Kubernetes. In k3s, all parts have one name.
func IsBuiltIn(manager string) bool {
	return slices.Contains([]string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "k3s"}, manager)
}

// IsProgram reports whether a manager is known, and is not a part of Kubernetes.
func IsProgram(manager string) bool { return manager != "" && !IsBuiltIn(manager) }

// IsKubectl reports whether a manager is one of kubectl's commands.
func IsKubectl(manager string) bool { return strings.HasPrefix(manager, "kubectl") }

// Managers returns the programs that manage the object, except for kubectl and the given ones. If one of them
// set the object's owner, it returns only that one.
func (o Object) Managers(except ...string) (names []string) {
	for _, e := range entries(o.meta) {
		switch {
		case IsBuiltIn(e.manager) || IsKubectl(e.manager) || slices.Contains(except, e.manager):
		case e.owns([]segment{{name: "metadata"}, {name: "ownerReferences"}}) > 0:
			return []string{e.manager}
		case len(names) < MaxNamed && !slices.Contains(names, e.manager):
			names = append(names, e.manager)
		}
	}
	return names
}

// KnownFirst orders the unknown writer after all others.
func KnownFirst(a, b string) int { return min(len(b), 1) - min(len(a), 1) }

// entries returns the well-formed entries of an object's managedFields.
func entries(meta []byte) (all []entry) {
	for _, raw := range rawjson.Elements(rawjson.Lookup(meta, "managedFields")) {
		var e entry
		for m := range rawjson.Members(raw) {
			switch string(m.Name()) {
			case "manager":
				if rawjson.StartsWith(m.Value, '"') {
					e.manager = name(m.Value)
				}
			case "operation":
				e.operation = name(m.Value)
			case "subresource":
				e.subresource = name(m.Value)
			case "time":
				e.at = conventions.Time(m.Value)
			case "fieldsV1":
				e.fields = m.Value
			}
		}
		if e.manager != "" && rawjson.StartsWith(e.fields, '{') && len(all) < maxEntries {
			all = append(all, e)
		}
	}
	return all
}

// owns returns how many segments of path the entry's field set matches, or 0 if the entry does not own
// the value. An entry that owns a list or a map as a whole matches only the start of the path.
//
// structured-merge-diff can parse field sets, but its JSON and YAML libraries are too large for the web
// app. A test compares the two.
func (e entry) owns(path []segment) int {
	set := e.fields
	for depth, s := range path {
		if string(set) == "{}" {
			return depth
		}
		if set = child(set, s); set == nil {
			return 0
		}
	}
	if string(set) != "{}" && rawjson.Lookup(set, ".") == nil && path[len(path)-1].element != nil {
		return 0 // only fields inside the element
	}
	return len(path)
}

// child returns the part of a field set below s, or nil.
func child(set []byte, s segment) []byte {
	if s.element == nil {
		return rawjson.Lookup(set, "f:"+s.name)
	}
	for m := range rawjson.Members(set) {
		if key, ok := bytes.CutPrefix(m.Name(), []byte("k:")); ok && identifies(key, s.element) {
			return m.Value
		}
	}
	return nil
}

// identifies reports whether the key of a list element, such as {"name":"web"}, describes element.
func identifies(key, element []byte) bool {
	key, ok := rawjson.Compact(key) // it was inside a string, so nothing has checked it
	for m := range rawjson.Members(key) {
		ok = ok && rawjson.Text(element, string(m.Name())) == rawjson.Text(m.Value)
	}
	return ok && len(key) > len("{}") && key[0] == '{'
}

// writerOf returns the entry of the client that made edits, or the zero entry if the managedFields
// before and after do not tell.
//
// A write takes ownership of the values that it sets. A removed value has no owner, and its previous
// owner loses it no matter who removed it, so then only a new time names the writer.
func writerOf(edits []edit, before, after []entry) entry {
	votes := make([]int, len(after))
	withSpec := setsSpec(edits) // then the spec names the writer
	for _, e := range edits[:min(len(edits), maxFields)] {
		if e.after == nil || withSpec && e.path[0].name == "status" {
			continue
		}
		depths := make([]int, len(after))
		for i := range after {
			depths[i] = after[i].owns(e.path)
			if e.after[0] == '[' && depths[i] == len(e.path) && !after[i].ownsWhole(e.path) {
				depths[i] = 0
			}
		}
		for i, depth := range depths {
			if depth > 0 && depth == slices.Max(depths) {
				votes[i]++
			}
		}
	}
	var owners []entry
	for i, n := range votes {
		if n > 0 && n == slices.Max(votes) {
			owners = append(owners, after[i])
		}
	}
	if len(owners) == 0 {
		return only(renewed(before, after))
	}
	if writer := only(owners); writer.manager != "" {
		return writer
	}
	return only(renewed(before, owners))
}

func setsSpec(edits []edit) bool {
	return slices.ContainsFunc(edits, func(e edit) bool { return e.path[0].name == "spec" && e.after != nil })
}

// isGuest reports whether an edit removes the last field of a manager. A controller also empties its own status, so
// there the value must be a list's entry, or another manager must have a part of the status.
func isGuest(e edit, before, after []entry) bool {
	if len(after) >= len(before) || e.after != nil && !e.shrinks() {
		return false
	}
	isEntry := e.path[len(e.path)-1].element != nil || rawjson.StartsWith(e.before, '[')
	isShared := slices.ContainsFunc(after, func(other entry) bool { return other.owns(e.path[:1]) > 0 })
	return e.path[0].name != "status" || isEntry || isShared
}

// isUnownedNumber reports whether an edit sets a number in the spec that no manager owns afterwards.
func isUnownedNumber(e edit, after []entry) bool {
	owned := slices.ContainsFunc(after, func(manager entry) bool { return manager.owns(e.path) > 0 })
	return e.path[0].name == "spec" && isNumber(e.after) && !owned
}

// ownsWhole reports whether the entry owns the list at path as one value. Owning some elements of a
// list, such as one finalizer, says nothing about who added, removed or reordered others.
func (e entry) ownsWhole(path []segment) bool {
	set := e.fields
	for _, s := range path {
		set = child(set, s)
	}
	return string(set) == "{}"
}

// hiddenWriter returns the writer of a change in the part of an object that is not read.
func hiddenWriter(before, after []entry) entry {
	if fresh := renewed(before, after); len(fresh) > 0 {
		return only(fresh)
	}
	// A removal renews no time, and takes the field from its owner no matter who removed it.
	if fieldBytes(after) < fieldBytes(before) {
		return entry{}
	}
	// Nothing changed, so the writer had already written in the same second, and nobody has since.
	var newest []entry
	for _, e := range after {
		if len(newest) == 0 || e.at.After(newest[0].at) {
			newest = []entry{e}
		} else if e.at.Equal(newest[0].at) {
			newest = append(newest, e)
		}
	}
	return only(newest)
}

func fieldBytes(entries []entry) (n int) {
	for _, e := range entries {
		n += len(e.fields)
	}
	return n
}

// renewed returns the entries that are new, have a new time or own more than before.
func renewed(before, after []entry) (fresh []entry) {
	for _, e := range after {
		unchanged := slices.ContainsFunc(before, func(old entry) bool {
			return old.manager == e.manager && old.operation == e.operation && old.subresource == e.subresource &&
				old.at.Equal(e.at) && len(old.fields) >= len(e.fields)
		})
		if !unchanged && len(before) > 0 {
			fresh = append(fresh, e)
		}
	}
	return fresh
}

// only returns the newest of the entries if they all have the same manager, and else the zero entry.
func only(candidates []entry) (newest entry) {
	for i, e := range candidates {
		if e.manager != candidates[0].manager {
			return entry{}
		}
		if i == 0 || e.at.After(newest.at) {
			newest = e
		}
	}
	return newest
}
