package search

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

func TestSymptomsAgreeWithTheTopics(t *testing.T) {
	want := slices.DeleteFunc(slices.Clone(topics()), func(t *Topic) bool { return !t.symptom })
	if len(Symptoms()) != len(want) {
		t.Fatalf("got %d symptoms, want %d: put each symptom in a lesson's file", len(Symptoms()), len(want))
	}
	for i, got := range Symptoms() {
		hasSameTitles := got.Title("en") == want[i].Title("en") && got.Title("zh") == want[i].Title("zh")
		if !hasSameTitles || got.Steps[0] != want[i].Steps[0] {
			t.Errorf("symptom %s differs from topic %s", got.ID, want[i].ID)
		}
	}
}

func TestALessonsFileHasNoTopicButSymptoms(t *testing.T) {
	for _, l := range scenarios.List() {
		for _, entry := range l.CourseSection("en").Of(coursefile.Topic, coursefile.Overview, coursefile.Wrapper) {
			t.Errorf("%s:%d: search does not read %s here: move it to topics.txt", l.File, entry.Line, entry.ID)
		}
	}
}
