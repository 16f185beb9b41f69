package figure

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/scenarios"
)

// listed returns the names in an option's value, or one empty name if it has none.
func listed(value string) []string {
	names := strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune(", ，、", r) })
	if len(names) == 0 {
		return []string{value}
	}
	return names
}

// Compares reports whether Engine or Queue names several.
func (o Options) Compares() bool { return o.comparedOption() != "" }

func (o Options) comparedOption() string {
	switch {
	case len(listed(o.Engine)) > 1:
		return "engine"
	case len(listed(o.Queue)) > 1:
		return "queue"
	}
	return ""
}

// checkComparison rejects the options that do not go with a comparison.
func (o Options) checkComparison() error {
	conflict := firstSet(o, "func", "line")
	switch {
	case !o.Compares():
		return nil
	case len(listed(o.Engine)) > 1 && len(listed(o.Queue)) > 1:
		return badOption("queue", "compare.both")
	case conflict != "":
	case o.Code == On:
		conflict = "code"
	case o.Playable == On:
		conflict = "playable"
	case o.View != "":
		conflict = "view"
	default:
		return nil
	}
	return badOption(conflict, "compare.option")
}

// compared returns the film of a scenario with a side for each engine or queue.
func (d *drafter) compared(usual *film.Film) (*film.Film, error) {
	o, l := d.Options, usual.Lesson
	if usual.Run.World == nil || usual.Line.IsLoop() || l.Structure() != "" {
		return nil, badOption(o.comparedOption(), "compare.source")
	}
	var sides []*film.Film
	for _, engine := range listed(o.Engine) {
		for _, queue := range listed(o.Queue) {
			on, its, err := Choose(l, engine, queue)
			if err != nil {
				return nil, d.withHeaderAdvice(err, l, engine, queue)
			}
			side, err := film.Record(on, its)
			if err != nil {
				return nil, err
			}
			if slices.ContainsFunc(sides, func(other *film.Film) bool { return other.Run.On() == side.Run.On() }) {
				return nil, badOption(o.comparedOption(), "compare.twice", "side", side.Run.On())
			}
			sides = append(sides, side)
		}
	}
	return film.Compare(sides), nil
}

// withHeaderAdvice adds the header line that lets a user's scenario run on an engine and a queue.
func (d *drafter) withHeaderAdvice(err error, l *scenarios.Lesson, engine, queue string) error {
	switch o := d.Options; {
	case l.Ours(), d.isGallery:
	case slices.Contains(sim.Queues(), queue) && !slices.Contains(l.Queues, queue):
		return badOption("queue", "compare.header", "why", err, "header", "queue: "+strings.Join(listed(o.Queue), " "))
	case slices.Contains(sim.Engines(), engine) && !slices.Contains(l.Engines, engine):
		return badOption("engine", "compare.header", "why", err, "header", "engines: "+strings.Join(listed(o.Engine), " "))
	}
	return err
}

// showComparison replaces the pictures and captions of one side's file with those of all sides.
func showComparison(doc *standalone.Doc, shown *film.Film) {
	for i := range doc.Steps {
		step := &doc.Steps[i]
		figure := func(layout string) standalone.Figure {
			p, moves := shown.Comparison(step.Number, film.Look{Layout: layout, Lang: doc.Lang})
			return standalone.Figure{Shapes: p.Shapes, W: p.W, H: p.H, Label: p.Desc, Moves: moves}
		}
		step.Wide, step.Narrow, step.Code = figure(EmbedLayout), figure(PhoneLayout), standalone.Code{}
		if caption := shown.Beat(step.Number, doc.Lang); caption != "" {
			step.Caption, step.Dwell = standalone.Spans(caption), scenarios.Reading(caption)
		}
	}
}
