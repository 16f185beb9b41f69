package course

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The lab takes two classes. All times are minutes.
const (
	stagesPerClass = 3
	classLength    = 90
	openingLength  = 5
	reviewLength   = 8 // of a stage: one student's failed trial, and the question
)

// slot is a row of a timetable. Its messages start with key.
type slot struct {
	minute int
	key    string
	lesson string // only for a stage
}

// timetable returns the rows of the class with that number, which starts at 1.
func timetable(class int) []slot {
	prefix := "lab.plan." + strconv.Itoa(class)
	slots := []slot{{key: prefix + ".opening"}}
	minute := openingLength
	for _, s := range labStages[(class-1)*stagesPerClass:][:stagesPerClass] {
		slots = append(slots, slot{minute, "lab." + s.id, s.lesson})
		minute += s.coding + reviewLength
	}
	return append(slots, slot{minute: minute, key: prefix + ".end"})
}

// plan returns the class plan. labURL leads to the lab's page.
func (v labView) plan(labURL string) *dom.Node {
	plan := dom.Section().Class("lab-plan").Body(
		dom.H2().Text(v.say("lab.plan", "n", strconv.Itoa(classLength))),
		dom.P().Class("quiet").Text(v.say("lab.plan.about", "n", strconv.Itoa(reviewLength))),
	)
	for class := 1; class <= len(labStages)/stagesPerClass; class++ {
		rows := dom.Ol().Class("stops")
		for _, s := range timetable(class) {
			when := dom.Span().Class("when").Text(v.say("teach.minute", "n", strconv.Itoa(s.minute)))
			rows.Append(dom.Li().Body(when, v.activity(s)))
		}
		plan.Append(dom.H3().Text(v.say("lab.plan.class", "n", strconv.Itoa(class))), rows)
	}
	return plan.Append(dom.A().Class("plain").DataSet("to", "lab").Href(labURL).Text(v.say("lab.title")))
}

func (v labView) activity(s slot) *dom.Node {
	if s.lesson == "" {
		return v.paragraph(s.key)
	}
	return dom.Div().Body(dom.B().Text(v.say(s.key)), dom.Text(" · "), v.lesson(s.lesson), v.paragraph(s.key+".ask").Class("quiet"))
}
