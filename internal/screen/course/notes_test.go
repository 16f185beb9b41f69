package course

import (
	"testing"
)

func TestNotesAreRequestedOnceForEachLanguageUntilARetry(t *testing.T) {
	var notes teacherNotes
	if !notes.request("en") || notes.request("en") || !notes.request("zh") {
		t.Fatal("want one request for English and one for Chinese")
	}
	for body, status := range map[string]int{"{}": 404, "<!doctype html>": 200, "null": 200} {
		notes.receive("en", status, []byte(body))
		if _, loaded, failed := notes.Note("en", "x"); loaded || !failed || notes.request("en") {
			t.Errorf("after %d %s: loaded %v, failed %v, or requested again", status, body, loaded, failed)
		}
	}
	if notes.retry("en"); !notes.request("en") {
		t.Fatal("a retry requests nothing")
	}
	notes.receive("en", 200, []byte(`{"x":{"ask":[{"text":"Why?"}]}}`))
	notes.receive("en", 500, nil)
	if note, loaded, failed := notes.Note("en", "x"); len(note.Ask) != 1 || !loaded || failed {
		t.Errorf("the note is %+v; loaded %v, failed %v", note, loaded, failed)
	}
	if _, loaded, _ := notes.Note("zh", "x"); loaded {
		t.Error("the Chinese notes are loaded without a response")
	}
}
