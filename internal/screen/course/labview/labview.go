// Package labview shows the end of the core path: the recap, the lab's download and the lab's class plan.
package labview

import "github.com/informerscope/informerscope/internal/ui/dom"

// Archive is the name of the lab's download among the web app's files.
const Archive = "lab.zip"

// View has what the screens need from the page.
type View struct {
	Say    func(key string, args ...string) string
	Lesson func(id string) *dom.Node // returns a link with the lesson's title
}

// stage is one of the lab's stages. Its messages start with lab.ID.
type stage struct {
	id     string
	lesson string // on the core path
	coding int    // the minutes for which a class writes code
}

var stages = []stage{
	{"create", "control-loop", 25},
	{"own", "owns", 15},
	{"status", "status-loop", 15},
	{"errors", "results-and-retries", 5},
	{"stale", "duplicate-children", 20},
	{"cleanup", "finalizers", 25},
}

func (v View) paragraph(key string) *dom.Node { return dom.P().Body(dom.Markup(v.Say(key))...) }

// item returns a list item with a message and the lesson that shows it.
func (v View) item(key, lesson string) *dom.Node {
	return dom.Li().Body(dom.Div().Body(dom.B().Text(v.Say(key)), v.paragraph(key+".about")), v.Lesson(lesson))
}
