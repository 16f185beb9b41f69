package site

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/search"
)

// door is a list of starting points on the home page, for one kind of visitor.
type door struct {
	Key   string // message key of the heading; Key + ".about" is the description
	Links []link
}

// doors returns the same starting points as the web app's home screen.
func (p page) doors() []door {
	core, symptoms := door{Key: "front.core"}, door{Key: "front.symptoms"}
	for _, stop := range corepath.Stops() {
		core.Links = append(core.Links, p.stopLink(stop))
	}
	core.Links = append(core.Links, link{p.T("site.course"), p.Home + "course/"})
	for _, topic := range search.Symptoms() {
		step := topic.Steps[0]
		hash := "s=" + step.Lesson.ID + "&step=" + strconv.Itoa(step.N)
		if step.Queue != "" {
			hash += "&queue=" + step.Queue
		}
		if topic.Load != nil {
			hash = strings.TrimPrefix(topic.Load.Hash().String(), "#")
		}
		symptoms.Links = append(symptoms.Links, link{topic.Title(p.Lang), p.App(hash)})
	}
	return []door{core, symptoms}
}

// stopLink leads to a stop of the core path. Only lessons have static pages.
func (p page) stopLink(stop corepath.Stop) link {
	if stop.Lesson != nil {
		return p.lessonLink(stop.Lesson)
	}
	return link{p.T(stop.Page + ".title"), p.App("p=" + stop.Page)}
}
