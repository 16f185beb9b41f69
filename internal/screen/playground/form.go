package playground

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// Forms are the forms for any command, and for the settings.
type Forms struct{ *Page }

// Form is where the reader fills in a line of a scenario: a command of any verb, or a line of the
// header. What the line says is what is done.
type Form struct {
	Shown  bool        // the fold of all commands is open
	Verb   string      // whose form is open
	Header string      // whose form is open among the settings
	Find   string      // what the commands are searched for
	Said   tell.Saying // what became of a copy

	first, values map[string]string // what stood in the fields when it was opened, and stands there now
	typed         string            // the line itself, where it was written by hand
	written       int               // how often that was given up for a field
	given         bool              // the line was done as it stands
}

type (
	// OpenForm opens the form of a verb, or closes it when it is open; OpenHeader that of a header
	// key among the settings.
	OpenForm   struct{ Verb string }
	OpenHeader struct{ Key string }
	// FillIn fills in a field of the form that is open.
	FillIn struct{ Field, Value string }
	// Write writes the line by hand.
	Write struct{ Text string }
	// Give gives the command of the line that the form says.
	Give struct{}
	// SetHeader begins the playground anew with the line of the header's form; LeaveOut without one of
	// its words, or without the line where Word is "".
	SetHeader struct{}
	LeaveOut  struct{ Key, Word string }
	// FindVerb is what the commands are searched for.
	FindVerb struct{ Text string }
)

func (m OpenForm) do(fm *Forms) {
	f := &fm.Tools.Form
	verb := m.Verb
	if verb == f.Verb {
		verb = ""
	}
	*f = Form{Shown: f.Shown, Verb: verb, Find: f.Find}
	fm.fresh()
}

func (m OpenHeader) do(fm *Forms) {
	f := &fm.Tools.Form
	key := m.Key
	if key == f.Header {
		key = ""
	}
	*f = Form{Shown: f.Shown, Header: key, Find: f.Find}
	fm.fresh()
}

// fresh fills in what the form says at first.
func (fm *Forms) fresh() {
	f := &fm.Tools.Form
	f.first = map[string]string{}
	if fm.Head() == nil || fm.Head().Session == nil {
		return
	}
	for _, o := range fm.OpenFields() {
		f.first[o.Name] = fm.usual(o)
	}
	f.values = f.first
}

func (m FillIn) do(fm *Forms) {
	f := &fm.Tools.Form
	f.values = maps.Clone(f.values)
	if f.values == nil {
		return // no form is open
	}
	if f.typed != "" {
		f.written++
	}
	f.values[m.Field], f.typed, f.Said, f.given = m.Value, "", nil, false
}

func (m Write) do(fm *Forms) {
	f := &fm.Tools.Form
	f.typed, f.Said, f.given = m.Text, nil, false
}

func (m FindVerb) do(fm *Forms) { fm.Tools.Form.Find = m.Text }

func (Give) do(fm *Forms) {
	lines, err := fm.Lines()
	if err != nil {
		fm.Say(screen.Unable(err), true)
		return
	}
	for _, l := range lines {
		if fm.Give(l); fm.Bad {
			return
		}
	}
	fm.Tools.Form.given = true
}

func (SetHeader) do(fm *Forms) {
	s, err := fm.headerLine()
	if err != nil {
		fm.Say(screen.Unable(err), true)
		return
	}
	fm.settles(s)
}

func (m LeaveOut) do(fm *Forms) {
	words := strings.Fields(fm.Settings().Get(m.Key))
	i := slices.Index(words, m.Word)
	if m.Word == "" {
		words = nil
	} else if i >= 0 {
		words = slices.Delete(words, i, i+1)
	}
	fm.settles(fm.Settings().With(m.Key, strings.Join(words, " ")))
}

// settles begins the playground anew with another header. The form stays as it is.
func (fm *Forms) settles(s settings.Settings) {
	if fm.Head() == nil || fm.Head().Base != nil {
		return
	}
	Settle{Engine: fm.Head().Engine, Settings: s}.do(fm)
}

// headerLine reads the line that the form of a header key says, and sees that it makes a World.
func (fm *Forms) headerLine() (s settings.Settings, err error) {
	key, value, _ := strings.Cut(fm.FormLine(), ":")
	key = strings.TrimSpace(key)
	if h, ok := scenarios.HeaderNamed(key); !ok || h.Fields == nil {
		return s, fmt.Errorf("%q: expected a line such as %s: %s", fm.FormLine(), fm.Tools.Form.Header, fm.Settings().Get(fm.Tools.Form.Header))
	}
	s = fm.Settings().With(key, value)
	if err := settings.Check(s, fm.Head().Engine); err != nil {
		return s, err
	}
	_, problems := route.Parse(route.Hash{Page: "play", Set: s.String()}.String())
	if problems != nil || strings.Contains(value, ";") {
		return s, errors.New(fm.T("playground.setting.unusable"))
	}
	return s, nil
}

// Verbs are those of a group that the playground offers: an exercise leaves out what it does not
// allow, and a World what it does not have.
func (fm *Forms) Verbs(g sim.Group) []sim.Verb {
	find := strings.ToLower(strings.TrimSpace(fm.Tools.Form.Find))
	return slices.DeleteFunc(sim.VerbsFor(fm.Structure()), func(v sim.Verb) bool {
		said := strings.ToLower(v.Name + "\n" + v.Help + "\n" + scenarios.VerbHelp(fm.Lang(), v) + "\n" + fm.T("group."+g.Name()))
		isWanted := v.At == g && strings.Contains(said, find)
		isAllowed := fm.Exercise.Offers(sim.Command{Verb: v.Name}) && fm.has(v.Queue)
		lacksCluster := (v.Server || v.Informer) && fm.Head().World.Cluster() == nil
		return !isWanted || !isAllowed || lacksCluster
	})
}

// Headers are the lines of the header that the settings can change.
func (fm *Forms) Headers() []scenarios.Header {
	return slices.DeleteFunc(scenarios.Headers(), func(h scenarios.Header) bool { return h.Fields == nil })
}

// has reports whether the World has the queue that something needs; "" is any.
func (fm *Forms) has(queue string) bool {
	return queue == "" || fm.Head().World.Config().Queue == queue
}

// openVerb returns the verb whose form is open, or the zero Verb.
func (fm *Forms) openVerb() sim.Verb {
	for _, v := range sim.Methods(fm.Structure()) {
		if v.Name == fm.Tools.Form.Verb {
			return v
		}
	}
	v, _ := sim.VerbNamed(fm.Tools.Form.Verb)
	return v
}

// OpenFields are the fields of the form that is open.
func (fm *Forms) OpenFields() []sim.Field {
	if h, ok := scenarios.HeaderNamed(fm.Tools.Form.Header); ok {
		return h.Fields
	}
	v := fm.openVerb()
	return slices.DeleteFunc(slices.Clone(v.Fields), func(f sim.Field) bool { return !fm.has(f.Queue) })
}

// Filled is what stands in a field of the form that is open.
func (fm *Forms) Filled(f sim.Field) string { return fm.Tools.Form.values[f.Name] }

// First is what stood in a field when the form was opened: a browser's field that is written to
// while somebody types loses letters.
func (fm *Forms) First(f sim.Field) string { return fm.Tools.Form.first[f.Name] }

// Rewritten counts how often the line was taken from the fields again after it was written by hand.
func (fm *Forms) Rewritten() int { return fm.Tools.Form.written }

// usual is what stands in a field at first.
func (fm *Forms) usual(f sim.Field) string {
	if f.Usual != "" || !f.Must && f.Kind != sim.AKey {
		return f.Usual
	}
	switch all := fm.Offered(f); {
	case f.Kind == sim.AKey, f.Kind == sim.AnObject && fm.Structure() != "":
		return fm.Tools.Key
	case f.Kind == sim.AnObject:
		return strings.TrimPrefix(fm.Tools.Pod, "default/")
	case len(all) > 0:
		return all[0]
	}
	return ""
}

// Offered are values that a field can have: all of them, or some.
func (fm *Forms) Offered(f sim.Field) []string {
	w := fm.Head().World
	switch f.Kind {
	case sim.AKey:
		return fm.Buttons.Keys()
	case sim.AnObject:
		return fm.Buttons.Pods()
	case sim.AWorker:
		var names []string
		for _, k := range fm.Head().Line.Head().Workers {
			names = append(names, k.Name)
		}
		return names
	case sim.AnActor:
		verb, _ := sim.VerbNamed(fm.Tools.Form.Verb)
		var workers, next, rest []string // he whose next action it is comes first
		for _, a := range w.Actors() {
			if _, same := sim.VerbNamed(a.Name); same && f.Name == sim.FieldActor && verb.Name != "step" {
				continue // the timer is called as a verb is: its action is its step
			}
			switch {
			case a.What == verb.Name && a.What != "":
				next = append(next, a.Name)
			case verb.Name == "read" && slices.Contains(fm.Offered(sim.Field{Kind: sim.AWorker}), a.Name):
				workers = append(workers, a.Name)
			case verb.Name != "read" || a.Name == "reflector":
				rest = append(rest, a.Name)
			}
		}
		return slices.Concat(workers, next, rest)
	case sim.AHandler:
		var names []string
		for _, l := range fm.Head().Line.Head().Listeners {
			if !l.Gone {
				names = append(names, l.Name)
			}
		}
		return names
	}
	return append(slices.Clone(f.Of), f.Like...)
}

// Closed reports whether a field can have nothing but what is offered.
func Closed(f sim.Field) bool {
	return f.Of != nil || f.Kind == sim.AWorker || f.Kind == sim.AnActor || f.Kind == sim.AHandler
}

// FormLine is how a scenario writes what the form that is open says; "" where none is.
func (fm *Forms) FormLine() string {
	if typed := fm.Tools.Form.typed; typed != "" {
		return typed
	}
	return fm.FieldsLine()
}

// FieldsLine is the line of the fields, whatever was written by hand since.
func (fm *Forms) FieldsLine() string {
	f := fm.Tools.Form
	fields := fm.OpenFields()
	value := func(name string) string {
		i := slices.IndexFunc(fields, func(f sim.Field) bool { return f.Name == name })
		if i < 0 {
			return ""
		}
		return fm.Filled(fields[i])
	}
	switch h, ok := scenarios.HeaderNamed(f.Header); {
	case ok:
		return h.Line(fm.Settings().Get(h.Key), value)
	case f.Verb == "":
		return ""
	}
	return fm.openVerb().Line(value)
}

// Lines are the commands of the line that the form says: one, or one a key of k{1..3}.
func (fm *Forms) Lines() ([]sim.Line, error) {
	l, err := sim.ParseLineFor(fm.Structure(), fm.FormLine())
	if err != nil {
		return nil, err
	}
	keys, err := objectfields.Spread(l.Key)
	if err != nil {
		return nil, err
	}
	lines := make([]sim.Line, len(keys))
	for i, key := range keys {
		lines[i] = l
		if lines[i].Key = key; i > 0 {
			lines[i].Wait = time.Duration(0)
		}
	}
	return lines, nil
}

// Trouble says what is wrong with the line for the reader: it cannot be read, or it is nothing that can
// be done where the playhead stands. A line that was just done is not called undoable for that.
func (fm *Forms) Trouble() string {
	said, f := fm.Misread(), fm.Tools.Form
	isPending := f.Verb != "" && !f.given
	if said != "" || !isPending || !fm.Head().Last() {
		return said
	}
	lines, _ := fm.Lines()
	if lines[0].Wait > 0 {
		return "" // who knows what is then
	}
	if err := fm.Head().World.Refuses(lines[0].Command); err != nil {
		return fm.Teller().Unable(err)
	}
	return ""
}

// Misread says what is wrong with the line, for the reader; "" where it can be read.
func (fm *Forms) Misread() string {
	var err error
	if fm.Tools.Form.Header != "" {
		_, err = fm.headerLine()
	} else if fm.Tools.Form.Verb != "" {
		_, err = fm.Lines()
	}
	if err == nil {
		return ""
	}
	return fm.Teller().Unable(err)
}
