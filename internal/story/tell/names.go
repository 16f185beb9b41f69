package tell

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Name returns the label of a name for which there is no legend, such as a worker, a handler or an index value.
func Name(name string) string { return new(diagram.Names).Label(name) }

// entryName returns an index entry such as "byNode=n1", with the labels of its index and its value.
func entryName(entry string) string {
	index, value, _ := strings.Cut(entry, "=")
	return Name(index) + "=" + Name(value)
}

// Label returns the text of a key's token in the diagram, or "" for no key.
func (m Moment) Label(key trace.ID) string {
	s := m.State
	if s == nil {
		s = m.Line.Head()
	}
	switch {
	case key == 0:
		return ""
	case m.Live || m.Line == nil: // a watch forgets its first events, from which a timeline's legend is made
		return Name(s.Name(key))
	}
	return m.Line.Legend().Label(pipeline.UniqueName(s, key))
}

// argument returns a key as the argument of a call.
func (m Moment) argument(key trace.ID) string {
	return diagram.Argument(m.State.Text(key), m.Label(key))
}

// versioned returns "a@5" for the label "a", or only the label if the reference has no object.
func (m Moment) versioned(label string, ref trace.Ref) string {
	return strings.TrimSuffix(label+"@"+Name(m.State.Recorder().Object(ref.Object).RV), "@")
}

// inCode returns a label in backticks, so that a key such as "a" does not read as a word.
func inCode(label string) string {
	if label == "" {
		return ""
	}
	return "`" + label + "`"
}

// keyNamed returns a key of a state as the sentence of a message names it.
func keyNamed(name string) Saying { return Verbatim(inCode(Name(name))) }
