package scenarios

import (
	"slices"

	"github.com/informerscope/informerscope/core/sim"
)

// This file chooses the engine of a scenario that has no engines header.

// FallbackEngine is the only engine besides the default that a scenario without an engines header runs on. Stored
// scenarios and links were written for it.
const FallbackEngine = "atomic"

// Fallback returns the scenario on FallbackEngine, with a warning that gives the header to add. It returns nil
// if the scenario names its engines or has no informer.
func (l *Lesson) Fallback() *Lesson {
	if !l.impliesEngine {
		return nil
	}
	other := l.OnEngines(FallbackEngine)
	other.fellBack = true
	other.warnings = append(slices.Clip(l.warnings), warning{line: 1, kind: "engine"})
	return other
}

// OnEngines returns the scenario as if its engines header listed the names.
func (l *Lesson) OnEngines(names ...string) *Lesson {
	other := *l
	other.of, other.Engines, other.impliesEngine = l.origin(), names, false
	if l.exercise != nil {
		x := *l.exercise
		x.Lesson, other.exercise = &other, &x
	}
	return &other
}

// FellBack reports whether the scenario runs on FallbackEngine although nobody asked for that. Its figure then names
// the client-go versions. l can be nil.
func (l *Lesson) FellBack() bool { return l != nil && l.fellBack && len(l.Engines) == 1 }

// OnEngine returns the scenario and the engine for a name from a link or an option. A name that the scenario does not
// run on selects its default.
func (l *Lesson) OnEngine(name string) (on *Lesson, engine string) {
	switch {
	case slices.Contains(l.Engines, name):
		return l, name
	case l.impliesEngine && name == FallbackEngine:
		return l.OnEngines(FallbackEngine), name
	}
	return l, l.Engines[len(l.Engines)-1]
}

// WithFallback calls play with the scenario. If that fails and the Fallback passes, it returns the Fallback's result.
// If both fail, it returns the first result.
func WithFallback[T any](l *Lesson, play func(*Lesson) (result T, passed bool, err error)) (T, error) {
	result, passed, err := play(l)
	if passed || !l.impliesEngine {
		return result, err
	}
	if other, passed, _ := play(l.Fallback()); passed {
		return other, nil
	}
	return result, err
}

// Open plays the scenario on the named engine, or else on its default with the fallback. The run's Lesson and Engine
// say which it was. The errors are those of Run.
func (l *Lesson) Open(name string) (*Run, error) {
	on, engine := l.OnEngine(name)
	if engine == name {
		return on.Run(engine)
	}
	return WithFallback(l, func(l *Lesson) (*Run, bool, error) {
		_, engine := l.OnEngine("")
		run, err := l.Run(engine)
		return run, err == nil && len(run.Failures) == 0, err
	})
}

// Settled returns the exercise on the engine on which its solution passes: itself, or its fallback. The learner's
// attempts never change the engine.
func (x *Exercise) Settled() *Exercise {
	if !x.impliesEngine || ExerciseNamed(x.ID) == x {
		return x
	}
	run, _ := x.Open("")
	if run == nil || !run.Lesson.fellBack {
		return x
	}
	return run.Lesson.exercise
}

// withSettledEngine returns the scenario on the engine that Open chooses. A part of the scenario could choose another.
func (l *Lesson) withSettledEngine() *Lesson {
	if !l.impliesEngine {
		return l
	}
	if run, _ := l.Open(""); run != nil && run.Lesson.fellBack {
		return run.Lesson
	}
	return l
}

// implyEngine selects the default engine, until a header, a caption or an assertion names one.
func (p *parser) implyEngine() {
	p.l.Engines, p.l.impliesEngine = []string{sim.Newest()}, true
}

// nameEngine handles an engine before a caption or an assertion. Without an engines header, the first one decides.
func (p *parser) nameEngine(name string) {
	l := p.l
	if !l.impliesEngine || name != FallbackEngine && name != sim.Newest() {
		return
	}
	l.Engines, l.impliesEngine, l.fellBack = []string{name}, false, name == FallbackEngine
	if l.fellBack {
		p.warn("engine", "")
	}
}
