package calls

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
)

// change is the argument of a write. The zero value means that there is no object to write.
type change struct {
	key    string
	fields string // what follows the key in the command
}

func (o *offer) keysIn(objects state.Shelf) (keys []string) {
	for _, item := range objects.Items {
		keys = append(keys, o.State.Text(item.Key))
	}
	return keys
}

func (o *offer) deleted(objects state.Shelf) change {
	if len(objects.Items) == 0 {
		return change{}
	}
	return change{key: o.State.Text(o.ownOr(objects, len(objects.Items)-1).Key)}
}

// ownOr returns the reader's own object, or else the object at an index.
func (o *offer) ownOr(objects state.Shelf, index int) state.Item {
	if own := slices.Index(o.keysIn(objects), o.ownKey); own >= 0 {
		index = own
	}
	return objects.Items[index]
}

// created returns a new object with the index values of the first one.
func (o *offer) created(objects state.Shelf) change {
	c := change{key: o.absent(o.keysIn(objects))}
	if len(objects.Items) > 0 {
		c.fields = o.indexedFields(objects.Items[0])
	}
	return c
}

// updated returns a change of the reader's object, or of the first. If possible, it moves the key to the next value of an index.
func (o *offer) updated(objects state.Shelf) change {
	if len(objects.Items) == 0 {
		return change{}
	}
	first := o.ownOr(objects, 0)
	c := change{key: o.State.Text(first.Key)}
	fields := o.indexedFields(first)
	for _, entry := range slices.Backward(o.State.Index) {
		index, value, _ := strings.Cut(entry.Name, "=")
		old := ":" + strconv.Quote(value)
		if !slices.Contains(entry.Keys, first.Key) || !strings.Contains(fields, old) {
			continue
		}
		values, target := []string{value}, ""
		for _, other := range o.State.Index {
			if name, ok := strings.CutPrefix(other.Name, index+"="); ok {
				values = append(values, name)
				if !slices.Contains(other.Keys, first.Key) {
					target = name
				}
			}
		}
		if target == "" {
			target = sibling(values)
		}
		c.fields = strings.ReplaceAll(fields, old, ":"+strconv.Quote(target))
		break
	}
	return c
}

// indexedFields returns the fields of an object that the indexes read and that a write can set.
func (o *offer) indexedFields(item state.Item) string {
	var paths []objectpath.Path
	for _, indexer := range o.State.Indexers {
		index, _ := objectfields.ParseIndex(indexer.Name + "=" + indexer.Path) // an index without a path has no fields
		for _, field := range index.Fields {
			if !strings.HasPrefix(field.String(), ".metadata.name") {
				paths = append(paths, field.Path)
			}
		}
	}
	if paths == nil {
		return ""
	}
	object := objectfields.FromTrace(o.State.Recorder().Object(item.Object))
	return " | " + string(objectpath.Keep(objectfields.JSON(object), paths...))
}

// direct offers a method of a lone structure.
func (o *offer) direct(method string, c change) {
	if c.key != "" {
		o.add(method+" "+o.argument(c.key), method+" "+c.key+c.fields)
	}
}

func (o *offer) loneIndexer() {
	o.direct("Update", o.updated(o.State.Store))
	o.direct("Add", o.created(o.State.Store))
	o.direct("Delete", o.deleted(o.State.Store))
	o.lookup()
	o.add("List", "List")
}

// loneFIFO offers a list that lacks a known key and has a new one.
func (o *offer) loneFIFO() {
	const maxListed = 2 // known keys, so that the label stays short
	const maxKept = 16  // in a list that the label does not spell out
	s := o.State
	known := o.keysIn(s.Store)
	for _, tray := range s.FIFO.Trays {
		if key := s.Text(tray.Key); !slices.Contains(known, key) {
			known = append(known, key)
		}
	}
	added := o.absent(known)
	for _, tray := range s.FIFO.Trays { // a list would not bring a deleted object back
		if tray.Deltas[len(tray.Deltas)-1].Type == trace.DeltaDeleted {
			known = slices.DeleteFunc(known, func(key string) bool { return key == s.Text(tray.Key) })
		}
	}
	kept := min(max(len(known)-1, 0), maxListed)
	label, command := "Replace", "Replace"
	for _, key := range append(slices.Clip(known[:kept]), added) {
		label += " " + o.argument(key)
		command += " " + key
	}
	o.add("Pop", "Pop")
	if last := len(known) - 1; len(label) > maxWidth/2 && last >= 0 && last <= maxKept {
		label = o.Say("calls.replace", "name", o.name(known[last]))
		command = strings.TrimSpace("Replace " + strings.Join(known[:last], " "))
	}
	o.add(label, command)
	if len(known) == 0 {
		o.call("Add", o.keys[0])
		return
	}
	updated, deleted := known[0], known[len(known)-1]
	if slices.Contains(known, o.ownKey) {
		updated, deleted = o.ownKey, o.ownKey
	}
	o.call("Update", updated)
	o.call("Delete", deleted)
	o.call("Add", added)
}
