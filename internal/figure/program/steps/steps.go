// Package steps turns the recording of a program into the steps of a figure.
//
// One call of the user's code is one step, and so is a timer that fires or an informer's work up to a handler call.
// Steps are in the order in which the calls took effect. Each structure, or each informer with its queue, is a
// scene with a trace of its own, in the form that the lessons' diagrams and captions read. Nothing is simulated:
// every change and result comes from the recording.
package steps

import (
	"slices"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

// Program is the steps of a run.
type Program struct {
	Steps  []Step // the first is the state before any call
	Scenes []*Scene
	// IsCut says that the program went on after the last step.
	IsCut bool
	// Undrawn names the types of the program's structures that have no picture, such as Heap.
	Undrawn []string
	// Used has the number of records that the steps come from, for each process that they reach.
	Used []int
}

// Step is one step.
type Step struct {
	Scene *Scene
	View  string // if it is not the scene's
	// Subject is the part of the picture that a step without events is about, as a scenario names it.
	Subject string
	At      int64  // ns since the first step, rounded
	Label   string // such as "W1 Get"
	Method  string // that the user's line calls; "" if the step is not a call
	Worker  string // that makes the call, if there are several

	// Lines has the user's lines that run, with their results. The first is the step's own.
	Lines []Line
	// Caption is Before, then the lessons' caption unless OwnCaption is set, and then After.
	Before, After []Message
	OwnCaption    bool
	// Walks says that the step's events up to OwnEnd tell which lines of client-go ran. Later ones are an informer's.
	Walks  bool
	OwnEnd uint64
	// MayBePlain says that the recording does not tell whether the step's queue is a delaying one.
	MayBePlain bool
	// Repeats counts the further calls, right after this one, that read the same result on the same line.
	Repeats int
}

// Line is a line of the user's code with what its call did or returned.
type Line struct {
	program.Site
	Method string // "" for the first line of a handler
	Result Message
	// Starts says that the work is that of a reflector. Its line is the one that starts it, if the source tells.
	Starts bool
}

// Message is a text of internal/text/locales/program, or another feature's. Names are the user's own texts.
type Message struct {
	ID     string
	Names  []string // for the placeholder {names}
	Values []string // pairs of other placeholders and their values
}

func say(id string, values ...string) Message { return Message{ID: "program." + id, Values: values} }

func (m Message) about(names ...string) Message {
	m.Names = names
	return m
}

func (m Message) equal(other Message) bool {
	return m.ID == other.ID && slices.Equal(m.Names, other.Names) && slices.Equal(m.Values, other.Values)
}

// Of returns at most limit steps of a recording, including the first. It returns none if there is nothing to draw.
func Of(recording *program.Recording, limit int) *Program {
	b := &builder{Program: &Program{Steps: []Step{{}}}, limit: limit}
	for _, process := range recording.Recorded {
		b.addProcess(process)
		b.IsCut = b.IsCut || slices.ContainsFunc(process.Records, func(r program.Record) bool { return r.Op == hookruntime.RecordLimit })
		if b.IsCut {
			break
		}
	}
	if len(b.Steps) == 1 {
		return &Program{Undrawn: b.Undrawn}
	}
	b.Steps[0] = Step{Scene: b.Steps[1].Scene, View: b.Steps[1].View, OwnCaption: true, Before: []Message{say("start")}}
	if !b.IsCut {
		b.end(recording.Ending)
	}
	b.Scenes = slices.DeleteFunc(b.Scenes, func(s *Scene) bool {
		return !slices.ContainsFunc(b.Steps, func(step Step) bool { return step.Scene == s })
	})
	return b.Program
}

// end adds a step for a run that did not succeed. The picture stays as it was, so blocked workers still wait.
func (b *builder) end(ending program.Ending) {
	if ending.Kind == "" {
		return
	}
	last := b.Steps[len(b.Steps)-1]
	step := Step{Scene: last.Scene, View: last.View, OwnCaption: true, Before: []Message{say("end." + ending.Kind)}}
	if step.Scene.Workers != nil {
		step.Subject = "worker"
	}
	if ending.Message != "" {
		step.After = []Message{say("end.message", "text", ending.Message)}
	}
	if ending.Site != nil {
		step.Lines = []Line{{Site: *ending.Site, Result: say("result." + ending.Kind)}}
	}
	if b.begin(step.Scene) {
		b.add(step)
	}
}
