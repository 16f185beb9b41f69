package player

import (
	"testing"

	"github.com/informerscope/informerscope/internal/story/tell"
)

func TestScreensKeepTheirReleasedFields(t *testing.T) {
	p := New(Env{})
	p.Quiz.Of = Missed
	p.Class = &Class{View: ClassView{Followers: 3}}
	p.Edit = Editor{Marks: []Wrong{{Line: 1}}, Ran: []Ran{{On: "classic"}}, Said: tell.Verbatim("saved")}
	if got := p.QuizScreen().ID; got != Missed {
		t.Errorf("the quiz has the ID %q, want %q", got, Missed)
	}
	if got := p.ClassScreen().Room.Followers; got != 3 {
		t.Errorf("the room has %d followers, want 3", got)
	}
	if s := p.EditorScreen(); len(s.Problems) != 1 || len(s.Results) != 1 || s.Status == nil {
		t.Errorf("the editor has the problems %v, the results %v and the status %q", s.Problems, s.Results, p.Tell(s.Status))
	}
}
