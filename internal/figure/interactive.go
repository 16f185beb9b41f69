package figure

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// interactive returns the content of one HTML file.
func (d *drafter) interactive() (*standalone.Doc, error) {
	doc, err := d.steps()
	if err != nil {
		return nil, err
	}
	return doc, openAt(doc, d.Options.Step)
}

// steps returns the steps that a reader plays.
func (d *drafter) steps() (*standalone.Doc, error) {
	o := d.Options
	wantsCode := o.Code == On || o.Func != ""
	if d.Purpose == Trial && !wantsCode {
		o.Code = Off
	}
	look, code := d.look(o)
	from, to, err := o.Range(d.film.Run, standalone.MaxSteps)
	if err == nil {
		err = code.CheckSteps(d.film, look, from, to)
	}
	if err != nil {
		return nil, err
	}
	var doc *standalone.Doc
	if program := d.Source.Program; program != nil {
		doc = program.Doc(from, to, look)
	} else {
		take := d.take(from, to)
		if look.Code != nil {
			take.Listings = look.Code.Library
		}
		doc = d.record(take)
		doc.CodeFirst = wantsCode
	}
	doc.Theme = o.Theme
	return doc, nil
}

func (d *drafter) take(from, to int) Take {
	o := d.Options
	take := Take{Film: d.film, From: from, To: to, Options: o, Playable: o.Playable.or(!d.film.Lesson.Ours() && !o.Compares())}
	take.Options.Engine = listed(o.Engine)[0]
	if o.Queue != "" {
		take.Options.Queue = d.film.Lesson.Queue()
	}
	if d.isGallery || o.Base != "" {
		take.Scenario, take.Translation = d.publicTexts()
	}
	return take
}

// record plays the steps, and notes what the file lacks.
func (d *drafter) record(take Take) *standalone.Doc {
	doc := d.host.Record(take)
	if d.Options.Compares() {
		showComparison(doc, d.film)
	}
	expectsCalls := d.Options.Playable == On || take.Playable && d.film.Run.World != nil
	if expectsCalls && doc.Play == nil {
		d.out.Notes = append(d.out.Notes, NewProblem("html.no-calls").Error())
	}
	if d.Options.Base != "" && doc.Steps[0].Link == "" {
		d.out.Notes = append(d.out.Notes, NewProblem("html.no-link").Error())
	}
	return doc
}

// openAt makes a figure open at a step, unless that is "".
func openAt(doc *standalone.Doc, step string) error {
	if step == "" {
		return nil
	}
	doc.Opening = slices.IndexFunc(doc.Steps, func(s standalone.Step) bool { return s.ID == step || strconv.Itoa(s.Number) == step })
	if doc.Opening < 0 {
		return badOption("step", "step.opening", "value", strconv.Quote(step), "first", doc.Steps[0].Number, "last", doc.Steps[len(doc.Steps)-1].Number)
	}
	return nil
}
