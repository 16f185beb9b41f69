package scenarios

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios/coursefile"
)

func TestCourseSectionsAreComplete(t *testing.T) {
	for _, l := range List() {
		english := l.CourseSection("en")
		if len(english.Of(coursefile.Part)) != 1 {
			t.Errorf("%s: expected one part: line below %s", l.File, coursefile.Marker)
		}
		for _, entry := range l.CourseSection("zh") {
			if english.Find(entry.Kind, entry.ID).ID == "" {
				t.Errorf("%s has no %s %s, but its translation does", l.File, entry.Kind, entry.ID)
			}
		}
	}
}

func TestACopyOfALessonDoesNotNeedItsCourseSection(t *testing.T) {
	for _, l := range List() {
		source, _ := Files(l.ID + ".iq")
		translation, _ := Files(l.ID + ".zh.md")
		if strings.Contains(source+translation, coursefile.Marker) {
			t.Errorf("Files returns the course section of %s", l.ID)
		}
		copied, err := Parse("x.iq", source)
		if err != nil {
			t.Fatal(err)
		}
		whole, _ := readFile(lessonFolder + l.ID + ".zh.md")
		if err := copied.Translate("x.zh.md", "zh", whole); err != nil || copied.Fingerprint() != l.Fingerprint() {
			t.Errorf("the copy of %s differs: %v", l.ID, err)
		}
	}
}

func TestFilledKeepsTheCourseSection(t *testing.T) {
	const section = "==== course\r\npart： queue\r\n"
	l, err := Parse("x.iq", "id: x\r\n\r\nAdd a\r\n"+section)
	if err != nil {
		t.Fatal(err)
	}
	text, err := l.Filled(MaxEvents)
	if err != nil || !strings.Contains(text, "q=[a]") || !strings.HasSuffix(text, "\n"+section) {
		t.Errorf("got %q, %v", text, err)
	}
}

func TestCourseSectionErrors(t *testing.T) {
	for section, want := range map[string]string{
		"Add b":                    `x.iq:5: "Add b" is in the course section: move it above ==== course`,
		"prat: queue":              `x.iq:5: unknown key "prat" (did you mean "part"?)`,
		"part:":                    `x.iq:5: part has no value`,
		"action: a\nlable: A":      `x.iq:6: unknown field "lable" (did you mean "label"?)`,
		"action: a\naction: a":     `x.iq:6: action: a is listed twice: remove one`,
		"part: queue\norder: last": `x.iq:6: order "last": expected a whole number such as 42`,
	} {
		if _, err := Parse("x.iq", "id: x\n\nAdd a\n==== course\n"+section); err == nil || err.Error() != want {
			t.Errorf("%q: got %v, want %s", section, err, want)
		}
	}
}

func TestLessonsAreGroupedByTheirOrder(t *testing.T) {
	var lessons []*coursefile.Summary
	for i, entry := range []string{"loop", "loop\norder: 100", "loop\norder: 20", "queue"} {
		lessons = append(lessons, summarize("x.iq", "id: "+"abcd"[i:i+1]+"\n\nAdd a\n==== course\npart: "+entry))
	}
	got := ""
	for _, part := range newIndex(lessons).Parts {
		for _, l := range part.Lessons {
			got += l.ID
		}
	}
	if got != "dcba" {
		t.Errorf("the order is %s, want dcba", got)
	}
}
