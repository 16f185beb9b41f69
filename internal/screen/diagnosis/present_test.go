package diagnosis

import (
	"slices"
	"strings"
	"testing"
)

func TestPresentingKeepsThePlayerAndChangesTheLink(t *testing.T) {
	b := open(t, "#p=controller&rec=sample&tab=graph")
	press := func(key string) { b.send(Msg{Action: "press", Value: key}) }
	player := b.app.viewer.Graph().Player()
	start := player.Now()
	press("P")
	if !strings.Contains(b.page.Hash, "present=1") || !strings.Contains(b.app.View().Get("class"), "slide") {
		t.Fatalf("P opens %s as %q", b.page.Hash, b.app.View().Get("class"))
	}
	press("b")
	press("PageDown")
	if b.app.present.isBlank || player.Now() != start {
		t.Errorf("a key must only end the blank screen, but the graph is at %v", player.Now())
	}
	press("PageDown")
	stepped := player.Now()
	press("Escape")
	if stepped <= start || b.app.viewer.Graph().Player().Now() != stepped || strings.Contains(b.page.Hash, "present") {
		t.Errorf("PgDn steps to %v, and Esc leads to %s", stepped, b.page.Hash)
	}
	want := []Effect{{Type: fullscreenEffect, Value: "true"}, {Type: fullscreenEffect, Value: "false"}}
	if !slices.Equal(b.effects, want) {
		t.Errorf("got the effects %v, want %v", b.effects, want)
	}
}

func TestAnEmbedIsNotPresented(t *testing.T) {
	b := open(t, "#embed&p=controller&rec=sample")
	if b.send(Msg{Action: "press", Value: "p"}); strings.Contains(b.page.Hash, "present") {
		t.Errorf("P opens %s", b.page.Hash)
	}
}
