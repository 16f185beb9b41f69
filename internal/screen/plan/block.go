package plan

import (
	"bytes"
	"cmp"
	"errors"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// This file turns a block into the link of a stop.

// inlineName is the file name of a scenario that stands in its block.
const inlineName = "scenario.iq"

// readStop completes a stop from its block. A stop without a heading takes the title of its screen.
func (r *reader) readStop(stop *Stop, b *figure.Block) error {
	if b.Settings["file"] != "" && r.Folder == nil {
		return errors.New(b.Place() + ": " + figure.NewProblem("plan.no-folder").In(r.Lang))
	}
	job, err := b.Job(figure.Options{}, r.Lang, r.Folder, ".")
	if err != nil {
		return err
	}
	var h route.Hash
	switch exercise := b.Settings["exercise"]; {
	case job.Source.Screen != nil:
		h, err = r.screenLink(stop, *job.Source.Screen, b)
	case exercise != "":
		h = route.Hash{Page: "play", Exercise: scenarios.ExerciseNamed(exercise).ID}
	case job.Source.BuiltIn != "":
		h, err = r.lessonLink(stop, route.BuiltIn(job.Source.BuiltIn), job.Options)
	default:
		h, err = r.ownLink(stop, job, b)
	}
	if err == nil {
		stop.Link = h.String()
		err = r.checkLink(stop.Link)
	}
	if err != nil {
		return job.Explain(err)
	}
	if l := stop.Lesson(); l != nil {
		stop.Name = cmp.Or(stop.Name, shortName(l.Text(r.Lang, "title")))
	}
	stop.Name = cmp.Or(stop.Name, text.In(r.Lang, "plan.screen."+h.Page))
	return nil
}

// checkLink returns the error that the app would show for a link.
func (r *reader) checkLink(link string) error {
	if _, problems := route.Parse(link); len(problems) > 0 {
		return errors.New(tell.Teller{Say: text.For(r.Lang).Text, Lang: r.Lang}.Problems(problems))
	}
	return nil
}

func (r *reader) screenLink(stop *Stop, s figure.Screen, b *figure.Block) (route.Hash, error) {
	link := url.Values{"p": {s.Name}}
	for name, value := range s.Parameters {
		if value != "" && name != "from" {
			link.Set(name, value)
		}
	}
	switch id := b.Settings["step"]; {
	case s.Name == figure.Tour && id != "": // as in a post, the block is one stop of the tour
		ids := route.PageOf(figure.Tour).Steps
		if id == "last" {
			id = ids[len(ids)-1]
		}
		if !slices.Contains(ids, id) {
			return route.Hash{}, figure.NotOneOf("step", id, ids)
		}
		link.Set("step", id)
		stop.Last = 2*slices.Index(ids, id) + 1 // each has two steps: without its part, and with it
	case s.Name == start.PageName && b.Settings["from"] != "":
		link.Set("step", b.Settings["from"])
	case s.Name == QuizPage:
		// A broken stop above may be the one with the questions.
		if len(r.errors) == 0 && !r.isBuiltIn && len(r.plan.QuizQuestions(len(r.plan.Stops))) == 0 {
			return route.Hash{}, figure.NewProblem("plan.quiz")
		}
	}
	h, _ := route.Parse(link.Encode())
	return h, r.checkLink(link.Encode())
}

// QuizQuestions returns the questions of the first n stops, each once.
func (p *Plan) QuizQuestions(n int) (all []Question) {
	seen := map[string]bool{}
	for _, s := range p.Stops[:n] {
		for _, q := range s.Questions() {
			// Two stops can show the same scenario.
			if id := q.Lesson.ID + "/" + q.Gate.ID + "/" + s.script(); !seen[id] {
				all, seen[id] = append(all, q), true
			}
		}
	}
	return all
}

// ID identifies a question by what it asks. Teachers' scenarios can share their ids, so the id of such a question depends on its text.
func (q Question) ID() string {
	id := q.Lesson.ID + "/" + q.Gate.ID
	if q.Lesson.Ours() {
		return id
	}
	return id + "/" + strconv.FormatUint(uint64(scenarios.Lot(0, q.Gate.Question+strings.Join(q.Gate.Options, "|"))), 36)
}

// ownLink returns the link to the teacher's own scenario or load, which is in the block or in a file.
func (r *reader) ownLink(stop *Stop, job figure.Job, b *figure.Block) (route.Hash, error) {
	name := job.Source.Name
	source, err := decode(name, job.Source.Data)
	if err != nil {
		return route.Hash{}, err
	}
	if loadfile.Is(source) {
		load, problem := loadfile.Read(name, source)
		if problem != nil {
			return route.Hash{}, errors.New(problem.Say(text.For(r.Lang).Text))
		}
		return route.LoadFileHash(load), nil
	}
	l, err := figure.Parse(name, source)
	if err != nil {
		return route.Hash{}, err
	}
	for _, item := range l.Items {
		if g := item.Gate; g != nil && len(g.Options) > MaxAnswers {
			return route.Hash{}, figure.NewProblem("plan.answers", "id", g.ID, "most", MaxAnswers)
		}
	}
	h, err := r.lessonLink(stop, l, job.Options)
	if err != nil {
		return h, err
	}
	file := File{Name: inlineName, Text: source}
	if b.Settings["file"] != "" {
		file.Name = path.Base(name)
		if file.Prose, err = r.translationOf(b); err != nil {
			return h, err
		}
	}
	if stop.own, err = file.Parse(); err != nil {
		return h, err
	}
	stop.File = &file
	stop.useNameAsTitle()
	h.Lesson, h.File = stop.own.ID, true
	return h, nil
}

// decode returns the text of a scenario.
func decode(name string, data []byte) (string, error) {
	file, err := input.Open(bytes.NewReader(data), figure.MaxFileBytes)
	if err != nil || !file.IsText() {
		return "", figure.NewProblem("plan.trace", "file", name)
	}
	source, err := file.Text(scenarios.MaxBytes + 1) // the extra byte shows that a file is too large
	if len(source) > scenarios.MaxBytes {
		return "", figure.NewProblem("source.large", "file", name, "size", scenarios.MaxBytes)
	}
	return source, err
}

// translationOf returns the translation beside a block's file, whatever the plan's language: attendees choose their own.
func (r *reader) translationOf(b *figure.Block) (string, error) {
	job, err := b.Job(figure.Options{}, scenarios.Languages[1], r.Folder, ".")
	if err != nil || len(job.Source.Translation) == 0 {
		return "", err
	}
	return decode(job.Source.Name, job.Source.Translation)
}

// useNameAsTitle puts the stop's heading on the projector, unless the scenario has a title. The parser refuses a second one.
func (s *Stop) useNameAsTitle() {
	titled := *s.File
	titled.Text = s.titleLine() + titled.Text
	if l, err := titled.Parse(); err == nil && s.Name != "" {
		s.File, s.own = &titled, l
	}
}

// lessonLink returns the link to the steps of a scenario that the options select. It ignores the option step, which
// chooses the image of a post.
func (r *reader) lessonLink(stop *Stop, l *scenarios.Lesson, o figure.Options) (route.Hash, error) {
	h := route.Hash{Page: "lesson", Lesson: l.ID, View: o.View, Informer: o.Informer, Controller: o.Controller}
	isSequence := func(item scenarios.Item) bool { return item.View == viewname.Sequence }
	if cmp.Or(o.View, l.View) == viewname.Sequence || slices.ContainsFunc(l.Items, isSequence) { // in a graph, key would open a panel on the projector
		h.Token, h.Lanes = o.Key, o.Lanes
	}
	if l.Exercise() != nil {
		h.Page = "play"
	}
	if _, isFigure := catalog.Find(l.ID); isFigure && o.From == "" {
		h.Step = catalog.FirstStep
	}
	if r.isBuiltIn {
		h.Step, _ = strconv.Atoi(o.From)
		return h, nil
	}
	h.Engine, h.Queue = o.Engine, strings.ReplaceAll(o.Queue, "controller-runtime", "priority")
	if o.Compares() {
		h.Compare = strings.ReplaceAll(cmp.Or(h.Engine, h.Queue), " ", "")
		h.Engine, h.Queue = "", ""
	}
	on, _, err := figure.Choose(l, h.Engine, h.Queue)
	if err != nil {
		return h, err
	}
	run, err := on.Open(h.Engine)
	switch {
	case err != nil:
		return h, err
	case len(run.Failures) > 0: // the projector would show it
		return h, errors.New(run.Failures[0].String())
	case l.Exercise() != nil:
		return h, nil
	}
	from, to, err := o.Range(run, len(run.Steps))
	if o.From != "" {
		h.Step = from
	}
	if o.To != "" {
		stop.Last = max(to, 1)
	}
	return h, err
}
