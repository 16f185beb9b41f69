package detect

import "github.com/informerscope/informerscope/internal/live/changes/history"

// steadyRule notes an object whose most telling field changes in a steady series, so that a report does not call a
// cluster quiet while it is not. It never warns, and skips objects that are recreated.
//
// From the most telling, the fields are: what a program writes outside the status, text in its status, a timestamp
// outside the status, a value that only alternates, a number in the status, and routine changes.
//
// It is set aside if:
//   - the field is a response of Kubernetes, a scale, a new image or a timestamp in the status (isRoutine)
//   - the field is a number in the status that does not only go back and forth (isMeasurement)
//   - the series has missed two changes (isOverdue)
var steadyRule = rule{ofRecord: findSteadyField}

// VariantSteady is a series in which no rule sees a pattern.
const VariantSteady = "steady"

func findSteadyField(_ *history.Store, o *history.Record) []candidate {
	path := TellingField(o)
	r := o.Changes.Of(path)
	if len(r) < 2 || o.Created > 1 { // each new object is set up again
		return nil
	}
	c := describeFields(KindLoop, r)
	// The first event of an object has nothing to compare with, so it counts if it fits the rhythm.
	first := o.Changes[0]
	gap := c.rhythm.Longest
	fitsRhythm := (c.First.Sub(first.At) - gap).Abs() < gap/2
	if first.Op == history.FirstSeen && fitsRhythm {
		c.rhythm = append(history.Run{first}, r...).Rhythm()
	}
	if !isSteady(c.rhythm) {
		return nil
	}
	c.Level = Note
	c.Paths = []string{path}
	c.Example = o.SamplesOf(path).Example()
	return []candidate{withClosestKind(c, o.SamplesOf(path))}
}

// withClosestKind words a note as the problem that its field's history resembles most.
func withClosestKind(c candidate, all history.Samples) candidate {
	t := countTurns(c.Path(), all)
	writersUndo := len(t.taken) > 1 && t.undone > 1 && t.removals == 0

	pattern := c.run[0].Pattern
	alike := c.run.Where(func(change *history.Change) bool { return change.Lead == c.Path() && change.Pattern == pattern })
	onePattern := len(alike) == len(c.run) && pattern != history.Progress

	switch {
	case writersUndo:
		c.Kind = KindFight
		c.Variant = VariantOverwrite
		c.Writers = t.sides()
	case onePattern:
		c.Variant = pattern.String()
	case all.Undone() > 1:
		c.Variant = history.Cycle.String()
	default:
		c.Variant = VariantSteady
	}
	return c
}

func isRoutine(c *candidate) bool { return weigh(c.record, c.Path()) == routine }

func isMeasurement(c *candidate) bool { return weigh(c.record, c.Path()) == measured }
