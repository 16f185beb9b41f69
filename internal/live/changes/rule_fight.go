package changes

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// fightRule finds a field that keeps returning to earlier values while its writers alternate. One side
// may only remove the field. A single writer that goes up and down is no fight. Neither is a request
// annotation that a controller removes, nor a field that Kubernetes' own components share, such as a
// ResourceQuota's usage. If no writer reacts to the other, or one is probably a person, the finding is a note.
var fightRule = Rule{Kind: KindFight, Lesson: "controller-fight@7", ofObject: findFights}

// KindFight is the kind of a finding about writers that undo each other's changes.
const KindFight = "fight"

const (
	minTurns   = 6 // changes that directly follow another writer's change
	minReturns = 3 // of those, how many undo that change
	// A controller usually reacts within maxReaction. A kubectl that needs more than maxScripted is
	// probably run by a person.
	maxReaction = time.Minute
	maxScripted = 10 * time.Second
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
	turns, reactions := map[string]int{}, map[string]int{}
	total, returns, removals, end := 0, 0, 0, 0
	for i := 1; i < len(samples); i++ {
		s, previous := samples[i], samples[i-1]
		if s.Writer == previous.Writer || !isSide(path, s) || !isSide(path, previous) || isBuiltIn(s.Writer) && isBuiltIn(previous.Writer) {
			continue
		}
		turns[s.Writer]++
		if reacts(s, previous) {
			reactions[s.Writer]++
		}
		total, end = total+1, i
		if s.Value == "" {
			removals++
		}
		if undoes(path, s, samples[:i]) {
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
	if !isAutomatic(turns, reactions) {
		f.Severity = evidence.Note
	}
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

// undoes reports whether a change reverts the one before it, or repeats its writer's last value. A repeated
// value does not count in a status or a scale, which writers hand over to each other: one autoscaler
// starts the first replica, and another adds more.
func undoes(path string, s Sample, earlier []Sample) bool {
	if s.after == earlier[len(earlier)-1].before {
		return true
	}
	for _, own := range slices.Backward(earlier) {
		if own.Writer == s.Writer {
			return own.after == s.after && !s.scales && !isStatus(path)
		}
	}
	return false
}

func isKubectl(writer string) bool { return strings.HasPrefix(writer, "kubectl") }

// reacts reports whether a change came soon enough to be a program's reaction to the previous one.
func reacts(s, previous Sample) bool {
	if isKubectl(s.Writer) {
		return s.At.Sub(previous.At) <= maxScripted
	}
	return s.At.Sub(previous.At) <= maxReaction
}

// isAutomatic reports whether some writer reacts in most of its turns, and none is probably a person.
func isAutomatic(turns, reactions map[string]int) (reacting bool) {
	for writer, n := range turns {
		if 2*reactions[writer] > n {
			reacting = true
		} else if isKubectl(writer) {
			return false
		}
	}
	return reacting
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
