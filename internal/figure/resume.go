package figure

import (
	"cmp"
	"encoding/json"

	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// continued is the job of a figure as the web app needs it. Published figures have it as JSON, and a hosted app of a
// later release reads it, so add fields but do not rename them.
type continued struct {
	BuiltIn, Name, Scenario, Translation string `json:",omitempty"`
	Lang, View, From, To, Engine, Queue  string `json:",omitempty"`
	Informer, Controller, Key, Lanes     string `json:",omitempty"`
}

func (d *drafter) continuation() string {
	s, o := d.Source, d.Options
	c := continued{
		BuiltIn: s.BuiltIn, Name: s.Name,
		Lang: o.Lang, View: o.View, From: o.From, To: o.To, Engine: o.Engine, Queue: o.Queue,
		Informer: o.Informer, Controller: o.Controller, Key: o.Key, Lanes: o.Lanes,
	}
	if s.BuiltIn == "" {
		c.Scenario, c.Translation = d.publicTexts()
	}
	job, _ := json.Marshal(c) // it has only strings
	return string(job)
}

// Resume runs the scenario of a published figure again, for the calls of its reader. job is standalone.Post.Job. Only a
// scenario takes calls, so Resume leaves the readers of other sources out of the program behind "Try it".
func Resume(job string) (Take, error) {
	var c continued
	if err := json.Unmarshal([]byte(job), &c); err != nil {
		return Take{}, err
	}
	d := &drafter{scenario: c.Scenario}
	d.Source = Source{BuiltIn: c.BuiltIn, Name: cmp.Or(c.Name, ScenarioName)}
	d.Options = Options{
		Format: HTML, Lang: cmp.Or(c.Lang, "en"), View: c.View, From: c.From, To: c.To,
		Informer: c.Informer, Controller: c.Controller, Key: c.Key, Lanes: c.Lanes,
	}
	if err := d.readGallery(); err != nil {
		return Take{}, err
	}
	l, err := d.lesson(c.Translation)
	if err != nil {
		return Take{}, err
	}
	if d.film, err = Run(l, c.Engine, c.Queue); err != nil {
		return Take{}, err
	}
	d.skipGalleryStart()
	from, to, err := d.Options.Range(d.film.Run, standalone.MaxSteps)
	return Take{Film: d.film, From: from, To: to, Options: d.Options, Playable: true}, err
}
