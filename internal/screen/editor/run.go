package editor

import (
	"cmp"
	"errors"
	"slices"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// MaxEvents limits a run. A lesson has a few hundred events.
const MaxEvents = 20_000

// Work is counted in events and in keys that an assertion looks at.
const (
	batchWork   = 5_000          // before the page gets a turn
	maxFillWork = 40 * batchWork // Fill cannot be interrupted
)

// Problem is an error or a failed assertion. Line is 0 if it concerns the whole file.
type Problem struct {
	Line int
	Says tell.Saying
}

// Result is the outcome of [RunAll] on one engine and queue.
type Result struct {
	On    string
	Wrong int // the number of failed assertions, or -1 if a command was refused
	// Other is set for the queue that the text does not list, and says what differs on it.
	Other tell.Saying
}

// runner runs a scenario in batches.
type runner struct {
	current *scenarios.Playing
	source  staged           // of a run for the host's diagram
	work    int              // of the current or the last run
	pending []scenarios.Side // of RunAll, starting with the current run

	fallback *scenarios.Lesson  // runs next if the current run fails
	failed   *scenarios.Playing // on the default engine, while the fallback runs
	failure  error              // of failed
}

func (m *Model) run(env Env) {
	if m.runner.current != nil {
		m.runBatch(env)
	} else {
		m.parseAndRun(env)
	}
}

func (m *Model) parseAndRun(env Env) {
	m.runner.current, m.runner.pending = nil, nil
	m.File, m.Shown, m.Marks, m.Ran = nil, false, nil, nil
	m.isUnchecked = false
	if m.selectPreview(env); m.InPost() {
		m.runBlock(env)
		return
	}
	if m.post.readsBlock && m.post.hasAudience {
		m.presentBlock(env)
		return
	}
	if loadfile.Is(m.Text) {
		m.checkLoad()
		return
	}
	file, err := files.Parse("", m.Text)
	if err != nil {
		m.addError(err)
		return
	}
	m.setFile(file)
	m.startOn(env, staged{text: m.Text})
}

// startOn starts a run of File for the host's diagram. The user's engine and queue come before those of a block.
func (m *Model) startOn(env Env, source staged) {
	m.runner.source = source
	m.beginOn(env, m.File.On(cmp.Or(env.Queue, source.queue)), cmp.Or(env.Engine, source.engine))
}

// beginOn starts a single run on the named engine, or else on the default with the fallback.
func (m *Model) beginOn(env Env, l *scenarios.Lesson, name string) {
	l, engine := l.OnEngine(name)
	m.runner.fallback, m.runner.failed, m.runner.failure = nil, nil, nil
	if engine != name {
		m.runner.fallback = l.Fallback()
	}
	m.begin(env, l, engine)
}

func (m *Model) setFile(file *scenarios.Lesson) {
	m.File = file
	if m.Prose == "" && !m.Beside {
		m.Prose = m.knownTranslation()
	}
	m.checkTranslation()
}

func newestEngine(l *scenarios.Lesson) string { return l.Engines[len(l.Engines)-1] }

func (m *Model) runAll(env Env) {
	if m.File == nil || m.runner.current != nil {
		return
	}
	m.emit(effect.StopTimer(RunTimer))
	m.Marks, m.Ran, m.Said = nil, nil, nil
	m.runner.pending = m.File.Sides()
	if other := m.File.Elsewhere(); other != nil {
		m.runner.pending = append(m.runner.pending, scenarios.Side{Engine: newestEngine(m.File), Queue: other.Queue()})
	}
	m.start(env, m.runner.pending[0])
}

func (m *Model) stop() {
	m.runner.current, m.runner.pending = nil, nil
	m.emit(effect.StopTimer(RunTimer))
	m.isUnchecked = true
	m.Said = tell.Message("edit.stopped")
	if p := &m.post; m.InPost() {
		p.pending, p.limit, p.isStale = nil, preview.Slow, true
	}
}

func (m *Model) start(env Env, side scenarios.Side) {
	l := m.File.On(side.Queue)
	if l.Queue() != side.Queue {
		l = m.File.Elsewhere()
	}
	m.begin(env, l, side.Engine)
}

func (m *Model) begin(env Env, l *scenarios.Lesson, engine string) {
	limit := uint64(MaxEvents)
	if l.Program() != nil {
		limit = env.MaxLoopEvents
	}
	run, err := l.Begin(engine, limit)
	if err != nil {
		m.finish(env, err)
		return
	}
	m.runner.current, m.runner.work = run, 0
	m.runBatch(env)
}

func (m *Model) runBatch(env Env) {
	run := m.runner.current
	limit := m.runner.work + batchWork
	for run.More() {
		if m.runner.work > limit {
			m.emit(effect.Timer{Name: RunTimer})
			return
		}
		before := run.Recorder.Len()
		if err := run.Next(); err != nil {
			m.finish(env, err)
			return
		}
		events := int(run.Recorder.Len() - before)
		assertions := len(m.File.Items[len(run.Steps)-1].Expect)
		m.runner.work += events + run.Keys()*(1+assertions)
	}
	m.finish(env, nil)
}

// finish ends the current run. It shows a single run, and starts the next run of RunAll.
func (m *Model) finish(env Env, err error) {
	run := m.runner.current
	m.runner.current = nil
	// This is scenarios.WithFallback in parts, because a run must not block the page.
	r := &m.runner
	passed := err == nil && len(run.Failures) == 0
	switch fallback := r.fallback; {
	case len(r.pending) > 0, run == nil:
	case !passed && fallback != nil:
		r.fallback, r.failed, r.failure = nil, run, err
		m.begin(env, fallback, scenarios.FallbackEngine)
		return
	case !passed && r.failed != nil:
		run, err = r.failed, r.failure
	case passed && r.failed != nil:
		m.File = run.Lesson
	}
	r.fallback, r.failed, r.failure = nil, nil, nil
	var failures []scenarios.Failure
	if run != nil {
		failures = run.Failures
	}
	if len(m.runner.pending) == 0 && m.InPost() {
		m.finishBlock(env, run, err)
		return
	}
	if len(m.runner.pending) == 0 {
		m.addProblems(failures, err)
		if err == nil {
			m.stage(run.Run)
		}
		return
	}
	m.addResult(m.runner.pending[0], failures, err)
	m.runner.pending = m.runner.pending[1:]
	if len(m.runner.pending) > 0 {
		m.start(env, m.runner.pending[0])
	}
}

// stage shows a complete run on the host's diagram.
func (m *Model) stage(run *scenarios.Run) {
	m.staged = m.runner.source
	if m.staged.isBuiltIn { // its lines and its translation are not the user's
		m.File = nil
	} else {
		m.Shown, m.shownText, m.shownRun = true, m.Text, run
		m.staged.prose = m.translation.applied
	}
	m.emit(Show{run})
	m.showCursor()
}

// addResult records a run of RunAll. A failure on a queue that the text does not list is no problem.
func (m *Model) addResult(side scenarios.Side, failures []scenarios.Failure, err error) {
	result := Result{On: m.File.Called(side), Wrong: len(failures)}
	if err != nil {
		result.Wrong = -1
	}
	if slices.Contains(m.File.Queues, side.Queue) {
		m.addProblems(failures, err)
	} else {
		result.On = side.Queue
		result.Other = func(t tell.Teller) string { return t.Otherwise(side.Queue, failures, err) }
	}
	m.Ran = append(m.Ran, result)
}

func (m *Model) addProblems(failures []scenarios.Failure, err error) {
	if err != nil {
		m.addError(err)
	}
	for _, f := range failures {
		m.Marks = append(m.Marks, Problem{f.Line, func(t tell.Teller) string { return t.Failure(f) }})
	}
}

func (m *Model) addError(err error) {
	problem := Problem{Says: describe(err)}
	if located := (*scenarios.Error)(nil); errors.As(err, &located) {
		problem.Line = located.Line
	}
	m.Marks = append(m.Marks, problem)
}

func describe(err error) tell.Saying { return func(t tell.Teller) string { return t.Refusal(err) } }

func (m *Model) fill(env Env) {
	if !m.Shown {
		m.Said = tell.Message("edit.fill.not")
		return
	}
	if m.runner.work > maxFillWork {
		m.Said = tell.Message("edit.fill.long")
		return
	}
	text, err := m.File.Filled(MaxEvents)
	if err == nil && m.post.readsBlock {
		text = m.post.block.withScenario(m.Text, text)
	}
	switch {
	case err != nil:
		m.Said = describe(err)
	case text == m.Text:
		m.Said = tell.Message("edit.fill.none")
	default:
		m.Text = text
		m.changed()
		m.emit(SetText{text})
		m.parseAndRun(env)
		m.Said = tell.Message("edit.filled")
	}
}

// Running reports whether a long run is in progress, and how many steps it has done.
func (m *Model) Running() (steps int, ok bool) {
	if m.runner.current == nil {
		return 0, false
	}
	return len(m.runner.current.Steps), true
}
