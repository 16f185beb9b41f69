package figure

import (
	"slices"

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
		kind := AppForCalls
		if doc.Screen != nil {
			kind = AppWithScreens
		}
		app, err := d.host.App(kind)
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
		doc.Play.IsContinued, doc.Play.AppIsRunning = isOwn, d.host.AppIsRunning
		doc.Post.Job = d.continuation()
	}
}
