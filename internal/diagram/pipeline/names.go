package pipeline

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/keyname"
)

// maxScanned is the number of keys up to which a diagram looks for a namespace that they all share.
const maxScanned = 500

// sharedNamespace returns the namespace of all keys of the steps, or "" if there are several or if it is not known.
func sharedNamespace(steps ...Step) string {
	namespaces := map[string]bool{}
	for _, step := range steps {
		s := step.State
		if max(len(s.Keys), len(s.Store.Items), len(s.Server.Objects.Items), s.Refl.InHand) > maxScanned {
			return ""
		}
		meet := func(key trace.ID) {
			namespaces[keyname.Namespace(s.Text(key))] = true
		}
		for i := range s.Keys {
			meet(s.Keys[i].ID)
		}
		if s.Structure.Name != "" { // it has no API server, which would have every key
			for _, tray := range s.FIFO.Trays {
				meet(tray.Key)
			}
			for _, delta := range s.FIFO.Tape {
				if delta.Key != 0 {
					meet(delta.Key)
				}
			}
			for _, ref := range slices.Concat(s.Structure.Waker.Args, s.Structure.Call.Args) {
				meet(ref.Key)
			}
		}
		for _, items := range [][]state.Item{s.Store.Items, s.Server.Objects.Items, s.Refl.Collected.Items} {
			for _, item := range items {
				meet(item.Key)
			}
		}
	}
	for prefix := range namespaces {
		if len(namespaces) == 1 {
			return strings.TrimSuffix(prefix, "/")
		}
	}
	return ""
}

// name returns the label of a key.
func (d *description) name(key trace.ID) string { return d.labelled(d.shownWhole(key)).Label }

// label returns the label of any other name.
func (d *description) label(name string) string { return d.legend.Name(name) }

// excerpt returns the start of an error's message.
func excerpt(message string, letters int) string {
	if runes := []rune(message); len(runes) > letters {
		message = string(runes[:letters]) + "…"
	}
	return draw.Plain(message)
}

// UniqueName returns the text of a key, with a number if another key has the same text.
func UniqueName(s *state.State, key trace.ID) string {
	text := s.Text(key)
	if !s.Recorder().Alike() {
		return text
	}
	var alike, number int
	for i := range s.Keys {
		if id := s.Keys[i].ID; s.Text(id) == text {
			alike++
			if id == key {
				number = alike
			}
		}
	}
	if alike < 2 || number == 0 {
		return text
	}
	return text + "#" + strconv.Itoa(number)
}

// KeyID returns the ID of a key's card in the queue or the sets.
func KeyID(s *state.State, key trace.ID) string { return "key:" + UniqueName(s, key) }

// handlerName quotes a name such as x52, which would read as a count.
func handlerName(name string) string {
	digits := strings.TrimLeft(name, "xX×")
	if digits != "" && digits != name && strings.Trim(digits, "0123456789") == "" {
		return "“" + draw.Plain(name) + "”"
	}
	return draw.Plain(name)
}

// atVersion returns a resourceVersion as it follows a name, such as "@4". The objects of a fake client have none.
func atVersion(rv string) string {
	if rv == "" || rv == "0" {
		return ""
	}
	return "@" + rv
}
