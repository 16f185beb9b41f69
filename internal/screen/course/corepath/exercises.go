package corepath

import "github.com/informerscope/informerscope/scenarios"

// LessonOf returns the lesson that offers an exercise: the first branch in its after: header or, if the
// exercise needs only lessons of the path, the one that the path reaches last.
func LessonOf(x *scenarios.Exercise) (last *scenarios.Lesson) {
	for _, l := range x.Before() {
		if Position(l) == 0 {
			return l
		}
		if Position(l) > Position(last) {
			last = l
		}
	}
	return last
}
