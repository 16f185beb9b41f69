// Package demo is the model of the home page: a simulated controller with a few Pods, its graph, and a sentence
// about what just happened. A run depends only on its names, its settings and the times of its inputs.
package demo

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

const (
	// With this seed and warm-up, the default run opens as TestOpening requires.
	seed   = 246
	warmUp = 20 * time.Second

	// tick is the resolution of automatic changes and of Step.
	tick = 10 * time.Millisecond
	// maxSlice is how far the world runs before the graph reads its events.
	maxSlice = time.Second
	// maxStep is how far Step looks ahead.
	maxStep = 20 * time.Minute
)

// Demo is one run. It is not safe for concurrent use.
type Demo struct {
	world    *world
	graph    *running.Graph
	narrator narrator
}

// New returns a run at time 0, when the controller is already running. Each name is a workload or a Pod, with or
// without a namespace. No names give the default Pods, and invalid names a *NameError. The settings are clamped.
func New(names []string, s Settings) (*Demo, error) { return newSeeded(names, s, seed) }

func newSeeded(names []string, s Settings, seed uint64) (*Demo, error) {
	pods, err := podsOf(names)
	if err != nil {
		return nil, err
	}
	w, err := newWorld(seed)
	if err != nil {
		return nil, err
	}
	d := &Demo{world: w, graph: running.New(w.sim.Recorder()), narrator: newNarrator()}
	d.graph.Notify = func(h running.Happening) {
		h.At -= warmUp
		d.narrator.observe(h)
	}
	keys := make([]string, len(pods))
	for i, p := range pods {
		keys[i] = p.key
	}
	d.graph.SetKeys(keys)
	for _, p := range pods {
		d.graph.Own(p.key, p.owner)
	}
	d.start(pods, s.Clamp())
	return d, nil
}

// start runs the warm-up. The workers join one by one, or their reconciles would always end together.
func (d *Demo) start(pods []pod, s Settings) {
	workers := s.Workers
	s.Workers = 1
	d.Set(s)
	d.world.start(pods)
	for s.Workers < workers {
		d.AdvanceTo(d.Now() + (s.Takes / time.Duration(workers)).Round(tick))
		s.Workers++
		d.Set(s)
	}
	d.AdvanceTo(0)
}

// Now returns the time since the first frame.
func (d *Demo) Now() time.Duration { return d.world.now() - warmUp }

// Keys returns the keys of the Pods. The result is read only.
func (d *Demo) Keys() []string { return d.world.keys }

// Graph returns the graph, which has been advanced to Now.
func (d *Demo) Graph() *running.Graph { return d.graph }

// Settings returns the current settings.
func (d *Demo) Settings() Settings { return d.world.settings }

// Sentence returns the sentence to display.
func (d *Demo) Sentence() Sentence { return d.narrator.current }

// Followed returns the followed key, or "".
func (d *Demo) Followed() string { return d.narrator.followed }

// Moving reports whether the graph or the sentence can change without an input.
func (d *Demo) Moving() bool {
	counts := d.graph.Counts()
	hasWork := d.world.nextChange() != never || counts.Queued+counts.Processing+counts.Delayed > 0
	return hasWork || d.graph.Moving()
}

// AdvanceTo runs until time t. It does nothing if t has passed.
func (d *Demo) AdvanceTo(t time.Duration) {
	for d.Now() < t {
		d.world.advanceTo(warmUp + min(t, d.Now()+maxSlice))
		d.publish()
	}
}

// publish brings the graph and the sentence up to date.
func (d *Demo) publish() {
	d.graph.Advance(d.world.now())
	d.world.forget()
}

// Change updates a Pod on the API server. The sentences are about that Pod until the change has been reconciled.
// An unknown key is ignored.
func (d *Demo) Change(key string) {
	if !slices.Contains(d.Keys(), key) {
		return
	}
	d.world.change(key)
	d.publish()
	d.narrator.click(key, d.world.writes[key], d.Now())
}

// Set clamps and applies the settings. A reconcile that has started keeps its duration.
func (d *Demo) Set(s Settings) {
	s = s.Clamp()
	if old := d.Settings(); s.Workers != old.Workers || s.Takes != old.Takes {
		d.graph.SetWorkers(d.world.now(), s.Workers, s.Takes)
	}
	d.world.set(s)
	d.publish()
}

// Follow limits the sentences and Step to one key. An empty or unknown key removes the limit.
func (d *Demo) Follow(key string) {
	if !slices.Contains(d.Keys(), key) {
		key = ""
	}
	d.narrator.follow(key, d.Now())
}

// Step runs until the next event that has a sentence, or until nothing moves, and returns Now.
func (d *Demo) Step() time.Duration {
	d.StepTowards(d.Now() + maxStep)
	return d.Now()
}

// StepTowards runs a Step no further than time t, and reports whether the step has ended. Call it once a frame
// to animate a step.
func (d *Demo) StepTowards(t time.Duration) (ended bool) {
	d.narrator.stepping = true
	for d.narrator.stepping && d.Moving() && d.Now() < t {
		d.AdvanceTo(min(t, d.Now().Truncate(tick)+tick))
	}
	ended = !d.narrator.stepping || !d.Moving()
	d.narrator.stepping = false
	return ended
}
