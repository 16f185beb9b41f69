package export

import (
	"cmp"
	"errors"
	"slices"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/text"
)

// Screen implements figure.Host.Screen.
func Screen(s figure.Screen, o figure.Options) (figure.Shown, error) {
	if s.Name == figure.Tour {
		return tourStop(o)
	}
	link, err := homeLink(s.Parameters, o.Lang)
	preview := func() *standalone.Doc { return home.Preview(link, o.Lang) }
	return figure.Shown{Preview: preview, Film: home.Film(link, o.Lang), Steps: []string{""}, Alt: text.In(o.Lang, "front.alt")}, err
}

func tourStop(o figure.Options) (figure.Shown, error) {
	ids := tour.StopIDs()
	id := cmp.Or(o.Step, tour.DefaultStop)
	if id == "last" {
		id = ids[len(ids)-1]
	}
	if !slices.Contains(ids, id) {
		return figure.Shown{}, figure.NotOneOf("step", id, ids)
	}
	return tour.InPost(id, o.Lang), nil
}

// homeLink reads the options of the home page. Unlike a link, a block must not have a value that the app would change.
func homeLink(parameters map[string]string, lang string) (link demo.Link, first error) {
	if bad, ok := errors.AsType[*demo.NameError](link.SetNames(parameters["names"])); ok {
		return link, figure.BadParameter("names", parameters["names"], text.Plain(text.In(lang, bad.ID, bad.Args...)))
	}
	link = demo.ParseLink(parameters, func(id, name, value, want string) {
		if name == "fail" {
			want += "%"
		}
		why := "screen.expected"
		if id == "front.link.clamped" {
			why = "screen.nearest"
		}
		first = cmp.Or[error](first, figure.BadParameter(name, value, figure.NewProblem(why, "want", want).In(lang)))
	})
	return link, first
}
