package load

import (
	"slices"
	"time"
)

// Trial is the same load with one fix.
type Trial struct {
	Name     string   // such as MoreWorkers
	Settings Settings // the study's, with the fix
	Result   *Result
	Effect   Effect
	// IsByChance is true if Effect leaves out a time that depends on retry timing.
	IsByChance bool
	// DropsBucket is true if the fix also removes a token bucket for which keys waited.
	DropsBucket bool

	raisesLimit bool
	score       float64
}

// Study runs a load, and then each fix that applies to it.
type Study struct {
	Settings Settings
	// Base is nil until the first run has ended.
	Base *Result
	// Trials is empty until the study has ended. Limit comes first, and then the others from best to worst.
	Trials []*Trial
	// Limit is the trial that helped most by raising a limit, or nil.
	Limit *Trial

	planned  []*Trial
	finished int  // runs
	run      *Run // nil at the end
}

// NewStudy returns a study that has not begun. The settings must pass [Settings.Check].
func NewStudy(s Settings) *Study {
	study := &Study{Settings: s, run: NewRun(s)}
	for _, f := range fixes {
		trial := &Trial{Name: f.name, Settings: s, raisesLimit: f.raisesLimit}
		f.apply(&trial.Settings)
		if trial.Settings != s {
			study.planned = append(study.planned, trial)
		}
	}
	return study
}

// IsDone reports whether all runs have ended.
func (s *Study) IsDone() bool { return s.run == nil }

// Advance computes about budget steps, and reports whether the study has ended.
func (s *Study) Advance(budget int) bool {
	if s.IsDone() || !s.run.Advance(Forever, budget) {
		return s.IsDone()
	}
	if s.Base == nil {
		s.Base = s.run.Result()
		s.planned = slices.DeleteFunc(s.planned, func(t *Trial) bool { return !isRelevant(t.Name, s.Base) })
	} else {
		trial := s.planned[s.finished-1]
		trial.Result = s.run.Result()
		trial.Effect, trial.score = compare(s.Base, trial.Result)
		trial.IsByChance = reliableGains(s.Base, trial.Result).isByChance
		trial.DropsBucket = s.Base.used.hasEmptiedBucket && !trial.Settings.HasBucket()
	}
	s.run = nil
	if s.finished < len(s.planned) {
		s.run = NewRun(s.sameLoad(s.planned[s.finished].Settings))
		if steps, _ := s.run.settings.size(); steps > MaxSteps {
			s.run.maxSteps = quickSteps // it would be cut short in any case
		}
	} else {
		s.rank()
	}
	s.finished++
	return s.IsDone()
}

// Progress estimates the finished part of the study, from 0 to 1.
func (s *Study) Progress() float64 {
	if s.IsDone() {
		return 1
	}
	of := &s.run.settings
	end := of.Duration
	if end == Auto {
		end = max(of.ChangeAt, of.Outage) + 2*of.round()
	}
	if of.Duration == Auto && of.Changes > 1 {
		end += min(of.ChangeEvery, MaxDuration/time.Duration(of.Changes)) * time.Duration(of.Changes-1)
	}
	ofTime := float64(s.run.now) / float64(end+1)
	ofSteps := float64(s.run.steps) / float64(s.run.maxSteps)
	part := min(max(ofTime, ofSteps), 1)
	return (float64(s.finished) + part) / float64(len(s.planned)+1)
}

// sameLoad gives a trial the base run's changes. A fix can multiply the reconciles in a given time. A large trial
// therefore ends when its answer is known, and chooses the time of the change itself if the user has not.
func (s *Study) sameLoad(trial Settings) Settings {
	if trial.Duration != Auto && trial.stepsUntil(trial.Duration) > quickSteps/4 {
		trial.Duration = Auto
		trial.Changes = s.Base.Changes
	}
	if at := s.Base.Settings.ChangeAt; trial.stepsUntil(at) <= quickSteps {
		trial.ChangeAt = at
	}
	return trial
}

func (s *Study) rank() {
	for _, trial := range s.planned {
		if trial.Name == WorkersAndQPS && !s.beatsItsParts(trial) {
			continue
		}
		s.Trials = append(s.Trials, trial)
		if s.namesLimit(trial) {
			s.Limit = trial
		}
	}
	for i := range s.Trials {
		for j := i; j > 0 && s.precedes(s.Trials[j], s.Trials[j-1]); j-- {
			s.Trials[j], s.Trials[j-1] = s.Trials[j-1], s.Trials[j]
		}
	}
}

// beatsItsParts reports whether more workers and a higher QPS together do more than each of them alone.
func (s *Study) beatsItsParts(both *Trial) bool {
	for _, part := range s.Trials {
		if effect, _ := compare(part.Result, both.Result); effect != Helps {
			return false
		}
	}
	return true
}

// namesLimit reports whether a trial shows the limit better than those before it.
func (s *Study) namesLimit(trial *Trial) bool {
	hasHelped := trial.Effect == Helps || trial.Effect == Mixed && trial.score > 1
	if !trial.raisesLimit || !hasHelped {
		return false
	}
	// Workers that mostly wait for the client limit are not too few, even if more of them change the order.
	if trial.Name == MoreWorkers && s.Base.ThrottledShare() > 0.5 {
		return false
	}
	return s.Limit == nil || trial.Name != WorkersAndQPS && trial.score > s.Limit.score
}

// HasTestedLimits reports whether each trial that raises a limit has shown its effect.
func (s *Study) HasTestedLimits() bool {
	return !slices.ContainsFunc(s.Trials, func(t *Trial) bool { return t.raisesLimit && (t.Effect == Unknown || t.Effect == Chance) })
}

var effectOrder = map[Effect]int{Helps: 0, Mixed: 1, NoEffect: 2, Chance: 3, Unknown: 4, Hurts: 5}

func (s *Study) precedes(a, b *Trial) bool {
	switch {
	case a == s.Limit || b == s.Limit:
		return a == s.Limit
	case a.Effect != b.Effect:
		return effectOrder[a.Effect] < effectOrder[b.Effect]
	}
	return a.score > b.score
}

// Trial returns the trial with a name, or nil.
func (s *Study) Trial(name string) *Trial {
	for _, trial := range s.Trials {
		if trial.Name == name {
			return trial
		}
	}
	return nil
}

// Best returns the first fix of a finished study that improves anything, or nil.
func (s *Study) Best() *Trial {
	for _, trial := range s.Trials {
		if trial.Effect == Helps || trial.Effect == Mixed {
			return trial
		}
	}
	return nil
}

// Rerun returns a trial's run again, as long as the base run, for charts and playback. It returns nil if the
// trial has that duration already, or if the run would be too large.
func (s *Study) Rerun(trial *Trial) *Run {
	again := trial.Result.Settings
	end := s.Base.Settings.Duration
	if again.Duration == end || trial.Result.IsCut || again.stepsUntil(end) > 2*quickSteps {
		return nil
	}
	again.Duration = end
	return NewRun(again)
}
