package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/live"
)

// The browser can deliver an event after the user has left its screen.
func TestALateEventOfAClosedScreenHasNoEffect(t *testing.T) {
	for link, events := range map[string][]screen.Msg{
		"#p=edit": {editor.Typed{Text: "late"}, editor.Cursor{Line: 1}, editor.TypedTranslation{Text: "late"}, editor.Compressed{}},
		"#p=live": {live.WatchOpened{}, live.WatchFrame{}, live.WatchClosed{}},
	} {
		for _, event := range events {
			p := opened(link, screen.Opened{Hash: "#p=course"})
			if effects := p.Update(start, event); len(effects) > 0 {
				t.Errorf("%T has the effects %v", event, effects)
			}
			if p.Editor.Model.Text == "late" || p.Editor.Model.Prose == "late" {
				t.Errorf("%T changes the closed editor", event)
			}
		}
	}
}
