package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
)

// Every key of the map is told of in the help overlay, in every language, and no key means
// two things at once.
func TestEveryShortcutIsExplainedAndMeansOneThing(t *testing.T) {
	seen := map[string]string{}
	for _, s := range router.Keyboard {
		for _, lang := range text.Langs() {
			for _, key := range []string{"keys." + s.Group, "keys." + s.Group + "." + s.Name} {
				if !text.For(lang).Has(key) {
					t.Errorf("%s.json lacks %q", lang, key)
				}
			}
		}
		for _, k := range s.Keys {
			if was, ok := seen[k]; ok {
				t.Errorf("key %q means %s and %s.%s", k, was, s.Group, s.Name)
			}
			seen[k] = s.Group + "." + s.Name
		}
	}
}

// What the page does not take is the browser's.
func TestThePageTakesOnlyItsOwnKeys(t *testing.T) {
	lesson, play, home := "#s=dirty-and-processing&step=2&predict=0", "#p=play&z=Add+a", "#p=home"
	for _, c := range []struct {
		link string
		key  screen.Key
		want bool
	}{
		{lesson, screen.Key{Name: "ArrowRight"}, true},
		{lesson, screen.Key{Name: "ArrowRight", Alt: true}, true},
		{lesson, screen.Key{Name: "ArrowRight", Ctrl: true}, false},
		{lesson, screen.Key{Name: "ArrowRight", Meta: true}, false},
		{lesson, screen.Key{Name: "ArrowRight", Composing: true}, false},
		{lesson, screen.Key{Name: "ArrowRight", On: keyboard.Target{Tag: "input", Type: "range"}}, false},
		{lesson, screen.Key{Name: "ArrowRight", Dialog: "help"}, false},
		{lesson, screen.Key{Name: "?", Dialog: "help"}, true},
		{lesson, screen.Key{Name: "?", Dialog: "share"}, false},
		{lesson, screen.Key{Name: "t", Alt: true}, false},
		{lesson, screen.Key{Name: "T", Shift: true}, true},
		{lesson, screen.Key{Name: "b"}, false}, // only the projector has it
		{lesson + "&present=1", screen.Key{Name: "b"}, true},
		{lesson, screen.Key{Name: "h"}, false}, // there is no heap
		{lesson, screen.Key{Name: "Tab"}, false},
		{lesson, screen.Key{Name: "z", Ctrl: true}, false},
		{play, screen.Key{Name: "z", Ctrl: true}, true},
		{play, screen.Key{Name: "Z", Meta: true, Shift: true}, true},
		{play, screen.Key{Name: "y", Ctrl: true}, true},
		{play, screen.Key{Name: "z", Ctrl: true, Alt: true}, false},
		{home, screen.Key{Name: "ArrowRight"}, true}, // steps through "Start here"
		{home, screen.Key{Name: "PageDown"}, false},
		{home, screen.Key{Name: "p"}, true},
		{"#p=course", screen.Key{Name: "p"}, false}, // it has no graph
		{home, screen.Key{Name: "t"}, true},
	} {
		if got := opened(c.link).Took(c.key); got != c.want {
			t.Errorf("at %s, Took(%+v) = %v, want %v", c.link, c.key, got, c.want)
		}
	}
}
