package scenarios

import (
	"reflect"
	"testing"

	"github.com/informerscope/informerscope/scenarios/coursefile"
)

func TestTheIndexAgreesWithTheParser(t *testing.T) {
	for i, l := range List() {
		_, part := PartOf(l)
		want := &coursefile.Summary{
			File: "scenarios/lessons/" + l.ID + ".iq", ID: l.ID, Number: l.Number, After: l.After,
			Section: l.CourseSection("en"), Part: part.ID, Place: l.Place(),
		}
		for _, it := range l.Items {
			if it.Gate != nil {
				want.Questions = append(want.Questions, it.Gate.ID)
			}
		}
		if got := Index().ByNumber[i]; !reflect.DeepEqual(got, want) {
			t.Errorf("%s: use the standard spelling of headers and questions:\nthe index has %+v\nthe parser has %+v", l.File, got, want)
		}
	}
}

func TestTheSharedLabelsAgreeWithTheParser(t *testing.T) {
	got, seen := lessonLabels.Get(), map[labelKey]bool{}
	for _, l := range List() {
		for _, own := range l.labels["zh"] {
			key := labelKey{"zh", own.english}
			if !seen[key] && got[key] != own.translated {
				t.Errorf("%s:%d: %q is read as %q: write \" = \" only between the label and its translation", own.at.file, own.at.line, own.english, got[key])
			}
			seen[key] = true
		}
	}
	if len(got) != len(seen) {
		t.Errorf("got %d labels, want %d", len(got), len(seen))
	}
}
