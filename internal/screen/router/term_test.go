package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

// A word opens and closes; a zone and a word stand in the same place, one at a time.
func TestAWordIsAskedAndClosed(t *testing.T) {
	p := newPlayer()
	p.Update(noon, screen.Opened{Hash: "#s=two-fifos&step=3&predict=0"})
	p.Update(noon, stage.Term{ID: "tray"})
	if p.Inspector.Term != "tray" {
		t.Fatalf("the word open is %q, want tray", p.Inspector.Term)
	}
	p.Update(noon, stage.Explain{Zone: "fifo"})
	if p.Inspector.Term != "" || p.Hash.Zone != "fifo" {
		t.Errorf("a zone opened: word %q, zone %q; want the zone alone", p.Inspector.Term, p.Hash.Zone)
	}
	p.Update(noon, stage.Term{ID: "tape"})
	if p.Inspector.Term != "tape" || p.Hash.Zone != "" {
		t.Errorf("a word opened: word %q, zone %q; want the word alone", p.Inspector.Term, p.Hash.Zone)
	}
	p.Update(noon, stage.Term{ID: "no such word"})
	if p.Inspector.Term != "tape" {
		t.Errorf("a word that there is not opened %q", p.Inspector.Term)
	}
	if p.Update(noon, router.Escape{}); p.Inspector.Term != "" {
		t.Errorf("Escape leaves %q open", p.Inspector.Term)
	}
	p.Update(noon, stage.Term{ID: "tape"})
	if p.Update(noon, stage.Term{ID: "tape"}); p.Inspector.Term != "" {
		t.Error("the word asked again stays open")
	}
}
