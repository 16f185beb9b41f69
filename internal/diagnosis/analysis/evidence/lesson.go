package evidence

import (
	"strconv"
	"strings"
)

// SplitLesson splits a reference such as "conflict@7" into a lesson's id and a step.
func SplitLesson(ref string) (id string, step int) {
	id, number, _ := strings.Cut(ref, "@")
	step, _ = strconv.Atoi(number)
	return id, step
}

// AtLessonStep extends a link to the finding's lesson so that it opens the step that shows the problem.
func (f *Finding) AtLessonStep(link string) string {
	return link + "&step=" + strconv.Itoa(f.LessonStep)
}
