package changes

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// fightRule finds a field that keeps returning to earlier values while its writers alternate. One side
// may only remove the field. A single writer that goes up and down is no fight, and neither is a request
// annotation that a controller removes.
var fightRule = Rule{Kind: KindFight, Lesson: "controller-fight", ofObject: findFights}

// KindFight is the kind of a finding about writers that undo each other's changes.
const KindFight = "fight"

const (
	minTurns   = 6 // changes that directly follow another writer's change
	minReturns = 3 // of those, how many restore an earlier value
	// A writer that fights a removal restores the field within maxRestore. For an annotation it has to
	// react at once, or as fast as the remover, because otherwise it probably makes a new request.
	maxRestore = 10 * time.Second
	atOnce     = 200 * time.Millisecond
)

func findFights(_ *Tracker, o *object, _ []Finding) (fights []Finding) {
	for _, path := range slices.Sorted(maps.Keys(o.fields)) {
		f, ok := fightOver(path, o.fields[path])
		if !ok {
			continue
		}
		i := slices.IndexFunc(fights, func(other Finding) bool {
			return slices.Equal(slices.Sorted(slices.Values(other.Writers)), slices.Sorted(slices.Values(f.Writers)))
		})
		if i < 0 {
			fights = append(fights, f)
		} else if len(fights[i].Paths) < maxPaths {
			fights[i].Paths = append(fights[i].Paths, path)
		}
	}
	return fights
}

func fightOver(path string, history *field) (f Finding, ok bool) {
	samples := history.samples
	turns, returns, end := map[string]int{}, 0, 0
	total, removals := 0, 0
	for i := 1; i < len(samples); i++ {
		s, previous := samples[i], samples[i-1]
		if s.Writer == previous.Writer || !isSide(path, s) || !isSide(path, previous) {
			continue
		}
		turns[s.Writer]++
		total, end = total+1, i
		if s.Value == "" {
			removals++
		}
		if slices.ContainsFunc(samples[:i], func(earlier Sample) bool { return earlier.before == s.after }) {
			returns++
		}
	}
	maps.DeleteFunc(turns, func(_ string, n int) bool { return n < 2 })
	if total < minTurns || returns < minReturns || len(turns) < 2 {
		return f, false
	}
	samples = samples[:end+1]
	f = Finding{Variant: "overwrite", Severity: evidence.Warning, Paths: []string{path}, Writers: slices.Sorted(maps.Keys(turns)),
		Count: history.count, First: history.since, Last: samples[end].At, Rate: rate(len(samples), samples[0].At, samples[end].At), Example: lastSamples(samples)}
	if removals < total/2 {
		return f, true
	}
	f.Variant = "removal"
	remover := samples[end].Writer
	if samples[end].Value != "" {
		remover = samples[end-1].Writer
	}
	f.Writers = append(slices.DeleteFunc(f.Writers, func(w string) bool { return w == remover }), remover)
	return f, isRestored(path, samples)
}

// isSide reports whether a change can be one side of a fight. Its writer must be known, unless it removes
// the field. A controller usually removes the fields of a status itself, because it omits empty values.
func isSide(path string, s Sample) bool {
	return !s.follows && (s.Writer != "" || s.Value == "" && !isStatus(path))
}

// isRestored reports whether a removed field is usually set again as a reaction to the removal.
func isRestored(path string, samples []Sample) bool {
	annotation := strings.HasPrefix(path, "metadata.annotations")
	prompt, all := 0, 0
	for i := 2; i < len(samples); i++ {
		set, removed, again := samples[i-2], samples[i-1], samples[i]
		if removed.Value != "" {
			continue
		}
		all++
		limit := maxRestore
		if annotation {
			limit = min(max(atOnce, removed.At.Sub(set.At)), maxRestore)
		}
		// A new value in an annotation, such as the current time, is a new request.
		if again.At.Sub(removed.At) <= limit && (!annotation || again.after == set.after) {
			prompt++
		}
	}
	return 4*prompt >= 3*all
}
