package router

import (
	"cmp"
	"maps"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/handout"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/recorded"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/speaker"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// New returns the router of an app in which no link is open yet.
func New(env screen.Env) *Router {
	env.Web = cmp.Or(env.Web, screen.Web)
	c := screen.Context{Env: env, Hash: route.Hash{Page: home.PageName}}
	stored, _ := route.Parse(c.Kept(route.KeptLive))
	c.LastLive = stored.Watched()

	st := stage.New(c)
	r := &Router{
		Stage:  st,
		Files:  &files.Loader{Stage: st},
		Course: &course.Course{Stage: st},
		Search: &search.Dialog{Stage: st},
	}
	r.Send = r.send
	r.addScreens()
	r.addParts()
	return r
}

// addScreens creates a screen for each page of package route.
func (r *Router) addScreens() {
	idle := stage.Idle{Stage: r.Stage}
	story := stage.Story{Idle: idle}
	r.Home = &home.Page{Context: &r.Context, Files: r.Files, Course: r.Course, Search: r.Search}
	r.Start = &start.Page{Context: &r.Context, Course: r.Course}
	r.Tour = &tour.Page{Context: &r.Context, Home: r.Home, Course: r.Course}
	r.Lesson = &lesson.Page{Story: story, Files: r.Files, Course: r.Course, Turns: &lesson.Turns{Stage: r.Stage}}
	r.Playground = playground.NewPage(&playground.Page{Story: story, Files: r.Files, Course: r.Course})
	r.Load = underload.New(&r.Context, r.Playground.Modes)
	r.Playground.LoadLink = r.Load.Href
	r.Editor = &editor.Page{Page: r.Lesson}
	r.Live = &live.Page{Idle: idle}
	r.Trace = &recorded.Page{Story: story, Files: r.Files}
	r.Quiz = &quiz.Page{Context: &r.Context, Course: r.Course, LessonTitle: r.LessonTitle}

	r.Screens = map[string]screen.Screen{
		"home":         r.Home,
		"start":        r.Start,
		tour.PageName:  r.Tour,
		"lesson":       r.Lesson,
		"play":         r.Playground,
		route.LoadPage: r.Load,
		"edit":         r.Editor,
		"language":     screen.Static(r.Editor.LanguageView),
		"live":         r.Live,
		"trace":        r.Trace,
		"quiz":         r.Quiz,
		"controller":   r.diagnosis("viewer.title"),
		"changes":      r.diagnosis("changes.view.title"),
	}
	r.Screens[handout.PageName] = &handout.Page{Context: &r.Context, Files: r.Files, Plan: r.Course.NamedPlan}
	pages := &course.Pages{Course: r.Course, Search: r.Search, Quiz: r.Quiz, Chooser: r.Files.Chooser}
	pages.Saved = func() (status, text tell.Saying) { return r.Share.State.Said, r.Share.State.File }
	maps.Copy(r.Screens, pages.Screens())
}

// diagnosis returns the placeholder for a screen of the diagnosis program.
func (r *Router) diagnosis(title string) screen.Static {
	return func() screen.View { return screen.View{Title: r.T(title)} }
}

// addParts creates the parts that work across screens, and sets the order in which all parts see a message.
func (r *Router) addParts() {
	recorder := &share.Recorder{Stage: r.Stage, Lesson: r.Lesson, Playground: r.Playground}
	recorder.New = func(env screen.Env) *share.Recorder { return New(env).Share.Recorder }
	r.Share = &share.Dialog{
		Stage: r.Stage, Recorder: recorder, Files: r.Files, Course: r.Course,
		Home: r.Home, Start: r.Start, Tour: r.Tour, Editor: r.Editor, Playground: r.Playground, Live: r.Live, Load: r.Load,
	}
	r.Host = &hostpage.API{Stage: r.Stage, Files: r.Files, Home: r.Home, Tour: r.Tour, Load: r.Load, Playground: r.Playground, SharedURL: r.Share.Address}
	r.Class = &class.Member{Stage: r.Stage, Files: r.Files, Lesson: r.Lesson, Playground: r.Playground, Quiz: r.Quiz}
	r.Class.Editor, r.Class.Course, r.Class.Results = r.Editor, r.Course, &votes.Log{Context: &r.Context}
	r.Desk = &speaker.Desk{Course: r.Course, Class: r.Class}
	r.Screens[route.SpeakerPage] = &speaker.Page{Context: &r.Context, Class: r.Class}
	r.Screens[route.VotesPage] = votes.Page{Log: r.Class.Results}
	r.Course.IsAttendee = r.Class.IsAttendee
	r.Lesson.Class = r.Class
	r.Quiz.Class = r.Class
	r.WithClass, r.InVote = r.Class.IsWithPresenter, r.Class.IsInVote
	r.Files.Editor, r.Files.KeepPlace = r.Editor, r.Course.KeepPlace

	r.handlers = []func(screen.Msg) bool{
		r.Class.Update, // it takes an answer as a vote, and a step as the wish to show the votes
		func(msg screen.Msg) bool { return r.Current().Update(msg) },
		r.handle,
		r.Stage.Handle,
		r.Lesson.Turns.Update,
		r.Files.Update,
		r.Course.Update,
		r.Desk.Update,
		r.Search.Update,
		r.Share.Update,
		r.Host.Update,
	}
}
