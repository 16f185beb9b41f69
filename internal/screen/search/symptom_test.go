package search

import (
	"maps"
	"slices"
	"testing"
)

func TestSymptomsAgreeWithTheTopics(t *testing.T) {
	want := slices.DeleteFunc(slices.Clone(topics()), func(t *Topic) bool { return !t.symptom })
	if len(Symptoms()) != len(want) {
		t.Fatalf("got %d symptoms, want %d: put each symptom in a lesson's file", len(Symptoms()), len(want))
	}
	for i, got := range Symptoms() {
		if !maps.Equal(got.texts, want[i].texts) || got.Steps[0] != want[i].Steps[0] {
			t.Errorf("symptom %s differs from topic %s", got.ID, want[i].ID)
		}
	}
}
