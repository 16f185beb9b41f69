package underload

import (
	"time"

	"github.com/informerscope/informerscope/core/load"
)

const (
	computeTimer = "underload"
	// sliceSteps is the work between two chances for the browser to handle input: about 50 ms.
	sliceSteps = 12_000
	// smallRun is the number of steps that can run inside an event's handler.
	smallRun = 2 * sliceSteps
	// sliderRest delays the other steps, so that a slider that is still moving does not wait for them.
	sliderRest = 100 * time.Millisecond
	// progressStep is the progress, in percent, that is worth a render.
	progressStep = 4
)

// startStudy cancels the running study, unless it has the form's settings.
func (p *Page) startStudy() { p.startStudyWith(smallRun) }

// startStudyWith is startStudy that runs up to a number of steps at once.
func (p *Page) startStudyWith(steps int) {
	switch {
	case p.form.problem() != nil:
		p.study = nil
	case p.study == nil || p.study.Settings != p.form.settings:
		p.study = load.NewStudy(p.form.settings)
		p.percent = 0
		if p.form.settings.Objects <= steps {
			p.study.Advance(steps) // most answers are ready at once, so the sentence does not flicker
		}
	}
	p.showRuns()
	p.compute(sliderRest)
}

func (p *Page) isComputing() bool {
	return p.study != nil && (!p.study.IsDone() || p.rerun != nil)
}

// compute schedules the next slice of work, if there is any.
func (p *Page) compute(after time.Duration) {
	if !p.isComputing() {
		p.app.StopTimer(computeTimer)
		return
	}
	p.app.StartTimer(computeTimer, after, func() {
		p.app.Quiet = !p.computeSlice()
		p.compute(0)
	})
}

// computeSlice reports whether the page has something new to show.
func (p *Page) computeSlice() bool {
	if run := p.rerun; run != nil {
		if !run.Advance(load.Forever, sliceSteps) {
			return false
		}
		p.rerun = nil
		p.player.playback.Runs[1] = run.Result()
		return true
	}
	base := p.study.Base
	if p.study.Advance(sliceSteps) || p.study.Base != base {
		p.showRuns()
		return true
	}
	percent := int(100 * p.study.Progress())
	if percent < p.percent+progressStep {
		return false
	}
	p.percent = percent
	return true
}

// chosen returns the trial that plays beside the base run, or nil.
func (p *Page) chosen() *load.Trial {
	if p.study == nil {
		return nil
	}
	return p.study.Trial(p.fix)
}

// showRuns gives the player the runs that have ended.
func (p *Page) showRuns() {
	p.Copied = nil
	p.rerun = nil
	p.player.isStale = true
	if p.study == nil || p.study.Base == nil {
		return
	}
	p.player.isHeld = !p.study.IsDone()
	if p.player.isHeld {
		if p.fix == "" && p.study.Base.Reconciles <= smallRun {
			p.player.show(p.study.Base)
		}
		return
	}
	trial := p.chosen()
	if trial == nil {
		p.fix = "" // it does not apply to this load
		p.player.show(p.study.Base)
		return
	}
	after := *trial.Result
	p.rerun = p.study.Rerun(trial)
	if p.rerun != nil { // the graph need not wait for the rest of the charts
		after.Settings.Duration = p.study.Base.Settings.Duration
	}
	p.player.show(p.study.Base, &after)
}
