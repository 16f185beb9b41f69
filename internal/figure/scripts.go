package figure

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// addScripts adds the files of an interactive figure in a post.
func (d *drafter) addScripts() error {
	doc, err := d.docForPost()
	if err != nil {
		return err
	}
	d.nameSteps(doc)
	if d.Purpose == Trial {
		return nil
	}
	player, err := d.host.Player()
	if err != nil {
		return err
	}
	d.connectApp(doc)
	files := doc.Files(d.Name)
	d.add(append(files, player)...)
	d.out.Script, d.out.Player, d.out.Height = files[0].Name, player.Name, doc.Height()
	return d.addFonts(files)
}

// addFonts adds the whole fonts if the scripts of a figure have characters that the player's fonts lack.
func (d *drafter) addFonts(scripts []File) error {
	if d.host.Fonts == nil || !slices.ContainsFunc(scripts, standalone.NeedsWholeFonts) {
		return nil
	}
	fonts, err := d.host.Fonts()
	if err != nil {
		return err
	}
	d.add(fonts)
	d.out.Fonts = fonts.Name
	return nil
}

// docForPost returns the steps of a figure in a post, which always has a step to rest on.
func (d *drafter) docForPost() (doc *standalone.Doc, err error) {
	if d.film == nil {
		doc = d.preview()
		doc.Theme = d.Options.Theme
		doc.Rest = &standalone.Rest{Step: len(doc.Steps) - 1, Autoplay: d.Options.Autoplay.or(true)}
	} else if doc, err = d.steps(); err == nil {
		err = d.rest(doc)
	}
	if err != nil {
		return nil, err
	}
	doc.Post = &standalone.Post{}
	return doc, nil
}

func (d *drafter) preview() *standalone.Doc {
	if d.load != nil {
		return d.host.LoadPreview(d.load.Study, d.load.Fix, d.load.runs(), d.Options.Lang)
	}
	return d.screen.Preview()
}

// connectApp gives a figure the web app, if it has calls or a screen.
func (d *drafter) connectApp(doc *standalone.Doc) {
	o := d.Options
	needsApp := doc.Play != nil || doc.Screen != nil && o.Playable != Off
	isOwn := o.OwnApp.or(o.Base == "")
	switch {
	case !needsApp:
	case !isOwn:
		d.out.App = o.App()
	case d.host.App != nil:
		app, err := d.host.App()
		d.out.IsProvisional = d.out.IsProvisional || err != nil
		d.out.App = app.URL
		d.add(app.Files...)
	}
	if d.out.App == "" {
		doc.Screen = nil // the preview remains
		return
	}
	doc.Post.HasApp = true
	if doc.Play != nil {
		// A hosted app can be too old to continue, so such a figure keeps all its results.
		doc.Play.IsContinued = isOwn
		doc.Post.Job = d.continuation()
	}
}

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

// Resume runs the scenario of a published figure again, for the calls of its reader. job is standalone.Post.Job.
func Resume(job string) (Take, error) {
	var c continued
	if err := json.Unmarshal([]byte(job), &c); err != nil {
		return Take{}, err
	}
	d := &drafter{ctx: context.Background(), Job: Job{Purpose: OneFile}}
	d.host.ReadTrace = func(*input.File) (*input.Trace, error) { return nil, errNoCalls }
	d.Source = Source{BuiltIn: c.BuiltIn, Name: cmp.Or(c.Name, ScenarioName), Data: []byte(c.Scenario), Translation: []byte(c.Translation)}
	d.Options = Options{
		Format: HTML, Playable: On, Lang: cmp.Or(c.Lang, "en"), View: c.View, From: c.From, To: c.To, Engine: c.Engine, Queue: c.Queue,
		Informer: c.Informer, Controller: c.Controller, Key: c.Key, Lanes: c.Lanes,
	}
	if loadfile.Is(c.Scenario) {
		return Take{}, errNoCalls
	}
	if err := d.open(); err != nil {
		return Take{}, err
	}
	from, to, err := d.Options.Range(d.film.Run, standalone.MaxSteps)
	return d.take(from, to), err
}

var errNoCalls = errors.New("only a scenario takes calls")
