package site

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/search"
	"github.com/informerscope/informerscope/scenarios"
)

// door is a list of starting points on the home page, for one kind of visitor.
type door struct {
	Key   string // message key of the heading; Key + ".about" is the description
	Links []link
}

// doors returns the same starting points as the web app's home screen.
func (p page) doors() []door {
	basics, runtime, symptoms := door{Key: "front.basics"}, door{Key: "front.runtime"}, door{Key: "front.symptoms"}
	basics.Links = append(basics.Links, link{p.T("start.title"), p.App("p=start")})
	for _, l := range scenarios.Course()[0].Lessons {
		basics.Links = append(basics.Links, p.lessonLink(l))
	}
	basics.Links = append(basics.Links, link{p.T("site.course"), p.Home + "course/"})
	for _, l := range search.RuntimePath() {
		runtime.Links = append(runtime.Links, p.lessonLink(l))
	}
	for _, topic := range search.Symptoms() {
		step := topic.Steps[0]
		hash := "s=" + step.Lesson.ID + "&step=" + strconv.Itoa(step.N)
		if step.Queue != "" {
			hash += "&queue=" + step.Queue
		}
		symptoms.Links = append(symptoms.Links, link{topic.Title(p.Lang), p.App(hash)})
	}
	return []door{basics, runtime, symptoms}
}
