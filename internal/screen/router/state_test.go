package router

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/text"
)

func TestACallersWritesToTheReleasedFieldsTakeEffect(t *testing.T) {
	s := &State{}
	r := New(s, screen.Env{Text: text.In})
	r.Update(time.Time{}, screen.Opened{Hash: "#s=first-light"})

	s.Bad = true
	s.Reference = true
	s.Card = "a tooltip"
	r.Update(time.Time{}, screen.Nothing{})
	if !s.Bad || !s.Reference || s.Card != "a tooltip" {
		t.Fatalf("after a message, Bad is %t, Reference is %t and Card is %q", s.Bad, s.Reference, s.Card)
	}

	r.Update(time.Time{}, Escape{})
	if s.Card != "" {
		t.Errorf("Escape leaves the tooltip %q", s.Card)
	}
}
