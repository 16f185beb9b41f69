package render

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/figure/export"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
)

// listed returns the names in a flag's value, or one empty name if it has none.
func listed(value string) []string {
	names := strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune(", ，、", r) })
	if len(names) == 0 {
		return []string{value}
	}
	return names
}

// compares reports whether --engine or --queue names several.
func (f *flags) compares() bool { return len(listed(f.engine)) > 1 || len(listed(f.queue)) > 1 }

// checkComparison rejects the flags that do not go with a comparison.
func (f *flags) checkComparison() error {
	const why = "cannot be used with a comparison: select one engine and one queue"
	switch {
	case len(listed(f.engine)) > 1 && len(listed(f.queue)) > 1:
		return cli.Usagef("--engine and --queue both name several: compare either engines or queues")
	case f.code.On:
		return f.reject(why, "func", "line", "code")
	case f.playable:
		return f.reject(why, "playable")
	}
	return f.reject(why, "view", "swaps")
}

// film runs the input on the engines and queues that the flags name.
func (f *flags) film(cmd *cobra.Command, name string) (*film.Film, error) {
	if f.program != nil {
		return f.program.Film, nil
	}
	if !f.compares() {
		shown, _, err := cli.Film(cmd, name, f.engine, f.queue, f.lang)
		return shown, err
	}
	usual, _, err := cli.Film(cmd, name, "", "", f.lang)
	switch {
	case err != nil:
		return nil, err
	case usual.Run.World == nil || usual.Line.IsLoop() || usual.Lesson.Structure() != "":
		return nil, cli.Usagef("only a scenario of one informer or one workqueue can be compared: render each engine or queue separately")
	}
	return f.compared(usual.Lesson)
}

// compared returns the film of a scenario with a side for each engine or queue.
func (f *flags) compared(l *scenarios.Lesson) (*film.Film, error) {
	var sides []*film.Film
	for _, engine := range listed(f.engine) {
		for _, queue := range listed(f.queue) {
			on, its, err := cli.On(l, engine, queue)
			if err != nil {
				return nil, f.withHeaderAdvice(err, l, engine, queue)
			}
			side, err := film.Record(on, its)
			if err != nil {
				return nil, err
			}
			if slices.ContainsFunc(sides, func(other *film.Film) bool { return other.Run.On() == side.Run.On() }) {
				return nil, cli.Usagef("%s is listed twice: compare different engines or queues", side.Run.On())
			}
			sides = append(sides, side)
		}
	}
	return film.Compare(sides), nil
}

// withHeaderAdvice adds the header line that lets a user's scenario run on an engine and a queue.
func (f *flags) withHeaderAdvice(err error, l *scenarios.Lesson, engine, queue string) error {
	switch {
	case l.Ours():
	case slices.Contains(sim.Queues(), queue) && !slices.Contains(l.Queues, queue):
		return cli.Usagef(`%v; add the header line "queue: %s"`, err, strings.Join(listed(f.queue), " "))
	case slices.Contains(sim.AllEngines(), engine) && !slices.Contains(l.Engines, engine):
		return cli.Usagef(`%v; add the header line "engines: %s"`, err, strings.Join(listed(f.engine), " "))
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
		step.Wide, step.Narrow, step.Code = figure(export.FigureLayout), figure("phone"), standalone.Code{}
		if caption := shown.Beat(step.Number, doc.Lang); caption != "" {
			step.Caption, step.Dwell = standalone.Spans(caption), scenarios.Reading(caption)
		}
	}
}
